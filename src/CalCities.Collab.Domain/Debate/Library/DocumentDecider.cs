namespace CalCities.Collab.Library;

/// <summary>The rules of the library: editions follow one another, and none is ever changed, since motions cite them.</summary>
public sealed class DocumentDecider : IDecider<DocumentView, DocumentCommand, DocumentEvent>
{
    public const int MaxTitleLength = 120;

    /// <summary>A hundred printed pages, and within the megabyte in which the log is read.</summary>
    public const int MaxLength = 300_000;

    public const int MaxEditions = 200;

    public static DocumentView Initial { get; } = new(Latest: null);

    public static Decision<DocumentEvent> Decide(DocumentView state, DocumentCommand command, DecisionContext context)
    {
        var right = command is DocumentCommand.RecordVote ? DocumentRights.Vote : DocumentRights.Add;
        if (right.Validate(Relations.Of(context.Actor)) is { } refusal)
            return refusal;
        return command switch
        {
            DocumentCommand.AddEdition c => Add(state, c, context),
            DocumentCommand.RecordVote c => BookRules.RecordVote(state, c),
            DocumentCommand.SettleChange c => BookRules.Settle(state, c, context),
        };
    }

    public static DocumentView Fold(DocumentView state, Recorded<DocumentEvent> recorded) => DocumentView.Fold(state, recorded);

    private static Decision<DocumentEvent> Add(DocumentView state, DocumentCommand.AddEdition c, DecisionContext context)
    {
        var (latest, text, isBook) = (state.Latest, c.Text, c.Head.Shelf == Shelf.StandingPolicies);
        var head = c.Head with { Title = PlainText.Line(c.Head.Title), IsRevision = false };
        if (!PlainText.Fits(head.Title, MaxTitleLength))
            return DocumentRefusals.BadTitle;
        if (head.Number != (latest?.Number ?? 0) + 1)
            return DocumentRefusals.NotNext;
        if (!isBook && !state.Book.Changes.IsEmpty)
            return DocumentRefusals.StaysBook;

        // A vote makes one edition, and its undoing another. Those don't use up staff's.
        if (head.Number > MaxEditions + (2 * state.Book.Changes.Count))
            return DocumentRefusals.TooMany;
        var earliest = state.IsBook ? state.Book.Adopted : latest?.Adopted ?? California.Statehood;
        if (head.Adopted < earliest || head.Adopted > California.Day(context.Time))
            return DocumentRefusals.BadDate;
        if (text.Length > MaxLength)
            return DocumentRefusals.TooLong;
        var chapters = isBook && c.HasSections ? BookOutline.Of(text) : Outline.Of(text);
        if (chapters.All(chapter => chapter.Paragraphs.IsEmpty))
            return DocumentRefusals.NoText;
        if (isBook)
            return BookRules.Publish(state.Book, head, chapters, c.OverridesVotes);
        return new DocumentEvent.EditionAdded(head, chapters);
    }
}
