using System.Diagnostics;

namespace CalCities.Collab.Ledger;

/// <summary>How many entries there are, and up to which position they seal the log.</summary>
public sealed record LedgerState(int Size, long SealedUpTo);

/// <summary>Entries are added in order, each once. Every host has a notary, and of two that send the same entry one is refused.</summary>
public sealed class LedgerDecider : IDecider<LedgerState, LedgerCommand, LedgerEvent>
{
    public static LedgerState Initial { get; } = new(0, 0);

    public static Decision<LedgerEvent> Decide(LedgerState state, LedgerCommand command, DecisionContext context)
    {
        if (!LedgerRights.Enter.Allows(Relations.Of(context.Actor)))
            return LedgerRefusals.OnlyTheHub;
        if (command is not LedgerCommand.Enter c)
            throw new UnreachableException($"No rule for {command.GetType().Name}.");
        if (c.Row.Number != state.Size + 1 || c.Range.UpTo < state.SealedUpTo)
            return LedgerRefusals.OutOfTurn;
        var entered = new LedgerEvent.Entered(c.Row, c.Range);
        return c.NewKey is { } key ? Decision<LedgerEvent>.Accept(new LedgerEvent.KeyMade(key), entered) : entered;
    }

    public static LedgerState Fold(LedgerState state, Recorded<LedgerEvent> recorded) => recorded.Event switch
    {
        LedgerEvent.KeyMade => state,
        LedgerEvent.Entered e => new(e.Row.Number, e.Range.UpTo),
    };
}

public static class LedgerRefusals
{
    public static readonly Refusal OnlyTheHub =
        new("OnlyTheHub", "Only the hub writes in the ledger. To change a result, correct or void it in its meeting.");

    public static readonly Refusal OutOfTurn = new("OutOfTurn", "This is not the next entry. Read the ledger again.");
}

public sealed class LedgerRights : IRights
{
    public static readonly Right Enter = new("any", ActorKinds.Program, LedgerRefusals.OnlyTheHub, "ledger.enter");

    public static readonly Right See = new("any", Relations.Everyone | ActorKinds.ApiToken, KernelRefusals.NoStanding, "see ledger");

    public static ImmutableArray<Right> Rows { get; } = [Enter, See];
}
