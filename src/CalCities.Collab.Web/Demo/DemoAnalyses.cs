using System.Text;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel.Files;

namespace CalCities.Collab.Demo;

/// <summary>Two made-up analyses of AB 1018, on its made-up texts. They are typed pages, which cost nothing to make.</summary>
internal static class DemoAnalyses
{
    public const string Bill = "202520260AB1018";

    /// <summary>The bill with the analyses that it has here, whose files are stored first.</summary>
    public static async Task<BillObservation> Analyzed(BillObservation bill, FileStore files, CancellationToken cancel)
    {
        if (bill.Number.Id.Value != Bill)
            return bill;
        return bill with
        {
            Analyses =
            [
                await Save(1, new(2025, 8, 15), new(2025, 7, 17), "Review every <strike>year</strike> <u>three years</u>."),
                await Save(2, new(2025, 9, 8), new(2025, 9, 5), "None."),
            ],
        };

        async Task<BillAnalysis> Save(int id, DateOnly date, DateOnly version, string amendment)
        {
            var page = $"""
                <pre>This analysis is made up for the demonstration.
                It is not the Legislature’s.

                <b>SUMMARY</b>

                Requires a city to review its sample systems,
                and lets a person appeal to an employee.

                <b>FISCAL EFFECT</b>

                Unknown costs to cities, which the state may reimburse.

                <b>SUGGESTED AMENDMENT</b>

                {amendment}</pre>
                """;
            var hash = await files.Save(AnalysisFiles.Kind, Encoding.UTF8.GetBytes(page), cancel);
            return new(id, date, "Senate", "Sample Committee (made up)", version, hash);
        }
    }
}
