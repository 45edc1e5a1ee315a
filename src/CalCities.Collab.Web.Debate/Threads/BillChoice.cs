using CalCities.Collab.Bills;

namespace CalCities.Collab.Threads;

internal static class BillChoice
{
    /// <summary>With its session, since numbers start over with each.</summary>
    public static string Of(BillRow bill) => $"{bill.Number} ({bill.Id.Number?.SessionName()}): {bill.Subject}";
}
