namespace CalCities.Collab.Articles;

/// <summary>The rules of the public pages' texts: staff publish them, and nobody replaces words that they have not been told of.</summary>
public sealed class ArticleDecider : IDecider<ArticleView, ArticleCommand, ArticleEvent>
{
    public const int MaxTitleLength = 120;

    /// <summary>What a preview of a link shows.</summary>
    public const int MaxSummaryLength = 300;

    /// <summary>A magazine's longest feature has some 4,000 words.</summary>
    public const int MaxBodyLength = 30_000;

    /// <summary>The Board adopts four or five a year.</summary>
    public const int MaxRank = 20;

    public const int MaxBills = 200;

    /// <summary>A trillion, which is several state budgets: more is a typing error.</summary>
    public const long MaxDollars = 1_000_000_000_000;

    public static ArticleView Initial { get; } = new(null, 0, IsPublic: false);

    public static Decision<ArticleEvent> Decide(ArticleView state, ArticleCommand command, DecisionContext context)
    {
        if (ArticleRights.Write.Validate(Relations.Of(context.Actor)) is { } refusal)
            return refusal;
        return command switch
        {
            ArticleCommand.Publish c => Publish(state, Clean(c.Text), c.Revision),
            ArticleCommand.TakeDown => state.IsPublic ? new ArticleEvent.TakenDown() : Decision<ArticleEvent>.Accept(),
        };
    }

    public static ArticleView Fold(ArticleView state, Recorded<ArticleEvent> recorded) => ArticleView.Fold(state, recorded);

    private static Decision<ArticleEvent> Publish(ArticleView state, ArticleText text, long revision)
    {
        if (!PlainText.Fits(text.Title, MaxTitleLength))
            return ArticleRefusals.BadTitle;
        if (!PlainText.Fits(text.Summary, MaxSummaryLength))
            return ArticleRefusals.BadSummary;
        if (text.Body.Length > MaxBodyLength)
            return ArticleRefusals.TooLong;
        if (text.Kind == ArticleKind.Priority && !IsComplete(text.Priority))
            return ArticleRefusals.BadPriority;
        if (text.Kind == ArticleKind.Contact && !IsComplete(text.Contact))
            return ArticleRefusals.BadContact;
        if (text.Issue?.Year is < 1900 or >= 2200)
            return ArticleRefusals.BadIssue;
        if (text.Kind == ArticleKind.Win && !IsComplete(text.Win))
            return ArticleRefusals.BadWin;
        if (text.Win?.Dollars is < 1 or > MaxDollars)
            return ArticleRefusals.BadAmount;
        if (state is { IsPublic: true, Text: { } known } && Kinds.Write(known) == Kinds.Write(text))
            return Decision<ArticleEvent>.Accept();
        if (revision != state.Revision)
            return revision == 0 && text.Kind != ArticleKind.Page ? ArticleRefusals.TitleTaken : ArticleRefusals.ChangedMeanwhile;
        return new ArticleEvent.Published(text);
    }

    private static bool IsComplete(Priority? priority) =>
        priority is { Year: >= 1900 and < 2200, Rank: >= 1 and <= MaxRank, Bills.Length: <= MaxBills }
        && priority.Bills.All(bill => bill.Number is not null);

    private static bool IsComplete(Win? win) =>
        win is { Year: >= 1900 and < 2200, Bills.Length: <= MaxBills } && win.Bills.All(bill => bill.Number is not null);

    private static bool IsComplete(Contact? contact) =>
        contact is not null && new[] { contact.Office, contact.Telephone, contact.Email }.All(part => PlainText.Fits(part, MaxTitleLength))
        && contact.Telephone.Any(char.IsAsciiDigit)
        && contact.Email.Split('@') is [not "", not ""] && !contact.Email.Split('@', '.').Contains("")
        && !contact.Email.Any(" ?,;<>".Contains);

    private static ArticleText Clean(ArticleText text) => new(
        text.Kind, PlainText.Line(text.Title), PlainText.Line(text.Summary), PlainText.Lines(text.Body),
        text is { Kind: ArticleKind.Priority, Priority: { } priority } ? priority with { Bills = [.. priority.Bills.Distinct()] } : null,
        text is { Kind: ArticleKind.Contact, Contact: { } contact }
            ? new(PlainText.Line(contact.Office), PlainText.Line(contact.Telephone), PlainText.Line(contact.Email))
            : null)
    {
        Win = text is { Kind: ArticleKind.Win, Win: { } win } ? win with { Bills = [.. win.Bills.Distinct()] } : null,
        LeadsUntil = text.Kind is ArticleKind.News or ArticleKind.Magazine ? text.LeadsUntil : null,
        Issue = text is { Kind: ArticleKind.Magazine, Issue: { } day } ? ArticleText.IssueOf(day) : null,
        IsCoverStory = text is { Kind: ArticleKind.Magazine, IsCoverStory: true },
    };
}
