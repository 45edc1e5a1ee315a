using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Kernel.Notebooks;
using CalCities.Collab.Testing;
using Dapper;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Kernel;

/// <summary>
/// Policies and deadlines that run into a bug. A notebook's decider throws on a first line that starts with "!", and the rules here
/// send a line "a:text" on to notebook a. Their buggy versions throw on a line with a "?".
/// </summary>
public abstract class ParkedStepsContract(string kind) : IAsyncLifetime
{
    private const string Policy = "forward", Later = "forward-later", OwnDeadline = "write-when-promised";
    private const string Bug = nameof(InvalidOperationException), Held = "held";

    private KeptDatabase database = null!;
    private GrainHost hub = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private DateTimeOffset Now => hub.Services.GetRequiredService<TimeProvider>().GetUtcNow();

    private ParkedSteps Steps => hub.Services.GetRequiredService<ParkedSteps>();

    private FaultyStore Store => (FaultyStore)hub.Services.GetRequiredService<IEventStore>();

    public async ValueTask InitializeAsync()
    {
        if (kind == "PostgreSQL")
            Needs.Postgres();
        database = await KeptDatabase.New(kind);
        await Start(isFixed: false);
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        if (database is null)
            return;
        await hub.DisposeAsync();
        await database.DisposeAsync();
    }

    [Fact]
    public async Task A_deadline_whose_decider_throws_is_parked_and_later_ones_are_sent()
    {
        await Promise("a", "!first", Now);
        await Promise("a", "second", Now);
        await Promise("b", "third", Now);

        await LinesBecome("b", "third");
        await LinesBecome("a", "second");
        Assert.Equal([(OwnDeadline, "notebook/a", Bug)], await Parked());

        await Retry(OwnDeadline);
        await LinesBecome("a", "second", "!first");
    }

    [Fact]
    public async Task A_parked_deadline_that_is_taken_back_or_moved_is_not_sent_by_a_retry()
    {
        await Promise("a", "!taken back", Now);
        await Promise("a", "!moved", Now);
        await Until(async () => (await Parked()).Length == 2);
        await Write("a", "cure");

        await Promise("a", "!taken back", null);
        await Promise("a", "!moved", Now.AddDays(1));
        await Steps.Retry(OwnDeadline, Cancel);
        await Until(async () => (await Parked()).Length == 0);
        await Promise("a", "last", Now);

        await LinesBecome("a", "cure", "last");
    }

    [Fact]
    public async Task A_stored_command_that_cannot_be_read_is_parked()
    {
        await Promise("a", "unreadable", Now.AddDays(1));
        await hub.CaughtUp();
        await Sql("update due set at = 0, body = '{'");
        await Promise("b", "readable", Now);

        await LinesBecome("b", "readable");
        Assert.Equal([(OwnDeadline, "notebook/a", "JsonException")], await Parked());
    }

    [Fact]
    public async Task Later_steps_to_the_same_stream_wait_over_a_backup_and_restore_and_are_then_sent_once_and_in_order()
    {
        await Write("source", "a:!first", "a:second", "b:other");
        await Promise("source", "c:!first", Now);
        await Promise("source", "c:second", Now);
        await Promise("source", "d:other", Now);
        await LinesBecome("d", "other");
        await hub.CaughtUp();
        (string, string, string)[] parked = [(Policy, "notebook/a", Bug), (Policy, "notebook/a", Held), (Later, "notebook/c", Bug)];
        Assert.Equal(parked, await Parked());

        await Restore();
        await Write("a", "cure");
        await Write("c", "cure");
        await Write("source", "a:third");
        await Promise("source", "d:last", Now);
        await LinesBecome("d", "other", "last");
        await hub.CaughtUp();
        var afterRestore = await Parked();
        Assert.Equal([.. parked, (Policy, "notebook/a", Held)], afterRestore);
        Assert.Equal(["cure", "cure"], (await Lines("a")).Concat(await Lines("c")));

        await Retry(Policy);
        await Retry(Later);
        await LinesBecome("a", "cure", "!first", "second", "third");
        await LinesBecome("c", "cure", "!first", "second");
        Assert.Equal(["other"], await Lines("b"));
    }

    [Fact]
    public async Task When_a_rule_itself_throws_all_its_later_steps_wait_until_a_retry_finds_it_fixed()
    {
        await Write("source", "a:before", "a:why?", "a:after", "b:other");
        await Promise("source", "c:why?", Now);
        await Promise("source", "c:taken back?", Now);
        await Promise("source", "c:after", Now);
        await Promise("source", "c:taken back?", null);
        await Promise("e", "another rule", Now);
        await LinesBecome("e", "another rule");
        await hub.CaughtUp();
        var parked = await Parked();
        Assert.Equal(
            [(Policy, "", Bug), (Policy, "notebook/a", Held), (Policy, "notebook/b", Held), .. Enumerable.Repeat((Later, "", Bug), 3)],
            parked);

        Assert.Equal((1, 3), (await Steps.Retry(Policy, Cancel), await Steps.Retry(Later, Cancel)));
        await Until(async () => (await Parked()).SequenceEqual(parked));
        Assert.Equal(["before"], (await Lines("a")).Concat(await Lines("b")).Concat(await Lines("c")));

        await hub.DisposeAsync();
        await Start(isFixed: true);
        await Retry(Policy);
        await Retry(Later);
        await LinesBecome("a", "before", "why?", "after");
        await LinesBecome("b", "other");
        await LinesBecome("c", "why?", "after");
    }

    [Fact]
    public async Task A_step_to_a_stream_whose_own_events_cannot_be_folded_is_parked()
    {
        NewEvent blot = new("notebooks.blotted.v1", "{}", new("blot"), 0, new byte[32], new(null, "test"), Now);
        await Store.Append([new(new NotebookId("a").Stream, 0, [blot])], Cancel);

        await Write("source", "a:first", "b:other");

        await hub.CaughtUp();
        Assert.Equal([(Policy, "notebook/a", "UnreachableException")], await Parked());
    }

    [Fact]
    public async Task Steps_wait_through_an_outage_and_are_not_parked()
    {
        await Promise("source", "c:due", Now.AddDays(1));
        await hub.CaughtUp();
        var appends = Store.Appends;
        Store.Plan = number => number - appends is > 1 and < 8 ? Fault.BeforeCommit : Fault.None;

        await Write("source", "a:sent");
        await Sql("update due set at = 0");

        await LinesBecome("a", "sent");
        await LinesBecome("c", "due");
        Assert.Empty(await Parked());
    }

    private async Task Start(bool isFixed) => hub = await GrainHost.Start(database.ConnectionString, builder =>
    {
        FaultyStore.Break(builder);
        builder.Logging.ClearProviders();
        builder.Services.RemoveAll<PolicyLine>();
        builder.Services.AddSingleton<PolicyLine>(isFixed
            ? new PolicyLine<Forward, NotebookEvent, NotebookCommand>()
            : new PolicyLine<BuggyForward, NotebookEvent, NotebookCommand>());
        builder.Services.RemoveAll<DeadlineLine>();
        builder.Services.AddSingleton<DeadlineLine>(new DeadlineLine<WriteOwnLine, NotebookEvent, NotebookCommand>());
        builder.Services.AddSingleton<DeadlineLine>(isFixed
            ? new DeadlineLine<ForwardLater, NotebookEvent, NotebookCommand>()
            : new DeadlineLine<BuggyForwardLater, NotebookEvent, NotebookCommand>());
    });

    /// <summary>Into an empty database, where every index is rebuilt.</summary>
    private async Task Restore()
    {
        await hub.DisposeAsync();
        var file = Path.Combine(Path.GetTempPath(), $"collab-parked-{Guid.NewGuid():N}.backup");
        await database.Keeper.BackUp(file, Cancel);
        await database.DisposeAsync();
        database = await KeptDatabase.New(kind);
        await database.Keeper.Restore(file, Cancel);
        File.Delete(file);
        await Start(isFixed: false);
    }

    private async Task Retry(string rule)
    {
        await Steps.Retry(rule, Cancel);
        await Until(async () => (await Steps.All(Cancel)).All(step => step.Rule != rule));
    }

    private async Task<(string, string, string)[]> Parked() =>
        [.. (await Steps.All(Cancel)).Select(step => (step.Rule, step.Stream, step.Error ?? Held))];

    private Task Write(string notebook, params ImmutableArray<string> lines) => Send(notebook, new NotebookCommand.Write(lines));

    private Task Promise(string notebook, string line, DateTimeOffset? at) => Send(notebook, new NotebookCommand.Promise(line, at));

    private async Task Send(string notebook, NotebookCommand command) => Assert.IsType<Outcome.Recorded>(
        await hub.Dispatcher.Execute(new Actor.Program("test"), new NotebookId(notebook), new($"{Guid.NewGuid()}"), command, Cancel));

    private Task Sql(string sql) => hub.Services.GetRequiredService<IHubDatabase>()
        .Write((connection, transaction) => connection.ExecuteAsync(sql, transaction: transaction), Cancel);

    private async Task<string[]> Lines(string notebook)
    {
        var page = await hub.Grains.GetGrain<INotebookGrain>(notebook).ReadAfter(0);
        return [.. page.Events.Select(recorded => recorded.Event).OfType<NotebookEvent.Wrote>().Select(e => e.Line)];
    }

    private async Task LinesBecome(string notebook, params string[] expected)
    {
        await Until(async () => (await Lines(notebook)).Length >= expected.Length);
        Assert.Equal(expected, await Lines(notebook));
    }

    private static async Task Until(Func<Task<bool>> condition)
    {
        using var patience = new CancellationTokenSource(Effort.Patience);
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        while (!await condition())
            await poll.WaitForNextTickAsync(patience.Token);
    }

    private static PolicyCommand<NotebookCommand>? Forwarded(string line) =>
        line.Split(':') is [var to, var text] ? new(new NotebookId(to).Stream, new NotebookCommand.Write(text)) : null;

    private static Recorded<NotebookEvent> ThrowOnQuestion<TKind>(Recorded<NotebookEvent> recorded) =>
        recorded is { Stream.Key: "source", Event: TKind } && $"{recorded.Event}".Contains('?', StringComparison.Ordinal)
            ? throw new InvalidOperationException("A bug.")
            : recorded;

    private sealed class Forward : IPolicy<NotebookEvent, NotebookCommand>
    {
        public static string Name => Policy;

        public static ImmutableArray<PolicyCommand<NotebookCommand>> When(Recorded<NotebookEvent> recorded) =>
            recorded.Event is NotebookEvent.Wrote e && Forwarded(e.Line) is { } command ? [command] : [];
    }

    private sealed class BuggyForward : IPolicy<NotebookEvent, NotebookCommand>
    {
        public static string Name => Policy;

        public static ImmutableArray<PolicyCommand<NotebookCommand>> When(Recorded<NotebookEvent> recorded) =>
            Forward.When(ThrowOnQuestion<NotebookEvent.Wrote>(recorded));
    }

    private sealed class ForwardLater : IDeadline<NotebookEvent, NotebookCommand>
    {
        public static string Name => Later;

        public static ImmutableArray<Deadline<NotebookCommand>> When(Recorded<NotebookEvent> recorded) =>
            recorded.Event is NotebookEvent.Promised e && Forwarded(e.Line) is { } command
                ? [e.At is { } at ? new(e.Line, at, command) : Deadline<NotebookCommand>.TakenBack(e.Line)]
                : [];
    }

    private sealed class BuggyForwardLater : IDeadline<NotebookEvent, NotebookCommand>
    {
        public static string Name => Later;

        public static ImmutableArray<Deadline<NotebookCommand>> When(Recorded<NotebookEvent> recorded) =>
            ForwardLater.When(ThrowOnQuestion<NotebookEvent.Promised>(recorded));
    }

    private sealed class WriteOwnLine : IDeadline<NotebookEvent, NotebookCommand>
    {
        public static string Name => OwnDeadline;

        public static ImmutableArray<Deadline<NotebookCommand>> When(Recorded<NotebookEvent> recorded) =>
            recorded.Stream.Key == "source" ? [] : WriteWhenPromised.When(recorded);
    }
}

public sealed class SqliteParkedStepsTests() : ParkedStepsContract("SQLite");

public sealed class PostgresParkedStepsTests() : ParkedStepsContract("PostgreSQL");
