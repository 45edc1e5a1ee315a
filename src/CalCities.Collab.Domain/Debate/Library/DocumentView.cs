namespace CalCities.Collab.Library;

/// <summary>A document's latest edition, without its words; null before the first.</summary>
public sealed record DocumentView(EditionHead? Latest) : IView<DocumentView, DocumentEvent>
{
    /// <summary>Standing policies are kept with their words, since votes change them.</summary>
    public PolicyBook Book { get; init; } = PolicyBook.Empty;

    public bool IsBook => Latest?.Shelf == Shelf.StandingPolicies;

    public static DocumentView Blank(StreamId stream) => DocumentDecider.Initial;

    public static DocumentView Fold(DocumentView view, Recorded<DocumentEvent> recorded) => recorded.Event switch
    {
        DocumentEvent.EditionAdded { Head.Shelf: Shelf.StandingPolicies } e => new(e.Head) { Book = view.Book.After(e) },
        DocumentEvent.EditionAdded e => view with { Latest = e.Head },
        DocumentEvent.ChangeNoted e => view with { Book = view.Book.After(e.Change) },
    };
}

/// <summary>The library is public.</summary>
public sealed class DocumentVisibility : IActorVisibility<DocumentView, DocumentEvent>
{
    public static DocumentView? For(Viewer viewer, DocumentView view) => view;

    public static DocumentView For(Actor? who, DocumentView view) => view;

    public static Recorded<DocumentEvent>? For(Viewer viewer, DocumentView view, Recorded<DocumentEvent> recorded) => recorded;
}
