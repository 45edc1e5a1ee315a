using System.Collections.Concurrent;
using System.Data.Common;
using System.Net.Sockets;
using CalCities.Collab.Kernel.Log;
using Microsoft.Extensions.Logging;
using Orleans.Metadata;

namespace CalCities.Collab.Kernel;

/// <inheritdoc cref="ICommandDispatcher"/>
internal sealed class CommandDispatcher(
    IGrainFactory grains, GrainInterfaceTypeResolver resolver, TimeProvider clock, TokenBuckets buckets, IConversationGuard guard,
    IEnumerable<ICommandCheck> checks, Kinds kinds, DiskRoom disk, IHubDatabase database, ILogger<CommandDispatcher> logger)
    : ICommandDispatcher, IGuestDispatcher, IGuardDispatcher
{
    /// <summary>A failover takes about ten seconds; a person waits no longer than this for an answer.</summary>
    private static readonly TimeSpan RetryFor = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(50), LongestPause = TimeSpan.FromSeconds(2);

    /// <summary>Cached, because resolving one by reflection costs half as much as the grain call.</summary>
    private readonly ConcurrentDictionary<Type, GrainInterfaceType> interfaceTypes = new();

    /// <summary>Gives the actor, or why they may not act. It is asked again at each attempt.</summary>
    private delegate Task<(Actor? Actor, Refusal? Refusal)> Identify();

    public Task<Outcome> Execute<TCommand, TEvent>(
        Caller caller, IAggregateId<TCommand, TEvent> to, CommandId id, TCommand command, CancellationToken cancel = default)
        where TCommand : class, ICommand
    {
        if (!id.IsAcceptable)
            return Refused(KernelRefusals.BadCommandId);
        if (!caller.Member.Stream.IsWellFormed())
            return Refused(KernelRefusals.NoStanding);
        if (!buckets.TryTake(caller.Member, command.Pace))
            return Refused(KernelRefusals.TooFast);
        return Send(() => Authenticate(caller, command), to.Stream, id, command, cancel);
    }

    public Task<Outcome> Execute<TCommand, TEvent>(
        Actor.Program program, IAggregateId<TCommand, TEvent> to, CommandId id, TCommand command, CancellationToken cancel = default)
        where TCommand : class, ICommand =>
        Send(As(program), to.Stream, id, command, cancel);

    public Task<Outcome> Execute<TCommand>(Actor.Guest guest, CommandId id, TCommand command, CancellationToken cancel = default)
        where TCommand : class, ICommand
    {
        if (!id.IsAcceptable)
            return Refused(KernelRefusals.BadCommandId);
        if (!buckets.TryTake(new(guest.Id), command.Pace))
            return Refused(KernelRefusals.TooFast);
        return Send(As(guest), guest.Of, id, command, cancel);
    }

    /// <summary>Sends the command of a policy or deadline.</summary>
    /// <exception cref="RuleFailedException">A decider threw. For other actors that is an unknown outcome.</exception>
    internal Task<Outcome> Execute<TCommand>(Actor.Policy policy, StreamId to, CommandId id, TCommand command, CancellationToken cancel)
        where TCommand : class, ICommand =>
        Send(As(policy), to, id, command, cancel);

    private static Identify As(Actor actor) => () => Task.FromResult<(Actor?, Refusal?)>((actor, null));

    private async Task<(Actor? Actor, Refusal? Refusal)> Authenticate(Caller caller, ICommand command)
    {
        var member = Ask(caller.Member.Stream);
        var access = new StreamId("access", caller.Member.Value);
        var credential = caller.Credential is null
            ? CredentialState.Session
            : await Grain<ICredentialGrain>(access).StateOf(caller.Credential);
        return (credential, (await member).Fact) switch
        {
            (CredentialState.Ended, _) => (null, KernelRefusals.SignedOut),
            (CredentialState.ReadToken, _) => (null, KernelRefusals.TokenReadsOnly),
            (CredentialState.WriteToken, _) when !RightsTable.OfTheDomain.IsForTokens(kinds.NameOf(command)) =>
                (null, KernelRefusals.NotByToken),
            (_, MemberFact fact) => (new Actor.Person(caller.Member, fact.Profile), null),
            _ => (null, KernelRefusals.NoStanding),
        };
    }

    private async Task<Outcome> Send<TCommand>(Identify identify, StreamId to, CommandId id, TCommand command, CancellationToken cancel)
        where TCommand : class, ICommand
    {
        if (!to.IsWellFormed() || !RuleFailedException.Guard(HasValidNeeds))
            return new Outcome.Refused(KernelRefusals.UnknownCommand);
        using var span = Tracing.StartCommand(kinds, command);
        return span.Report(await SendWithRetries(identify, to, id, command, cancel));

        bool HasValidNeeds() => command.NeedsAt(to) is { Length: <= ICommand.MaxNeeds } needs && needs.All(need => need.IsWellFormed());
    }

    private async Task<Outcome> SendWithRetries<TCommand>(
        Identify identify, StreamId to, CommandId id, TCommand command, CancellationToken cancel) where TCommand : class, ICommand
    {
        var (since, mayHaveArrived) = (clock.GetTimestamp(), false);
        for (var pause = FirstPause; ; pause = pause * 2 < LongestPause ? pause * 2 : LongestPause)
        {
            Actor? actor = null;
            try
            {
                (actor, var refusal) = await identify();
                if (actor is null)
                    return new Outcome.Refused(refusal!);
                if (!disk.IsFull || await IsRecorded(to, id.Of(actor)))
                {
                    mayHaveArrived = true;
                    if (await Deliver(actor, to, id.Of(actor), command) is not Outcome.Unknown and var outcome)
                        return outcome;
                }
                else if (actor is Actor.Person or Actor.Guest)
                {
                    // Programs and policies take a refusal as final, so they wait for disk space instead.
                    return mayHaveArrived ? new Outcome.Unknown() : new Outcome.Refused(KernelRefusals.DiskFull);
                }
            }
            catch (Exception failure) when (actor is Actor.Policy && RuleFailedException.In(failure) is { } bug)
            {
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

            disk.Doubt();
            if (clock.GetElapsedTime(since) > RetryFor)
                return new Outcome.Unknown();
            await Task.Delay(pause, clock, cancel);
        }
    }

    /// <summary>Reads the facts that the command needs, and hands it to its grain.</summary>
    private async Task<Outcome> Deliver<TCommand>(Actor actor, StreamId to, CommandId id, TCommand command) where TCommand : class, ICommand
    {
        var own = command.NeedsParents || command.NamesSender ? await Ask(to) : null;
        var needs = command.NeedsAt(to).AddRange(command.NeedsBeside(own?.Fact));
        var facts = await ReadFacts(actor, needs);
        if (command.NeedsNext(facts) is { IsEmpty: false } next)
            facts = facts.AddRange(await ReadFacts(actor, next.Except(needs)));
        var delivery = new Delivery<TCommand>(Grain<ICommandedGrain<TCommand>>(to), to, id, command, actor, facts);
        foreach (var veto in checks.OfType<ICommandVeto<TCommand>>())
        {
            // The decider's own answer comes first, so that a veto tells nothing to someone who may not send the command.
            if (await veto.Validate(delivery) is { } refusal)
                return await delivery.Validate() ?? new Outcome.Refused(refusal);
        }

        if (checks.OfType<ICommandCheck<TCommand>>().FirstOrDefault(check => check.Takes(command)) is { } check)
            return await check.Deliver(delivery);
        if (actor is Actor.Person { Profile.Body: not null } person && command.Joins(to, (own ?? await Ask(to)).Fact) is { } topic)
            return await DeliverThroughGuard(delivery, person, topic);
        return await delivery.Execute(null);
    }

    /// <summary>A policy's facts must include the event that it follows.</summary>
    private async Task<ImmutableArray<KnownFact>> ReadFacts(Actor actor, IEnumerable<StreamId> needs)
    {
        var asked = needs.Distinct().Select(need => actor is Actor.Policy ? Grain<IFactGrain>(need).GetSettledFact() : Ask(need));
        return [.. await Task.WhenAll(asked)];
    }

    /// <summary>Delivers what a council member says once the serial meeting guard has counted it.</summary>
    private async Task<Outcome> DeliverThroughGuard<TCommand>(Delivery<TCommand> delivery, Actor.Person person, ConversationTopic topic)
    {
        // The decider's own refusal comes first, so that nobody learns of a conversation that they may not see.
        if (await delivery.Validate() is { } refused)
            return refused;
        var entry = await guard.Enter(this, person, topic, delivery.Id);
        if (entry.Stopped is { } stopped)
            return stopped;
        var facts = entry.Fact is { } colleagues ? delivery.Facts.Add(colleagues) : delivery.Facts;
        var outcome = await delivery.Grain.Execute(delivery.Id, delivery.Command, person, facts);
        if (entry.ToSettle is { } conversation)
            await guard.Settle(this, person, conversation, delivery.Id, outcome);
        return outcome;
    }

    /// <summary>Whether an earlier attempt is in the log, once the appends that are under way have ended.</summary>
    private async Task<bool> IsRecorded(StreamId to, CommandId id)
    {
        await Grain<IFactGrain>(to).GetSettledFact();
        return await database.Read(connection => StoredCommands.Has(connection, to, id));
    }

    public Task<KnownFact> Ask(StreamId stream) => Grain<IFactGrain>(stream).GetFact();

    Task<Outcome> IGuardDispatcher.Send<TCommand>(StreamId to, CommandId id, TCommand command, Actor.Policy policy) =>
        Grain<ICommandedGrain<TCommand>>(to).Execute(id, command, policy, []);

    /// <summary>True for what a restart, a failover or a lost database throws.</summary>
    internal static bool IsTransient(Exception failure) =>
        failure is OrleansException or TimeoutException or DbException or IOException or SocketException or StreamGrewException
        || failure.InnerException is { } inner && IsTransient(inner);

    private TGrain Grain<TGrain>(StreamId stream) where TGrain : IGrain => (TGrain)grains.GetGrain(
        GrainId.Create(stream.Type, stream.Key), interfaceTypes.GetOrAdd(typeof(TGrain), resolver.GetGrainInterfaceType));

    private static Task<Outcome> Refused(Refusal refusal) => Task.FromResult<Outcome>(new Outcome.Refused(refusal));
}
