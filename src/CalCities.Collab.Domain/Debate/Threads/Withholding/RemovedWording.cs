using System.Text.RegularExpressions;

namespace CalCities.Collab.Threads;

/// <summary>Takes the words of hidden, withdrawn and withheld posts out of an email that quotes them, however it wraps them.</summary>
public sealed partial class RemovedWording
{
    public const string Placeholder = "(text of a removed post)";

    /// <summary>So many words in a row count as a quotation, and so does a whole line with fewer.</summary>
    private const int Window = 4;

    private readonly HashSet<string> passages;

    /// <param name="standing">The posts that all can read. Their own words are no secret, even if a removed post repeats them.</param>
    public RemovedWording(IEnumerable<string> removed, IEnumerable<string> standing)
    {
        passages = new(removed.SelectMany(PassagesOf), StringComparer.Ordinal);
        if (passages.Count > 0)
            passages.ExceptWith(standing.SelectMany(post => PassagesOf(WithoutQuotations(post))));
    }

    [GeneratedRegex(@"[\p{L}\p{N}]+", RegexOptions.NonBacktracking)]
    private static partial Regex Word { get; }

    /// <summary>Whether a post has some of it in its quoted lines.</summary>
    public bool IsQuotedIn(string post) => post.Split('\n').Any(line => line.StartsWith('>') && TakeOutOf(line) != line);

    /// <summary>Whole lines go, so that no word survives beside one that was changed.</summary>
    public string TakeOutOf(string text)
    {
        var lines = text.Split('\n');
        var words = lines.SelectMany((line, number) => WordsOf(line).Select(word => (Text: word, Line: number))).ToList();
        var quoting = (from start in Enumerable.Range(0, Math.Max(0, words.Count - Window + 1))
                       let window = words.GetRange(start, Window)
                       where passages.Contains(string.Join(' ', window.Select(word => word.Text)))
                       from word in window
                       select word.Line).ToHashSet();
        foreach (var (number, line) in lines.Index())
        {
            if (quoting.Contains(number) || passages.Contains(string.Join(' ', WordsOf(line))))
                lines[number] = line.StartsWith('>') ? $"> {Placeholder}" : Placeholder;
        }

        return string.Join('\n', lines.Where((line, number) => !quoting.Contains(number - 1) || line != lines[number - 1]));
    }

    private static IEnumerable<string> PassagesOf(string post)
    {
        var words = WordsOf(post);
        return from start in Enumerable.Range(0, words.Length)
               from length in Enumerable.Range(1, Math.Min(Window, words.Length - start))
               select string.Join(' ', words, start, length);
    }

    private static string WithoutQuotations(string post) => string.Join('\n', post.Split('\n').Where(line => !line.StartsWith('>')));

    private static string[] WordsOf(string text) => [.. Word.Matches(text.ToLowerInvariant()).Select(word => word.Value)];
}
