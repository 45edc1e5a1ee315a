using System.Text;

namespace CalCities.Collab.Bills.Analyses;

/// <summary>An analysis as the hub shows it: its text, or else the sentence that says why it can only be downloaded.</summary>
public sealed record AnalysisText(ImmutableArray<AnalysisBlock> Blocks, string? WhyNot = null)
{
    public const string
        TooLong = "This analysis is too long to show here.",
        Damaged = "The hub can’t read this file. It may be damaged.",
        NoWords = "This file has no text that the hub can show.",
        OtherFormat = "The hub can’t show a file in this format.";

    /// <summary>Documents nest some twenty deep. Reading one that nests without end would overflow the stack.</summary>
    public const int MaxDepth = 100;

    /// <summary>How much of a file's start tells its format.</summary>
    private const int StartBytes = 1024;

    /// <summary>Some of its underlined words are tracked changes.</summary>
    public bool HasInsertions { get; init; }

    /// <summary>Never throws, whatever the file holds. Margins are a Word file's headers and footers.</summary>
    public static AnalysisText Of(byte[] content, bool withMargins = true)
    {
        try
        {
            var text = FormatOf(content).Extension switch
            {
                "docx" => WordAnalysis.Read(content, withMargins),
                "html" => TypedAnalysis.Read(content, isHtml: true),
                "txt" => TypedAnalysis.Read(content, isHtml: false),
                _ => new([], OtherFormat),
            };
            return text is { Blocks.IsEmpty: true, WhyNot: null } ? new([], NoWords) : text;
        }
        catch (Exception) // Whatever a damaged file makes a library throw, the original can still be downloaded.
        {
            return new([], Damaged);
        }
    }

    /// <summary>The extract calls every file .lob, so its first bytes tell.</summary>
    public static (string Extension, string Name) FormatOf(ReadOnlySpan<byte> content)
    {
        var start = content[..Math.Min(content.Length, StartBytes)];
        var text = Encoding.Latin1.GetString(start.TrimStart("\uFEFF \t\r\n"u8));
        if (start.StartsWith("PK\u0003\u0004"u8))
            return ("docx", "Word");
        if (start is [0xD0, 0xCF, 0x11, 0xE0, ..])
            return ("doc", "Word 97");
        if (text.StartsWith("%PDF-", StringComparison.Ordinal))
            return ("pdf", "PDF");
        if (text.StartsWith(@"{\rtf", StringComparison.Ordinal))
            return ("rtf", "RTF");
        if (start.ContainsAnyInRange((byte)0, (byte)8))
            return ("bin", "unknown format");
        return text.StartsWith('<') ? ("html", "HTML") : ("txt", "text");
    }
}
