namespace CalCities.Collab.Kernel;

/// <summary>
/// Makes one attempt to deliver a command for the <see cref="CommandDispatcher"/>. The router reads the facts that the command
/// needs, and asks each veto, which refuses a command for something that its decider can't know. The command then goes to its grain
/// in one of three ways: through a slow check, through the open-meeting guard, or directly.
/// </summary>
internal sealed class CommandRouter(StreamGrains grains, IConversationGuard guard, IEnumerable<ICommandCheck> checks)
    : IGuardDispatcher
{
    /// <param name="id">The command's id as the log keeps it (<see cref="CommandId.Of"/>).</param>
    public async Task<Outcome> Deliver<TCommand>(Actor actor, StreamId to, CommandId id, TCommand command)
        where TCommand : class, ICommand
    {
        // A stream's fact is what its aggregate lets others know. A thread's fact, for example, names its group.
        var target = command.NeedsTargetFact ? await grains.GetFact(to) : null;
        var facts = await ReadNeededFacts(actor, to, command, target?.Fact);
        var grain = grains.GetGrain<ICommandedGrain<TCommand>>(to);
        var delivery = new Delivery<TCommand>(grain, to, id, command, actor, facts);

        foreach (var veto in checks.OfType<ICommandVeto<TCommand>>())
        {
            var refusal = await veto.Validate(delivery);
            if (refusal is null)
                continue;

            // The decider's own answer comes first, so that a veto reveals nothing to someone who may not send the command.
            // A dry run records nothing, and returns null if the command would be recorded.
            var decidersAnswer = await delivery.DryRun();
            return decidersAnswer ?? new Outcome.Refused(refusal);
        }

        // A slow check, such as verifying a secret ballot's proofs, runs outside the grain and then delivers the command itself.
        var check = checks.OfType<ICommandCheck<TCommand>>().FirstOrDefault(candidate => candidate.Takes(command));
        if (check is not null)
            return await check.Deliver(delivery);

        // The guard applies only to members of a public body, such as a city council, and only to commands that speak to
        // others outside a meeting. Other commands have no topic.
        if (actor is Actor.Person { Profile.Body: not null } councilMember)
        {
            target ??= await grains.GetFact(to);
            if (command.ConversationTopicIn(to, target.Fact) is { } topic)
                return await DeliverThroughGuard(delivery, councilMember, topic);
        }

        return await delivery.Execute(checkResult: null);
    }

    // The guard calls the next two methods to read facts and to send commands of its own.
    Task<KnownFact> IGuardDispatcher.ReadFact(StreamId stream) => grains.GetFact(stream);

    Task<Outcome> IGuardDispatcher.Send<TCommand>(StreamId to, CommandId id, TCommand command, Actor.Policy policy) =>
        grains.GetGrain<ICommandedGrain<TCommand>>(to).Execute(id, command, policy, facts: []);

    /// <summary>A command's needs are the streams whose facts its decider reads.</summary>
    private async Task<ImmutableArray<KnownFact>> ReadNeededFacts(Actor actor, StreamId to, ICommand command, Fact? targetFact)
    {
        var needs = command.NeedsFor(to).AddRange(command.NeedsNamedByTarget(targetFact));
        var facts = await ReadFacts(actor, needs);

        // Those facts can name further streams, such as a group's meetings that are under way.
        var furtherNeeds = command.NeedsNamedByFacts(facts);
        if (furtherNeeds.IsEmpty)
            return facts;

        var furtherFacts = await ReadFacts(actor, furtherNeeds.Except(needs));
        return facts.AddRange(furtherFacts);
    }

    private async Task<ImmutableArray<KnownFact>> ReadFacts(Actor actor, IEnumerable<StreamId> needs)
    {
        var reads = needs.Distinct().Select(need => ReadFact(actor, need));
        var facts = await Task.WhenAll(reads);
        return [.. facts];
    }

    /// <summary>A policy waits for appends that are under way, because its facts must include the event that triggered it.</summary>
    private Task<KnownFact> ReadFact(Actor actor, StreamId stream) =>
        actor is Actor.Policy ? grains.GetSettledFact(stream) : grains.GetFact(stream);

    /// <summary>Delivers a council member's command after the open-meeting guard has counted her as taking part in the topic.</summary>
    private async Task<Outcome> DeliverThroughGuard<TCommand>(
        Delivery<TCommand> delivery, Actor.Person person, ConversationTopic topic)
    {
        // The decider's own answer comes first, so that nobody learns of a conversation that they may not see.
        var decidersAnswer = await delivery.DryRun();
        if (decidersAnswer is not null)
            return decidersAnswer;

        // The guard reserves her a place in her council's conversation, and Settle then confirms or releases that place.
        var admission = await guard.Enter(this, person, topic, delivery.Id);
        if (admission.BlockingOutcome is { } guardsAnswer)
            return guardsAnswer;

        // The guard's fact tells the decider which members of her council already take part.
        var facts = admission.Fact is { } factOfColleagues ? delivery.Facts.Add(factOfColleagues) : delivery.Facts;
        var outcome = await delivery.Grain.Execute(delivery.Id, delivery.Command, person, facts);
        if (admission.ReservedConversation is { } conversation)
            await guard.Settle(this, person, conversation, delivery.Id, outcome);
        return outcome;
    }
}
