using System.Text.RegularExpressions;

namespace CalCities.Collab.Bills;

/// <summary>A paragraph or section of a bill, ready to be compared with many others.</summary>
internal sealed partial class ComparableText(string text)
{
    /// <summary>Enough words to know a section again.</summary>
    private const int MaxWords = 2_000;

    private static readonly char[] Between = [' ', ',', ';', ':', '.', '(', ')', '/', '–', '—', '“', '”'];

    private HashSet<string>? words, unletteredWords;

    /// <summary>Without the "(b)" or "(c) (1)" before it, which changes whenever a paragraph is added or struck above it.</summary>
    public string Unlettered { get; } = Letters().Replace(text, "");

    private HashSet<string> Words => words ??= WordsOf(text);

    private HashSet<string> UnletteredWords => unletteredWords ??= WordsOf(Unlettered);

    /// <summary>
    /// Zero where they share less than half of their words: struck and written anew then reads better than a word kept here and there.
    /// It rises steeply as they get closer, so that one close pair outweighs two loose ones.
    /// </summary>
    public int Likeness(ComparableText other)
    {
        if (2 * Words.Count(other.Words.Contains) < Math.Max(Words.Count, other.Words.Count))
            return 0;
        var all = UnletteredWords.Count + other.UnletteredWords.Count;
        var differing = all - 2 * UnletteredWords.Count(other.UnletteredWords.Contains);
        return 1_000_000 / (20 + 1_000 * differing / Math.Max(all, 1));
    }

    private static HashSet<string> WordsOf(string text) =>
        text.Split(Between, StringSplitOptions.RemoveEmptyEntries).Take(MaxWords).ToHashSet(StringComparer.Ordinal);

    [GeneratedRegex(@"\A(\([A-Za-z0-9.]{1,6}\)\s+)+", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Letters();
}
