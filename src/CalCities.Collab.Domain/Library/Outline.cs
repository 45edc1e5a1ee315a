using System.Collections.Immutable;
using System.Text.RegularExpressions;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Library;

/// <summary>Divides a document into chapters and paragraphs, whether it is Markdown or was pasted from Word or a PDF file.</summary>
public static partial class Outline
{
    /// <summary>The highest headings begin chapters; a lower one leads the paragraph after it.</summary>
    public static ImmutableArray<EditionChapter> Of(string text)
    {
        var lines = PlainText.Lines(text).Split('\n', StringSplitOptions.TrimEntries);
        var level = ChapterLevel(lines);
        List<(string Title, List<string> Paragraphs)> chapters = [("", [])];
        var (before, lead) = ("", "");
        foreach (var line in lines)
        {
            var paragraphs = chapters[^1].Paragraphs;
            var isChapter = level > 0 ? LevelOf(line) == level : NamedChapter().IsMatch(line);
            var isHeading = isChapter || LevelOf(line) > 0;
            if (isChapter)
            {
                EndChapter();
                chapters.Add((line.Trim('#', ' '), []));
            }
            else if (LevelOf(line) > level)
                lead += $"**{line.Trim('#', ' ')}**\n";
            else if (!isHeading && line.Length > 0)
                Add(paragraphs, Bullet().Replace(line, "- "));
            before = isHeading ? "" : line;
        }
        EndChapter();
        // A repealed chapter has no text, and keeps the numbers of those after it.
        chapters.RemoveAll(chapter => chapter is ("", []));
        return [.. chapters.Select(one => new EditionChapter(one.Title, [.. one.Paragraphs]))];

        void Add(List<string> paragraphs, string line)
        {
            var followsLead = before is ['*', '*', .., '*', '*'];
            if (followsLead || (before.Length > 0 && Bullet().IsMatch(line)))
                paragraphs[^1] += $"\n{line}";
            else if (before.Length > 0 && !SentenceEnd().IsMatch(before))
                paragraphs[^1] += $" {line}";
            else
                paragraphs.Add(lead + line);
            lead = "";
        }

        void EndChapter()
        {
            if (lead.Length > 0)
                chapters[^1].Paragraphs.Add(lead.TrimEnd());
            lead = "";
        }
    }

    /// <summary>A text that is divided into these chapters again, for the next edition to start from.</summary>
    public static string TextOf(IEnumerable<EditionChapter> chapters) => string.Join("\n\n", chapters.SelectMany(
        chapter => chapter.Title.Length > 0 ? chapter.Paragraphs.Prepend($"# {chapter.Title}") : chapter.Paragraphs));

    /// <summary>0 without headings. One that stands first, and above all the others, is the document's own title.</summary>
    private static int ChapterLevel(string[] lines) =>
        lines.Skip(1).Select(LevelOf).Where(level => level > 0).DefaultIfEmpty(LevelOf(lines[0])).Min();

    private static int LevelOf(string line) => line.TrimStart('#') is [' ', ..] words ? line.Length - words.Length : 0;

    [GeneratedRegex(@"\A(?i:Article|Chapter) ([IVXL]+|[0-9]+)([\s.:–—-]+[A-Z].{0,100}[^.])?\z", RegexOptions.CultureInvariant, 1000)]
    private static partial Regex NamedChapter();

    [GeneratedRegex(@"\A[-*•·\uF0B7]\s+", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Bullet();

    [GeneratedRegex("""[.!?][”’")*]*\z""", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex SentenceEnd();
}
