using CalCities.Collab.Bills;
using CalCities.Collab.Kernel.Files;

namespace CalCities.Collab.Changes;

/// <summary>Copies of AB 9001, which last moved on March 3, 2025, and what can happen to them.</summary>
internal static class ChangingBills
{
    public const string Amends = "Section 1 of the Government Code is amended to read:";
    public const string Adds = "Section 337o is added to the Penal Code, to read:";

    public static BillObservation Numbered(int number) => SomeBills.Observed with { Number = SomeBills.Number with { Number = number } };

    public static BillObservation Then(this BillObservation bill, DateOnly day, string words, string? status = null) => bill with
    {
        History = [.. bill.History!.Value, new(day, 9, words, null, "Assembly", "Committee", "CX15", status)],
    };

    /// <summary>It amended a section of the Government Code, and now also adds one to the Penal Code.</summary>
    public static async Task<BillObservation> Amended(this BillObservation bill, DateOnly day, FileStore files)
    {
        var first = bill.Versions!.Value[0];
        var next = first with { Id = "20250AB900198AMD", Order = 98, Date = day, Action = "Amended Assembly" };
        return bill.Then(day, "Read second time and amended.") with
        {
            Versions = [next, first],
            Words = [new(first.Id, await Saved(Amends), ""), new(next.Id, await Saved(Amends, Adds), "")],
        };

        Task<string> Saved(params string[] leads) => files.SaveBillText(
            new("An act.", "", [], [.. leads.Select(lead => new BillSection("SEC.", lead, ["Words."]))]),
            Xunit.TestContext.Current.CancellationToken);
    }
}
