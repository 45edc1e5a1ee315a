using CalCities.Collab.Contributions;

namespace CalCities.Collab.Positions;

/// <summary>What later areas add to a position.</summary>
public static class PositionSlots
{
    public sealed record BelowNote(string Note) : ISlot;
}
