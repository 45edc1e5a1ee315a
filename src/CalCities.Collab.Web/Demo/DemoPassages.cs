using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Demo;

/// <summary>Posts on AB 1018 that quote a passage that stayed, one that changed and one that was removed, and a post with a file.</summary>
internal static class DemoPassages
{
    public const int Posts = 4;

    public static readonly ThreadId Thread = new("ab1018-automated-decisions");

    /// <summary>Who sends what. The file is stored first; it is the same each time, so a fill that was cut off can go on.</summary>
    public static async Task<ImmutableArray<(string By, ThreadCommand Command)>> Acts(FileStore files, CancellationToken cancel)
    {
        var text = DemoTexts.TextOf(DemoTexts.Earlier);
        var (hash, paragraphs) = (await files.SaveBillText(text, cancel), new BillParagraphs(text));
        var checklist = await files.SaveAttachment(Thread, new("staff"), "Questions for a vendor", FileFormat.Pdf, Checklist(), cancel);
        return
        [
            Quoting("gtlr-member-16", "stayed", DemoTexts.Appeal, "This is the sentence that matters to me. Keep it, whatever else goes."),
            Quoting("gtlr-member-25", "changed", DemoTexts.Yearly, "Every year and every city is more than a small staff can do."),
            Quoting("gtlr-member-37", "removed", DemoTexts.Maker, "Can we ask for this back? Without it we review what we can't see."),
            ("staff", Post("attached", "Here are questions to put to a vendor before a city signs.") with { Attachments = [checklist] }),
        ];

        (string, ThreadCommand) Quoting(string by, string id, string words, string body)
        {
            var paragraph = paragraphs.All.First(one => one.Text.Contains(words, StringComparison.Ordinal));
            var start = paragraph.Start + paragraph.Text.IndexOf(words, StringComparison.Ordinal);
            return (by, Post(id, body) with { Passage = new(DemoPositions.Bill("AB1018"), DemoTexts.Earlier, hash, start, words.Length) });
        }
    }

    private static ThreadCommand.Post Post(string id, string body) => new(new(id), null, null, Stance.None, body, []);

    /// <summary>A PDF of one page, without the date and the random id that a PDF library would write into it.</summary>
    private static byte[] Checklist()
    {
        const string Page = "BT /F 14 Tf 72 720 Td 24 TL (Questions for a vendor) Tj (Made up for the demonstration.) ' "
            + "(1. What does the system decide?) ' (2. How was it tested, and may we see the results?) ' (3. Who corrects a mistake?) ' ET";
        string[] objects =
        [
            "<< /Type /Catalog /Pages 2 0 R >>",
            "<< /Type /Pages /Kids [3 0 R] /Count 1 >>",
            "<< /Type /Page /Parent 2 0 R /MediaBox [0 0 612 792] /Contents 4 0 R /Resources << /Font << /F 5 0 R >> >> >>",
            FormattableString.Invariant($"<< /Length {Page.Length} >>\nstream\n{Page}\nendstream"),
            "<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica >>",
        ];
        var (pdf, offsets) = (new StringBuilder("%PDF-1.4\n"), new StringBuilder("0000000000 65535 f \n"));
        foreach (var (at, body) in objects.Index())
        {
            offsets.Append(CultureInfo.InvariantCulture, $"{pdf.Length:D10} 00000 n \n");
            pdf.Append(CultureInfo.InvariantCulture, $"{at + 1} 0 obj\n{body}\nendobj\n");
        }

        return Encoding.ASCII.GetBytes(FormattableString.Invariant(
            $"{pdf}xref\n0 6\n{offsets}trailer\n<< /Size 6 /Root 1 0 R >>\nstartxref\n{pdf.Length}\n%%EOF\n"));
    }
}
