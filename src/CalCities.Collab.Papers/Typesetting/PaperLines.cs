using System.Text.RegularExpressions;

namespace CalCities.Collab.Papers;

/// <summary>Breaks a paper's text into lines. Each word's X counts from its line's start.</summary>
internal sealed partial class PaperLines(Typesetter type)
{
    /// <summary>A web address, without the punctuation that follows it in a sentence.</summary>
    [GeneratedRegex("""https?://[^\s<>"“”]*[^\s<>"“”.,;:!?)'’]""", RegexOptions.NonBacktracking)]
    private static partial Regex Address { get; }

    /// <summary>A word in parts that are each as long as they may be.</summary>
    public static IEnumerable<string> Letters(Func<string, float> widthOf, string word, float most)
    {
        var part = "";
        foreach (var letter in Stretch.LettersOf(word))
        {
            if (part.Length > 0 && widthOf(part + letter) > most)
            {
                yield return part;
                part = "";
            }

            part += letter;
        }

        if (part.Length > 0)
            yield return part;
    }

    /// <summary>Broken between words, and a word that is wider than a line between its letters. There is always one line.</summary>
    public List<ImmutableArray<PdfText>> Of(IEnumerable<PaperRun> runs, PdfTag? tag, float size, float most)
    {
        var (lines, words, x) = (new List<ImmutableArray<PdfText>>(), ImmutableArray.CreateBuilder<PdfText>(), 0f);
        foreach (var run in runs.SelectMany(WithLinks))
        {
            var blank = new PdfText(0, 0, "", size, run.Look) { Tag = tag };
            if (run.Address is not null && tag is not null)
                blank = blank with { Tag = new("Link", tag), Link = new(null, run.Address) };
            var parts = Pieces(run.Text).SelectMany(piece => Fits(piece, at: 0) ? [piece] : Letters(WidthOf, piece, most)).ToArray();
            var spoken = Spoken(run, parts);
            if (spoken is not null && tag is not null)
                blank = blank with { Tag = new(blank.Link is null ? "Span" : "Link", tag) { ActualText = string.Concat(spoken) } };
            foreach (var (index, part) in parts.Index())
            {
                if (x > 0 && !Fits(part, x))
                    EndLine();
                Add(blank with { X = x, Text = x == 0 ? part.TrimStart() : part, ActualText = spoken?[index] });
                x += WidthOf(x == 0 ? part.TrimStart() : part);
            }

            // The spaces after a word may hang over. Most words fit with them, and are then measured only once.
            bool Fits(string word, float at) => at + WidthOf(word) <= most || at + WidthOf(word.TrimEnd()) <= most;

            float WidthOf(string text) => size * type.WidthOf(text, run.Look == PaperLook.Bold);
        }

        // An empty cell keeps its tag, so that the cells after it stay under their heads.
        if (words.Count == 0 && lines.Count == 0)
            words.Add(new(0, 0, "", size) { Tag = tag });
        if (words.Count > 0)
            EndLine();
        return lines;

        // Words of one look that follow each other are one: a reader then finds the sentence, not its pieces.
        void Add(PdfText word)
        {
            if (words is [.., { } last] && (last.Look, last.Tag) == (word.Look, word.Tag))
            {
                var spoken = last.ActualText is null ? null : last.ActualText + word.ActualText;
                words[^1] = last with { Text = last.Text + word.Text, ActualText = spoken };
            }
            else if (word.Text.Length > 0)
            {
                words.Add(word);
            }
        }

        void EndLine()
        {
            lines.Add(words.DrainToImmutable());
            x = 0;
        }
    }

    /// <summary>The parts of a change, with its marks on the first and last word. Null for other runs.</summary>
    private static string[]? Spoken(PaperRun run, string[] parts)
    {
        if (run.Marks() is not var (before, after))
            return null;
        string[] spoken = [.. parts];
        var (first, last) = (Array.FindIndex(parts, IsWord), Array.FindLastIndex(parts, IsWord));
        spoken[first] = before + spoken[first];
        spoken[last] = spoken[last].Insert(spoken[last].TrimEnd().Length, after);
        return spoken;

        static bool IsWord(string part) => !string.IsNullOrWhiteSpace(part);
    }

    /// <summary>A web address that is written out is a link too.</summary>
    private static IEnumerable<PaperRun> WithLinks(PaperRun run)
    {
        var (text, from) = (Printable.Of(run.Text), 0);
        foreach (var found in run is { Address: null, Look: not PaperLook.Struck } ? Address.Matches(text).AsEnumerable() : [])
        {
            yield return run with { Text = text[from..found.Index] };
            yield return run with { Text = found.Value, Address = found.Value };
            from = found.Index + found.Length;
        }

        yield return run with { Text = text[from..] };
    }

    /// <summary>Each word with the spaces after it.</summary>
    private static IEnumerable<string> Pieces(string text)
    {
        for (var from = 0; from < text.Length;)
        {
            var to = from;
            while (to < text.Length && text[to] != ' ')
                to++;
            while (to < text.Length && text[to] == ' ')
                to++;
            yield return text[from..to];
            from = to;
        }
    }
}
