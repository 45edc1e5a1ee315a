namespace CalCities.Collab.Kernel;

/// <summary>Counts who takes part in a conversation before the dispatcher lets a person's act through.</summary>
internal interface IConversationGuard
{
    /// <summary>Counts the act, or says what stands against it.</summary>
    Task<ConversationEntry> Enter(IGuardDispatcher dispatcher, Actor.Person person, ConversationTopic topic, CommandId act);

    /// <summary>Says how an act ended that was let in for the time being.</summary>
    Task Settle(IGuardDispatcher dispatcher, Actor.Person person, StreamId conversation, CommandId act, Outcome outcome);
}

/// <summary>What came of asking: a refusal (or unknown), a fact for the decider, and the conversation to tell how the act ended, if it must be told.</summary>
internal sealed record ConversationEntry(Outcome? Stopped, KnownFact? Fact, StreamId? ToSettle)
{
    public static ConversationEntry Free { get; } = new(null, null, null);

    public static ConversationEntry Blocked(Outcome outcome) => new(outcome, null, null);

    public static ConversationEntry Allowed(StreamId? toSettle, KnownFact? colleagues = null) => new(null, colleagues, toSettle);
}

/// <summary>What a guard may use of the dispatcher.</summary>
internal interface IGuardDispatcher
{
    Task<KnownFact> Ask(StreamId stream);

    Task<Outcome> Send<TCommand>(StreamId to, CommandId id, TCommand command, Actor.Policy policy) where TCommand : class, ICommand;
}
