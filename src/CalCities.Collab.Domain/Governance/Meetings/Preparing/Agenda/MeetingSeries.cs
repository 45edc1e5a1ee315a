namespace CalCities.Collab.Meetings.Preparing;

/// <summary>How a meeting repeats from its first date.</summary>
public enum Repeat
{
    Never,

    /// <summary>On the same weekday of the month, such as the third Thursday. After a fifth one, on the last.</summary>
    Monthly,
    MonthlyOnTheLast,
    EveryOtherMonth,
    Quarterly,
    EveryOtherWeek,

    /// <summary>On dates that are entered one by one.</summary>
    OnChosenDates,
}

/// <summary>A year of meetings from the first one. These are calendar days, so the clock time holds across daylight saving.</summary>
public static class MeetingSeries
{
    /// <summary>Every other week for a year, and a few more.</summary>
    public const int MaxDates = 30;

    /// <summary>The first date and its repeats in the twelve months that begin with it.</summary>
    public static ImmutableArray<DateOnly> Dates(DateOnly first, Repeat repeat) => repeat switch
    {
        Repeat.Monthly => ByMonth(first, 1, WeekOf(first)),
        Repeat.MonthlyOnTheLast => [first, .. ByMonth(first, 1, week: 5).Skip(1)],
        Repeat.EveryOtherMonth => ByMonth(first, 2, WeekOf(first)),
        Repeat.Quarterly => ByMonth(first, 3, WeekOf(first)),
        Repeat.EveryOtherWeek => [.. Enumerable.Range(0, 26).Select(count => first.AddDays(14 * count))],
        _ => [first],
    };

    /// <summary>"Every month on the third Thursday". Before the first date is known, "on the same weekday".</summary>
    public static string InWords(DateOnly? first, Repeat repeat)
    {
        var weekday = first is { } day ? $"{NameOfWeek(WeekOf(day))} {day.DayOfWeek}" : "same weekday";
        return repeat switch
        {
            Repeat.Never => "Does not repeat",
            Repeat.Monthly => $"Every month on the {weekday}",
            Repeat.MonthlyOnTheLast => $"Every month on the last {first?.DayOfWeek.ToString() ?? "such weekday"}",
            Repeat.EveryOtherMonth => $"Every other month on the {weekday}",
            Repeat.Quarterly => $"Every three months on the {weekday}",
            Repeat.EveryOtherWeek => $"Every other {first?.DayOfWeek.ToString() ?? "week"}",
            _ => "On dates that I choose",
        };
    }

    /// <summary>Only a fourth weekday that is also its month's last can be meant either way.</summary>
    public static bool Fits(DateOnly? first, Repeat repeat) =>
        repeat != Repeat.MonthlyOnTheLast || (first is { } day && WeekOf(day) == 4 && day.AddDays(7).Month != day.Month);

    /// <summary>The first meeting's title for another day: "January 2027 meeting" becomes "March 2027 meeting".</summary>
    public static string TitleOn(DateOnly day, DateOnly first, string title) => new SeriesTitle(title, first).On(day);

    private static ImmutableArray<DateOnly> ByMonth(DateOnly first, int months, int week) =>
    [
        .. from count in Enumerable.Range(0, 12 / months)
           let start = new DateOnly(first.Year, first.Month, 1).AddMonths(count * months)
           let day = start.AddDays(((first.DayOfWeek - start.DayOfWeek + 7) % 7) + (7 * (week - 1)))
           select day.Month == start.Month ? day : day.AddDays(-7),
    ];

    private static int WeekOf(DateOnly day) => (day.Day + 6) / 7;

    private static string NameOfWeek(int week) => week switch { 1 => "first", 2 => "second", 3 => "third", 4 => "fourth", _ => "last" };
}
