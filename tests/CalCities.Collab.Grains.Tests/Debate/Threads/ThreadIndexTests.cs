using CalCities.Collab.Groups;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Threads;

/// <summary>Threads through the real dispatcher, grain, log, feed and index, on a database of the subclass's.</summary>
public abstract class ThreadIndexContract : IAsyncLifetime
{
    private static readonly GroupId Eq = new("eq"), Cs = new("cs");
    private static readonly ThreadId Bins = new("bins"), Fires = new("fires"), Parks = new("parks");
    private GrainHost hub = null!;
    private MemberId chair, member, outsider;
    private int sent;

    protected abstract string? ConnectionString { get; }

    private ThreadQueries Queries => hub.Services.GetRequiredService<ThreadQueries>();

    public virtual async ValueTask InitializeAsync()
    {
        hub = await GrainHost.Start(ConnectionString);
        await hub.Found("eq", "Environmental Quality");
        await hub.Found("cs", "Community Services");
        chair = await hub.Join("eq-chair", "Mayor", "Davis", Duty.None, (Eq, Role.Chair));
        member = await hub.Join("eq-member-01", "Council Member", "Arcata", Duty.None, (Eq, Role.Member));
        outsider = await hub.Join("cs-member-01", "Mayor", "Fresno", Duty.None, (Cs, Role.Member));
        await hub.Join("staff", "Legislative Advocate", null, Duty.Staff);
        await hub.Join("admin", "Administrator", null, Duty.Admin);
        await hub.Join("follower", "Follower", null, Duty.Follower);
    }

    public virtual async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        if (hub is not null)
            await hub.DisposeAsync();
    }

    [Fact]
    public async Task A_thread_stands_in_the_lists_of_its_group_and_of_everyone_who_takes_part()
    {
        await Open(chair, Bins, Eq, Readers.GroupOnly, "Who pays for the bins?");
        await Open(outsider, Parks, Cs, Readers.AllMembers, "Parks");
        await Say(member, Bins, "p1", "**Rates** follow\ncosts, @Mayor, Davis", chair);
        var version = await Say(chair, Bins, "p2", "Noted.");
        await hub.CaughtUp();

        var row = Assert.Single((await Queries.Of(Eq)).Rows);
        var expected = new ThreadRow(Bins, Eq, "Environmental Quality", null, null, "Who pays for the bins?", Readers.GroupOnly, false,
            "Mayor, Davis", 2, "Mayor, Davis", "Noted.", version, row.MovedAt);
        Assert.Equal(expected with { Writers = 2, FirstWriters = "Council Member, Arcata\nMayor, Davis" }, row);
        Assert.Equal([Bins], (await Queries.Of(chair)).Rows.Select(r => r.Thread));
        Assert.Equal([Bins], (await Queries.Of(member)).Rows.Select(r => r.Thread));
        Assert.Equal([Parks], (await Queries.Of(outsider)).Rows.Select(r => r.Thread));
    }

    [Fact]
    public async Task A_page_of_threads_is_filled_with_those_that_its_viewer_may_read()
    {
        await Open(outsider, Parks, Cs, Readers.AllMembers, "Parks");
        await Open(chair, Bins, Eq, Readers.GroupOnly, "Bins");
        await Open(member, Fires, Eq, Readers.GroupOnly, "Fires");
        await hub.CaughtUp();
        Seat[] seated = [new(Eq, Role.Chair)];

        Assert.Equal(["Parks"], await Page(ThreadScope.All, 0, Duty.None, []));
        Assert.Equal(["Parks"], await Page(ThreadScope.All, 0, Duty.Admin, seated));
        Assert.Equal(["Bins", "Parks"], await Page(ThreadScope.All, 1, Duty.Staff, []));
        Assert.Equal(["Fires", "Bins"], await Page(ThreadScope.MineOrMyGroups, 0, Duty.None, seated));
        Assert.Equal(["Bins"], await Page(ThreadScope.Mine, 0, Duty.None, seated));
        Assert.Empty(await Page(ThreadScope.MyGroups, 0, Duty.Staff, []));

        async Task<IEnumerable<string>> Page(ThreadScope scope, int skip, Duty duty, Seat[] seats)
        {
            var viewer = new Viewer(chair, new Profile("Mayor", "Davis", duty, [.. seats]));
            var lists = hub.Services.GetRequiredService<ThreadListQueries>();
            return (await lists.Page(viewer, scope, skip, size: 2, TestContext.Current.CancellationToken)).Select(row => row.Title);
        }
    }

    [SqliteFact]
    public async Task The_thread_last_written_in_stands_first()
    {
        await Open(chair, Bins, Eq, Readers.GroupOnly, "Bins");
        await Open(chair, Fires, Eq, Readers.GroupOnly, "Fires");
        await Say(member, Bins, "p1", "First again.");
        await hub.CaughtUp();
        Assert.Equal([Bins, Fires], (await Queries.Of(Eq)).Rows.Select(r => r.Thread));
    }

    [Fact]
    public async Task The_words_of_a_hidden_or_withdrawn_post_leave_the_lists_and_an_edit_shows()
    {
        await Open(chair, Bins, Eq, Readers.GroupOnly, "Bins");
        await Say(member, Bins, "p1", "One");
        await Do(member, Bins, new ThreadCommand.Edit(new("p1"), "Two", []));
        Assert.Equal("Two", await LastWords());
        await Do(chair, Bins, new ThreadCommand.Hide(new("p1"), "why"));
        Assert.Null(await LastWords());
        await Do(chair, Bins, new ThreadCommand.Unhide(new("p1")));
        Assert.Equal("Two", await LastWords());
        await Do(member, Bins, new ThreadCommand.Withdraw(new("p1")));
        Assert.Null(await LastWords());
        await Say(member, Bins, "p2", "Three");
        Assert.Equal("Three", await LastWords());

        async Task<string?> LastWords()
        {
            await hub.CaughtUp();
            return Assert.Single((await Queries.Of(Eq)).Rows).LastExcerpt;
        }
    }

    [Fact]
    public async Task A_closed_thread_says_so_until_it_is_reopened()
    {
        await Open(chair, Bins, Eq, Readers.GroupOnly, "Bins");
        await Do(chair, Bins, new ThreadCommand.Close());
        await hub.CaughtUp();
        Assert.True(Assert.Single((await Queries.Of(Eq)).Rows).IsClosed);
        await Do(chair, Bins, new ThreadCommand.Reopen());
        await hub.CaughtUp();
        Assert.False(Assert.Single((await Queries.Of(Eq)).Rows).IsClosed);
    }

    [SqliteFact]
    public async Task A_list_shows_a_viewer_the_threads_that_they_may_read()
    {
        await Open(chair, Bins, Eq, Readers.GroupOnly, "Bins");
        await Open(chair, Fires, Eq, Readers.AllMembers, "Fires");
        await hub.CaughtUp();
        var list = await Queries.Of(Eq);
        Assert.Equal([Fires, Bins], ThreadList.For(new Viewer(member, new Profile("Council Member", "Arcata", Duty.None, [new Seat(Eq, Role.Member)])), list).Rows.Select(r => r.Thread));
        Assert.Equal([Fires], ThreadList.For(new Viewer(outsider, new Profile("Mayor", "Fresno", Duty.None, [new Seat(Cs, Role.Member)])), list).Rows.Select(r => r.Thread));
        Assert.Equal([Fires], ThreadList.For(new Viewer(new("admin"), new Profile("Administrator", null, Duty.Admin, [])), list).Rows.Select(r => r.Thread));
    }

    [Fact]
    public async Task Those_who_may_read_a_thread_are_offered_to_be_mentioned()
    {
        (Readers, string, string)[] cases =
        [
            (Readers.GroupOnly, "", "Council Member, Arcata|Mayor, Davis|Legislative Advocate"),
            (Readers.GroupOnly, "mayor", "Mayor, Davis"),
            (Readers.GroupOnly, "ARC", "Council Member, Arcata"),
            (Readers.GroupOnly, "Fresno", ""),
            (Readers.AllMembers, "mayor, f", "Mayor, Fresno"),
            (Readers.AllMembers, "%", ""),
            (Readers.AllMembers, "_!'", ""),
        ];
        foreach (var (readers, typed, offered) in cases)
        {
            var names = (await Queries.Mentionable(Eq, readers, typed)).Select(person => person.Name);
            Assert.Equal((typed, offered), (typed, string.Join('|', names)));
        }
    }

    [Fact]
    public async Task People_are_named_as_they_are_now() =>
        Assert.Equal(
            new Dictionary<MemberId, string> { [chair] = "Mayor, Davis", [new("staff")] = "Legislative Advocate" },
            await Queries.Names([chair, new("staff"), new("nobody"), chair]));

    [SqliteFact]
    public async Task A_post_sent_twice_with_its_id_is_posted_once()
    {
        await Open(chair, Bins, Eq, Readers.GroupOnly, "Bins");
        var command = new ThreadCommand.Post(new("p1"), null, null, Stance.For, "Once", []);
        var first = await hub.Dispatcher.Execute(member, Bins, new CommandId("draft-1"), command);
        Assert.IsType<Outcome.Recorded>(first);
        Assert.Equal(first, await hub.Dispatcher.Execute(member, Bins, new CommandId("draft-1"), command));
        Assert.Equal(new Outcome.Refused(KernelRefusals.CommandIdReused), await hub.Dispatcher.Execute(member, Bins, new CommandId("draft-1"), command with { Body = "Twice" }));
        await hub.CaughtUp();
        Assert.Equal(1, Assert.Single((await Queries.Of(Eq)).Rows).Posts);
    }

    [SqliteFact]
    public async Task A_mention_is_judged_by_the_standing_of_the_person_mentioned()
    {
        await Open(chair, Bins, Eq, Readers.GroupOnly, "Bins");
        Assert.Equal(new Outcome.Refused(ThreadRefusals.MentionCannotRead),
            await hub.Dispatcher.Execute(member, Bins, new CommandId("m"), new ThreadCommand.Post(new("p1"), null, null, Stance.None, "@Mayor, Fresno", [outsider])));
    }

    [Fact]
    public async Task A_row_counts_each_member_s_latest_stance_as_the_discussion_does()
    {
        await Open(chair, Bins, Eq, Readers.GroupOnly, "Who pays for the bins?");
        (MemberId By, ThreadCommand Command, StanceTally Then)[] steps =
        [
            (member, Post("p1", Stance.For), new(1, 0, 0)),
            (chair, new ThreadCommand.SetStance(Stance.IfAmended), new(1, 1, 0)),
            (member, Post("p2", Stance.Against), new(0, 1, 1)),
            (member, Post("p3", Stance.Question), new(0, 1, 1)),
            (member, new ThreadCommand.Edit(new("p1"), "Reworded", []) { Stance = Stance.For }, new(0, 1, 1)),
            (member, new ThreadCommand.Withdraw(new("p2")), new(1, 1, 0)),
            (member, new ThreadCommand.Edit(new("p1"), "Corrected", []) { Stance = Stance.IfAmended }, new(0, 2, 0)),
            (member, new ThreadCommand.SetStance(Stance.None), new(0, 1, 0)),
        ];

        foreach (var (by, command, then) in steps)
        {
            await Do(by, Bins, command);
            await hub.CaughtUp();
            Assert.Equal((command, then), (command, (await Queries.Of(Eq)).Rows[0].Stances));
        }

        static ThreadCommand.Post Post(string id, Stance stance) => new(new(id), null, null, stance, "Words", []);
    }

    private Task<long> Open(MemberId by, ThreadId thread, GroupId group, Readers readers, string title) =>
        Do(by, thread, new ThreadCommand.Open(group, null, title, readers));

    private Task<long> Say(MemberId by, ThreadId thread, string id, string body, params ImmutableArray<MemberId> mentions) =>
        Do(by, thread, new ThreadCommand.Post(new(id), null, null, Stance.None, body, mentions));

    private async Task<long> Do(MemberId by, ThreadId thread, ThreadCommand command) =>
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(by, thread, new CommandId($"c{++sent}"), command)).Version;
}

public sealed class SqliteThreadIndexTests : ThreadIndexContract
{
    protected override string? ConnectionString => null;
}

/// <summary>Each test on a database of its own.</summary>
public sealed class PostgresThreadIndexTests : ThreadIndexContract
{
    private readonly PostgresFixture db = new();

    protected override string? ConnectionString => db.ConnectionString;

    public override async ValueTask InitializeAsync()
    {
        await db.InitializeAsync();
        await base.InitializeAsync();
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await db.DisposeAsync();
    }
}
