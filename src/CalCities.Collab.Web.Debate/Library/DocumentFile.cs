using CalCities.Collab.Bills.Analyses;
using CalCities.Collab.Papers.Binding;
using CalCities.Collab.Shell;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Library;

/// <summary>The text of an uploaded Word, PDF or text file, with a warning about what it lacks, or else why it can't be read.</summary>
public sealed record DocumentFile(string Text, string? Warning = null, string? WhyNot = null)
{
    public const string
        Scan = "This file is a scan: its pages are pictures, without text. Upload the Word file that it was made from, or run text "
            + "recognition on it (Scan & OCR in Acrobat), proofread the result and upload that.",
        OtherFormat = "Upload a Word file (.docx), a PDF or a text file. For anything else, copy its text and paste it below.",
        Redlined = "This file has tracked changes or struck words. Accept or remove them in Word, save it and upload it again.";

    /// <summary>A scanned page can still have a stamp or a page number as text.</summary>
    private const int MinLettersOnPage = 25;

    public static async Task<DocumentFile> Read(byte[] content, CancellationToken cancel)
    {
        var (format, refusal) = FileFormats.Recognize(content, "");
        var isText = refusal == FileFormatRefusals.OtherFormat && AnalysisText.FormatOf(content).Extension is "txt" or "bin";
        return format switch
        {
            FileFormat.Word => OfWord(AnalysisText.Of(content, withMargins: false)),
            FileFormat.Pdf => await OfPdf(content, cancel),
            FileFormat.Png or FileFormat.Jpeg => Refused(Scan),
            _ when isText && TextFiles.Read(content) is { } text => new(text),
            _ => Refused(refusal is null || refusal == FileFormatRefusals.OtherFormat ? OtherFormat : refusal.Sentence),
        };
    }

    private static DocumentFile Refused(string why) => new("", WhyNot: why);

    private static async Task<DocumentFile> OfPdf(byte[] content, CancellationToken cancel)
    {
        using var check = new PdfCheck();
        var (pages, refusal) = await check.Words(content, cancel);
        if (refusal is not null)
            return Refused($"The hub can’t read this PDF. {refusal.Sentence}");
        var bare = pages.Index().Where(page => page.Item.Count(char.IsLetter) < MinLettersOnPage).Select(page => page.Index + 1).ToList();
        if (2 * bare.Count > pages.Length)
            return Refused(Scan);
        var warning = $"These pages have little or no text: {string.Join(", ", bare)}. If they are scans, type their words in below.";
        return new(string.Join('\f', pages), bare.Count > 0 ? warning : null);
    }

    private static DocumentFile OfWord(AnalysisText word)
    {
        if (word.WhyNot is { } why)
            return Refused(why == AnalysisText.TooLong ? "This Word file is too large to read. Copy its text and paste it below." : why);
        var blocks = Flattened(word.Blocks).ToList();
        var runs = blocks.OfType<AnalysisBlock.Paragraph>().SelectMany(paragraph => paragraph.Runs);
        if (word.HasInsertions || runs.Any(run => run.Look.HasFlag(AnalysisLook.Struck)))
            return Refused(Redlined);

        // A heading that comes first and stands above all others, in a document with two more levels, is its title.
        var levels = blocks.OfType<AnalysisBlock.Heading>().Select(heading => heading.Level).ToList();
        var hasTitle = levels.Distinct().Skip(2).Any() && levels.Skip(1).Min() > levels[0];
        var chapterLevel = levels.Skip(hasTitle ? 1 : 0).DefaultIfEmpty().Min();
        var whole = string.Join('\n', blocks.Select(block => LineOf(block, chapterLevel)));
        var text = whole.Replace(WordAnalysis.Picture, "", StringComparison.Ordinal);
        if (PlainText.IsBlank(text))
            return Refused(Scan);
        var isPlain = text.Length == whole.Length && !word.Blocks.Any(block => block is AnalysisBlock.Table);
        return new(text, isPlain ? null : "The file has pictures or tables. Pictures are left out, and each cell became a paragraph.");
    }

    private static IEnumerable<AnalysisBlock> Flattened(IEnumerable<AnalysisBlock> blocks) => blocks.SelectMany(block =>
        block is AnalysisBlock.Table table ? Flattened(table.Rows.SelectMany(row => row).SelectMany(cell => cell.Blocks)) : [block]);

    /// <summary>An empty line goes before everything but the items of a list.</summary>
    private static string LineOf(AnalysisBlock block, int chapterLevel)
    {
        if (block is AnalysisBlock.Heading { Level: var level, Text: var title })
            return level < chapterLevel ? $"\n{title}" : $"\n{(level == chapterLevel ? "#" : "##")} {PlainText.Line(title)}";
        var paragraph = (AnalysisBlock.Paragraph)block;
        var text = string.Concat(paragraph.Runs.Select(run => run.Text)).Trim();
        if (paragraph.Sign is not ("" or ['[', ..]))
            return $"{new string(' ', 2 * paragraph.Level)}{paragraph.Sign} {PlainText.Line(text)}";
        var isBold = paragraph.Runs.All(run => run.Look.HasFlag(AnalysisLook.Bold) || PlainText.IsBlank(run.Text));
        return chapterLevel > 0 && isBold && BookLines.IsCaption(text) ? $"\n## {text}" : $"\n{$"{paragraph.Sign} {text}".TrimStart()}";
    }
}
