using CalCities.Collab.Contributions;

namespace CalCities.Collab.Design;

/// <summary>What later areas add to the page of samples.</summary>
public static class DesignSlots
{
    public sealed record Chips : ISlot;
}
