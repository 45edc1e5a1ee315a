using System.Globalization;
using System.Text.RegularExpressions;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Finds the first meeting's date in its title, and writes another date the same way.</summary>
internal sealed partial class SeriesTitle(string title, DateOnly first)
{
    private static readonly Func<DateOnly, string>[] Months =
        [Format("MMMM"), Format("MMM"), date => Format(date.Month == 9 ? "MMM't'" : "MMM")(date)];

    private static readonly Func<DateOnly, string>[] Days = [Format("%d"), Format("dd"), Ordinal];
    private static readonly Func<DateOnly, string>[] Weekdays = [Format("dddd"), Format("ddd")];
    private static readonly Func<DateOnly, string>[] Years = [Format("yyyy")];

    private static readonly Func<DateOnly, string>[] Numeric =
    [
        .. from pattern in (string[])["M/d/yyyy", "M/d/yy", "MM/dd/yyyy", "MM/dd/yy", "M/yyyy", "MM/yyyy", "yyyy/MM/dd", "yyyy/MM"]
           from separator in "/-."
           select Format(pattern.Replace('/', separator)),
        Format("M/d"), Format("MM/dd"),
    ];

    private readonly Match[] words = [.. Word().Matches(title).Cast<Match>()];

    public string On(DateOnly day)
    {
        var months = Enumerable.Range(0, words.Length).Where(IsMonth).ToList();
        var days = months.Select(DayBeside).OfType<int>().ToList();
        var namesDay = days.Count > 0 || words.Any(word => FormOf(word, Numeric) is not null);
        return Word().Replace(title, word =>
        {
            var place = Array.FindIndex(words, one => one.Index == word.Index);
            Func<DateOnly, string>[] forms =
            [
                .. months.Contains(place) ? Months : [], .. days.Contains(place) ? Days : [],
                .. months.Count > 0 ? Years : [], .. namesDay ? Weekdays : [], .. Numeric,
            ];
            return FormOf(word, forms) is { } form ? InCaseOf(word.Value, form(day)) : word.Value;
        });
    }

    /// <summary>In lowercase, "may" and "march" are verbs.</summary>
    private bool IsMonth(int place) => words[place].Value is not ("may" or "march") && FormOf(words[place], Months) is not null;

    /// <summary>The place of the day in "Jan. 21", "21 January" or "21st of January".</summary>
    private int? DayBeside(int month)
    {
        var before = month > 0 && words[month - 1].Value.Equals("of", StringComparison.OrdinalIgnoreCase) ? month - 2 : month - 1;
        if (month + 1 < words.Length && IsDay(month + 1) && AreJoined(month))
            return month + 1;
        return before >= 0 && IsDay(before) && AreJoined(before) ? before : null;

        bool IsDay(int place) => FormOf(words[place], Days) is not null;

        bool AreJoined(int left) => title[(words[left].Index + words[left].Length)..words[left + 1].Index].Trim() is "" or ".";
    }

    private Func<DateOnly, string>? FormOf(Match word, Func<DateOnly, string>[] forms) =>
        Array.Find(forms, form => form(first).Equals(word.Value, StringComparison.OrdinalIgnoreCase));

    private static string InCaseOf(string typed, string text)
    {
        if (typed.Any(char.IsUpper) == typed.Any(char.IsLower))
            return text;
        return typed.Any(char.IsUpper) ? text.ToUpperInvariant() : text.ToLowerInvariant();
    }

    private static Func<DateOnly, string> Format(string format) => date => date.ToString(format, CultureInfo.InvariantCulture);

    private static string Ordinal(DateOnly date) =>
        Format("%d")(date) + date.Day switch { 1 or 21 or 31 => "st", 2 or 22 => "nd", 3 or 23 => "rd", _ => "th" };

    /// <summary>Numbers with signs between them are one word, so "2026–2027" is not the year 2027.</summary>
    [GeneratedRegex(@"[0-9]+(?:[/.–-][0-9]+)+|[\p{L}0-9]+", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Word();
}
