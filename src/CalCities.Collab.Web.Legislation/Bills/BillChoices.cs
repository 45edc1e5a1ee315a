using CalCities.Collab.Groups;

namespace CalCities.Collab.Bills;

/// <summary>What the filters of Bills offer: where bills are now. The current session is the first.</summary>
public sealed record BillChoices(
    ImmutableArray<Committee> Committees, ImmutableArray<BillState> States, ImmutableArray<string> Sessions, ImmutableArray<GroupRow> Areas)
{
    public static BillChoices None { get; } = new([], [], [], []);
}
