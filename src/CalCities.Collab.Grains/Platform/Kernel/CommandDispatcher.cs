using System.Data.Common;
using System.Net.Sockets;
using CalCities.Collab.Kernel.Log;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Kernel;

/// <summary>
/// Checks who sends a command and how often, and retries the command while its outcome is unknown. Each attempt goes to the
/// grain through the <see cref="CommandRouter"/>.
/// </summary>
internal sealed class CommandDispatcher(
    CommandRouter router,
    StreamGrains grains,
    TokenBuckets buckets,
    Kinds kinds,
    DiskRoom disk,
    IHubDatabase database,
    TimeProvider clock,
    ILogger<CommandDispatcher> logger) : ICommandDispatcher, IGuestDispatcher
{
    /// <summary>A failover takes about ten seconds; a person waits no longer than this for an answer.</summary>
    private static readonly TimeSpan RetryFor = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(2);

    /// <summary>The sender is identified at every attempt, because a session can end between attempts.</summary>
    private delegate Task<Sender> IdentifySender();

    public Task<Outcome> Execute<TCommand, TEvent>(
        Caller caller, IAggregateId<TCommand, TEvent> to, CommandId id, TCommand command, CancellationToken cancel = default)
        where TCommand : class, ICommand
    {
        if (!id.IsAcceptable)
            return Refused(KernelRefusals.BadCommandId);
        if (!caller.Member.Stream.IsWellFormed())
            return Refused(KernelRefusals.NoStanding);

        var isWithinRateLimit = buckets.TryTake(caller.Member, command.Pace);
        if (!isWithinRateLimit)
            return Refused(KernelRefusals.TooFast);

        return Send(() => Authenticate(caller, command), to.Stream, id, command, cancel);
    }

    public Task<Outcome> Execute<TCommand, TEvent>(
        Actor.Program program, IAggregateId<TCommand, TEvent> to, CommandId id, TCommand command, CancellationToken cancel = default)
        where TCommand : class, ICommand =>
        Send(AlreadyIdentified(program), to.Stream, id, command, cancel);

    public Task<Outcome> Execute<TCommand>(Actor.Guest guest, CommandId id, TCommand command, CancellationToken cancel = default)
        where TCommand : class, ICommand
    {
        if (!id.IsAcceptable)
            return Refused(KernelRefusals.BadCommandId);

        var isWithinRateLimit = buckets.TryTake(new MemberId(guest.Id), command.Pace);
        if (!isWithinRateLimit)
            return Refused(KernelRefusals.TooFast);

        // A guest's emailed pass is for one stream, so the command can go nowhere else.
        return Send(AlreadyIdentified(guest), to: guest.Of, id, command, cancel);
    }

    /// <summary>Sends the command of a policy or deadline.</summary>
    /// <exception cref="RuleFailedException">A decider threw. For other actors that is an unknown outcome.</exception>
    internal Task<Outcome> Execute<TCommand>(
        Actor.Policy policy, StreamId to, CommandId id, TCommand command, CancellationToken cancel)
        where TCommand : class, ICommand =>
        Send(AlreadyIdentified(policy), to, id, command, cancel);

    /// <summary>True for what a restart, a failover or a lost database throws.</summary>
    internal static bool IsTransient(Exception failure)
    {
        if (failure is OrleansException or TimeoutException or DbException or IOException or SocketException or StreamGrewException)
            return true;
        return failure.InnerException is { } cause && IsTransient(cause);
    }

    private async Task<Outcome> Send<TCommand>(
        IdentifySender identify, StreamId to, CommandId id, TCommand command, CancellationToken cancel)
        where TCommand : class, ICommand
    {
        // A command's needs come from the domain's code. An exception there is a bug in a rule, and goes to the caller.
        var isWellFormed = to.IsWellFormed() && RuleFailedException.WrapFailures(() => HasValidNeeds(command, to));
        if (!isWellFormed)
            return new Outcome.Refused(KernelRefusals.UnknownCommand);

        using var span = Tracing.StartCommand(kinds, command);
        var outcome = await SendWithRetries(identify, to, id, command, cancel);
        return span.Report(outcome);
    }

    /// <summary>A refusal says that nothing was recorded, which nobody knows once an attempt has gone unanswered.</summary>
    private static Outcome RefusedUnlessInDoubt(Refusal refusal, bool mayHaveArrived) =>
        mayHaveArrived ? new Outcome.Unknown() : new Outcome.Refused(refusal);

    private async Task<Outcome> SendWithRetries<TCommand>(
        IdentifySender identify, StreamId to, CommandId id, TCommand command, CancellationToken cancel)
        where TCommand : class, ICommand
    {
        var startedAt = clock.GetTimestamp();
        var pause = FirstPause;
        var mayHaveArrived = false;
        while (true)
        {
            Actor? actor = null;
            try
            {
                var sender = await identify();
                actor = sender.Actor;
                if (actor is null)
                    return RefusedUnlessInDoubt(sender.Refusal!, mayHaveArrived);

                // In the log, a command's id includes its sender, so nobody can get another person's outcome.
                var idInLog = id.Of(actor);

                // A command that is already in the log is delivered even when the disk is full, because answering a repeat writes nothing.
                var canDeliver = !disk.IsFull || await IsRecorded(to, idInLog);
                if (canDeliver)
                {
                    mayHaveArrived = true;
                    var outcome = await router.Deliver(actor, to, idInLog, command);
                    if (outcome is not Outcome.Unknown)
                        return outcome;
                }
                else if (actor is Actor.Person or Actor.Guest)
                {
                    // Only people are told of a full disk. Programs and policies would take a refusal as final, so they retry below.
                    return RefusedUnlessInDoubt(KernelRefusals.DiskFull, mayHaveArrived);
                }
            }
            catch (Exception failure) when (actor is Actor.Policy && RuleFailedException.In(failure) is { } bug)
            {
                // A decider threw. The exception goes to the feed runner, which runs policies and sets this step aside as failed.
                throw new RuleFailedException(bug.Message, failure);
            }
            catch (Exception failure) when (IsTransient(failure))
            {
                logger.LogWarning(failure, "{Command} to {Stream} got no answer; trying again.", command.GetType().Name, to);
            }
            catch (Exception failure) when (failure is not OperationCanceledException) // The sender still needs an answer.
            {
                logger.LogError(failure, "{Command} to {Stream} failed.", command.GetType().Name, to);
                return new Outcome.Unknown();
            }

            // A full disk may be why the attempt got no answer.
            disk.RecheckSoon();
            if (clock.GetElapsedTime(startedAt) > RetryFor)
                return new Outcome.Unknown();

            await Task.Delay(pause, clock, cancel);
            pause = NextPause(pause);
        }
    }

    /// <summary>Checks the caller's session or token, and reads their current profile.</summary>
    private async Task<Sender> Authenticate(Caller caller, ICommand command)
    {
        // The profile is requested first and awaited last, so that both grain calls run at the same time.
        var profileRequest = grains.GetFact(caller.Member.Stream);
        var credential = await GetCredentialState(caller);
        var member = await profileRequest;

        if (credential == CredentialState.Ended)
            return Sender.Refused(KernelRefusals.SignedOut);
        if (credential == CredentialState.ReadToken)
            return Sender.Refused(KernelRefusals.TokenReadsOnly);
        if (credential == CredentialState.WriteToken && !RightsTable.OfTheDomain.TokensMaySend(kinds.NameOf(command)))
            return Sender.Refused(KernelRefusals.NotByToken);

        // An unknown or suspended account has no fact.
        if (member.Fact is not MemberFact account)
            return Sender.Refused(KernelRefusals.NoStanding);
        return Sender.Accepted(new Actor.Person(caller.Member, account.Profile));
    }

    /// <summary>A caller without a credential is the program itself, acting for a member (<see cref="Caller.InProcess"/>).</summary>
    private ValueTask<CredentialState> GetCredentialState(Caller caller)
    {
        if (caller.Credential is null)
            return ValueTask.FromResult(CredentialState.Session);

        var credentials = grains.GetGrain<ICredentialGrain>(new StreamId("access", caller.Member.Value));
        return new ValueTask<CredentialState>(credentials.StateOf(caller.Credential));
    }

    /// <summary>True if an earlier attempt is in the log. Appends that are under way are waited for.</summary>
    private async Task<bool> IsRecorded(StreamId to, CommandId id)
    {
        // The fact isn't needed. Asking for it waits for those appends.
        await grains.GetSettledFact(to);
        return await database.Read(connection => StoredCommands.Has(connection, to, id));
    }

    /// <summary>A command's needs are the other streams whose facts its decider reads.</summary>
    private static bool HasValidNeeds(ICommand command, StreamId to)
    {
        var needs = command.NeedsFor(to);
        return needs.Length <= ICommand.MaxNeeds && needs.All(need => need.IsWellFormed());
    }

    private static TimeSpan NextPause(TimeSpan pause)
    {
        var doubled = pause * 2;
        return doubled < LongestPause ? doubled : LongestPause;
    }

    private static IdentifySender AlreadyIdentified(Actor actor) => () => Task.FromResult(Sender.Accepted(actor));

    private static Task<Outcome> Refused(Refusal refusal) => Task.FromResult<Outcome>(new Outcome.Refused(refusal));

    /// <summary>A sender has either an actor, or the reason why they may not act.</summary>
    private readonly record struct Sender(Actor? Actor, Refusal? Refusal)
    {
        public static Sender Accepted(Actor actor) => new(actor, Refusal: null);

        public static Sender Refused(Refusal refusal) => new(Actor: null, refusal);
    }
}
