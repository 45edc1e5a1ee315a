using System.Diagnostics.Metrics;
using CalCities.Collab.Mail;
using CalCities.Collab.Records;

namespace CalCities.Collab.Telemetry;

/// <summary>The hub's own metrics. They name kinds and count; none tells who acted, where, or how anyone voted.</summary>
internal sealed class HubMetrics(
    IMeterFactory meters, IGrainFactory grains, RecordQueries records, AuditQueries audit, IOutbox outbox, ParkedSteps parked,
    TimeProvider clock)
    : BackgroundService
{
    public const string Name = "CalCities.Collab";

    /// <summary>Some small queries; collectors ask once a minute.</summary>
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(15);

    private static readonly (string Name, string Action)[] Ages =
        [("collab.import.age", AuditActions.Imported), ("collab.backup.age", AuditActions.BackedUp)];

    private readonly Histogram<double> commands = meters.Create(Name).CreateHistogram<double>(
        "collab.command.duration", "s", "People's commands, from the dispatcher to their outcome.", tags: null,
        new() { HistogramBucketBoundaries = [0.005, 0.025, 0.1, 0.25, 1, 5, 30] });

    /// <summary>Empty while the database doesn't answer: an old number would look well.</summary>
    private volatile Dictionary<string, long> sampled = [];

    public long Now => clock.GetTimestamp();

    public void Count(string kind, Outcome outcome, long since) => commands.Record(
        clock.GetElapsedTime(since).TotalSeconds, new("kind", kind), new("outcome", outcome.GetType().Name.ToLowerInvariant()));

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        Gauge("collab.events", "{event}", "Events in the log.");
        Gauge("collab.lists.lag", "{event}", "Events that lists or automatic steps have not taken in yet.");
        Gauge("collab.steps.parked", "{step}", "Automatic steps that failed, or wait behind one that did.");
        Gauge("collab.mail.waiting", "{email}", "Emails waiting to be sent.");
        Gauge("collab.mail.failed", "{email}", "Emails given up on in the last 90 days, 200 at most.");
        Gauge("collab.import.age", "s", "Time since the last import of bills.");
        Gauge("collab.backup.age", "s", "Time since the last good backup.");
        using var timer = new PeriodicTimer(Every, clock);
        do
        {
            sampled = await Sample(stoppingToken);
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    private void Gauge(string name, string unit, string description) => meters.Create(Name).CreateObservableGauge(
        name, () => sampled.TryGetValue(name, out var value) ? [new(value)] : Array.Empty<Measurement<long>>(), unit, description);

    private async Task<Dictionary<string, long>> Sample(CancellationToken cancel)
    {
        try
        {
            var head = await records.Head(cancel);
            var reached = await grains.GetGrain<IFeedRunner>(IFeedRunner.Key).Reached();
            Dictionary<string, long> now = new(StringComparer.Ordinal)
            {
                ["collab.events"] = head,
                ["collab.lists.lag"] = Math.Max(0, head - Math.Min(reached.Indexes, reached.Policies)),
                ["collab.steps.parked"] = (await parked.All(cancel)).Length,
                ["collab.mail.waiting"] = await outbox.Waiting(cancel),
                ["collab.mail.failed"] = (await outbox.Failed(cancel: cancel)).Length,
            };
            foreach (var (name, action) in Ages)
            {
                if (await audit.Before(null, action: action, count: 1) is [var last])
                    now[name] = (long)(clock.GetUtcNow() - last.At).TotalSeconds;
            }

            return now;
        }
        catch (Exception) when (!cancel.IsCancellationRequested) // What is away, readiness and the log say; here numbers are missing.
        {
            return [];
        }
    }
}

/// <summary>The dispatcher, with what people send through it counted: posts and ballots are kinds of commands.</summary>
internal sealed class CountingDispatcher(ICommandDispatcher dispatcher, HubMetrics metrics) : ICommandDispatcher
{
    public async Task<Outcome> Execute<TCommand, TEvent>(
        Caller caller, IAggregateId<TCommand, TEvent> to, CommandId id, TCommand command, CancellationToken cancel = default)
        where TCommand : class, ICommand
    {
        var since = metrics.Now;
        var outcome = await dispatcher.Execute(caller, to, id, command, cancel);
        metrics.Count(Kinds.OfTheHub.NameOf(command), outcome, since);
        return outcome;
    }

    public Task<Outcome> Execute<TCommand, TEvent>(
        Actor.Program program, IAggregateId<TCommand, TEvent> to, CommandId id, TCommand command, CancellationToken cancel = default)
        where TCommand : class, ICommand =>
        dispatcher.Execute(program, to, id, command, cancel);
}
