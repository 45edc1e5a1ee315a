namespace CalCities.Collab.Kernel;

/// <summary>Counts who takes part in a conversation before the dispatcher lets a person's act through.</summary>
internal interface IConversationGuard
{
    /// <summary>Counts the act, or says what stands against it.</summary>
    Task<ConversationEntry> Enter(IGuardDispatcher dispatcher, Actor.Person person, ConversationTopic topic, CommandId act);

    /// <summary>Says how an act ended that was let in for the time being.</summary>
    Task Settle(IGuardDispatcher dispatcher, Actor.Person person, StreamId conversation, CommandId act, Outcome outcome);
}

/// <summary>The guard's answer.</summary>
/// <param name="BlockingOutcome">A refusal or an unknown outcome, if the act may not be delivered.</param>
/// <param name="Fact">A fact for the decider.</param>
/// <param name="ReservedConversation">The conversation that must be told how the act ended, if any.</param>
internal sealed record ConversationEntry(Outcome? BlockingOutcome, KnownFact? Fact, StreamId? ReservedConversation)
{
    public static ConversationEntry NotGuarded { get; } = new(null, null, null);

    public static ConversationEntry Blocked(Outcome outcome) => new(outcome, null, null);

    public static ConversationEntry Allowed(StreamId? toSettle, KnownFact? colleagues = null) => new(null, colleagues, toSettle);
}

/// <summary>What a guard may use of the dispatcher.</summary>
internal interface IGuardDispatcher
{
    Task<KnownFact> ReadFact(StreamId stream);

    Task<Outcome> Send<TCommand>(StreamId to, CommandId id, TCommand command, Actor.Policy policy) where TCommand : class, ICommand;
}
