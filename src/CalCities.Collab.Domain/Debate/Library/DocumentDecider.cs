using System.Diagnostics;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Library;

/// <summary>The rules of the library: editions follow one another, and none is ever changed, since motions cite them.</summary>
public sealed class DocumentDecider : IDecider<DocumentView, DocumentCommand, DocumentEvent>
{
    public const int MaxTitleLength = 120;

    /// <summary>A hundred printed pages, and within the megabyte in which the log is read.</summary>
    public const int MaxLength = 300_000;

    public const int MaxEditions = 200;

    public static DocumentView Initial { get; } = new(Latest: null);

    public static int FoldVersion => 1;

    public static Decision<DocumentEvent> Decide(DocumentView state, DocumentCommand command, Circumstances given)
    {
        if (DocumentRights.Add.Against(Relations.Of(given.Actor)) is { } refusal)
            return refusal;
        return command switch
        {
            DocumentCommand.AddEdition c => Add(state.Latest, c.Head with { Title = PlainText.Line(c.Head.Title) }, c.Text, given),
            _ => throw new UnreachableException($"No rule for {command.GetType().Name}."),
        };
    }

    public static DocumentView Fold(DocumentView state, Recorded<DocumentEvent> recorded) => DocumentView.Fold(state, recorded);

    private static Decision<DocumentEvent> Add(EditionHead? latest, EditionHead head, string text, Circumstances given)
    {
        if (!PlainText.Fits(head.Title, MaxTitleLength))
            return DocumentRefusals.BadTitle;
        if (head.Number != (latest?.Number ?? 0) + 1)
            return DocumentRefusals.NotNext;
        if (head.Number > MaxEditions)
            return DocumentRefusals.TooMany;
        if (head.Adopted < (latest?.Adopted ?? California.Statehood) || head.Adopted > California.Day(given.Time))
            return DocumentRefusals.BadDate;
        if (text.Length > MaxLength)
            return DocumentRefusals.TooLong;
        var chapters = Outline.Of(text);
        if (chapters.All(chapter => chapter.Paragraphs.IsEmpty))
            return DocumentRefusals.NoText;
        return new DocumentEvent.EditionAdded(head, chapters);
    }
}
