using System.Globalization;
using CalCities.Collab.BillLists;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Changes;

/// <summary>What an address asks of a report: a view of bills, a period with both its days, and whether notes are printed.</summary>
internal sealed record ReportRequest(BillsView? View, DateOnly From, DateOnly To, bool HasNotes)
{
    public const string Path = "/bills/desk/report";

    /// <summary>Most councils hear a legislative report once a month.</summary>
    private const int DefaultDays = 30;

    /// <summary>The view's bills that its table was narrowed to; null for all.</summary>
    public ChosenBills? Only { get; init; }

    /// <summary>Why no report can be made for it; null if one can.</summary>
    public string? Wrong { get; private init; }

    /// <summary>A day that is left out means the last 30 days.</summary>
    public static ReportRequest Of(IQueryCollection query, DateOnly today)
    {
        var (to, from) = (Day("to", today), Day("from", LastDays(DefaultDays, today)));
        var view = (query["list"].ToString(), query["view"].ToString()) switch
        {
            ([_, ..] list, _) => BillsView.Of(new BillListId(list)),
            (_, [_, ..] other) => BillsView.Of(other),
            _ => null,
        };
        return new(view, from ?? LastDays(DefaultDays, today), to ?? today, query["notes"] == "on")
        {
            Only = query.TryGetValue("bills", out var bills) ? new(bills.ToString()) : null,
            Wrong = from is null || to is null ? "Enter both days as dates, such as 2026-03-31."
                : from > to ? "The period ends before it begins. Choose a first day on or before the last day."
                : from > today ? "The period has not begun. Choose a first day no later than today."
                : null,
        };

        DateOnly? Day(string name, DateOnly otherwise) => query[name].ToString() is not { Length: > 0 } typed ? otherwise
            : DateOnly.TryParseExact(typed, "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) ? day
            : null;
    }

    public static string Iso(DateOnly day) => day.ToString("O", CultureInfo.InvariantCulture);

    /// <summary>The page's address, or with an ending such as ".pdf" a file's.</summary>
    public string Address(string ending = "") =>
        $"{Path}{ending}?{FieldsOf(View, Only)}&from={Iso(From)}&to={Iso(To)}{(HasNotes ? "&notes=on" : "")}";

    /// <summary>The fields of an address that say which bills are reported on.</summary>
    public static string FieldsOf(BillsView? view, ChosenBills? only) =>
        $"{view?.AsField}{(only is null ? "" : $"&bills={Uri.EscapeDataString(only.Text)}")}";

    /// <summary>The same report for the periods that people ask for most.</summary>
    public IEnumerable<(string Name, ReportRequest Request)> Usual(DateOnly today)
    {
        var month = new DateOnly(today.Year, today.Month, 1);
        var session = new DateOnly(California.FirstYearOfSessionOn(today) - 1, 12, 1);
        yield return ("Last 14 days", this with { From = LastDays(14, today), To = today });
        yield return ("Last 30 days", this with { From = LastDays(DefaultDays, today), To = today });
        yield return ("Last month", this with { From = month.AddMonths(-1), To = month.AddDays(-1) });
        yield return ("This session", this with { From = session, To = today });
    }

    private static DateOnly LastDays(int days, DateOnly today) => today.AddDays(1 - days);
}
