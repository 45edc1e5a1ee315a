using CalCities.Collab.Groups;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Threads;

/// <summary>What is new to a member, and where they are mentioned.</summary>
public sealed class UnreadTests(GrainHost hub) : IClassFixture<GrainHost>, IAsyncLifetime
{
    private readonly OwnIds own = new();
    private GroupId eq;
    private MemberId davis, pacifica;

    private ThreadId Thread => new(own["rate-adjustments"]);
    private ThreadId Quiet => new(own["quiet"]);
    private ThreadQueries Queries => hub.Services.GetRequiredService<ThreadQueries>();

    public async ValueTask InitializeAsync()
    {
        eq = await hub.Found(own["eq"], "Environmental Quality");
        davis = await hub.Join(own["eq-chair"], "Mayor", "Davis", seats: (eq, Role.Chair));
        pacifica = await hub.Join(own["eq-member-01"], "Mayor", "Pacifica", seats: (eq, Role.Member));
        await Send(davis, Thread, new ThreadCommand.Open(eq, null, "Rate adjustments", Readers.GroupOnly));
        await Send(davis, Quiet, new ThreadCommand.Open(eq, null, "Quiet", Readers.GroupOnly));
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task New_posts_are_those_of_others_after_ones_mark()
    {
        var first = await Post(pacifica, "one", "Haulers need a rule.");
        await Post(davis, "two", "They do.");
        await Post(pacifica, "three", "By January.");

        Assert.Equal((2, 1, 0, 0), (await New(davis, 0), await New(davis, first), await New(davis, first + 2), await New(pacifica, first + 1)));
        Assert.Equal(1, (await Queries.Unread(davis, [(Thread, new([new(first + 1, first + 2)]))], Cancel))[Thread]);
    }

    [Fact]
    public async Task Many_new_posts_are_counted_no_further_than_the_page_would_show()
    {
        for (var post = 0; post <= ThreadQueries.MaxUnread; post++)
            await Send(pacifica, Thread, new ThreadCommand.Post(new($"p{post}"), null, null, Stance.None, "More.", []));
        await hub.CaughtUp();

        Assert.Equal(ThreadQueries.MaxUnread, await New(davis, 0));
    }

    [Fact]
    public async Task What_all_members_read_comes_the_one_last_written_in_first_and_no_groups_own_talk_with_it()
    {
        await Send(davis, new ThreadId("open-1"), new ThreadCommand.Open(eq, null, "Ports", Readers.AllMembers));
        await Send(davis, new ThreadId("open-2"), new ThreadCommand.Open(eq, null, "Roads", Readers.AllMembers));
        await Send(pacifica, new ThreadId("open-1"), new ThreadCommand.Post(new("one"), null, null, Stance.None, "Haulers need a rule.", []));
        await hub.CaughtUp();

        Assert.Equal(["open-1", "open-2"], (await Queries.OpenToAll(Cancel)).Rows.Select(row => row.Thread.Value));
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private async Task<int> New(MemberId member, long readUpTo) =>
        (await Queries.Unread(member, [(Thread, Versions.UpTo(readUpTo)), (Quiet, Versions.None)], Cancel)) is var counts
        && counts.ContainsKey(Quiet) ? -1 : counts.GetValueOrDefault(Thread);

    private async Task<long> Post(MemberId by, string id, string body, params ImmutableArray<MemberId> mentions)
    {
        var version = await Send(by, Thread, new ThreadCommand.Post(new(id), null, null, Stance.None, body, mentions));
        await hub.CaughtUp();
        return version;
    }

    private async Task<long> Send(MemberId by, ThreadId to, ThreadCommand command) =>
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(by, to, new CommandId(Guid.NewGuid().ToString("N")), command, Cancel)).Version;
}
