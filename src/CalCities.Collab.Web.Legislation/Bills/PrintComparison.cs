using System.Text.RegularExpressions;
using DiffPlex;

namespace CalCities.Collab.Bills;

/// <summary>What became of a section, a paragraph or a few words from one print to another.</summary>
public enum PrintChange
{
    Same = 0,
    Changed = 1,
    Removed = 2,
    Added = 3,
}

/// <summary>Words that belong together, with what became of them (never Changed).</summary>
public sealed record ComparedWords(PrintChange Change, string Text);

/// <summary>A paragraph with its words in order: what was struck stands before what took its place.</summary>
public sealed record ComparedParagraph(PrintChange Change, ImmutableArray<ComparedWords> Words);

/// <summary>A section by its present heading (a removed one by its last), and its paragraphs.</summary>
public sealed record ComparedSection(PrintChange Change, string Heading, ImmutableArray<ComparedParagraph> Paragraphs);

/// <summary>
/// Two prints of a bill, section by section and word by word: pure. Sections are known by what they do ("Section 1050 of the Penal Code is amended"),
/// since their numbers move whenever one is put before them.
/// </summary>
public sealed partial record PrintComparison(ImmutableArray<ComparedSection> Sections)
{
    public int Count(PrintChange change) => Sections.Count(section => section.Change == change);

    /// <summary>Characters, for whoever keeps comparisons.</summary>
    public long Length => Sections.Sum(section => section.Paragraphs.Sum(paragraph => paragraph.Words.Sum(words => (long)words.Text.Length)));

    public static PrintComparison Of(BillText before, BillText now)
    {
        var (old, current) = (Parts(before), Parts(now));
        string[] oldKeys = [.. old.Select(part => part.Key)], currentKeys = [.. current.Select(part => part.Key)];
        return new([.. Alignment.Of(oldKeys, currentKeys, (a, b) => Likeness(old[a], current[b]))
            .Select(pair => pair switch
            {
                ({ } a, { } b) => Compared(old[a], current[b]),
                ({ } a, null) => Whole(old[a], PrintChange.Removed),
                (null, var b) => Whole(current[b!.Value], PrintChange.Added),
            })]);
    }

    /// <summary>Title and digest are compared like sections.</summary>
    private static List<Part> Parts(BillText text) =>
    [
        new("Title", "Title", text.Title.Length > 0 ? [text.Title] : []),
        new("Legislative Counsel’s digest", "Digest", text.Digest),
        .. text.Sections.Select(section => new Part($"{section.Label} {section.Lead}".Trim(),
            section.Lead.Length > 0 ? section.Lead : section.Paragraphs.FirstOrDefault("") ?? "", section.Paragraphs)),
    ];

    /// <summary>A section of law keeps its number; what is said of it ("is amended", "as added by …") may change.</summary>
    private static int Likeness(Part old, Part now) => old.Number == now.Number ? old.Words.Likeness(now.Words) : 0;

    private static string? NumberIn(string key) => key.StartsWith("Section", StringComparison.Ordinal) || key.StartsWith("Chapter", StringComparison.Ordinal) || key.StartsWith("Article", StringComparison.Ordinal)
        ? key.Split(' ').FirstOrDefault(word => word.Any(char.IsAsciiDigit)) : null;

    private static ComparedSection Whole(Part part, PrintChange change) =>
        new(change, part.Heading, [.. part.Paragraphs.Select(text => new ComparedParagraph(change, [new(change, text)]))]);

    private static ComparedSection Compared(Part old, Part now)
    {
        (old, now) = (old.JoinedAsIn(now), now.JoinedAsIn(old));
        var (before, after) = (old.Paragraphs.Select(WordsOf).ToList(), now.Paragraphs.Select(WordsOf).ToList());
        var pairs = Alignment.Of([.. before.Select(one => one.Unlettered)], [.. after.Select(one => one.Unlettered)],
            (a, b) => before[a].Likeness(after[b]));
        var paragraphs = pairs.Select(pair => pair switch
        {
            ({ } a, { } b) => Compared(old.Paragraphs[a], now.Paragraphs[b]),
            ({ } a, null) => new ComparedParagraph(PrintChange.Removed, [new(PrintChange.Removed, old.Paragraphs[a])]),
            (null, var b) => new ComparedParagraph(PrintChange.Added, [new(PrintChange.Added, now.Paragraphs[b!.Value])]),
        }).ToImmutableArray();
        return new(paragraphs.All(paragraph => paragraph.Change == PrintChange.Same) ? PrintChange.Same : PrintChange.Changed, now.Heading, paragraphs);
    }

    /// <summary>Two paragraphs word by word.</summary>
    internal static ComparedParagraph Compared(string old, string now)
    {
        if (old == now)
            return new(PrintChange.Same, [new(PrintChange.Same, now)]);
        var diff = Differ.Instance.CreateCustomDiffs(old, now, ignoreWhiteSpace: false, text => [.. Pieces().Matches(text).Select(piece => piece.Value)]);
        var words = ImmutableArray.CreateBuilder<ComparedWords>();
        var (atOld, atNow) = (0, 0);
        for (var i = 0; i < diff.DiffBlocks.Count; i++)
        {
            var block = diff.DiffBlocks[i];
            Add(PrintChange.Same, diff.PiecesNew, atNow, block.InsertStartB);
            var (endOld, endNow) = (block.DeleteStartA + block.DeleteCountA, block.InsertStartB + block.InsertCountB);
            // Words that changed with only a blank between them changed together.
            while (i + 1 < diff.DiffBlocks.Count && diff.DiffBlocks[i + 1] is var next && IsBlank(diff.PiecesNew, endNow, next.InsertStartB))
            {
                (endOld, endNow) = (next.DeleteStartA + next.DeleteCountA, next.InsertStartB + next.InsertCountB);
                i++;
            }

            Add(PrintChange.Removed, diff.PiecesOld, block.DeleteStartA, endOld);
            Add(PrintChange.Added, diff.PiecesNew, block.InsertStartB, endNow);
            (atOld, atNow) = (endOld, endNow);
        }

        Add(PrintChange.Same, diff.PiecesOld, atOld, diff.PiecesOld.Count);
        return new(PrintChange.Changed, words.ToImmutable());

        void Add(PrintChange change, IReadOnlyList<string> pieces, int from, int to)
        {
            if (to > from)
                words.Add(new(change, string.Concat(pieces.Skip(from).Take(to - from))));
        }
    }

    private static bool IsBlank(IReadOnlyList<string> pieces, int from, int to) => Enumerable.Range(from, to - from).All(i => string.IsNullOrWhiteSpace(pieces[i]));

    internal static bool AreAlike(string a, string b) => WordsOf(a).Likeness(WordsOf(b)) > 0;

    private static ComparableText WordsOf(string text) => new(text);

    /// <summary>Words, blanks and signs; "12012.25", "10,000" and "city’s" are one word each.</summary>
    [GeneratedRegex(@"[\p{L}\p{N}]+(?:[.’'-][\p{L}\p{N}]+|,[0-9]{3})*|\s+|[^\p{L}\p{N}\s]",
        RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Pieces();

    private sealed record Part(string Heading, string Key, ImmutableArray<string> Paragraphs)
    {
        public string? Number { get; } = NumberIn(Key);

        public ComparableText Words { get; } = new(string.Join(' ', Paragraphs));

        /// <summary>Joins two paragraphs that the other print has as one, since no word of them changed.</summary>
        public Part JoinedAsIn(Part other)
        {
            var theirs = other.Paragraphs.ToHashSet(StringComparer.Ordinal);
            List<string> joined = [];
            foreach (var paragraph in Paragraphs)
            {
                if (joined is [.., var last] && theirs.Contains($"{last} {paragraph}"))
                    joined[^1] = $"{last} {paragraph}";
                else
                    joined.Add(paragraph);
            }

            return this with { Paragraphs = [.. joined] };
        }
    }
}
