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
        output.Write(
            $"<</Type /Page /Parent {Reference(parent)} /MediaBox [{Numbers(0, 0, page.Width, page.Height)}] "
            + $"/Resources <</Font {Reference(fontList)}{sheet}>> "
            + $"/Contents {Reference(output.WritePacked("", Encoding.ASCII.GetBytes(drawing.ToString())))} "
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

    private void Draw(PdfInsert insert, PdfPage page, int index)
    {
        var (scale, left, bottom) = Fitted(insert, page);
        drawing.Append(structure.Begin(insert.Tag, numbers[index]))
            .Append("q ").Append(Numbers(scale, 0, 0, scale, left, bottom)).Append(" cm /Sheet Do Q EMC\n");
        foreach (var (area, ahead, address, border) in insert.Sheet.Links)
        {
            var box = Numbers(left + area.Left * scale, bottom + area.Bottom * scale, left + area.Right * scale, bottom + area.Top * scale);
            var link = new PdfLink(ahead is { } pages ? new(index + pages) : null, address);
            var name = address ?? FormattableString.Invariant($"Page {index + ahead + 1}");
            AddLink(link, name, new("Link", insert.Tag), $"/Rect [{box}] {border}", numbers[index]);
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
        int[] parts = [text.Color >> 16, text.Color >> 8 & 0xFF, text.Color & 0xFF];
        var color = Numbers([.. parts.Select(part => Math.Round(part / 255d, 3))]);
        drawing.Append(structure.Begin(text.Tag, page)).Append(color).Append(" rg\n");
        foreach (var glyphs in type!.Set(text.Text, isBold))
        {
            drawing.Append(fonts.Draw(glyphs, text.Size, x, y));
            x += glyphs.Width * text.Size;
        }

        drawing.Append("EMC\n");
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

    private void AddLink(PdfLink link, string name, PdfTag tag, string frame, int page)
    {
        var number = output.Reserve();
        var leads = link.To is { } place ? Destination(place) : $"/A <</S /URI /URI {Bytes(Encoding.UTF8.GetBytes(link.Address!))}>>";
        links.Add(output.Write(
            $"<</Type /Annot /Subtype /Link {frame} {leads} /Contents {Text(name)} {structure.AddLink(tag, number, page)}>>", number));
    }
}
