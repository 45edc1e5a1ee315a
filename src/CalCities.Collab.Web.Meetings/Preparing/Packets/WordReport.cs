using CalCities.Collab.Bills.Analyses;
using CalCities.Collab.Shell;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;

namespace CalCities.Collab.Meetings.Preparing.Packets;

/// <summary>What a packet prints of a staff report in Word: its whole text, or else why it only links to the file.</summary>
internal static class WordReport
{
    public const string TextOnly = "This is the text of the Word file, without its layout, underlining, italics and lines with page "
        + "numbers. The original is under Files.";

    public static ImmutableArray<string> ParagraphsOf(byte[] content, HiddenParts hidden)
    {
        if (hidden != HiddenParts.None)
            return LinkOnly($"has {hidden.InWords()}");
        var word = AnalysisText.Of(content);
        if (word.WhyNot is not null)
            return LinkOnly("is too long, or has no text that the hub can read");
        if (word.Blocks.Any(block => block is AnalysisBlock.Table))
            return LinkOnly("has a table");
        var runs = word.Blocks.OfType<AnalysisBlock.Paragraph>().SelectMany(paragraph => paragraph.Runs);
        if (runs.Any(run => run.Look.HasFlag(AnalysisLook.Struck)))
            return LinkOnly("has struck words");
        if (HasRaisedFigures(content))
            return LinkOnly("has raised figures");
        return [TextOnly, .. word.Blocks.Select(TextOf)];
    }

    private static ImmutableArray<string> LinkOnly(string why) =>
        [$"This Word file {why}, so it is not printed here. Open it with its link under Files."];

    /// <summary>In plain text, a million with a raised 1 after it would read as ten million. A footnote's mark has no text.</summary>
    private static bool HasRaisedFigures(byte[] content)
    {
        using var document = WordprocessingDocument.Open(new MemoryStream(content), isEditable: false);
        var raised = document.MainDocumentPart!.Document!.Descendants<Run>()
            .Where(run => run.RunProperties?.VerticalTextAlignment?.Val?.InnerText == "superscript");
        return raised.SelectMany(run => run.Elements<Text>()).Any(text => text.Text.Any(char.IsAsciiDigit));
    }

    private static string TextOf(AnalysisBlock block)
    {
        if (block is AnalysisBlock.Heading heading)
            return heading.Text;
        var paragraph = (AnalysisBlock.Paragraph)block;
        return $"{paragraph.Sign} {string.Concat(paragraph.Runs.Select(run => run.Text))}".Trim();
    }
}
