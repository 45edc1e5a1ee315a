using CalCities.Collab.Articles;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Letters;

namespace CalCities.Collab.Front;

/// <summary>The league's public record, a year at a time.</summary>
public sealed class PublicRecord(PublicBillQueries told, BillQueries bills)
{
    /// <summary>These bills, also where the league has no position.</summary>
    public async Task<ImmutableArray<PublicBill>> Of(IReadOnlyCollection<BillId> ids)
    {
        var known = (await told.Named(ids)).ToDictionary(bill => bill.Id);
        return [.. (await bills.Named(ids)).Select(row => known.GetValueOrDefault(row.Id) ?? new(row.Id, row.Subject, row.Whereabouts))];
    }

    /// <summary>The years with a win that staff wrote up or a bill that counts, the latest first.</summary>
    public async Task<int[]> Years(IEnumerable<ArticleRow> written) =>
    [
        .. (await told.Years()).Where(year => year.Any(position => LetterDecider.AsksToSign(position) is not null)).Select(year => year.Key)
            .Union(written.Select(row => row.Text.Win!.Year)).OrderDescending(),
    ];

    /// <summary>A year's wins, and its bills that count in the order of their numbers.</summary>
    public async Task<YearOfResults> Of(int year, ImmutableArray<ArticleRow> written)
    {
        var counted = (await told.OfYear(year)).Where(bill => Score.IsSupported(bill) is not null)
            .OrderBy(bill => (bill.Id.Number?.Measure, bill.Id.Number?.Number)).ToArray();
        var named = await told.Named(written.Select(row => row.Text.Win!).Where(win => win.Year == year).SelectMany(win => win.Bills));
        return new(year, [.. Won.ByYear(written, [.. counted.UnionBy(named, bill => bill.Id)])[year]], counted);
    }

    /// <summary>The latest of these years that has a win: one with only losses so far doesn't hide the year before.</summary>
    public async Task<YearOfResults?> LatestWithWins(IEnumerable<int> years, ImmutableArray<ArticleRow> written)
    {
        foreach (var year in years)
        {
            if (await Of(year, written) is { Wins.Length: > 0 } results)
                return results;
        }

        return null;
    }
}

public sealed record YearOfResults(int Year, Won[] Wins, PublicBill[] Bills);
