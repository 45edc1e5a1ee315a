using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Bills.Analyses;

/// <summary>Reads the analyses of old sessions: typed pages, as plain text or inside HTML's pre element.</summary>
internal static partial class TypedAnalysis
{
    /// <summary>Some 150 typed pages.</summary>
    public const int MaxBytes = 512 * 1024;

    /// <summary>The parser's work grows with the square of the elements that are open. A typed page has about ten tags.</summary>
    private const int MaxTags = 10_000;

    public static AnalysisText Read(byte[] content, bool isHtml)
    {
        if (content.Length > MaxBytes || (isHtml && content.AsSpan().Count((byte)'<') > MaxTags))
            return new([], AnalysisText.TooLong);
        var text = TextFiles.Read(content)?.ReplaceLineEndings("\n") ?? throw new InvalidDataException("It is not a text.");
        List<AnalysisRun> runs = [];
        if (isHtml)
        {
            using var document = new HtmlParser().ParseDocument(text);
            Collect(document.Body!, AnalysisLook.None, 0, runs);
        }
        else
        {
            runs.Add(new(text));
        }

        runs = [.. AnalysisRun.Joined(runs).Select(run => run with { Text = Tidied(run.Text) })];
        if (runs.TrueForAll(run => string.IsNullOrWhiteSpace(run.Text)))
            return new([]);
        runs[0] = runs[0] with { Text = runs[0].Text.TrimStart() };
        runs[^1] = runs[^1] with { Text = runs[^1].Text.TrimEnd() };
        return new([new AnalysisBlock.Lines([.. runs])]);
    }

    /// <summary>Pages were filled up with empty lines, and lines with blanks.</summary>
    private static string Tidied(string text) => EmptyLines().Replace(Filling().Replace(text, ""), "\n\n");

    private static void Collect(IElement element, AnalysisLook look, int depth, List<AnalysisRun> runs)
    {
        if (depth > AnalysisText.MaxDepth)
            throw new InvalidDataException("Its elements nest too deeply.");
        if (element.LocalName is "script" or "style" or "template")
            return;
        look |= element.LocalName switch
        {
            "b" or "strong" => AnalysisLook.Bold,
            "i" or "em" => AnalysisLook.Italic,
            "u" or "ins" => AnalysisLook.Underlined,
            "s" or "strike" or "del" => AnalysisLook.Struck,
            _ => AnalysisLook.None,
        };
        foreach (var node in element.ChildNodes)
        {
            if (node is IElement child)
                Collect(child, look, depth + 1, runs);
            else if (node is IText text)
                runs.Add(new(text.Data, look));
        }

        runs.Add(new(element.LocalName switch
        {
            "p" or "pre" or ['h', >= '1' and <= '6'] => "\n\n",
            "br" or "div" or "li" or "tr" => "\n",
            "td" or "th" => "  ",
            "img" => WordAnalysis.Picture,
            _ => "",
        }));
    }

    [GeneratedRegex(@"(?<![ \t])[ \t]+(?=\n)", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Filling();

    [GeneratedRegex(@"\n{3,}", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex EmptyLines();
}
