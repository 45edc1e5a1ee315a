using System.Globalization;

namespace CalCities.Collab.Kernel;

/// <summary>Clock and calendar of the state's offices, in the capital and in city halls.</summary>
public static class California
{
    /// <summary>An earlier date is a slip, such as a year typed with two digits.</summary>
    public static readonly DateOnly Statehood = new(1850, 9, 9);

    // Without the system's Unicode tables, Windows knows the zone by its own name alone.
    private static readonly TimeZoneInfo Zone = TimeZoneInfo.TryFindSystemTimeZoneById("America/Los_Angeles", out var zone)
        ? zone
        : TimeZoneInfo.FindSystemTimeZoneById("Pacific Standard Time");

    /// <summary>What clocks there show at an instant.</summary>
    public static DateTime Local(DateTimeOffset instant) => TimeZoneInfo.ConvertTime(instant, Zone).DateTime;

    public static DateOnly Day(DateTimeOffset instant) => DateOnly.FromDateTime(Local(instant));

    public static TimeOnly TimeOf(DateTimeOffset instant) => TimeOnly.FromDateTime(Local(instant));

    public static DateOnly MondayOf(DateOnly day) => day.AddDays(-(((int)day.DayOfWeek + 6) % 7));

    public static DateTimeOffset EndOf(DateOnly day) => At(day.AddDays(1), TimeOnly.MinValue);

    /// <summary>The odd year of the session that is under way on a day. A session begins in the December before that year.</summary>
    public static int FirstYearOfSessionOn(DateOnly day) => FirstYearOfSessionIn(day.Month == 12 ? day.Year + 1 : day.Year);

    /// <summary>The odd year of the session that this is the first or second year of.</summary>
    public static int FirstYearOfSessionIn(int year) => year % 2 == 1 ? year : year - 1;

    /// <summary>"1:30 p.m.", and noon as "12:00 p.m.". Signed minutes and stored notices hold this wording and that of dates.</summary>
    public static string Time(TimeOnly time) => FormattableString.Invariant($"{time:h:mm} {(time.Hour < 12 ? "a.m." : "p.m.")}");

    public static string Time(DateTimeOffset instant) => Time(TimeOf(instant));

    /// <summary>"Nov 23, 2026".</summary>
    public static string Date(DateOnly day) => day.ToString("MMM d, yyyy", CultureInfo.InvariantCulture);

    /// <summary>"Nov 23", with its year unless that is this one.</summary>
    public static string Date(DateOnly day, DateOnly today) =>
        day.Year == today.Year ? day.ToString("MMM d", CultureInfo.InvariantCulture) : Date(day);

    public static string Date(DateTimeOffset instant) => Date(Day(instant));

    /// <summary>"November 23, 2026".</summary>
    public static string LongDate(DateOnly day) => day.ToString("MMMM d, yyyy", CultureInfo.InvariantCulture);

    /// <summary>"Nov 23, 2026, 1:30 p.m.".</summary>
    public static string DateAndTime(DateTimeOffset instant) => $"{Date(instant)}, {Time(instant)}";

    /// <summary>"Nov 23, 2026, 1:30 p.m. Pacific time": for an hour that people must keep, wherever they read of it.</summary>
    public static string Appointment(DateTimeOffset instant) => $"{DateAndTime(instant)} Pacific time";

    /// <summary>"1:30 p.m." today, "yesterday, 1:30 p.m.", "Nov 21, 1:30 p.m." this year, else "Nov 21, 2025".</summary>
    public static string When(DateTimeOffset instant, DateTimeOffset now)
    {
        var (then, today) = (Day(instant), Day(now));
        if (then == today)
            return Time(instant);
        if (then == today.AddDays(-1))
            return $"yesterday, {Time(instant)}";
        return then.Year == today.Year ? FormattableString.Invariant($"{then:MMM d}, {Time(instant)}") : Date(then);
    }

    /// <summary>The instant of a day and clock time; a time that the change to summer skips is an hour later.</summary>
    public static DateTimeOffset At(DateOnly day, TimeOnly time)
    {
        var local = day.ToDateTime(time);
        if (Zone.IsInvalidTime(local))
            local = local.AddHours(1);
        return new DateTimeOffset(local, Zone.GetUtcOffset(local));
    }

    /// <summary>
    /// Whether state offices are closed for a holiday (Government Code §19853). One that falls on a Sunday is kept on Monday, Veterans Day of a Saturday on Friday (§6701).
    /// </summary>
    public static bool IsHoliday(DateOnly day) =>
        IsDated(day) || (day.DayOfWeek == DayOfWeek.Monday && IsDated(day.AddDays(-1))) || day is { Month: 11, Day: 10, DayOfWeek: DayOfWeek.Friday }
        || (day, day.DayOfWeek, Nth: (day.Day + 6) / 7) switch
        {
            ({ Month: 1 or 2 }, DayOfWeek.Monday, 3) => true,          // Martin Luther King Jr. Day, Presidents' Day
            ({ Month: 5, Day: > 24 }, DayOfWeek.Monday, _) => true,    // Memorial Day
            ({ Month: 9 }, DayOfWeek.Monday, 1) => true,               // Labor Day
            ({ Month: 11 }, DayOfWeek.Thursday, 4) => true,            // Thanksgiving
            ({ Month: 11, Day: > 22 and < 30 }, DayOfWeek.Friday, _) => true,   // and the day after it
            _ => false,
        };

    public static bool IsBusinessDay(DateOnly day) => day.DayOfWeek is not (DayOfWeek.Saturday or DayOfWeek.Sunday) && !IsHoliday(day);

    /// <summary>The day that lies so many business days before; with 0 the day itself, or the last business day before it.</summary>
    public static DateOnly BusinessDaysBefore(DateOnly day, int count)
    {
        while (count > 0 || !IsBusinessDay(day))
        {
            day = day.AddDays(-1);
            if (count > 0 && IsBusinessDay(day))
                count--;
        }

        return day;
    }

    /// <summary>New Year, Cesar Chavez Day, Independence Day, Veterans Day, Christmas.</summary>
    private static bool IsDated(DateOnly day) => (day.Month, day.Day) is (1, 1) or (3, 31) or (7, 4) or (11, 11) or (12, 25);
}
