using System.Diagnostics;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Library;

/// <summary>A document's latest edition, without its words; null before the first.</summary>
[GenerateSerializer, Immutable, Alias("library.view")]
public sealed record DocumentView(EditionHead? Latest) : IView<DocumentView, DocumentEvent>
{
    public static DocumentView Blank(StreamId stream) => DocumentDecider.Initial;

    public static DocumentView Fold(DocumentView view, Recorded<DocumentEvent> recorded) => recorded.Event switch
    {
        DocumentEvent.EditionAdded e => new(e.Head),
        _ => throw new UnreachableException($"No view of {recorded.Event.GetType().Name}."),
    };
}

/// <summary>The library is public.</summary>
public sealed class DocumentSight : ISight<DocumentView, DocumentEvent>
{
    public static DocumentView? For(Viewer viewer, DocumentView view) => view;

    public static Recorded<DocumentEvent>? For(Viewer viewer, DocumentView view, Recorded<DocumentEvent> recorded) => recorded;
}
