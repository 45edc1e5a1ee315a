namespace CalCities.Collab.Meetings.Record;

/// <summary>Notes that chair or clerk type during the meeting. They add paragraphs to the minutes, and change no recorded fact.</summary>
public static class MinutesNotes
{
    /// <summary>In place of an item: the start of the meeting, and its end.</summary>
    public const int Opening = 0, Closing = -1;

    /// <summary>About a page of print for each item.</summary>
    public const int MaxLength = MinutesBlock.MaxLength;

    public const int MaxParagraphs = 100;

    /// <summary>Long enough to finish a sentence that was being typed. Later changes are edits, which the minutes list.</summary>
    private static readonly TimeSpan AfterAdjournment = TimeSpan.FromHours(1);

    public static readonly Refusal TooLong = new("NotesTooLong", FormattableString.Invariant(
        $"Shorten these notes to {MaxLength:N0} characters and {MaxParagraphs} paragraphs. You can add more to the minutes afterward."));

    public static readonly Refusal Changed = new("NotesChanged",
        "Someone else just changed these notes. Add what you need from theirs, and save again.");

    public static readonly Refusal TooLate = new("NotesTooLate",
        "The meeting is over. Copy your text, press Read the minutes, and add it there.");

    internal static Decision<MeetingEvent> Take(MeetingContext context, MeetingCommand.TakeNotes c)
    {
        var (minutes, text) = (context.Plan.Minutes, PlainText.Lines(c.Text));
        var writer = MeetingRights.ToChair(context.By.Member, context.By.Profile, context.Plan.Group, context.Meeting.ItsSession);
        if (MeetingRights.TakeNotes.Validate(writer) is { } refusal)
            return refusal;
        if (context.Meeting.ItsSession is null)
            return MeetingRefusals.NoMinutesYet;
        if (minutes.Approved is not null || IsLongOver(context))
            return TooLate;
        if (c.Item is not (Opening or Closing) && context.Plan.Subject(c.Item) is null)
            return MeetingRefusals.NoSuchItem;
        if (text.Length > MaxLength || Paragraphs(text).Count() > MaxParagraphs)
            return TooLong;

        var saved = minutes.Notes.GetValueOrDefault(c.Item, "");
        if (text == saved)
            return Decision<MeetingEvent>.Accept();
        if (PlainText.Lines(c.Was) != saved)
            return Changed;
        return new MeetingEvent.NotesTaken(c.Item, text, context.Byline);
    }

    internal static IEnumerable<string> Paragraphs(string text) =>
        text.Split('\n').Select(PlainText.Line).Where(line => !PlainText.IsBlank(line));

    private static bool IsLongOver(MeetingContext context) => context.Meeting is Meeting.Adjourned
        && !context.Meeting.Journal.Steps.Exists(step =>
        step.Event is MeetingEvent.Adjourned && context.Time <= step.Time + AfterAdjournment);
}
