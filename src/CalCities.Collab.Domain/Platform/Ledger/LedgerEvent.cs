namespace CalCities.Collab.Ledger;

/// <summary>Everything that can have happened in the ledger. Kinds are added, never changed.</summary>
public closed record LedgerEvent
{
    /// <summary>The ledger began, or the hub was restored from a backup, which holds no private key.</summary>
    [Kind("ledger.key-made.v1")]
    public sealed record KeyMade(string Key) : LedgerEvent;

    [Kind("ledger.entered.v1")]
    public sealed record Entered(LedgerRow Row, SealedRange Range) : LedgerEvent;
}

/// <summary>What lists show of an entry, and where the whole of it is.</summary>
/// <param name="File">The hash of the stored <see cref="LedgerEntry"/>.</param>
/// <param name="Leaf">Its leaf hash, in base64.</param>
/// <param name="Head">The ledger with this entry as its last.</param>
public sealed record LedgerRow(
    EntryKind Kind, string Subject, string Title, DateTimeOffset Happened, string File, string Leaf, TreeHead Head)
{
    /// <inheritdoc cref="LedgerEntry.Reopens"/>
    public string Reopens { get; init; } = "";

    /// <summary>Its place in the ledger, from 1. Proofs count from 0.</summary>
    public int Number => Head.Size;
}

/// <summary>The part of the log that an entry seals. No reader is shown this, since positions would count hidden ballots.</summary>
/// <param name="UpTo">Its last position. It begins after that of the entry before.</param>
/// <param name="Salt">In base64.</param>
/// <param name="File">The hash of a stored list with a few bytes of each event's hash, by which a changed one can be named.</param>
public sealed record SealedRange(long UpTo, string Salt, string File);
