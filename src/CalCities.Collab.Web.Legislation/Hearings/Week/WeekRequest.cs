using System.Globalization;
using CalCities.Collab.Inbox;

namespace CalCities.Collab.Hearings.Week;

/// <summary>What an address of the list of hearings asks for. Without a scope it is every hearing; without a day, the whole week.</summary>
public sealed record WeekRequest(HearingScope? Scope, DateOnly Monday, DateOnly? Day = null)
{
    /// <summary>What can't be read is as if it weren't asked for.</summary>
    public static WeekRequest Of(string? bills, string? week, string? day, DateOnly today) =>
        new(HearingScope.Parse(bills), California.MondayOf(Read(day) ?? Read(week) ?? NextWeekday(today)), Read(day));

    public string Address() => $"/hearings?{Query}";

    /// <summary>A file always holds the whole week.</summary>
    public string FileAddress(string ending) => $"/hearings/week{ending}?{(this with { Day = null }).Query}";

    public WeekRequest Shifted(int weeks) => new(Scope, Monday.AddDays(7 * weeks));

    private string Query => (Day is { } day ? $"day={day:o}" : $"week={Monday:o}") + (Scope is null ? "" : $"&bills={Scope}");

    private static DateOnly NextWeekday(DateOnly day) => day.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday ? day.AddDays(2) : day;

    private static DateOnly? Read(string? day) =>
        DateOnly.TryParseExact(day, "o", CultureInfo.InvariantCulture, DateTimeStyles.None, out var read) && read.Year is > 1988 and < 2200
            ? read
            : null;
}
