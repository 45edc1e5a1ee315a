using System.Globalization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Briefings;

/// <summary>A bill with its session, since numbers start over with each: "SB 54 (Allen, 2022)" or "SB 54 (2021–22)".</summary>
internal static class BillCitation
{
    /// <summary>The Legislature's website has no earlier bills to link to.</summary>
    private const int FirstSession = 1999;

    public static string Of(BillNumber number) => $"{number} ({number.SessionName()})";

    /// <summary>
    /// Without a year, the hub's latest bill of that number. A bill of an earlier session need not be in the hub. Null if there is none.
    /// </summary>
    public static async Task<BillId?> Find(string typed, BillQueries bills, DateOnly today, CancellationToken cancel)
    {
        if (await bills.Numbered(typed, cancel) is [var known, ..])
            return known.Id;
        if (BillSpelling.Whole(typed) is not { Measure: { } measure, FirstYear: { } first } spelled)
            return null;
        if (first < FirstSession || first >= California.FirstYearOfSessionIn(today.Year) || Measures.OfType(measure).Kind is not null)
            return null;
        var years = string.Create(CultureInfo.InvariantCulture, $"{first}{first + 1}");
        return new BillNumber(years, spelled.Session, measure, spelled.Number).Id.Number?.Id;
    }
}
