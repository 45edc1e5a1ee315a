namespace CalCities.Collab.Live.Presses;

/// <summary>One kind of stream that takes presses. Inherit <see cref="PressTarget{TCommand, TEvent}"/> to add one.</summary>
public interface IPressTarget
{
    /// <summary>Dispatches the command. Null if the stream is of another kind, or no button may send this command.</summary>
    Task<Outcome?> Send(Caller caller, StreamId stream, Press press, ICommand command, CancellationToken cancel);
}

/// <summary>Says which commands a browser's queue may send to one kind of stream. No registration is needed.</summary>
public abstract class PressTarget<TCommand, TEvent>(ICommandDispatcher dispatcher) : IPressTarget where TCommand : class, ICommand
{
    public async Task<Outcome?> Send(Caller caller, StreamId stream, Press press, ICommand command, CancellationToken cancel)
    {
        var aggregate = IdOf(stream);
        if (aggregate.Stream != stream || command is not TCommand pressed)
            return null;

        var accepted = Accept(pressed, press.KnownAtPress);
        if (accepted is null)
            return null;

        return await dispatcher.Execute(caller, aggregate, new CommandId(press.Id!), accepted, cancel);
    }

    protected abstract IAggregateId<TCommand, TEvent> IdOf(StreamId stream);

    /// <summary>Adds the fields that only the hub may set. Null for a command that no button sends.</summary>
    protected abstract TCommand? Accept(TCommand command, PressKnowledge knew);
}
