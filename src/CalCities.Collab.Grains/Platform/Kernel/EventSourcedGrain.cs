using System.Diagnostics;
using CalCities.Collab.Kernel.Log;
using Microsoft.Extensions.Logging;
using Orleans.Concurrency;

namespace CalCities.Collab.Kernel;

/// <summary>
/// The base of every aggregate. A command is checked for being a repeat, decided, folded and queued in one turn, and answered
/// after its commit. Commands that arrive during an append are decided against the tentative state, and share the next append.
/// </summary>
[Reentrant]
internal abstract class EventSourcedGrain<TDecider, TState, TCommand, TEvent>(GrainLog log, TimeProvider clock)
    : Grain, IEventSourcedGrain<TCommand, TEvent>, ITracedGrain
    where TDecider : IDecider<TState, TCommand, TEvent>
    where TState : class
    where TCommand : class
    where TEvent : class
{
    /// <summary>With this many events queued, a command's outcome is unknown at once, and the dispatcher tries again.</summary>
    private const int MaxQueued = 5_000;

    private readonly Dictionary<CommandId, AcceptedCommand> acceptedCommands = [];
    private readonly Followers<IFollower<TEvent>> followers = new(clock);
    private readonly List<QueuedEvent> queue = [];
    private StreamId stream;

    // The committed state has only the events that are in the log. Facts and versions for others come from it.
    private TState committedState = TDecider.Initial;
    private long committedVersion;
    private long committedPosition;

    // The tentative state also has the events that are queued or being appended. Commands are decided against it.
    private TState tentativeState = TDecider.Initial;
    private long tentativeVersion;

    private DateTimeOffset lastEventTime;
    private bool isAppending;
    private bool hasAppendFailed;

    /// <summary>
    /// This completes with true if the next append commits, and with false if that is unknown. The waiting commands continue
    /// synchronously, which is safe because they only send their answers.
    /// </summary>
    private TaskCompletionSource<bool> nextAppend = new();

    /// <summary>
    /// This task gives true once everything queued so far has committed, and false if that is unknown. Even a refusal waits for
    /// it, because the refusal may rest on a tentative event.
    /// </summary>
    private Task<bool> queuedEventsCommitted = Task.FromResult(true);

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        var id = this.GetGrainId();
        stream = StreamId.Parse($"{id.Type}/{id.Key}");
        await LoadEvents(cancellationToken);
        await LoadCommands(cancellationToken);

        tentativeState = committedState;
        tentativeVersion = committedVersion;
        OnCommitted(committedState, committedVersion);
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        followers.Notify(follower => follower.Left(stream));
        return Task.CompletedTask;
    }

    public async Task<Outcome> Execute(CommandId id, TCommand command, Actor actor, ImmutableArray<KnownFact> facts)
    {
        if (hasAppendFailed || queue.Count >= MaxQueued)
            return new Outcome.Unknown();

        // A repeated id gets the answer of its first command, and is not decided again.
        var fingerprint = RuleFailedException.WrapFailures(() => log.Kinds.Fingerprint(command));
        if (acceptedCommands.TryGetValue(id, out var earlier))
            return await queuedEventsCommitted ? AnswerRepeat(earlier, fingerprint) : new Outcome.Unknown();

        var context = CreateContext(actor, facts);
        var decision = Decide(command, context);
        if (decision.Refusal is { } refusal)
            return await queuedEventsCommitted ? new Outcome.Refused(refusal) : new Outcome.Unknown();

        // A decision without events means that everything is already as the command asks.
        if (decision.Events.IsEmpty)
            return await queuedEventsCommitted ? new Outcome.Recorded(committedVersion, committedPosition) : new Outcome.Unknown();

        var accepted = Enqueue(id, fingerprint, decision.Events, context);
        using var span = Tracing.StartInGrain("commit", stream);
        accepted.Span = span?.Id;

        var isCommitted = await queuedEventsCommitted;
        Outcome outcome = isCommitted ? new Outcome.Recorded(accepted.Version, accepted.Position) : new Outcome.Unknown();
        return span.Report(outcome);
    }

    /// <summary>Decides a command without recording anything. Returns null if the command would be accepted, or already was.</summary>
    public async Task<Outcome?> Validate(CommandId id, TCommand command, Actor actor, ImmutableArray<KnownFact> facts)
    {
        if (hasAppendFailed)
            return new Outcome.Unknown();
        if (acceptedCommands.ContainsKey(id))
            return null;

        var decision = Decide(command, CreateContext(actor, facts));
        if (decision.Refusal is not { } refusal)
            return null;
        return await queuedEventsCommitted ? new Outcome.Refused(refusal) : new Outcome.Unknown();
    }

    public async Task<StreamPage<TEvent>> ReadAfter(long version)
    {
        var page = await log.Store.ReadAfter(stream, version);
        ImmutableArray<Recorded<TEvent>> events = [.. page.Select(stored => stored.Read<TEvent>(log.Kinds))];
        return new StreamPage<TEvent>(events, committedVersion);
    }

    public Task<long> CommittedVersion() => Task.FromResult(committedVersion);

    public Task<long> Follow(IFollower<TEvent> follower)
    {
        followers.Renew(follower);
        return Task.FromResult(committedVersion);
    }

    public Task Unfollow(IFollower<TEvent> follower)
    {
        followers.Remove(follower);
        return Task.CompletedTask;
    }

    public Task Signal(params ImmutableArray<PresenceSignal> signals)
    {
        followers.Notify(follower => follower.Signalled(stream, signals));
        return Task.CompletedTask;
    }

    public Task<KnownFact> GetFact()
    {
        var fact = RuleFailedException.WrapFailures(() => TDecider.GetFact(committedState));
        return Task.FromResult(new KnownFact(stream, committedVersion, fact));
    }

    /// <summary>Returns the fact once every event that is queued so far has committed.</summary>
    public async Task<KnownFact> GetSettledFact()
    {
        var isCommitted = await queuedEventsCommitted;
        if (!isCommitted)
            throw new StreamGrewException($"{stream} may have grown; the next call starts from the log.");
        return await GetFact();
    }

    /// <summary>Returns the id of the tracing span of a command's commit, or null if there is none.</summary>
    public Task<string?> SpanOf(CommandId command) => Task.FromResult(acceptedCommands.GetValueOrDefault(command)?.Span);

    /// <summary>Called with the committed state when the grain is activated, and after each append.</summary>
    protected virtual void OnCommitted(TState state, long version)
    {
    }

    private static Outcome AnswerRepeat(AcceptedCommand earlier, byte[] fingerprint)
    {
        var isSameCommand = earlier.Fingerprint.AsSpan().SequenceEqual(fingerprint);
        if (!isSameCommand)
            return new Outcome.Refused(KernelRefusals.CommandIdReused);
        return new Outcome.Recorded(earlier.Version, earlier.Position);
    }

    private DecisionContext CreateContext(Actor actor, ImmutableArray<KnownFact> facts)
    {
        // A clock that was set back must not date an event before the last one.
        var now = clock.GetUtcNow();
        var time = now > lastEventTime ? now : lastEventTime;
        return new DecisionContext(actor, time, facts) { To = stream };
    }

    private Decision<TEvent> Decide(TCommand command, DecisionContext context)
    {
        using var span = Tracing.StartInGrain("decide", stream);
        return RuleFailedException.WrapFailures(() => TDecider.Decide(tentativeState, command, context));
    }

    /// <summary>Folds a command's events into the tentative state, and queues them for the next append.</summary>
    private AcceptedCommand Enqueue(CommandId id, byte[] fingerprint, ImmutableArray<TEvent> events, DecisionContext context)
    {
        // The loop changes only locals, so nothing is queued if an event can't be serialized or folded.
        var state = tentativeState;
        var version = tentativeVersion;
        var actor = context.Actor.NameInLog;
        var newEvents = new List<QueuedEvent>(events.Length);
        for (var part = 0; part < events.Length; part++)
        {
            version++;

            // The position in the log is known only after the commit, so Append fills it in.
            var recorded = new Recorded<TEvent>(stream, version, Position: 0, id, part, actor, context.Time, events[part]);
            var row = Serialize(recorded, fingerprint);
            state = Fold(state, recorded);
            newEvents.Add(new QueuedEvent(recorded, row));
        }

        tentativeState = state;
        tentativeVersion = version;
        lastEventTime = context.Time;

        var accepted = new AcceptedCommand(fingerprint, version);
        acceptedCommands[id] = accepted;
        queue.AddRange(newEvents);
        queuedEventsCommitted = nextAppend.Task;
        if (!isAppending)
            _ = AppendUntilEmpty();
        return accepted;
    }

    /// <summary>Only a command's first event is stored with the command's fingerprint.</summary>
    private NewEvent Serialize(Recorded<TEvent> recorded, byte[] fingerprint) => RuleFailedException.WrapFailures(() => new NewEvent(
        Kind: log.Kinds.NameOf(recorded.Event),
        Body: Kinds.Write(recorded.Event),
        recorded.Command,
        recorded.Part,
        Fingerprint: recorded.Part == 0 ? fingerprint : null,
        recorded.Actor,
        recorded.Time));

    private async Task AppendUntilEmpty()
    {
        isAppending = true;
        while (queue.Count > 0)
        {
            // Calls that are already waiting for a turn are decided first, and share this append.
            await Task.Yield();

            var batch = queue.ToArray();
            var thisAppend = nextAppend;
            queue.Clear();
            nextAppend = new();
            try
            {
                await Append(batch);
                thisAppend.SetResult(true);
            }
            catch (Exception failure) // Only the log knows what was recorded, so this activation ends.
            {
                DeactivateAfterFailure(failure);
                thisAppend.SetResult(false);
                nextAppend.SetResult(false);
            }
        }

        isAppending = false;
    }

    /// <summary>Commits a batch, folds it into the committed state, and sends it to the hosts that show this stream.</summary>
    private async Task Append(QueuedEvent[] batch)
    {
        var append = new StreamAppend(stream, ExpectedVersion: committedVersion, [.. batch.Select(queued => queued.Row)]);

        // The channel returns null if the stream is no longer at the expected version.
        var firstPosition = await log.Channel.Append(append)
            ?? throw new InvalidOperationException($"{stream} was appended to from elsewhere after version {committedVersion}.");

        var events = batch.Select((queued, index) => queued.Recorded with { Position = firstPosition + index }).ToImmutableArray();
        foreach (var recorded in events)
        {
            ApplyCommitted(recorded);
            acceptedCommands[recorded.Command].Position = recorded.Position;
        }

        followers.Notify(follower => follower.Advanced(stream, events));
        OnCommitted(committedState, committedVersion);
    }

    private void DeactivateAfterFailure(Exception failure)
    {
        log.Logger.LogError(
            failure, "{Stream} stops at version {Version}; the next call starts from the log.", stream, committedVersion);
        hasAppendFailed = true;
        queue.Clear();
        followers.Notify(follower => follower.Left(stream));
        DeactivateOnIdle();
    }

    private async Task LoadEvents(CancellationToken cancel)
    {
        while (true)
        {
            var page = await log.Store.ReadAfter(stream, committedVersion, cancel);
            if (page.IsEmpty)
                return;
            foreach (var stored in page)
                ApplyCommitted(stored.Read<TEvent>(log.Kinds));
        }
    }

    private async Task LoadCommands(CancellationToken cancel)
    {
        var commands = await log.Store.ReadCommands(stream, cancel);
        foreach (var stored in commands)
        {
            // Another activation has appended since the events were read.
            if (stored.Version > committedVersion)
                throw new StreamGrewException($"{stream} grew while it was read; the next call starts from the log.");

            acceptedCommands[stored.Command] = new AcceptedCommand(stored.Fingerprint, stored.Version) { Position = stored.Position };
            committedPosition = Math.Max(committedPosition, stored.Position);
        }
    }

    private void ApplyCommitted(Recorded<TEvent> recorded)
    {
        if (recorded.Version != committedVersion + 1)
            throw new UnreachableException($"{stream} has a gap before version {recorded.Version}.");

        committedState = Fold(committedState, recorded);
        committedVersion = recorded.Version;
        committedPosition = recorded.Position;

        // A later event may be queued already.
        if (recorded.Time > lastEventTime)
            lastEventTime = recorded.Time;
    }

    private static TState Fold(TState state, Recorded<TEvent> recorded) =>
        RuleFailedException.WrapFailures(() => TDecider.Fold(state, recorded));

    /// <summary>An event waits for its append in two forms: the one that is folded, and the row that is stored.</summary>
    private readonly record struct QueuedEvent(Recorded<TEvent> Recorded, NewEvent Row);

    /// <summary>An accepted command is remembered so that a repeat can be compared to it, and get the same answer.</summary>
    private sealed record AcceptedCommand(byte[] Fingerprint, long Version)
    {
        /// <summary>The position of its last event in the log is known only after the commit.</summary>
        public long Position { get; set; }

        /// <summary>The id of the commit's tracing span, or null if the commit wasn't traced.</summary>
        public string? Span { get; set; }
    }
}
