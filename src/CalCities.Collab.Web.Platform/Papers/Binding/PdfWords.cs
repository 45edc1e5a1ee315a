using UglyToad.PdfPig;
using UglyToad.PdfPig.DocumentLayoutAnalysis.TextExtractor;

namespace CalCities.Collab.Papers.Binding;

/// <summary>The text of each page of a PDF, with an empty line between paragraphs, or why it can't be read.</summary>
public sealed record PdfWords(ImmutableArray<string> Pages, Refusal? Refusal)
{
    /// <summary>Reading stops after this many characters, which is more than any caller takes.</summary>
    private const int MaxLength = 1_000_000;

    /// <summary>It runs a file's fonts and drawings, so only the process of <see cref="PdfCheck"/> may call it with an upload.</summary>
    public static PdfWords Of(byte[] content)
    {
        // Among much else, this refuses words that a box only covers, which would otherwise be published.
        if (PdfBinder.Validate(content) is { } refusal)
            return new([], refusal);
        using var document = PdfDocument.Open(content);
        var (pages, length) = (new List<string>(), 0);
        foreach (var page in document.GetPages().TakeWhile(_ => length <= MaxLength))
        {
            pages.Add(ContentOrderTextExtractor.GetText(page, addDoubleNewline: true));
            length += pages[^1].Length;
        }

        return new([.. pages], null);
    }
}
