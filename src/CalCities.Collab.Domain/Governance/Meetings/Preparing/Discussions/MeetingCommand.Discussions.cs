using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Meetings;

public closed partial record MeetingCommand
{
    /// <summary>Makes one of the group's discussions the item's. Replaces is the one that its sender saw, or null for none.</summary>
    [Kind("meetings.set-discussion")]
    public sealed record SetDiscussion(int Item, ThreadId Thread, ThreadId? Replaces) : MeetingCommand;

    /// <summary>
    /// Records the discussion of an item that has none, where <see cref="ItemDiscussions.Find"/> leaves no doubt; by the hub's rule
    /// alone. Without an item, it looks at them all.
    /// </summary>
    [Kind("meetings.find-discussions")]
    public sealed record FindDiscussions(int? Item) : MeetingCommand;

    /// <summary>A post in the room has started this discussion. An item that has one by now keeps it. By the hub's rule alone.</summary>
    [Kind("meetings.note-discussion")]
    public sealed record NoteDiscussion(int Item, ThreadId Thread) : MeetingCommand;

    /// <summary>
    /// One press of "Put on the agenda": adds the items that are missing, records their discussions and asks for stances, all or none.
    /// </summary>
    [Kind("meetings.put-bills")]
    public sealed record PutBills(string Press, ImmutableArray<BillToPut> Bills) : MeetingCommand;

    /// <summary>Undoes that press. Unused names the discussions that it opened, and in which nobody has done anything.</summary>
    [Kind("meetings.take-back-bills")]
    public sealed record TakeBackBills(string Press, ImmutableArray<ThreadId> Unused) : MeetingCommand;
}

/// <summary>A bill's item, and the discussion that it gets unless it has one. IsOpened: the press opened that discussion.</summary>
public sealed record BillToPut(ItemText Item, ThreadId Discussion, bool IsOpened);
