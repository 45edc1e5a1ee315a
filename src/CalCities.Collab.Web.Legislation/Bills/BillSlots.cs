using CalCities.Collab.BillNumbers;
using CalCities.Collab.Contributions;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Bills;

/// <summary>What later areas add to a bill's page.</summary>
public static class BillSlots
{
    public sealed record DiscussionTab(BillNumber Number) : ISlot;

    public sealed record BelowPositions(BillId Bill) : ISlot;

    /// <summary>Inside the overview's card for letters.</summary>
    public sealed record LetterCard(BillView Bill) : ISlot;

    public sealed record OverviewCards(BillId Bill) : ISlot;

    /// <summary>Beside the overview's link to the discussion.</summary>
    public sealed record DiscussionLinks(BillId Bill) : ISlot;

    /// <summary>The bill's steps through the league.</summary>
    public sealed record Progress(BillView Bill, PositionView Position) : ISlot;
}
