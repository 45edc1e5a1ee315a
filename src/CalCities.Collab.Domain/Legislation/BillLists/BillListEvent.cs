using System.Collections.Immutable;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;

namespace CalCities.Collab.BillLists;

/// <summary>Everything that can have happened to a list of bills. Kinds are added, never changed: the log keeps them forever.</summary>
[GenerateSerializer, Alias("lists.event")]
public abstract record BillListEvent
{
    private BillListEvent() { }

    [GenerateSerializer, Immutable, Alias("lists.created.v1")]
    public sealed record Created(string Name, MemberId Creator, Sharing Sharing) : BillListEvent;

    [GenerateSerializer, Immutable, Alias("lists.renamed.v1")]
    public sealed record Renamed(string Name) : BillListEvent;

    [GenerateSerializer, Immutable, Alias("lists.shared.v1")]
    public sealed record Shared(Sharing Sharing) : BillListEvent;

    [GenerateSerializer, Immutable, Alias("lists.deleted.v1")]
    public sealed record Deleted : BillListEvent;

    [GenerateSerializer, Immutable, Alias("lists.restored.v1")]
    public sealed record Restored : BillListEvent;

    [GenerateSerializer, Immutable, Alias("lists.added.v1")]
    public sealed record Added(BillId Bill) : BillListEvent;

    [GenerateSerializer, Immutable, Alias("lists.removed.v1")]
    public sealed record Removed(BillId Bill) : BillListEvent;

    /// <summary>All of the bill's tags from now on.</summary>
    [GenerateSerializer, Immutable, Alias("lists.tagged.v1")]
    public sealed record Tagged(BillId Bill, ImmutableArray<string> Tags) : BillListEvent;

    [GenerateSerializer, Immutable, Alias("lists.noted.v1")]
    public sealed record Noted(BillId Bill, string Text, Byline By) : BillListEvent, ISigned;

    [GenerateSerializer, Immutable, Alias("lists.assigned.v1")]
    public sealed record Assigned(BillId Bill, MemberId? Owner, Byline By) : BillListEvent, ISigned;

    [GenerateSerializer, Immutable, Alias("lists.position-set.v1")]
    public sealed record PositionSet(BillId Bill, Position? Position, Byline By) : BillListEvent, ISigned;
}
