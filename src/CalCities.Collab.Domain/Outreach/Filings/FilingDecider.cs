namespace CalCities.Collab.Filings;

/// <summary>The rules of filings: posted once, and corrected only by an amendment beside them.</summary>
public sealed class FilingDecider : IDecider<FilingsView, FilingCommand, FilingEvent>
{
    public const int MaxFormLength = 80;

    public static FilingsView Initial { get; } = new([]);

    public static Decision<FilingEvent> Decide(FilingsView state, FilingCommand command, DecisionContext context)
    {
        if (FilingRights.Post.Validate(Relations.Of(context.Actor)) is { } refusal)
            return refusal;
        return command switch
        {
            FilingCommand.Post c => Post(state, c.Filing with { Form = PlainText.Line(c.Filing.Form) }, California.Day(context.Time)),
        };
    }

    public static FilingsView Fold(FilingsView state, Recorded<FilingEvent> recorded) => FilingsView.Fold(state, recorded);

    private static Decision<FilingEvent> Post(FilingsView state, Filing filing, DateOnly today)
    {
        if (!PlainText.Fits(filing.Form, MaxFormLength))
            return FilingRefusals.BadForm;
        if (filing.From < California.Statehood || filing.To < filing.From)
            return FilingRefusals.BadPeriod;
        if (filing.Filed < filing.From || filing.Filed > today)
            return FilingRefusals.BadDate;
        if (filing.Amends is { } earlier && state.Find(earlier) is null)
            return FilingRefusals.NothingToAmend;
        if (filing.File.Length != 64 || !filing.File.All(char.IsAsciiHexDigitLower))
            return FilingRefusals.NoFile;
        return state.All.Any(posted => posted.Filing == filing) ? Decision<FilingEvent>.Accept() : new FilingEvent.Posted(filing);
    }
}
