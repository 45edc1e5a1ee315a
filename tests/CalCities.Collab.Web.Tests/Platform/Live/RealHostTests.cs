using CalCities.Collab.Groups;
using CalCities.Collab.Live.SharedViews;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.Live;

/// <summary>The followed topics on real hosts: silo, dispatcher, log, indexes.</summary>
public sealed class RealHostTests(PostgresFixture postgres, RealHostTests.WithLiveTopics hub)
    : IClassFixture<PostgresFixture>, IClassFixture<RealHostTests.WithLiveTopics>
{
    private readonly OwnIds own = new();

    private GroupId Eq => new(own["eq"]);
    private ThreadId Wildfire => new(own["wildfire"]);

    [Fact]
    public async Task A_page_shows_its_own_post_with_the_answer_and_another_page_shows_it_with_the_notice()
    {
        var (chair, vice) = await Committee(hub);
        var live = Live(hub);
        await using var mine = await Watch(live, chair);
        await using var hers = await Watch(live, vice);

        var recorded = await Post(hub, chair, "p1");

        Assert.True(await mine.CatchUp(recorded, Cancel));
        Assert.Equal("p1", mine.View!.Posts.Single().Text!.Body);
        await Until(() => hers.View?.Posts.Count == 1);
        Assert.Same(mine.View, hers.View);
    }

    [Fact]
    public async Task A_grain_that_moves_is_followed_again()
    {
        var (chair, vice) = await Committee(hub);
        var live = Live(hub);
        await using var hers = await Watch(live, vice);

        await hub.Grains.GetGrain<IManagementGrain>(0).ForceActivationCollection(TimeSpan.Zero);
        await Post(hub, chair, "p1");

        await Until(() => hers.View?.Posts.Count == 1);
    }

    [Fact]
    public async Task A_seat_that_is_vacated_takes_the_private_thread_from_the_page()
    {
        var (chair, vice) = await Committee(hub);
        await using var hers = await Watch(Live(hub), vice);
        Assert.Equal("Wildfire", hers.View?.Head?.Title);

        var vacate = new GroupCommand.VacateSeat(vice);
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(new Actor.Program("test"), Eq, new("vacate"), vacate, Cancel));

        await Until(() => hers.View is null);
        Assert.Equal((0, LiveState.Live), (hers.Version, hers.State));
        Assert.Equal("Wildfire", (await Watch(Live(hub), chair)).View?.Head?.Title);
    }

    [Fact]
    public async Task A_list_holds_the_pages_own_post_within_two_seconds()
    {
        var (chair, _) = await Committee(hub);
        var queries = hub.Services.GetRequiredService<ThreadQueries>();
        await using var list = await Live(hub).WatchIndex(
            ThreadQueries.TopicOf(Eq), "of a group", cancel => queries.Of(Eq, cancel), ThreadList.For, chair, Take, Cancel);
        Assert.Equal(0, list.Result!.Rows.Single().Posts);

        var recorded = await Post(hub, chair, "p1");

        await list.ShowOwnCommand(default, recorded, Cancel);
        await Until(() => list.Result!.Rows.Single().Posts == 1);
        await Post(hub, chair, "p2");
        await Until(() => list.Result!.Rows.Single().Posts == 2); // by the notice
    }

    [Fact]
    public async Task What_nobody_watches_is_let_go_and_what_is_watched_again_follows_anew()
    {
        var (chair, vice) = await Committee(hub);
        var clock = new FakeTimeProvider();
        var live = new LiveTopics(new ClusterSource(hub.Grains), clock, NullLogger<LiveTopics>.Instance);
        await (await Watch(live, vice)).DisposeAsync();

        clock.Advance(SharedView.KeepUnwatched);
        await Until(() => live.Count == 0);

        await using var back = await Watch(live, vice);
        await Post(hub, chair, "p1");
        await Until(() =>
        {
            clock.Advance(ChangeNotifier.Interval);
            return back.View?.Posts.Count == 1;
        });
        await live.Stop();
        Assert.Equal(0, live.Count);
    }

    [Fact]
    public async Task Who_is_here_shows_to_the_others()
    {
        var (chair, vice) = await Committee(hub);
        var live = Live(hub);
        await using var mine = await Watch(live, chair);

        var hers = await live.Watch(Wildfire, vice, Take, announcePresence: true, Cancel);
        hers.Signal(PresenceSignal.Writing);
        await Until(() => mine.Presence.ToHashSet().SetEquals([new(vice, PresenceSignal.Here), new(vice, PresenceSignal.Writing)]));

        await hers.DisposeAsync();
        await Until(() => mine.Presence.IsEmpty);
    }

    [Fact]
    public async Task A_post_on_one_host_shows_on_the_other_also_after_the_host_that_held_the_thread_has_gone()
    {
        var first = await Start(postgres.ConnectionString);
        var (chair, vice) = await Committee(first);
        await Post(first, chair, "p1"); // the thread lives on the first host
        await using var second = await Start(postgres.ConnectionString);
        await using var here = await Watch(Live(first), chair);
        await using var there = await Watch(Live(second), vice);
        var queries = second.Services.GetRequiredService<ThreadQueries>();
        await using var list = await Live(second).WatchIndex(
            ThreadQueries.TopicOf(Eq), "of a group", cancel => queries.Of(Eq, cancel), ThreadList.For, vice, Take, Cancel);

        await Post(first, chair, "p2");
        var read = await Live(second).Read(Wildfire, there.Viewer, Cancel);
        Assert.Equal(2, read.View?.Posts.Count);
        await Until(() => there.View?.Posts.Count == 2);
        await Post(second, vice, "p3");
        await Until(() => here.View?.Posts.Count == 3);
        await Until(() => list.Result?.Rows.Single().Posts == 3);

        await first.DisposeAsync();
        Assert.True(await there.CatchUp(await Post(second, vice, "p4"), Cancel));
        await Post(second, vice, "p5");
        await Until(() => there.View?.Posts.Count == 5);
        await Until(() => list.Result?.Rows.Single().Posts == 5);
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>A host with the followed topics as the program has them.</summary>
    private static Task<GrainHost> Start(string? database = null) =>
        GrainHost.Start(database, builder => builder.AddLive(), ("Cluster:SiloPort", $"{Ports.Reserve()}"));

    private static LiveTopics Live(GrainHost hub) => hub.Services.GetRequiredService<LiveTopics>();

    private Task<Watch<ThreadView>> Watch(LiveTopics live, MemberId member) =>
        live.Watch(Wildfire, member, Take, cancel: Cancel);

    /// <summary>A committee with a chair, a vice chair and a thread of its own.</summary>
    private async Task<(MemberId Chair, MemberId Vice)> Committee(GrainHost hub)
    {
        var eq = await hub.Found(Eq.Value, "Environmental Quality");
        var chair = await hub.Join(own["eq-chair"], "Mayor", "Davis", Duty.None, (eq, Role.Chair));
        var vice = await hub.Join(own["eq-vice-chair"], "Council Member", "Chico", Duty.None, (eq, Role.ViceChair));
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(chair, Wildfire, new("open"), new ThreadCommand.Open(eq, null, "Wildfire", Readers.GroupOnly), Cancel));
        await hub.CaughtUp();
        return (chair, vice);
    }

    private async Task<Outcome.Recorded> Post(GrainHost hub, MemberId by, string id) => Assert.IsType<Outcome.Recorded>(
        await hub.Dispatcher.Execute(by, Wildfire, new($"post-{id}"), new ThreadCommand.Post(new PostId(id), null, null, Stance.None, id, []), Cancel));

    private static Task Take(Action step)
    {
        step();
        return Task.CompletedTask;
    }

    private static Task Until(Func<bool> reached) => MemoryLog.Until(reached);

    public sealed class WithLiveTopics() : GrainHost(configure: builder => builder.AddLive());
}
