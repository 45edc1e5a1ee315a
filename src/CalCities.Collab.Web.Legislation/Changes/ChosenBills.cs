using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Changes;

/// <summary>
/// The rows that a table is narrowed to, as its report's address names them: "202520260-AB306-SB79.201920200-SB329". A session is
/// written once, so that a full list's address stays under the 8 KB that servers take.
/// </summary>
internal sealed record ChosenBills(string Text)
{
    /// <summary>An id begins with its session's two years and its number.</summary>
    private const int SessionLength = 9;

    public static ChosenBills Of(IEnumerable<BillId> bills) => new(string.Join('.', bills
        .GroupBy(bill => bill.Value[..SessionLength], bill => bill.Value[SessionLength..], StringComparer.Ordinal)
        .Select(session => string.Join('-', session.Prepend(session.Key)))));

    public HashSet<BillId> Ids() =>
    [
        .. from session in Text.Split('.')
           let parts = session.Split('-')
           from number in parts.Skip(1)
           select new BillId(parts[0] + number),
    ];
}
