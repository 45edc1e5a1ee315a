namespace CalCities.Collab.Bills;

/// <summary>The Legislature's calendar. A hub has one.</summary>
public readonly record struct CalendarId(string Value)
    : IAggregateId<LegislativeCalendarCommand, LegislativeCalendarEvent>,
        IViewedId<CalendarVisibility, LegislativeCalendar, LegislativeCalendarEvent>, IFactId<CalendarFact>
{
    public const string StreamType = "legislative-calendar";

    public static CalendarId Legislature { get; } = new("california");

    public StreamId Stream => new(StreamType, Value);

    public override string ToString() => Value;
}

/// <summary>Everything that can be asked of the calendar.</summary>
public closed record LegislativeCalendarCommand : ICommand
{
    /// <summary>Replaces a year's dates. Shown is the <see cref="LegislativeCalendar.Revision"/> that the sender began from.</summary>
    [Kind("calendar.set-year")]
    public sealed record SetYear(int Year, ImmutableArray<CalendarEntry> Entries, long Shown) : LegislativeCalendarCommand;
}

/// <summary>Everything that can have happened to the calendar. Kinds are added, never changed: the log keeps them forever.</summary>
public closed record LegislativeCalendarEvent
{
    [Kind("calendar.year-set.v1")]
    public sealed record YearSet(int Year, ImmutableArray<CalendarEntry> Entries) : LegislativeCalendarEvent;
}

/// <summary>The deadlines and recesses that staff have entered, by day.</summary>
public sealed record LegislativeCalendar(ImmutableArray<CalendarEntry> Entries, long Revision)
    : IView<LegislativeCalendar, LegislativeCalendarEvent>
{
    public static LegislativeCalendar Empty { get; } = new([], 0);

    public static LegislativeCalendar Blank(StreamId stream) => Empty;

    public static LegislativeCalendar Fold(LegislativeCalendar view, Recorded<LegislativeCalendarEvent> recorded)
    {
        var set = (LegislativeCalendarEvent.YearSet)recorded.Event;
        var entries = view.Entries.Where(entry => entry.Day.Year != set.Year).Concat(set.Entries);
        return new([.. entries.OrderBy(entry => entry.Day).ThenBy(entry => entry.Date)], recorded.Version);
    }

    /// <summary>The year whose dates matter on a day. The houses publish the next one's in the fall.</summary>
    public static int YearOn(DateOnly day) => day.Month >= 11 ? day.Year + 1 : day.Year;

    public ImmutableArray<CalendarEntry> Of(int year) => Entries.RemoveAll(entry => entry.Day.Year != year);

    public DateOnly? DayOf(CalendarDate date, int year) => Of(year).FirstOrDefault(entry => entry.Date == date)?.Day;
}

/// <summary>What bills know of the calendar.</summary>
public sealed record CalendarFact(LegislativeCalendar Calendar) : Fact;

/// <summary>Every member may read the calendar.</summary>
public sealed class CalendarVisibility : IVisibility<LegislativeCalendar, LegislativeCalendarEvent>
{
    public static LegislativeCalendar? For(Viewer viewer, LegislativeCalendar view) => view;

    public static Recorded<LegislativeCalendarEvent>? For(
        Viewer viewer, LegislativeCalendar view, Recorded<LegislativeCalendarEvent> recorded) => recorded;
}
