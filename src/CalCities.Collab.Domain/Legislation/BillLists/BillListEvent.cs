using CalCities.Collab.BillNumbers;
using CalCities.Collab.Voting;

namespace CalCities.Collab.BillLists;

/// <summary>Everything that can have happened to a list of bills. Kinds are added, never changed: the log keeps them forever.</summary>
public closed record BillListEvent
{
    [Kind("lists.created.v1")]
    public sealed record Created(string Name, MemberId Creator, Sharing Sharing) : BillListEvent;

    [Kind("lists.renamed.v1")]
    public sealed record Renamed(string Name) : BillListEvent;

    [Kind("lists.shared.v1")]
    public sealed record Shared(Sharing Sharing) : BillListEvent;

    [Kind("lists.deleted.v1")]
    public sealed record Deleted : BillListEvent;

    [Kind("lists.restored.v1")]
    public sealed record Restored : BillListEvent;

    [Kind("lists.added.v1")]
    public sealed record Added(BillId Bill) : BillListEvent;

    [Kind("lists.removed.v1")]
    public sealed record Removed(BillId Bill) : BillListEvent;

    /// <summary>All of the bill's tags from now on.</summary>
    [Kind("lists.tagged.v1")]
    public sealed record Tagged(BillId Bill, ImmutableArray<string> Tags) : BillListEvent;

    [Kind("lists.noted.v1")]
    public sealed record Noted(BillId Bill, string Text, Byline By) : BillListEvent, ISigned;

    [Kind("lists.assigned.v1")]
    public sealed record Assigned(BillId Bill, MemberId? Owner, Byline By) : BillListEvent, ISigned;

    [Kind("lists.position-set.v1")]
    public sealed record PositionSet(BillId Bill, Position? Position, Byline By) : BillListEvent, ISigned;
}
