using CalCities.Collab.Contributions;

namespace CalCities.Collab.Hearings;

/// <summary>What later areas add to a hearing's report page.</summary>
public static class HearingSlots
{
    /// <summary>Beside the button for the member's own note.</summary>
    public sealed record MomentActions(BillHeard Heard, HearingReport Entry, HearingNote? Note) : ISlot;
}
