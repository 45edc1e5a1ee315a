using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Preparing.Debates;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Writing;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Where the room's writing box posts: an item's discussion, or (no thread) the one that its first post starts.</summary>
internal sealed record WritingPlace(AgendaItem Item, ThreadId? Thread, BillThread New)
{
    /// <summary>Where its draft is stored. Each place has its own, so a text is never sent from another.</summary>
    public string DraftPlace => (Thread ?? FirstPost.DraftPlace(New)).Value;

    public static WritingPlace Of(Room room, AgendaItem item, ThreadId? thread) =>
        new(item, thread, ItemThreads.NewFor(room.View.Meeting, room.Plan, item));

    /// <summary>Every place of the agenda at which a draft may have been left.</summary>
    public static IEnumerable<WritingPlace> AllIn(Room room) =>
        from item in room.Plan.Items
        from thread in new[] { room.Plan.DiscussionOf(item.Item), null }.Distinct()
        select Of(room, item, thread);

    public bool IsSameAs(WritingPlace? other) => other?.Item.Item == Item.Item && other.Thread == Thread;

    /// <summary>Tells a writer who is still here what the room has gone on to. Current is null between items.</summary>
    public string WhatChanged(WritingPlace? current, MeetingPlan plan)
    {
        if (current?.Item.Item != Item.Item)
            return FormattableString.Invariant($"The meeting has moved on. This box is still for item {plan.NumberOf(Item.Item)}.");
        if (Thread is null && current.Thread == New.IdOf(1))
            return "Someone has started this item’s discussion. Your post will go there.";
        return "This item now has another discussion. Your post still goes to the one shown here, which the room has left.";
    }
}
