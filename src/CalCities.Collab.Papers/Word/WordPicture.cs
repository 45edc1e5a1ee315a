using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;
using Art = DocumentFormat.OpenXml.Drawing;
using Placing = DocumentFormat.OpenXml.Drawing.Wordprocessing;

namespace CalCities.Collab.Papers;

/// <summary>A picture in a Word document (ECMA-376, part 1, section 20.4).</summary>
internal static class WordPicture
{
    private const int UnitsPerPoint = 12_700;

    /// <summary>Centered in a paragraph of its own, within a width in points. Words are read in its place.</summary>
    public static Paragraph Of(MainDocumentPart main, PaperPicture picture, string words, float across)
    {
        var part = main.AddImagePart(ImagePartType.Jpeg);
        using var content = new MemoryStream(picture.Jpeg.ToArray());
        part.FeedData(content);
        var size = picture.Within(across);
        var (width, height) = ((long)(size.Width * UnitsPerPoint), (long)(size.Height * UnitsPerPoint));
        var drawn = new Art.Pictures.Picture(
            new Art.Pictures.NonVisualPictureProperties(
                new Art.Pictures.NonVisualDrawingProperties { Id = 0, Name = "Letterhead" },
                new Art.Pictures.NonVisualPictureDrawingProperties()),
            new Art.Pictures.BlipFill(new Art.Blip { Embed = main.GetIdOfPart(part) }, new Art.Stretch(new Art.FillRectangle())),
            new Art.Pictures.ShapeProperties(
                new Art.Transform2D(new Art.Offset { X = 0, Y = 0 }, new Art.Extents { Cx = width, Cy = height }),
                new Art.PresetGeometry(new Art.AdjustValueList()) { Preset = Art.ShapeTypeValues.Rectangle }));
        var inline = new Placing.Inline(
            new Placing.Extent { Cx = width, Cy = height },
            new Placing.DocProperties { Id = 1, Name = "Letterhead", Description = Printable.Of(words) },
            new Art.Graphic(new Art.GraphicData(drawn) { Uri = drawn.NamespaceUri }));
        return new(
            new ParagraphProperties(new SpacingBetweenLines { After = "120" }, new Justification { Val = JustificationValues.Center }),
            new Run(new Drawing(inline)));
    }
}
