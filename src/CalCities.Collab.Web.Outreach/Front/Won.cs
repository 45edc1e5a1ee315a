using CalCities.Collab.Articles;

namespace CalCities.Collab.Front;

/// <summary>A win as lists show it. Figure: the money or the result that leads, if there is one. Address: of its own page.</summary>
public sealed record Won(int Year, string? Figure, string Title, string Summary, string? Address)
{
    public bool IsFunding => Figure is ['$', ..];

    /// <summary>
    /// By year, the latest first. Staff's come first, by their funding. Then each bill that went the league's way and is in none of those.
    /// </summary>
    public static ILookup<int, Won> ByYear(IReadOnlyCollection<ArticleRow> written, IReadOnlyCollection<PublicBill> bills)
    {
        var told = written.SelectMany(row => row.Text.Win!.Bills).ToHashSet();
        var counted = from bill in bills
                      let result = ResultOf(bill)
                      where result is not null && !told.Contains(bill.Id)
                      orderby bill.Fate
                      select new Won(bill.Year, result, bill.Subject.TrimEnd('.'), SummaryOf(bill), Address: null);
        return written.OrderByDescending(row => row.Text.Win!.Dollars).Select(row => Of(row, bills))
            .Concat(counted).OrderByDescending(won => won.Year).ToLookup(won => won.Year);
    }

    /// <summary>Without money it leads with a result only if all of its bills had that one.</summary>
    private static Won Of(ArticleRow row, IEnumerable<PublicBill> bills)
    {
        var win = row.Text.Win!;
        var results = win.Bills.Select(id => bills.FirstOrDefault(bill => bill.Id == id) is { } bill ? ResultOf(bill) : null);
        var figure = win.Dollars is { } dollars ? Dollars.Of(dollars)
            : results.Distinct(StringComparer.Ordinal).ToList() is [var shared] ? shared
            : null;
        return new(win.Year, figure, row.Text.Title, row.Text.Summary, row.Address());
    }

    private static string? ResultOf(PublicBill bill) => (bill.IsWin, bill.Fate) switch
    {
        (true, Fate.Law) => "New law",
        (true, Fate.Vetoed) => "Vetoed",
        (true, Fate.Died) => "Stopped",
        _ => null,
    };

    private static string SummaryOf(PublicBill bill) => bill.Fate switch
    {
        Fate.Law => $"The league supported {bill.Id.Number}.",
        Fate.Vetoed => $"The league opposed {bill.Id.Number}.",
        _ => $"The league opposed {bill.Id.Number}, which died in the Legislature.",
    };
}
