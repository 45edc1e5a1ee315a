using HarfBuzzSharp;

namespace CalCities.Collab.Papers;

/// <summary>Measures and shapes the lines of one paper in any script: each word in the first font that has it, joined and turned.</summary>
public sealed class Typesetter(PaperFonts fonts)
{
    /// <summary>Enough for a roll's names. Keeping every line of a long log cost more in garbage collection than shaping did.</summary>
    private const int MaxKnown = 4_000;

    private readonly Dictionary<(string, bool), Glyphs[]> known = [];
    private readonly Dictionary<(string, bool), float> widths = [];

    /// <summary>At size 1.</summary>
    public float WidthOf(string line, bool bold) =>
        widths.TryGetValue((line, bold), out var width) ? width : widths[(line, bold)] = Shape(line, bold).Sum(glyphs => glyphs.Width);

    /// <summary>The line's glyphs, from left to right.</summary>
    internal Glyphs[] Set(string line, bool bold)
    {
        if (known.TryGetValue((line, bold), out var set))
            return set;
        set = Shape(line, bold);
        if (known.Count < MaxKnown)
            known.Add((line, bold), set);
        return set;
    }

    private Glyphs[] Shape(string line, bool bold)
    {
        List<(Stretch Stretch, PaperFace Face)> runs = [];
        foreach (var next in Stretch.Of(line).SelectMany(stretch => InFaces(line, stretch, bold)))
        {
            if (runs is [.., var last] && last.Face == next.Face && Joined(last.Stretch, next.Stretch) is { } both)
                runs[^1] = (both, last.Face);
            else
                runs.Add(next);
        }

        return [.. runs.Select(run => run.Face.Shape(line, run.Stretch)).Where(glyphs => glyphs.Ids.Length > 0)];
    }

    /// <summary>In one face where one has it all, else letter by letter; a letter that no font has is the main one's box.</summary>
    private List<(Stretch Stretch, PaperFace Face)> InFaces(string line, Stretch stretch, bool bold)
    {
        var word = line[stretch.Start..stretch.End];
        if (fonts.With(word, bold) is { } face)
            return [(stretch, face)];
        var (letters, at) = (new List<(Stretch, PaperFace)>(), stretch.Start);
        foreach (var letter in Stretch.LettersOf(word))
        {
            letters.Add((stretch with { Start = at, Length = letter.Length }, fonts.With(letter, bold) ?? fonts.Main(bold)));
            at += letter.Length;
        }

        if (stretch.IsRightToLeft)
            letters.Reverse();
        return letters;
    }

    /// <summary>Two neighbors on paper as one stretch; null where they can't be shaped together.</summary>
    private static Stretch? Joined(Stretch left, Stretch right)
    {
        var (first, second) = left.IsRightToLeft ? (right, left) : (left, right);
        var areOfOneScript = first.Script == second.Script || first.Script == Script.Common || second.Script == Script.Common;
        if (first.End != second.Start || first.IsRightToLeft != second.IsRightToLeft || !areOfOneScript)
            return null;
        return first with { Length = first.Length + second.Length, Script = first.Script == Script.Common ? second.Script : first.Script };
    }
}
