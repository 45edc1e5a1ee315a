namespace CalCities.Collab.Kernel;

/// <summary>
/// Work in the dispatcher that is too slow for a decider, such as checking proofs. Each is found by reflection, once a host.
/// </summary>
internal interface ICommandCheck;

/// <inheritdoc cref="ICommandCheck"/>
internal interface ICommandCheck<TCommand> : ICommandCheck
{
    bool Takes(TCommand command);

    /// <summary>Refuses the command, or executes it with what the check found.</summary>
    Task<Outcome> Deliver(Delivery<TCommand> delivery);
}

/// <summary>Refuses a command for what its decider can't know. Each veto is asked, before the one check that delivers.</summary>
internal interface ICommandVeto<TCommand> : ICommandCheck
{
    Task<Refusal?> Validate(Delivery<TCommand> delivery);
}

/// <summary>A command that the dispatcher has let in, on its way to its grain.</summary>
internal sealed record Delivery<TCommand>(
    ICommandedGrain<TCommand> Grain, StreamId To, CommandId Id, TCommand Command, Actor Actor, ImmutableArray<KnownFact> Facts)
{
    /// <inheritdoc cref="ICommandedGrain{TCommand}.Validate"/>
    public Task<Outcome?> DryRun() => Grain.Validate(Id, Command, Actor, Facts);

    /// <param name="checkResult">What a check found. The decider reads it as the fact of its own stream.</param>
    public Task<Outcome> Execute(Fact? checkResult) =>
        Grain.Execute(Id, Command, Actor, checkResult is null ? Facts : Facts.Add(new(To, 0, checkResult)));
}
