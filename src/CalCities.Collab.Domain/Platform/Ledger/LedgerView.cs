namespace CalCities.Collab.Ledger;

/// <summary>The ledger's entries and their tree. Keys: every verifier key that it has had, the current one last.</summary>
public sealed record LedgerView(ImmutableList<LedgerRow> Rows, MerkleTree Tree, ImmutableArray<string> Keys, TreeHead? Head)
    : IView<LedgerView, LedgerEvent>
{
    public static LedgerView Empty { get; } = new([], MerkleTree.Empty, [], null);

    public static LedgerView Blank(StreamId stream) => Empty;

    public static LedgerView Fold(LedgerView view, Recorded<LedgerEvent> recorded) => recorded.Event switch
    {
        LedgerEvent.KeyMade e => view with { Keys = view.Keys.Add(e.Key) },
        LedgerEvent.Entered { Row: var row } =>
            view with { Rows = view.Rows.Add(row), Tree = view.Tree.With(Convert.FromBase64String(row.Leaf)), Head = row.Head },
    };

    public LedgerRow? Find(int number) => Rows.ElementAtOrDefault(number - 1);

    /// <summary>The entries with this subject or one below it: "meeting/eq-june" has its votes and its minutes.</summary>
    public IEnumerable<LedgerRow> About(string subject) =>
        Rows.Where(row => row.Subject == subject || row.Subject.StartsWith($"{subject}/", StringComparison.Ordinal));

    /// <summary>The entry that holds in its place; null while it holds itself.</summary>
    public LedgerRow? Successor(LedgerRow row) => row.Kind == EntryKind.Seal
        ? null
        : Later(row) ?? Rows.FindLast(other => other.Reopens == row.Subject && Later(other) is null);

    public EntryReceipt ReceiptOf(LedgerRow row, byte[] entry) =>
        new(entry, row.Number - 1, Tree.InclusionProof(row.Number - 1, Tree.Size), Head!);

    private LedgerRow? Later(LedgerRow row) =>
        Rows.FindLast(other => other.Subject == row.Subject) is { } last && last != row ? last : null;
}

/// <summary>Heads, keys and proofs are public, and entries are for members. Events name positions in the log, so nobody sees one.</summary>
public sealed class LedgerVisibility : IActorVisibility<LedgerView, LedgerEvent>
{
    public static LedgerView? For(Viewer viewer, LedgerView view) => view;

    public static LedgerView For(Actor? who, LedgerView view) => who is Actor.Person or Actor.Program ? view : view with { Rows = [] };

    public static Recorded<LedgerEvent>? For(Viewer viewer, LedgerView view, Recorded<LedgerEvent> recorded) => null;
}
