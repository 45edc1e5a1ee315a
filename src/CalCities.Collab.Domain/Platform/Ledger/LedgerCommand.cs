namespace CalCities.Collab.Ledger;

/// <summary>Everything that can be asked of the ledger. Only the hub's notary asks.</summary>
public closed record LedgerCommand : ICommand
{
    /// <summary>Adds the next entry, whose files are saved.</summary>
    /// <param name="NewKey">The verifier key that signs from this entry on; null if it stays.</param>
    [Kind("ledger.enter")]
    public sealed record Enter(LedgerRow Row, SealedRange Range, string? NewKey) : LedgerCommand;
}
