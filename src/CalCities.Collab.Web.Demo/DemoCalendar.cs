using System.Globalization;

namespace CalCities.Collab.Demo;

/// <summary>Reads the days and times of the content files, which count business days from the day of the first start.</summary>
internal sealed record DemoCalendar(DateOnly FirstDay, DateTimeOffset Now)
{
    private static readonly TimeOnly Morning = new(8, 0), Evening = new(18, 0);

    /// <summary>When the league is founded and its bills come in.</summary>
    public DateTimeOffset Beginning => California.At(Shift(FirstDay, -110), new(9, 0));

    /// <summary>So many business days later; earlier for a negative count.</summary>
    public static DateOnly Shift(DateOnly day, int businessDays)
    {
        for (var left = Math.Abs(businessDays); left > 0; left -= California.IsBusinessDay(day) ? 1 : 0)
            day = day.AddDays(Math.Sign(businessDays));
        return day;
    }

    /// <summary>A time of day, so many business days from the day of this instant.</summary>
    public static DateTimeOffset Shift(DateTimeOffset from, int businessDays, TimeOnly time) =>
        California.At(Shift(California.Day(from), businessDays), time);

    /// <summary>So much later, where what would fall after the working day goes to the next morning.</summary>
    public static DateTimeOffset InWorkingHours(DateTimeOffset from, int minutes)
    {
        var over = from.AddMinutes(minutes) - Shift(from, 0, Evening);
        return over <= TimeSpan.Zero ? from.AddMinutes(minutes) : Shift(from, 1, Morning).AddMinutes(minutes % 60);
    }

    /// <summary>"+5", "-20", "today" or "2025-04-22".</summary>
    /// <exception cref="FormatException">It is none of these.</exception>
    public DateOnly Day(string text) => text switch
    {
        "today" => California.Day(Now),
        ['+' or '-', ..] => Shift(FirstDay, int.Parse(text, CultureInfo.InvariantCulture)),
        _ => DateOnly.ParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture),
    };

    /// <summary>A day with or without a time, or "now-20m". Now is the last quarter hour, so that times are round.</summary>
    /// <exception cref="FormatException">It is none of these.</exception>
    public DateTimeOffset Time(string text)
    {
        if (text.StartsWith("now", StringComparison.Ordinal))
        {
            var minutes = text is "now" ? 0 : int.Parse(text[3..].TrimEnd('m'), CultureInfo.InvariantCulture);
            return DateTimeOffset.FromUnixTimeSeconds(Now.ToUnixTimeSeconds() / 900 * 900).AddMinutes(minutes);
        }

        return text.Split(' ') is [var day, var time]
            ? California.At(Day(day), TimeOnly.ParseExact(time, "H:mm", CultureInfo.InvariantCulture))
            : California.At(Day(text), Evening);
    }
}
