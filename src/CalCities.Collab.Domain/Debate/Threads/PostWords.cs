using System.Text;

namespace CalCities.Collab.Threads;

/// <summary>
/// A post's words where Markdown isn't read: in pins, lists and notices. Indexes hold its results, so a change here raises their versions.
/// </summary>
public static class PostWords
{
    /// <summary>
    /// The words on one line, without the signs that only Markdown reads. A link is its words. Punctuation separates headings, list items
    /// and table cells, and numbered items keep their numbers, since people cite them.
    /// </summary>
    public static string Plain(string markdown)
    {
        var words = new StringBuilder(markdown.Length);
        var lines = markdown.Split('\n', StringSplitOptions.TrimEntries);
        var (separator, isCode, isTable) = ("", false, false);
        foreach (var (place, line) in lines.Index())
        {
            if (IsFence(line))
            {
                isCode = !isCode;
                continue;
            }

            isTable = line.Contains('|', StringComparison.Ordinal) && (isTable || IsTableRule(lines.ElementAtOrDefault(place + 1)));
            var (text, after) = isCode ? (line, "") : Read(line, isTable);
            if (text.Length == 0)
                continue;
            if (words.Length > 0 && !".,:;!?…".Contains(words[^1], StringComparison.Ordinal))
                words.Append(separator);
            words.Append(' ').Append(text);
            separator = after;
        }

        return string.Join(' ', words.ToString().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>The start of <see cref="Plain"/> in at most so many characters: whole words, and "…" if more follow.</summary>
    public static string Short(string markdown, int max)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(max, 2);
        var words = Plain(markdown);
        if (words.Length <= max)
            return words;

        // A long address, or a language without spaces, is cut anywhere but inside a character.
        var end = words.LastIndexOf(' ', max - 1);
        if (end < max / 2)
            end = char.IsHighSurrogate(words[max - 2]) ? max - 2 : max - 1;
        return $"{words.AsSpan(0, end).TrimEnd(" ,;:.")}…";
    }

    /// <summary>A line's words, and what separates them from those of the next line.</summary>
    private static (string Text, string Separator) Read(string line, bool isTableRow)
    {
        if (IsTableRule(line) || (line.Length >= 3 && !line.AsSpan().ContainsAnyExcept("-*_= ")))
            return ("", "");
        if (isTableRow)
        {
            var cells = InlineMarks.Remove(line).Split('|', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
            return (string.Join(", ", cells), ";");
        }

        var rest = line.AsSpan().TrimStart("> \t");
        var separator = StartsWithNumber(rest) ? ";" : "";
        while (rest is ['-' or '*' or '+'] or ['-' or '*' or '+', ' ' or '\t', ..])
        {
            rest = rest[1..].TrimStart("> \t");
            separator = ";";
        }

        if (rest is ['#', ..] && rest.TrimStart('#') is [] or [' ' or '\t', ..])
            return (InlineMarks.Remove(rest.TrimStart('#').Trim().ToString()), ":");
        return (InlineMarks.Remove(rest.ToString()), separator);
    }

    private static bool IsFence(string line) =>
        line.StartsWith("~~~", StringComparison.Ordinal)
        || (line.StartsWith("```", StringComparison.Ordinal) && !line.AsSpan().TrimStart('`').Contains('`'));

    private static bool IsTableRule(string? line) =>
        line.AsSpan().Contains('|') && line.AsSpan().Contains('-') && !line.AsSpan().ContainsAnyExcept("|-: \t");

    private static bool StartsWithNumber(ReadOnlySpan<char> line) =>
        line is [>= '0' and <= '9', ..] && line.TrimStart("0123456789") is ['.' or ')', ' ', ..];
}
