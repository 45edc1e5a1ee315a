using System.Text.RegularExpressions;

namespace CalCities.Collab.Mail;

/// <summary>A line of an email without its quotation marks. Depth is how many it had.</summary>
internal sealed partial record MailLine(int Depth, string Text)
{
    /// <summary>Mail programs break lines where the next word would pass a column in this range.</summary>
    private const int MinWrap = 71, MaxWrap = 78;

    public bool IsBlank => string.IsNullOrWhiteSpace(Text);

    [GeneratedRegex(@"^\s*([-*•]|[0-9a-z]{1,2}[.)])\s|\S\t", MailWords.Linear)]
    private static partial Regex ListItemOrRow { get; }

    public static MailLine Parse(string line)
    {
        var depth = 0;
        var rest = line.AsSpan();
        // Right before an amount, the sign means "more than".
        while (rest.TrimStart(' ') is ['>', .. var after] && after is not ['$' or '=' or (>= '0' and <= '9'), ..])
        {
            rest = after is [' ', .. var unspaced] ? unspaced : after;
            depth++;
        }

        return new(depth, rest.TrimEnd(' ').ToString());
    }

    public static string Join(IEnumerable<MailLine> lines) => string.Join('\n', lines.Select(line => line.Text));

    /// <summary>Splits where lines go from quoted to unquoted or back. Blank lines go with those above them.</summary>
    public static List<List<MailLine>> Runs(IEnumerable<MailLine> lines)
    {
        List<List<MailLine>> runs = [];
        foreach (var line in lines.SkipWhile(line => line.IsBlank))
        {
            if (runs.Count == 0 || (!line.IsBlank && line.Depth > 0 != runs[^1][0].Depth > 0))
                runs.Add([]);
            runs[^1].Add(line);
        }

        return runs;
    }

    /// <summary>Wrapped lines are joined, and no indentation or sign turns a line into code, a heading or an empty list.</summary>
    public static string Tidy(IEnumerable<string> lines)
    {
        var kept = lines.SkipWhile(IsFiller).Reverse().SkipWhile(IsFiller).Reverse()
            .Select(line => ListItemOrRow.IsMatch(line) ? line : line.Trim())
            .Select(line => line.Trim() is ['#', ' ', ..] or "+" or "-" or "*" or "=" ? $"\\{line.Trim()}" : line).ToList();
        kept = [.. kept.Where((line, i) => line.Length > 0 || kept[i - 1].Length > 0)];
        return string.Concat(kept.Select((line, i) => i == 0 ? line.TrimStart(' ') : (Continues(kept[i - 1], line) ? " " : "\n") + line));

        static bool IsFiller(string line) => line.AsSpan().Trim(" \t-_=*•·").IsEmpty && line.Trim() is not ("-" or "*" or "=");
    }

    public static bool Continues(string before, string line) => before.Length is > 0 and <= MaxWrap && before[0] is not ('>' or '|')
        && line.Length > 0 && (char.IsLetterOrDigit(line[0]) || line[0] == '$') && !ListItemOrRow.IsMatch(line)
        && before.Length + 1 + line.Split(' ')[0].Length > MinWrap && !before.Contains('\t', StringComparison.Ordinal);
}
