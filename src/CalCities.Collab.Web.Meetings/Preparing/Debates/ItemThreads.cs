using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Writing;

namespace CalCities.Collab.Meetings.Preparing.Debates;

/// <summary>Makes the discussion for an item that has none. <see cref="ItemDiscussions"/> says which one an item has.</summary>
internal static class ItemThreads
{
    /// <summary>The one that a first post in the room starts. Only the group reads it.</summary>
    public static BillThread NewFor(MeetingId meeting, MeetingPlan plan, AgendaItem item) =>
        new(item.Text.Bill, plan.Group, plan.GroupName, TitleFor(item), Readers.GroupOnly, Thread: null) { Item = new(meeting, item.Item) };

    public static string TitleFor(AgendaItem item) => PostWords.Short(MeetingWords.TitleOf(item), ThreadDecider.MaxTitleLength);
}
