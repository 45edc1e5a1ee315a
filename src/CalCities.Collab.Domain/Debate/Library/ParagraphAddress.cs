using System.Globalization;
using System.Text.RegularExpressions;

namespace CalCities.Collab.Library;

/// <summary>One paragraph of one edition, for ever: "/library/bylaws/2/7.3". A text cites it by holding that address.</summary>
public sealed partial record ParagraphAddress(DocumentId Document, int Edition, int Chapter, int Paragraph)
{
    public string Number => string.Create(CultureInfo.InvariantCulture, $"{Chapter}.{Paragraph}");

    /// <summary>What a text cites, in its order and each once.</summary>
    public static IEnumerable<ParagraphAddress> In(string text) => Pattern().Matches(text).Select(Of).Distinct();

    /// <summary>The page that always has a policy's latest wording.</summary>
    public static string OfPolicy(DocumentId book, int policy) => FormattableString.Invariant($"/library/{book}/policy/{policy}");

    public static bool IsIn(string text) => Pattern().IsMatch(text);

    /// <summary>A text for a page that quotes the paragraphs beside it. The end of a full web address stays as it is.</summary>
    public static string InWords(string text) => Pattern().Replace(text, found =>
        found.Index > 0 && char.IsLetterOrDigit(text[found.Index - 1]) ? found.Value : $"paragraph {Of(found).Number}");

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"/library/{Document}/{Edition}/{Number}");

    private static ParagraphAddress Of(Match found)
    {
        return new(new(found.Groups[1].Value), Part(2), Part(3), Part(4));

        int Part(int group) => int.Parse(found.Groups[group].ValueSpan, CultureInfo.InvariantCulture);
    }

    [GeneratedRegex(@"/library/([a-z0-9-]{1,120})/([0-9]{1,5})/([0-9]{1,5})\.([0-9]{1,5})(?![0-9])",
        RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Pattern();
}
