using System.Threading.Channels;
using CalCities.Collab.Accounts;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Kernel.Notebooks;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Dapper;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Kernel;

/// <summary>The index of members or of discussions is made to fail, or held up; every other index is the hub's own.</summary>
public sealed class FailingIndexTests
{
    private static readonly Actor.Program Program = new("test");

    private readonly UnreliableIndex members = new(new MemberIndex());
    private readonly UnreliableIndex threads = new(new ThreadIndex());
    private GrainHost hub = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private IFeedRunner Feed => hub.Grains.GetGrain<IFeedRunner>(IFeedRunner.Key);

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task An_index_that_throws_in_its_code_or_its_SQL_holds_up_no_other_and_rejoins_when_it_works_again(string kind)
    {
        await using var database = await KeptDatabase.New(kind);
        await using var running = await Start(database);
        await hub.Join("a", "Mayor", "Davis");

        await Fails("b", _ => throw new InvalidOperationException("A bug."));
        await Fails("c", batch =>
        {
            batch.Run("insert into no_such_table (id) values (1)", new { });
            return Task.CompletedTask;
        });

        await hub.Join("d", "Mayor", "Davis");
        Assert.Equal(["a", "b", "c", "d"], await Column("select member from members_list order by member"));

        async Task Fails(string member, Func<IndexBatch, Task> fault)
        {
            var before = await hub.Services.GetRequiredService<IEventStore>().Head(Cancel);
            members.Fault = fault;
            var position = await Join(member);

            var reached = await Feed.WaitFor(position);
            Assert.Equal(position, reached.Shared);
            Assert.Equal([new("members", before, IsFailing: true)], Foreground(reached));
            Assert.Equal(["index:members"], await Column(
                "select c.name from checkpoints c, head h where c.name like 'index:%' and c.name <> 'index:search' "
                + "and c.position < h.position"));
            Assert.Contains(member, await Column("select member from record_people"));
            Assert.DoesNotContain(member, await Column("select member from members_list"));

            members.Fault = null;
            await hub.CaughtUp();
            Assert.Empty((await Feed.Reached()).Lagging);
        }
    }

    [Fact]
    public async Task An_index_that_rejoins_during_a_slow_read_gets_the_next_event_together_with_the_others()
    {
        await using var database = await KeptDatabase.New("SQLite");
        await using var running = await Start(database);
        var store = (FaultyStore)hub.Services.GetRequiredService<IEventStore>();
        var slowRead = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        store.BeforePage = after => after == 0 ? Task.CompletedTask : slowRead.Task;
        members.Fault = _ =>
        {
            members.Fault = null;
            throw new InvalidOperationException("A bug.");
        };
        var first = await Join("a");
        await hub.CaughtUp();

        List<long> othersAt = [];
        members.Fault = async _ => othersAt.Add((await Feed.Reached()).Shared);
        await Join("b");
        slowRead.SetResult();
        await hub.CaughtUp();

        Assert.Equal([first], othersAt);
    }

    [Fact]
    public async Task While_one_index_is_rebuilt_the_others_advance_what_is_due_is_sent_and_nobody_is_asked_to_be_the_first_admin()
    {
        await using var database = await KeptDatabase.New("SQLite");
        await using (await Start(database))
        {
            var admin = await hub.Join("admin", "Hub administrator", null, Duty.Admin);
            await hub.Services.GetRequiredService<IAccountBook>().Save([(admin, "admin@league.example")]);
        }

        var rebuilt = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        members.Version++;
        members.Fault = _ => rebuilt.Task.WaitAsync(Cancel);
        await using var upgraded = await Start(database);
        var needsAdmin = hub.Services.GetRequiredService<AccountDirectory>().NeedsFirstAdmin(Cancel);

        var promise = new NotebookCommand.Promise("due", TestClock.Now);
        var promised = Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(Program, new NotebookId("n"), new("promise"), promise));
        // The event after the promise is the line that was due.
        var reached = await Feed.WaitFor(promised.Position + 1);
        Assert.Equal(promised.Position + 1, reached.Shared);
        Assert.Equal([new("members", 0, IsFailing: false)], Foreground(reached));
        Assert.False(needsAdmin.IsCompleted);

        rebuilt.SetResult();
        Assert.False(await needsAdmin);
        await hub.CaughtUp();
        Assert.Empty((await Feed.Reached()).Lagging);
    }

    [Fact]
    public async Task A_host_starts_although_an_index_cannot_be_rebuilt()
    {
        await using var database = await KeptDatabase.New("SQLite");
        await using (await Start(database))
            await hub.Join("a", "Mayor", "Davis");
        members.Version++;
        members.Fault = _ => throw new InvalidOperationException("A bug.");

        await using var upgraded = await Start(database, waitsForLists: true);

        Assert.Equal([new("members", 0, IsFailing: true)], Foreground(await Feed.Reached()));
    }

    [Fact]
    public async Task A_timeout_is_blamed_on_the_database_until_it_has_hit_one_index_three_times_in_a_row()
    {
        await using var database = await KeptDatabase.New("SQLite");
        await using var running = await Start(database);
        var attempts = Channel.CreateUnbounded<int>();
        members.Fault = async _ =>
        {
            attempts.Writer.TryWrite(Foreground(await Feed.Reached()).Length);
            throw new TimeoutException();
        };

        await Join("a");

        List<int> lagging = [];
        while (lagging.Count < 4)
            lagging.Add(await attempts.Reader.ReadAsync(Cancel).AsTask().WaitAsync(Effort.Patience, Cancel));
        Assert.Equal([0, 0, 0, 1], lagging);
    }

    /// <summary>Search follows the others, and may always be a moment behind.</summary>
    private static LaggingIndex[] Foreground(FeedReached reached) => [.. reached.Lagging.Where(index => !index.IsBackground)];

    [Fact]
    public async Task While_the_list_of_discussions_fails_an_item_gets_none_from_it_and_no_policy_waits()
    {
        await using var database = await KeptDatabase.New("SQLite");
        await using var running = await Start(database, breaksThreads: true);
        var (eq, june, bill) = (await hub.Found("eq", "Environmental Quality"), new MeetingId("june"), SomeBills.Number.Id);
        var chair = await hub.Join("chair", "Mayor", "Davis", Duty.None, (eq, Role.Chair));
        await hub.Dispatcher.Execute(new Actor.Program("import"), bill, new("bill"), new BillCommand.Observe(SomeBills.Observed), Cancel);
        await Act(new ThreadId("first"), new ThreadCommand.Open(eq, bill, "Who waters them?", Readers.GroupOnly));
        await Act(june, new MeetingCommand.Schedule(eq, "June", false, TestClock.Now.AddDays(7), new("Hall", "", "", "", true)));
        await hub.CaughtUp();
        threads.Fault = _ => throw new InvalidOperationException("A bug.");
        await Act(new ThreadId("second"), new ThreadCommand.Open(eq, bill, "Who plants them?", Readers.GroupOnly));
        await Act(june, new MeetingCommand.AddItem(new(ItemKind.Action, "Trees", bill, null, [])));

        var policy = new Actor.Policy(FindDiscussionsWhenAgendaChanges.Name, null);
        var outcome = await hub.Services.GetRequiredService<CommandDispatcher>()
            .Execute<MeetingCommand>(policy, june.Stream, new("find"), new MeetingCommand.FindDiscussions(1), Cancel);

        Assert.IsType<Outcome.Recorded>(outcome);
        Assert.Equal(["first"], await Column("select thread from threads_list"));
        Assert.Empty((await hub.Grains.FactOf(june))!.Discussed);

        async Task Act<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand =>
            Assert.IsType<Outcome.Recorded>(
                await hub.Dispatcher.Execute(Caller.InProcess(chair), to, new(Guid.NewGuid().ToString("N")), command, Cancel));
    }

    private async Task<GrainHost> Start(KeptDatabase database, bool waitsForLists = false, bool breaksThreads = false) =>
        hub = await GrainHost.Start(database.ConnectionString, builder =>
        {
            var services = builder.Services;
            services.Remove(services.Single(service => !service.IsKeyedService && service.ImplementationType == typeof(MemberIndex)));
            services.AddSingleton<IIndex>(members);
            if (breaksThreads)
            {
                services.Remove(services.Single(service => !service.IsKeyedService && service.ImplementationType == typeof(ThreadIndex)));
                services.AddSingleton<IIndex>(threads);
            }

            FaultyStore.Break(builder);
            if (waitsForLists)
                builder.AddCatchingUp();
        });

    private async Task<long> Join(string member) => Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(
        Program, new MemberId(member), new($"join-{member}"), new MemberCommand.Join("Mayor", "Davis", Duty.None))).Position;

    private Task<IEnumerable<string>> Column(string sql) =>
        hub.Services.GetRequiredService<IHubDatabase>().Read(connection => connection.QueryAsync<string>(sql), Cancel);

    /// <summary>A real index with a fault that follows its own work.</summary>
    private sealed class UnreliableIndex(IIndex real) : IIndex
    {
        public string Name => real.Name;
        public int Version { get; set; } = real.Version;
        public IReadOnlyList<string> Tables => real.Tables;
        public Func<IndexBatch, Task>? Fault { get; set; }

        public async Task Project(IReadOnlyList<Recorded<object>> events, IndexBatch batch, CancellationToken cancel)
        {
            await real.Project(events, batch, cancel);
            if (Fault is { } fault)
                await fault(batch);
        }
    }
}
