using CalCities.Collab.Bills;
using CalCities.Collab.Kernel.Files;

namespace CalCities.Collab.Demo;

/// <summary>Made-up words for the last two prints of AB 1018, so that “What changed” can be tried. An extract replaces them.</summary>
internal static class DemoTexts
{
    public const string Earlier = "20250AB101895AMD";

    /// <summary>Passages of the earlier print. The later one keeps the first, changes the second and drops the third.</summary>
    public const string
        Appeal = "A person whom a sample system turns down may ask that an employee of the city decide again.",
        Yearly = "A city shall review each sample system every year and publish its findings.",
        Maker = "The maker of a sample system shall give its test results to each customer free of charge.";

    private const string Triennial =
        "A city of 50,000 or more residents shall review each sample system every three years and publish its findings.";

    private const string MadeUp = "This text is made up for the demonstration. It is not the Legislature’s.";

    private static readonly Dictionary<string, string[]> ByPrint = new(StringComparer.Ordinal)
    {
        [Earlier] = [Appeal, Yearly, Maker],
        ["20250AB101894AMD"] = [Appeal, Triennial],
    };

    /// <summary>The later print adds it. There is no such code.</summary>
    private static readonly BillSection Added =
        new("SEC. 2.", "Section 100 is added to the Sample Code, to read:", ["100. A sample system exists only as an example."]);

    public static BillText TextOf(string print) =>
        new(MadeUp, "", [], [new("SECTION 1.", "", [.. ByPrint[print], $"({MadeUp})"]), .. print == Earlier ? [] : new[] { Added }]);

    /// <summary>The bill with the words that its prints have here, which are stored first.</summary>
    public static async Task<BillObservation> Worded(BillObservation bill, FileStore files, CancellationToken cancel)
    {
        List<PrintWords> words = [];
        foreach (var print in (bill.Versions ?? []).Where(print => ByPrint.ContainsKey(print.Id)))
        {
            var text = TextOf(print.Id);
            words.Add(new(print.Id, await files.SaveBillText(text, cancel), text.Relating));
        }
        return words.Count == 0 ? bill : bill with { Words = [.. words] };
    }
}
