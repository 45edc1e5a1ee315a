using CalCities.Collab.Demo.Actors;
using CalCities.Collab.Inbox;
using CalCities.Collab.Live;
using CalCities.Collab.Sessions;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Demo;

/// <summary>Gets the demonstration ready for a visitor who signs in.</summary>
internal sealed class DemoArrival(
    DemoFiles files, InboxQueries inbox, ThreadListQueries threads, LiveTopics topics, IGrainFactory grains, TimeProvider clock,
    IServiceProvider services)
{
    private const int UnreadNotices = 4, UnreadDiscussions = 2, UnreadPosts = 2;

    /// <summary>At a persona's first sign-in, marks all but the newest few things as read, unless the demonstration is small.</summary>
    public async Task Calm(MemberId member, CancellationToken cancel)
    {
        var marks = grains.GetGrain<IInboxGrain>(member.Value);
        if (files.IsSmall || (await marks.Marks()).UpTo > 0 || await Presence.ProfileOf(grains, member) is not { } profile)
            return;
        var older = (await inbox.Of(member, cancel)).Rows.DistinctBy(row => row.ReadKey, StringComparer.Ordinal).Skip(UnreadNotices);
        await marks.MarkAllRead(older.FirstOrDefault()?.Position ?? 1);

        var reader = new Viewer(member, profile);
        foreach (var (place, row) in (await threads.Page(reader, ThreadScope.MineOrMyGroups, 0, UnreadThreads.MostCounted, cancel)).Index())
            await Read(reader, row.Thread, leave: place < UnreadDiscussions ? UnreadPosts : 0, cancel);
    }

    /// <summary>Sets the scene of a tour, and returns the address at which it begins.</summary>
    public async Task<(TourTaken Taken, string Address)> Begin(Tour tour, CancellationToken cancel)
    {
        if (services.GetService<DemoActors>() is { } actors)
            await actors.Prepare(tour, cancel);
        var (audience, member) = (services.GetService<DemoAudience>(), new MemberId(tour.Persona));
        var taken = new TourTaken(tour, clock.GetUtcNow(), audience?.Meeting, audience?.StoryHearing);
        if (tour == Tour.Story && await Presence.ProfileOf(grains, member) is { } profile)
        {
            // With nothing unread, only her own post takes her away from the question in the first one.
            await Read(new(member, profile), Story.Debate, leave: 0, cancel);
            return (taken, $"{Story.DebatePage}#post-p1");
        }

        if (tour == Tour.Hearing)
            return (taken, audience?.Hearing is { } hearing ? $"/hearings/{hearing}" : "/hearings");
        return (taken, tour == Tour.Staff ? TourSteps.ReviewPage : taken.MeetingPage);
    }

    /// <summary>Lets the actors go on, whatever tour they were waiting for.</summary>
    public Task EndTour(CancellationToken cancel) => services.GetService<DemoActors>()?.EndTour(cancel) ?? Task.CompletedTask;

    /// <summary>Marks a discussion as read, but for its last posts.</summary>
    private async Task Read(Viewer reader, ThreadId thread, int leave, CancellationToken cancel)
    {
        if ((await topics.Read(thread, reader, cancel)).View?.Posts.SkipLast(leave).LastOrDefault() is { } last)
            await grains.GetGrain<IDraftsAndMarksGrain>(reader.Member.Value).MarkRead(thread, Versions.UpTo(last.Version));
    }
}
