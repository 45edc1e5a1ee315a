using System.Globalization;
using System.Text;
using static CalCities.Collab.Papers.PdfOutput;

namespace CalCities.Collab.Papers;

/// <summary>Draws glyphs by number, and embeds the fonts with the letters that each glyph stands for (ISO 32000-1, 9.7, 9.10).</summary>
internal sealed class PdfFonts(PdfOutput output)
{
    private const float Tolerance = 0.001f;

    /// <summary>A CMap allows this many entries in one list.</summary>
    private const int MaxInList = 100;

    private readonly Dictionary<PaperFace, Used> fonts = [];

    /// <summary>The glyphs since the last instruction.</summary>
    private readonly StringBuilder run = new();

    /// <summary>Adds the instructions that draw these glyphs. X and y are their baseline's start, from the bottom left.</summary>
    public void Draw(StringBuilder drawing, Glyphs glyphs, float size, float x, float y, bool hasActualText)
    {
        if (!fonts.TryGetValue(glyphs.Face, out var font))
            font = fonts[glyphs.Face] = new(fonts.Count, []);
        drawing.Append("BT /F").Append(Numbers(font.Number)).Append(' ').Append(Points(size)).Append(" Tf\n");
        var ids = Array.ConvertAll(glyphs.Ids, id => id == 0 ? glyphs.Face.Box : id);
        float? pen = null;
        for (int first = 0, end; first < glyphs.Ids.Length; first = end)
        {
            var ofLetter = glyphs.Starts.AsSpan(first).IndexOfAnyExcept(glyphs.Starts[first]);
            end = ofLetter < 0 ? glyphs.Ids.Length : first + ofLetter;
            var letters = glyphs.LettersOf(first, end);

            // Several glyphs for one letter, or a glyph that stands for two different letters, need the text spelled out.
            var isSpelled = !hasActualText
                && (end - first > 1 || (font.Letters.TryGetValue(ids[first], out var known) && !letters.SequenceEqual(known)));
            if (isSpelled)
                Put($"/Span <</ActualText {Text(letters.ToString())}>> BDC");
            for (var at = first; at < end; at++)
            {
                var (id, place) = (ids[at], glyphs.Places[at]);
                if (pen is null || Math.Abs(place.X - pen.Value) > Tolerance || place.Y != 0)
                    Put($"1 0 0 1 {Points(x + place.X * size)} {Points(y + place.Y * size)} Tm");
                if (!font.Letters.ContainsKey(id))
                    font.Letters.Add(id, letters.ToString());
                run.Append(CultureInfo.InvariantCulture, $"{id:X4}");
                pen = place.Y == 0 ? place.X + glyphs.Face.WidthOf(id) : null;
            }

            if (isSpelled)
                Put("EMC");
        }

        Put("ET");

        void Put(string instruction)
        {
            if (run.Length > 0)
                drawing.Append('<').Append(run).Append("> Tj ");
            drawing.Append(instruction).Append('\n');
            run.Clear();
        }
    }

    /// <summary>Writes the fonts that were drawn with, and their list under this number.</summary>
    public void Finish(int list) => output.Write(
        $"<<{string.Join(' ', fonts.Select(font => $"/F{Numbers(font.Value.Number)} {Reference(Write(font.Key, font.Value))}"))}>>", list);

    private static string Points(float value) => Numbers(Math.Round(value, 3));

    private static string Hex(ushort glyph) => glyph.ToString("X4", CultureInfo.InvariantCulture);

    private static string LettersOf(Used font)
    {
        var lists = font.Letters.OrderBy(one => one.Key).Chunk(MaxInList).Select(some =>
            $"{Numbers(some.Length)} beginbfchar\n"
            + string.Concat(some.Select(one => $"<{Hex(one.Key)}> {Bytes(Encoding.BigEndianUnicode.GetBytes(one.Value))}\n"))
            + "endbfchar\n");
        return "/CIDInit /ProcSet findresource begin 12 dict begin begincmap\n"
            + "/CIDSystemInfo <</Registry (Adobe) /Ordering (UCS) /Supplement 0>> def /CMapName /Adobe-Identity-UCS def /CMapType 2 def\n"
            + $"1 begincodespacerange <0000> <FFFF> endcodespacerange\n{string.Concat(lists)}"
            + "endcmap CMapName currentdict /CMap defineresource pop end end";
    }

    private int Write(PaperFace face, Used font)
    {
        // A cut font's name begins with six capitals of its own.
        var name = $"/CUTS{(char)('A' + font.Number / 26 % 26)}{(char)('A' + font.Number % 26)}+{face.Name}";
        var file = face.CutTo(font.Letters.Keys);
        var isTrueType = !file.AsSpan().StartsWith("OTTO"u8);
        var embedded = isTrueType
            ? $"/FontFile2 {Reference(output.WritePacked($"/Length1 {Numbers(file.Length)}", file))}"
            : $"/FontFile3 {Reference(output.WritePacked("/Subtype /OpenType", file))}";

        // Readers need these measures only to replace a font that isn't embedded.
        var about = output.Write($"<</Type /FontDescriptor /FontName {name} /Flags 4 /FontBBox [-1000 -500 2000 1250] /ItalicAngle 0 "
            + $"/Ascent 928 /Descent -236 /CapHeight 729 /StemV 80 {embedded}>>");
        var widths = font.Letters.Keys.Order().Select(glyph => $"{Numbers(glyph)} [{Points(1000 * face.WidthOf(glyph))}]");
        var byNumber = output.Write($"<</Type /Font /Subtype {(isTrueType ? "/CIDFontType2 /CIDToGIDMap /Identity" : "/CIDFontType0")} "
            + $"/BaseFont {name} /CIDSystemInfo <</Registry (Adobe) /Ordering (Identity) /Supplement 0>> "
            + $"/FontDescriptor {Reference(about)} /W [{string.Join(' ', widths)}]>>");
        return output.Write($"<</Type /Font /Subtype /Type0 /BaseFont {name} /Encoding /Identity-H "
            + $"/DescendantFonts [{Reference(byNumber)}] "
            + $"/ToUnicode {Reference(output.WritePacked("", Encoding.ASCII.GetBytes(LettersOf(font))))}>>");
    }

    /// <summary>Letters: what each glyph stood for when it was first drawn.</summary>
    private sealed record Used(int Number, Dictionary<ushort, string> Letters);
}
