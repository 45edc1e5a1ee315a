using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Threads;

/// <summary>What a discussion needs to know of a meeting of its group.</summary>
public abstract record MeetingSessionFact : Fact
{
    /// <summary>The items that aren't finished and from which someone is recused. Empty unless the meeting sits.</summary>
    public ImmutableArray<ItemRecusals> Recusals { get; init; } = [];

    /// <summary>Whether it is a meeting of this group that has been called to order and hasn't ended.</summary>
    public abstract bool IsUnderWayFor(GroupId group);
}

/// <summary>Who is recused from one item. They stay out of its threads, and out of all of the group's threads on its bill.</summary>
public sealed record ItemRecusals(
    GroupId Group, int Item, string Title, BillId? Bill, ImmutableArray<ThreadId> Threads, ImmutableArray<MemberId> Members);

/// <summary>An item of a meeting's agenda.</summary>
public sealed record AgendaPlace(MeetingId Meeting, int Item)
{
    /// <summary>The thread that a first post on the item starts, whoever writes it. A later number is for when that id is taken.</summary>
    public ThreadId NewThread(GroupId group, int number) =>
        DerivedThreadId.Of(FormattableString.Invariant($"{Meeting}/{Item}"), group, number);
}
