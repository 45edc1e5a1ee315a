using System.IO.Compression;
using System.Text;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Tokens;
using static CalCities.Collab.Papers.PdfOutput;

namespace CalCities.Collab.Papers.Binding;

/// <summary>Copies what pages look like, and their links. Filled-in fields, signatures and markup become part of the picture.</summary>
internal sealed class PdfPageCopier(PdfSource source, PdfAnnotations annotations, PdfNavigation navigation, PdfOutput output)
{
    /// <summary>What the name of a rectangle that someone drew over the page begins with.</summary>
    public const string BoxName = "DrawnBox";

    /// <summary>The flag of an annotation that stays upright on a turned page (ISO 32000-1, 12.5.3).</summary>
    private const int NoRotate = 16;

    /// <summary>More than a page of an index has. Later ones are left out.</summary>
    private const int MaxLinks = 500;

    private static readonly PdfRectangle Letter = new(0, 0, 612, 792);

    private readonly PdfObjectCopier objects = new(source, output);

    /// <param name="number">Its place in its file, from 0.</param>
    public PdfSheet Copy(DictionaryToken page, int number)
    {
        var box = VisibleBoxOf(page);
        var turns = ((source.Get<NumericToken>(page, "Rotate")?.Int ?? 0) / 90 % 4 + 4) % 4;
        var (drawing, forms) = (new StringBuilder("/Page Do\n"), new StringBuilder($"/Page {Reference(CopyContents(page, box))}"));
        var layers = new StringBuilder();
        foreach (var (index, annotation) in annotations.Visible(page).Index())
        {
            if (Appearance(annotation) is not var (form, placing))
                continue;
            var name = $"/{(source.Name(annotation, "Subtype") is "Square" ? BoxName : "Mark")}{Numbers(index)}";
            var draw = $"q {KeptUpright(annotation, turns)} cm {placing} cm {name} Do Q";
            forms.Append(' ').Append(name).Append(' ').Append(form);
            if (PdfSource.Raw(annotation, "OC") is { } layer)
            {
                layers.Append(' ').Append(name).Append(' ').Append(objects.Copy(layer));
                draw = $"/OC {name} BDC {draw} EMC";
            }

            drawing.Append(draw).Append('\n');
        }

        objects.WriteWaiting();
        var unit = source.Get<NumericToken>(page, "UserUnit") is { Double: > 0 } given ? given.Double : 1;
        double[] matrix = [.. Upright(box, turns).Select(factor => factor * unit)];
        var whole = output.WriteStream(
            $"{FormOf(box)} /Matrix [{Numbers(matrix)}] /Resources <</XObject <<{forms}>> /Properties <<{layers}>>>>",
            Encoding.ASCII.GetBytes(drawing.ToString()));
        var (width, height) = turns % 2 == 0 ? (box.Width, box.Height) : (box.Height, box.Width);
        return new(whole, width * unit, height * unit, [.. LinksOf(page, number, TransformationMatrix.FromArray(matrix)).Take(MaxLinks)]);
    }

    /// <summary>Copies a page that a hub wrote, with its tags. It is upright and has no markup.</summary>
    public PdfSheet Copy(DictionaryToken page, int number, PdfOwnTags tags)
    {
        var (box, resources) = (VisibleBoxOf(page), source.Get<DictionaryToken>(page, "Resources"));
        var drawings = (source.Get<DictionaryToken>(resources, "XObject") ?? DictionaryToken.Empty).Data.Select(objects.Entry);
        var tagged = new TaggedSheet(tags.OfPage(page), objects.Copy(PdfSource.Raw(resources, "Font")), [.. drawings]);
        objects.WriteWaiting();
        var links = LinksOf(page, number, TransformationMatrix.Identity, tags).Take(MaxLinks);
        return new(output.WriteStream("/Filter /FlateDecode", Packed(page)), box.Width, box.Height, [.. links]) { Tagged = tagged };
    }

    /// <summary>The file's layers, and those of them that are turned off and must stay so.</summary>
    public (string[] All, string[] Off) CopyLayers()
    {
        var layers = source.Get<DictionaryToken>(source.Catalog, "OCProperties");
        var usual = source.Get<DictionaryToken>(layers, "D");
        var all = Listed(layers, "OCGs");
        var off = source.Get<NameToken>(usual, "BaseState")?.Data is "OFF"
            ? [.. all.Except(Listed(usual, "ON"), StringComparer.Ordinal)]
            : Listed(usual, "OFF");
        objects.WriteWaiting();
        return (all, off);

        string[] Listed(DictionaryToken? dictionary, string key) =>
            [.. (source.Get<ArrayToken>(dictionary, key)?.Data ?? []).OfType<IndirectReferenceToken>().Select(objects.Copy)];
    }

    private static string FormOf(PdfRectangle box) =>
        $"/Type /XObject /Subtype /Form /BBox [{Numbers(box.Left, box.Bottom, box.Right, box.Top)}]";

    /// <summary>The matrix that turns a page clockwise by so many quarters, and moves its corner to the origin.</summary>
    private static double[] Upright(PdfRectangle box, int turns) => turns switch
    {
        0 => [1, 0, 0, 1, -box.Left, -box.Bottom],
        1 => [0, -1, 1, 0, -box.Bottom, box.Right],
        2 => [-1, 0, 0, -1, box.Right, box.Top],
        _ => [0, 1, -1, 0, box.Top, -box.Left],
    };

    private static PdfRectangle? Transformed(PdfRectangle box, TransformationMatrix matrix) =>
        PdfSource.Around([.. new[] { box.BottomLeft, box.BottomRight, box.TopLeft, box.TopRight }.Select(one => matrix.Transform(one))]);

    private IEnumerable<SheetLink> LinksOf(DictionaryToken page, int number, TransformationMatrix upright, PdfOwnTags? tags = null)
    {
        foreach (var link in annotations.Visible(page).Where(annotation => source.Name(annotation, "Subtype") is "Link"))
        {
            var (target, address) = (navigation.PageOf(link), navigation.AddressOf(link));
            if ((target is not null || address is not null) && Transformed(PlaceOf(link), upright) is { } area)
            {
                var corners = (area.Left, area.Bottom, area.Right, area.Top);
                yield return new(corners, target - number, address, BorderOf(link)) { Tag = tags?.OfLink(link) };
            }
        }
    }

    private string BorderOf(DictionaryToken link)
    {
        var style = source.Name(source.Get<DictionaryToken>(link, "BS"), "S") is "U" ? "/U" : "/S";
        var color = PdfSource.Raw(link, "C") is null ? "" : $" /C [{Numbers(source.Numbers(link, "C"))}]";
        var width = Numbers(annotations.BorderWidthOf(link));
        return $"/Border [0 0 {width}] /BS <</W {width} /S {style}>>{color}";
    }

    private PdfRectangle PlaceOf(DictionaryToken visible) => source.Box(visible, "Rect")!.Value;

    private PdfRectangle VisibleBoxOf(DictionaryToken page)
    {
        var paper = source.Box(page, "MediaBox") ?? Letter;
        var crop = source.Box(page, "CropBox") ?? paper;
        var (left, right) = (Math.Max(paper.Left, crop.Left), Math.Min(paper.Right, crop.Right));
        var (bottom, top) = (Math.Max(paper.Bottom, crop.Bottom), Math.Min(paper.Top, crop.Top));
        return left < right && bottom < top ? new(left, bottom, right, top) : paper;
    }

    private byte[] Packed(DictionaryToken page)
    {
        using var packed = new MemoryStream();
        using (var packer = new ZLibStream(packed, CompressionLevel.Fastest, leaveOpen: true))
        {
            packer.Write("\n"u8);
            foreach (var part in source.ContentsOf(page))
            {
                packer.Write(part.Span);
                packer.Write("\n"u8);
            }
        }

        return packed.ToArray();
    }

    private int CopyContents(DictionaryToken page, PdfRectangle box)
    {
        var resources = objects.Copy(PdfSource.Raw(page, "Resources") ?? DictionaryToken.Empty);
        var group = PdfSource.Raw(page, "Group") is { } transparency ? $" /Group {objects.Copy(transparency)}" : "";
        return output.WriteStream($"{FormOf(box)} /Resources {resources}{group} /Filter /FlateDecode", Packed(page));
    }

    /// <summary>An annotation's picture and the matrix that fits it into its place (ISO 32000-1, 12.5.5); null if none shows.</summary>
    private (string Form, string Placing)? Appearance(DictionaryToken annotation)
    {
        var (place, form) = (PlaceOf(annotation), annotations.PictureOf(annotation));
        if (source.Resolve(form) is not StreamToken { StreamDictionary: var picture })
            return source.Name(annotation, "Subtype") is "Square" ? DrawBox(annotation, place) : null;
        var matrix = source.Numbers(picture, "Matrix") is { Length: 6 } numbers
            ? TransformationMatrix.FromArray(numbers)
            : TransformationMatrix.Identity;
        if (Transformed(source.Box(picture, "BBox")!.Value, matrix) is not { } drawn)
            return null;
        var (across, up) = (place.Width / drawn.Width, place.Height / drawn.Height);
        return (objects.Copy(form), Numbers(across, 0, 0, up, place.Left - drawn.Left * across, place.Bottom - drawn.Bottom * up));
    }

    /// <summary>A rectangle that brings no picture (ISO 32000-1, 12.5.6.8); null if it has neither filling nor border.</summary>
    private (string Form, string Placing)? DrawBox(DictionaryToken annotation, PdfRectangle place)
    {
        var (fill, width) = (ColorOf("IC"), annotations.BorderWidthOf(annotation));
        if (fill is null && width <= 0)
            return null;
        var opacity = Numbers(source.Get<NumericToken>(annotation, "CA")?.Double ?? 1);
        var outline = Numbers(place.Left + width / 2, place.Bottom + width / 2, place.Width - width, place.Height - width);
        var paint = fill is null ? "S" : width > 0 ? "B" : "f";
        var drawing = $"/Opacity gs {fill} {ColorOf("C")?.ToUpperInvariant()} {Numbers(width)} w {outline} re {paint}";
        var form = output.WriteStream(
            $"{FormOf(place)} /Resources <</ExtGState <</Opacity <</CA {opacity} /ca {opacity}>>>>>>", Encoding.ASCII.GetBytes(drawing));
        return (Reference(form), Numbers(1, 0, 0, 1, 0, 0));

        string? ColorOf(string key) => source.Numbers(annotation, key) switch
        {
            { Length: 1 } gray => $"{Numbers(gray)} g",
            { Length: 3 } lights => $"{Numbers(lights)} rg",
            { Length: 4 } inks => $"{Numbers(inks)} k",
            _ => null,
        };
    }

    /// <summary>The matrix that turns an annotation back around its upper left corner, if it doesn't turn with its page.</summary>
    private string KeptUpright(DictionaryToken annotation, int turns)
    {
        var (cos, sin) = ((annotations.FlagsOf(annotation) & NoRotate) == 0 ? 0 : turns) switch
        {
            0 => (1, 0),
            1 => (0, 1),
            2 => (-1, 0),
            _ => (0, -1),
        };
        var (x, y) = (PlaceOf(annotation).Left, PlaceOf(annotation).Top);
        return Numbers(cos, sin, -sin, cos, x - x * cos + y * sin, y - x * sin - y * cos);
    }
}
