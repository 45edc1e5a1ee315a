namespace CalCities.Collab.Weekly;

/// <summary>Staff can write a week's paragraph ahead, and correct it until the week is over.</summary>
public sealed class WeeklyDecider : IDecider<WeeklyView, WeeklyCommand, WeeklyEvent>
{
    /// <summary>Half a phone's screen. It stands above everything else.</summary>
    public const int MaxLength = 600;

    public static WeeklyView Initial { get; } = new(ImmutableDictionary<DateOnly, string>.Empty);

    public static Decision<WeeklyEvent> Decide(WeeklyView state, WeeklyCommand command, DecisionContext context)
    {
        if (WeeklyRights.Write.Validate(Relations.Of(context.Actor)) is { } refusal)
            return refusal;
        return command switch
        {
            WeeklyCommand.WriteParagraph c => Write(state, California.MondayOf(c.Day), PlainText.Lines(c.Text), context.Time),
        };
    }

    public static WeeklyView Fold(WeeklyView state, Recorded<WeeklyEvent> recorded) => WeeklyView.Fold(state, recorded);

    private static Decision<WeeklyEvent> Write(WeeklyView state, DateOnly monday, string text, DateTimeOffset now)
    {
        if (monday < California.MondayOf(California.Day(now)))
            return WeeklyRefusals.WeekIsOver;
        if (text.Length > MaxLength)
            return WeeklyRefusals.TooLong;
        return text == state.ParagraphOf(monday) ? Decision<WeeklyEvent>.Accept() : new WeeklyEvent.ParagraphWritten(monday, text);
    }
}
