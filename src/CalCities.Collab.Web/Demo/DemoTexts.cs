using CalCities.Collab.Bills;
using CalCities.Collab.Kernel.Files;

namespace CalCities.Collab.Demo;

/// <summary>Made-up words for the last two prints of AB 1018, so that “What changed” can be tried. An extract replaces them.</summary>
internal static class DemoTexts
{
    private const string MadeUp = "This text is made up for the demonstration. It is not the Legislature’s.";

    private static readonly Dictionary<string, string> ByPrint = new(StringComparer.Ordinal)
    {
        ["20250AB101895AMD"] = "A city shall review each sample system every year and publish its findings.",
        ["20250AB101894AMD"] = "A city of 50,000 or more residents shall review each sample system every three years.",
    };

    /// <summary>The bill with the words that its prints have here, which are stored first.</summary>
    public static async Task<BillObservation> Worded(BillObservation bill, FileStore files, CancellationToken cancel)
    {
        List<PrintWords> words = [];
        foreach (var print in (bill.Versions ?? []).Where(print => ByPrint.ContainsKey(print.Id)))
        {
            var text = new BillText(MadeUp, "", [], [new("SECTION 1.", "", [$"{ByPrint[print.Id]} ({MadeUp})"])]);
            words.Add(new(print.Id, await files.SaveBillText(text, cancel), text.Relating));
        }
        return words.Count == 0 ? bill : bill with { Words = [.. words] };
    }
}
