using System.Text;
using static CalCities.Collab.Papers.PdfOutput;

namespace CalCities.Collab.Papers;

/// <summary>Writes the pages of one PDF, with their tags, links and fonts.</summary>
/// <param name="numbers">The objects that are reserved for the pages.</param>
/// <param name="type">Null where no page has text to set.</param>
internal sealed class PdfPageWriter(PdfOutput output, int[] numbers, Typesetter? type)
{
    private const double FootHeight = 36;

    private readonly PdfStructure structure = new(output);
    private readonly PdfFonts fonts = new(output);
    private readonly int fontList = output.Reserve();
    private readonly StringBuilder drawing = new();
    private readonly List<int> links = [];

    public string Destination(PaperPlace place) =>
        $"/Dest [{Reference(numbers[place.Page])} /XYZ null "
        + $"{Numbers(PdfPage.LongSide - (place.Top > PdfPage.Margin ? place.Top : 0))} null]";

    public void Write(PdfPage page, int index, int parent)
    {
        drawing.Clear().Append(page.Decoration.Length > 0 ? $"/Artifact BMC q {page.Decoration} Q EMC\n" : "");
        links.Clear();
        if (page.Insert is { } insert)
            Draw(insert, page, index);
        var picture = page.Picture is { } shown ? $" /XObject <</Picture {Reference(Draw(shown, page.Height, numbers[index]))}>>" : "";
        foreach (var text in page.Texts)
            Draw(text, page.Height - text.Y, numbers[index]);

        var sheet = page.Insert is null ? picture : $" /XObject <</Sheet {Reference(page.Insert.Sheet.Form)}>>";
        var drawn = Encoding.ASCII.GetBytes(drawing.ToString());
        var contents = page.Insert is { Sheet.Tagged: { } tagged }
            ? ContentsOf(page, page.Insert, tagged, foot: drawn)
            : $"/Resources <</Font {Reference(fontList)}{sheet}>> /Contents {Reference(output.WritePacked("", drawn))}";
        output.Write(
            $"<</Type /Page /Parent {Reference(parent)} /MediaBox [{Numbers(0, 0, page.Width, page.Height)}] {contents} "
            + $"/Annots [{string.Join(' ', links.Select(Reference))}] {structure.EndPage()}>>",
            numbers[index]);
    }

    /// <summary>Writes the fonts and tags, and returns the catalog's entries for them.</summary>
    public string Finish()
    {
        fonts.Finish(fontList);
        return structure.Finish(numbers[0]);
    }

    /// <summary>Centered, and never enlarged.</summary>
    private static (double Scale, double Left, double Bottom) Fitted(PdfInsert insert, PdfPage page)
    {
        if (insert.KeepsSize)
            return (1, 0, 0);
        var (sheet, room) = (insert.Sheet, page.Height - FootHeight);
        var scale = Math.Min(1, Math.Min(page.Width / sheet.Width, room / sheet.Height));
        return (scale, (page.Width - sheet.Width * scale) / 2, FootHeight + (room - sheet.Height * scale) / 2);
    }

    /// <summary>A tagged sheet becomes the page itself, where readers look for tags. The foot is a form, with fonts of its own.</summary>
    private string ContentsOf(PdfPage page, PdfInsert insert, TaggedSheet tagged, byte[] foot)
    {
        var (scale, left, bottom) = Fitted(insert, page);
        var name = $"/Foot{Numbers(tagged.Drawings.Length)}";   // A page from an earlier packet has a foot already.
        var form = output.WritePacked(
            $"/Subtype /Form /BBox [{Numbers(0, 0, page.Width, page.Height)}] /Resources <</Font {Reference(fontList)}>>", foot);
        var before = output.WriteStream("", Encoding.ASCII.GetBytes($"q {Numbers(scale, 0, 0, scale, left, bottom)} cm"));
        var after = output.WriteStream("", Encoding.ASCII.GetBytes($"Q /Artifact BMC {name} Do EMC"));
        return $"/Resources <</Font {tagged.Fonts} /XObject <<{string.Join(' ', tagged.Drawings)} {name} {Reference(form)}>>>> "
            + $"/Contents [{Reference(before)} {Reference(insert.Sheet.Form)} {Reference(after)}]";
    }

    private void Draw(PdfInsert insert, PdfPage page, int index)
    {
        var (scale, left, bottom) = Fitted(insert, page);
        if (insert.Sheet.Tagged is { } tagged)
        {
            // Its instructions already have these operators, with the same numbers.
            foreach (var tag in tagged.Tags)
                _ = structure.Begin(structure.Within(insert.Tag, tag), numbers[index]);
        }
        else
        {
            drawing.Append(structure.Begin(insert.Tag, numbers[index]))
                .Append("q ").Append(Numbers(scale, 0, 0, scale, left, bottom)).Append(" cm /Sheet Do Q EMC\n");
        }

        foreach (var copied in insert.Sheet.Links)
        {
            var (area, ahead, address, border) = copied;
            var box = Numbers(left + area.Left * scale, bottom + area.Bottom * scale, left + area.Right * scale, bottom + area.Top * scale);
            var link = new PdfLink(ahead is { } pages ? new(index + pages) : null, address);
            var name = address ?? FormattableString.Invariant($"Page {index + ahead + 1}");
            AddLink(link, name, structure.Within(insert.Tag, copied.Tag ?? new("Link")), $"/Rect [{box}] {border}", numbers[index]);
        }
    }

    /// <summary>Returns the picture's object.</summary>
    private int Draw(PdfPicture picture, float pageHeight, int page)
    {
        var place = Numbers(picture.Width, 0, 0, picture.Height, picture.X, pageHeight - picture.Y - picture.Height);
        drawing.Append(structure.Begin(picture.Tag, page)).Append("q ").Append(place).Append(" cm /Picture Do Q EMC\n");
        return output.WriteStream(
            $"/Type /XObject /Subtype /Image /Width {Numbers(picture.Source.Width)} /Height {Numbers(picture.Source.Height)} "
            + "/ColorSpace /DeviceRGB /BitsPerComponent 8 /Filter /DCTDecode",
            picture.Source.Jpeg.Span);
    }

    private void Draw(PdfText text, float y, int page)
    {
        var (isBold, x) = (text.Look == PaperLook.Bold, text.X);
        var color = Numbers(Share(text.Color >> 16), Share(text.Color >> 8), Share(text.Color));
        drawing.Append(structure.Begin(text.Tag, page)).Append(color).Append(" rg\n");

        // Its tag has these words too, but some readers ignore tags.
        if (text.ActualText is { } spoken)
            drawing.Append("/Span <</ActualText ").Append(Text(spoken)).Append(">> BDC\n");
        foreach (var glyphs in type!.Set(text.Text, isBold))
        {
            fonts.Draw(drawing, glyphs, text.Size, x, y, hasActualText: text.ActualText is not null);
            x += glyphs.Width * text.Size;
        }

        drawing.Append(text.ActualText is null ? "EMC\n" : "EMC EMC\n");
        if (text is { Link: null, Look: PaperLook.Plain or PaperLook.Bold })
            return;
        var (width, line) = (text.Size * type.WidthOf(text.Text.TrimEnd(), isBold), text.Look == PaperLook.Struck ? text.Size * 0.3 : -1.6);
        if (text.Link is not { To: not null })
            drawing.Append("/Artifact BMC ").Append(Numbers(text.X, y + line - 0.35, width, 0.7)).Append(" re f EMC\n");
        if (text is { Link: { } link, Tag: { } tag })
        {
            var box = Numbers(text.X, y - text.Size * 0.3, text.X + width, y + text.Size);
            AddLink(link, text.Text.Trim(), tag, $"/Rect [{box}] /Border [0 0 0]", page);
        }
    }

    private static double Share(int color) => Math.Round((color & 0xFF) / 255d, 3);

    private void AddLink(PdfLink link, string name, PdfTag tag, string frame, int page)
    {
        var number = output.Reserve();
        var leads = link.To is { } place ? Destination(place) : $"/A <</S /URI /URI {Bytes(Encoding.UTF8.GetBytes(link.Address!))}>>";
        links.Add(output.Write(
            $"<</Type /Annot /Subtype /Link {frame} {leads} /Contents {Text(name)} {structure.AddLink(tag, number, page)}>>", number));
    }
}
