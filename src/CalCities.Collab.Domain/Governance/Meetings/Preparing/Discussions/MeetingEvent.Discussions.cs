using CalCities.Collab.Threads;

namespace CalCities.Collab.Meetings;

public closed partial record MeetingEvent
{
    /// <summary>From now on this is the item's discussion. Null leaves it without one.</summary>
    [Kind("meetings.discussion-set.v1")]
    public sealed record DiscussionSet(int Item, ThreadId? Thread) : OfPreparing;

    /// <summary>What the events just before it did for one press of "Put on the agenda".</summary>
    /// <param name="Added">The items that it added.</param>
    /// <param name="Linked">The items that got their discussion.</param>
    /// <param name="Opened">The discussions that it opened.</param>
    /// <param name="Asked">The discussions in which the meeting had not asked for stances before.</param>
    [Kind("meetings.bills-put.v1")]
    public sealed record BillsPut(
        string Press, ImmutableArray<int> Added, ImmutableArray<int> Linked, ImmutableArray<ThreadId> Opened,
        ImmutableArray<ThreadId> Asked) : OfPreparing;

    /// <summary>That press is undone, and the meeting no longer asks for stances in these discussions.</summary>
    [Kind("meetings.bills-taken-back.v1")]
    public sealed record BillsTakenBack(string Press, ImmutableArray<ThreadId> NoLongerAsked) : OfPreparing;
}
