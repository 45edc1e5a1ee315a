using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Meetings;
using CalCities.Collab.Threads;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Today;

/// <summary>The start page: what is live, what needs the member, and what is next.</summary>
public sealed partial class TodayPage : LiveComponent
{
    private const int MaxShown = 3;

    private IndexWatch<ThreadList>? latest;
    private IndexWatch<MeetingList>? meetings;
    private ImmutableArray<ThreadRow> counted = [], own = [];
    private ImmutableArray<ThreadRow>? shown;
    private ImmutableDictionary<ThreadId, int> unread = [];

    [Inject] private ThreadQueries Threads { get; set; } = null!;
    [Inject] private ThreadListQueries Lists { get; set; } = null!;
    [Inject] private MeetingQueries Meetings { get; set; } = null!;
    [Inject] private IGrainFactory Grains { get; set; } = null!;

    protected override bool FollowsEveryChange => true;

    private int NewPosts => unread.Values.Sum();

    private IEnumerable<MeetingRow> LiveMeetings =>
        latest?.Viewer is { } viewer ? (meetings?.Result?.Rows ?? []).Where(row => row.IsLive && OwnMeetings.IsOwn(viewer, row.Group)) : [];

    protected override async Task Follow()
    {
        latest = await WatchIndex(ThreadQueries.TopicOfAll, "open", Threads.OpenToAll, ThreadList.For);
        meetings = await WatchIndex(MeetingQueries.TopicOfAll, "rows", Meetings.Current, MeetingList.For);
        if (latest is not { Result: { } open, Viewer: { } viewer })
            return;

        // Each group's list is one for all its members on this host.
        var (threads, me) = (Threads, Me);
        List<IndexWatch<ThreadList>> lists =
            [await WatchIndex(ThreadQueries.TopicOf(me), "rows", stop => threads.Of(me, stop), ThreadList.For)];
        foreach (var group in viewer.Profile.Seats.Select(seat => seat.Group))
            lists.Add(await WatchIndex(ThreadQueries.TopicOf(group), "rows", stop => threads.Of(group, stop), ThreadList.For));
        ImmutableArray<ThreadRow> moved = [.. lists.SelectMany(list => list.Result?.Rows ?? [])];
        // A post anywhere in the league brings us here, and only the member's own discussions are worth a query.
        if (shown is null || !counted.SequenceEqual(moved))
        {
            own = await Lists.Own(viewer, Gone);
            (unread, counted) = (await threads.CountUnread(Grains, me, own, Gone), moved);
        }

        var readable = ThreadList.For(viewer, new(own)).Rows.OrderBy(row => !unread.ContainsKey(row.Thread));
        shown = [.. readable.Concat(open.Rows).DistinctBy(row => row.Thread).Take(MaxShown)];
    }

    private bool Votes(MeetingRow meeting) => latest?.Viewer?.Profile.RoleIn(meeting.Group)
        is Role.Member or Role.Chair or Role.ViceChair or Role.SeatedAlternate or Role.Delegate;
}
