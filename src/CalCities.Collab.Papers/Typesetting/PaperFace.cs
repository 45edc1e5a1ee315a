using System.Collections.Concurrent;
using System.Globalization;
using System.Numerics;
using System.Text;
using HarfBuzzSharp;

namespace CalCities.Collab.Papers;

/// <summary>One font file, kept open for the life of the process. HarfBuzz chooses and places its glyphs.</summary>
internal sealed class PaperFace
{
    /// <summary>Noto's collection has Japanese, Korean, Simplified and Traditional forms of the same characters, in that order.</summary>
    private const int SimplifiedChinese = 2;

    /// <summary>"fi" stays two letters and no pair moves closer, so that every reader of PDF files finds the words.</summary>
    private static readonly Feature[] Plainly = [Feature.Parse("-liga"), Feature.Parse("-kern")];

    private static readonly Language English = new("en");

    /// <summary>A long paper would otherwise make and free one for each word.</summary>
    private static readonly ThreadLocal<HarfBuzzSharp.Buffer> Buffers = new(() => new());

    private readonly Face face;
    private readonly Font shaper;
    private readonly float unit;

    /// <summary>Asking HarfBuzz for each letter of a long paper took a third of its time.</summary>
    private readonly ConcurrentDictionary<ushort, float> widths = new();

    private readonly ConcurrentDictionary<Rune, bool> hasLetter = new();

    private PaperFace(Face face, string name)
    {
        Name = name;
        (this.face, shaper, unit) = (face, new Font(face), 1f / face.UnitsPerEm);
        shaper.SetScale(face.UnitsPerEm, face.UnitsPerEm);
    }

    /// <summary>The letters and digits of its file's name.</summary>
    public string Name { get; }

    /// <summary>Drawn for a letter that no font has. PDF/UA forbids the font's own box, glyph 0 (ISO 14289-1, 7.21.8).</summary>
    public ushort Box => (ushort)(shaper.TryGetGlyph((int)'▯', out var glyph) || shaper.TryGetGlyph((int)'?', out glyph) ? glyph : 0);

    /// <summary>Null where there is no such file, or it is no font.</summary>
    public static PaperFace? Open(string path)
    {
        if (!File.Exists(path))
            return null;
        using var file = Blob.FromFile(path);
        var face = new Face(file, file.FaceCount > SimplifiedChinese ? SimplifiedChinese : 0);
        var name = string.Concat(Path.GetFileNameWithoutExtension(path).Where(char.IsAsciiLetterOrDigit));
        return face.GlyphCount > 0 ? new(face, name) : null;
    }

    /// <summary>A font file with these glyphs alone, under the same numbers.</summary>
    public byte[] CutTo(IEnumerable<ushort> glyphs) => FontSubset.Of(face, glyphs);

    /// <summary>At size 1.</summary>
    public float WidthOf(ushort glyph) =>
        widths.GetOrAdd(glyph, static (id, self) => self.shaper.GetHorizontalGlyphAdvance(id) * self.unit, this);

    public bool Has(ReadOnlySpan<char> letters)
    {
        foreach (var letter in letters.EnumerateRunes())
        {
            if (!hasLetter.GetOrAdd(letter, static (one, font) => IsUnseen(one) || font.TryGetGlyph(one.Value, out _), shaper))
                return false;
        }

        return true;
    }

    /// <summary>A stretch of a line in this face, at size 1. The rest of the line tells letters at its edges whether to join.</summary>
    public Glyphs Shape(string line, Stretch stretch)
    {
        var buffer = Buffers.Value!;
        buffer.ClearContents();
        buffer.AddUtf16(line, stretch.Start, stretch.Length);
        buffer.Direction = stretch.IsRightToLeft ? Direction.RightToLeft : Direction.LeftToRight;
        buffer.Language = English;
        buffer.GuessSegmentProperties();
        shaper.Shape(buffer, Plainly);

        var chosen = buffer.GetGlyphInfoSpan();
        var placed = buffer.GetGlyphPositionSpan();
        var (ids, places, starts, x) = (new ushort[chosen.Length], new Vector2[chosen.Length], new int[chosen.Length], 0f);
        for (var at = 0; at < chosen.Length; at++)
        {
            (ids[at], starts[at]) = ((ushort)chosen[at].Codepoint, (int)chosen[at].Cluster - stretch.Start);
            places[at] = new(x + placed[at].XOffset * unit, placed[at].YOffset * unit);
            x += placed[at].XAdvance * unit;
        }

        // PDF/UA allows only the newer of these two word joiners.
        return new(this, ids, places, x, line[stretch.Start..stretch.End].Replace('\uFEFF', '\u2060'), starts);
    }

    /// <summary>Joiners and variation selectors need no glyph.</summary>
    private static bool IsUnseen(Rune letter) =>
        Rune.GetUnicodeCategory(letter) is UnicodeCategory.Format
        || letter.Value is (>= 0xFE00 and <= 0xFE0F) or (>= 0xE0100 and <= 0xE01EF);
}

/// <summary>Glyphs from left to right. Text: what they stand for; Starts: where in it each one's letter begins.</summary>
internal sealed record Glyphs(PaperFace Face, ushort[] Ids, Vector2[] Places, float Width, string Text, int[] Starts)
{
    /// <summary>What one letter's glyphs stand for. It ends where the next one begins, which in Arabic is on their left.</summary>
    public ReadOnlySpan<char> LettersOf(int first, int end)
    {
        var next = Starts[0] <= Starts[^1] ? end : first - 1;
        return Text.AsSpan(Starts[first]..(next >= 0 && next < Starts.Length ? Starts[next] : Text.Length));
    }
}
