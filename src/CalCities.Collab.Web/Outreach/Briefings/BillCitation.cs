using System.Globalization;
using System.Text.RegularExpressions;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Briefings;

/// <summary>A bill with its session, since numbers start over with each: "SB 54 (Allen, 2022)" or "SB 54 (2021–22)".</summary>
internal static partial class BillCitation
{
    /// <summary>The Legislature's website has no earlier bills to link to.</summary>
    private const int FirstSession = 1999;

    public static string Of(BillNumber number) => $"{number} ({number.SessionName()})";

    /// <summary>
    /// Without a year, the hub's latest bill of that number. A bill of an earlier session need not be in the hub. Null if there is none.
    /// </summary>
    public static async Task<BillId?> Find(string typed, BillQueries bills, DateOnly today, CancellationToken cancel)
    {
        var text = PlainText.Line(typed);
        if (WithYear().Match(text) is not { Success: true } cited)
            return (await bills.Numbered(text, cancel)).FirstOrDefault()?.Id;
        var name = cited.Groups["name"].Value.Trim();
        var first = SessionOf(int.Parse(cited.Groups["year"].ValueSpan, CultureInfo.InvariantCulture));
        var years = string.Create(CultureInfo.InvariantCulture, $"{first}{first + 1}");
        if ((await bills.Numbered(name, cancel)).FirstOrDefault(row => row.Id.Number!.Years == years) is { } known)
            return known.Id;
        return first >= FirstSession && first < SessionOf(today.Year) && BillSpelling.Whole(name) is { Measure: { } measure } spelled
            ? new BillNumber(years, spelled.Session, measure, spelled.Number).Id.Number?.Id
            : null;
    }

    /// <summary>Sessions begin in odd years.</summary>
    private static int SessionOf(int year) => year % 2 == 1 ? year : year - 1;

    [GeneratedRegex(@"\A(?<name>[^(]+)\([^0-9)]*(?<year>[0-9]{4})[^)]*\)\z", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex WithYear();
}
