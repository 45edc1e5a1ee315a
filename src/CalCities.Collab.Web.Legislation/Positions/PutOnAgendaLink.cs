using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Positions;

/// <summary>Leads from a list of bills to the page that puts them on a meeting's agenda.</summary>
public static class PutOnAgendaLink
{
    /// <summary>More than a committee takes up in a day. A command reads two facts for each.</summary>
    public const int MaxBills = 30;

    /// <summary>With one bill too many at most, by which that page knows to refuse.</summary>
    public static string Of(IEnumerable<BillId> bills, GroupId? committee) => Of(bills.Select(bill => bill.Value), committee);

    /// <summary>The same for bills that each come with the mark that the review is to give them.</summary>
    public static string Of(IEnumerable<string> bills, GroupId? committee) =>
        $"/admin/agenda?bills={string.Join(',', bills.Take(MaxBills + 1))}{(committee is null ? "" : $"&group={committee}")}";
}
