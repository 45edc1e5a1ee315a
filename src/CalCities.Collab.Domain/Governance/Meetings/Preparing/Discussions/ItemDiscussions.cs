using CalCities.Collab.BillNumbers;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>An item with the discussion that is recorded for it.</summary>
public sealed record DiscussedItem(AgendaItem Item, ThreadId Thread);

/// <summary>One of a group's open discussions.</summary>
public sealed record OpenDiscussion(ThreadId Thread, BillId? Bill, Readers Readers = Readers.GroupOnly);

/// <summary>
/// What the dispatcher found for items without a discussion: the group's open ones, and the items of its earlier meetings as they
/// would be carried over, the latest meeting first.
/// </summary>
public sealed record DiscussionsFact(ImmutableArray<OpenDiscussion> Open, ImmutableArray<DiscussedItem> Earlier) : Fact;

/// <summary>The meeting records each item's discussion once. Every page and email reads it here.</summary>
public static class ItemDiscussions
{
    /// <summary>Null while none is recorded.</summary>
    public static ThreadId? DiscussionOf(this MeetingPlan plan, int item) =>
        plan.Discussions.TryGetValue(item, out var thread) ? thread : null;

    /// <summary>Whether this is the discussion of an item that is on the agenda.</summary>
    public static bool HasDiscussion(this MeetingPlan plan, ThreadId thread) =>
        plan.Items.Any(item => plan.DiscussionOf(item.Item) == thread);

    /// <summary>
    /// The open discussion that the record already ties to the item, or else the group's only one on its bill. Null if there is none,
    /// and if there are several: the chair then chooses.
    /// </summary>
    /// <param name="isBeingWritten">
    /// Someone is adding or changing the item. Later, a discussion for all members may be a side question that a member has asked since.
    /// </param>
    public static ThreadId? Find(MeetingId meeting, MeetingPlan plan, AgendaItem item, DiscussionsFact found, bool isBeingWritten)
    {
        var onBill = found.Open.Where(open => open.Bill is not null && open.Bill == item.Text.Bill).ToList();
        var carried = from earlier in found.Earlier
                      where earlier.Item.Text.Bill == item.Text.Bill
                      where earlier.Item.Sources().Any(source => item.Sources().Contains(source, StringComparer.Ordinal))
                      select earlier.Thread;
        ThreadId[] tied =
        [
            .. carried.Take(1),
            .. item.Text.Motions().Select(motion => motion.Thread),
            .. plan.Absences.Discussions.Where(asked => onBill.Exists(open => open.Thread == asked)),
            new AgendaPlace(meeting, item.Item).NewThread(plan.Group, number: 1),
        ];
        foreach (var thread in tied)
        {
            if (found.Open.Any(open => open.Thread == thread && Suits(item, open.Bill)))
                return thread;
        }

        if (onBill is not [var only])
            return null;
        return isBeingWritten || only.Readers == Readers.GroupOnly ? only.Thread : null;
    }

    /// <summary>A discussion of one bill is never that of an item on another.</summary>
    public static bool Suits(AgendaItem item, BillId? discussed) =>
        discussed is null || item.Text.Bill is null || discussed == item.Text.Bill;

    /// <summary>With the items that were tabled, whose discussions go with them.</summary>
    internal static ImmutableArray<DiscussedItem> In(MeetingPlan plan) =>
    [
        .. from item in plan.Items.Concat(plan.Tabled.Select(tabled => tabled.Item))
           where plan.Discussions.ContainsKey(item.Item)
           select new DiscussedItem(item, plan.Discussions[item.Item]),
    ];

    internal static MeetingPlan After(MeetingPlan plan, MeetingEvent.DiscussionSet e) => plan with
    {
        Discussions = e.Thread is { } thread ? plan.Discussions.SetItem(e.Item, thread) : plan.Discussions.Remove(e.Item),
    };
}
