using System.Collections.Immutable;
using System.Text;
using System.Text.RegularExpressions;

namespace CalCities.Collab.Spreadsheets;

/// <summary>One way to read a file's accents: some of its words when read that way, and how many look wrong.</summary>
internal sealed record LegacyReading(Encoding Encoding, string Sample, int Faults);

/// <summary>Excel saves "CSV" as Windows-1252 or as Mac Roman, and nothing in the file says which. The spelling usually does.</summary>
internal static partial class LegacyEncodings
{
    private const int Windows = 1252, MacRoman = 10_000;

    /// <summary>Words that are judged, and words that are shown.</summary>
    private const int MaxJudged = 200, MaxShown = 3;

    private const int MaxWord = 30;

    /// <summary>Both readings, the likelier first. Of two that look alike, a file without line feeds is a Mac's.</summary>
    public static ImmutableArray<LegacyReading> Of(byte[] file)
    {
        var words = Encoding.Latin1.GetString(file).Split([' ', '\t', '\r', '\n', ',', ';', '|', '"'])
            .Where(word => !Ascii.IsValid(word)).Distinct(StringComparer.Ordinal).Take(MaxJudged)
            .Select(word => Encoding.Latin1.GetBytes(word[..Math.Min(word.Length, MaxWord)])).ToList();
        int[] pages = file.AsSpan().Contains((byte)'\n') ? [Windows, MacRoman] : [MacRoman, Windows];
        return
        [
            .. from page in pages
               let encoding = CodePagesEncodingProvider.Instance.GetEncoding(page)!
               let read = words.ConvertAll(word => encoding.GetString(word))
               let faults = read.Count(word => Misspelled().IsMatch(word))
               orderby faults
               select new LegacyReading(encoding, string.Join(", ", read.Take(MaxShown)), faults),
        ];
    }

    /// <summary>
    /// A sign that names rarely have; an accented capital after a small letter, or alone; an accented small letter before a capital; a
    /// dash or quote between small letters, unless it is an English apostrophe.
    /// </summary>
    [GeneratedRegex(@"[^\x00-\x7FÀ-ÖØ-öø-ÿ‘’“”–—\u00A0]|\p{Ll}[À-Þ]|\A[À-Þ]\z|[ß-ÿ]\p{Lu}"
        + @"|\p{L}[‘“”–—]\p{Ll}|\p{Ll}[–—]\z|\p{L}’(?!(s|t|ll|re)\b)\p{Ll}", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Misspelled();
}
