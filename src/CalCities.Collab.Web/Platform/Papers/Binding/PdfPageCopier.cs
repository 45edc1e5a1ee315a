using System.IO.Compression;
using System.Text;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Tokens;
using static CalCities.Collab.Papers.PdfOutput;

namespace CalCities.Collab.Papers;

/// <summary>A copied page, upright, as an object that a new page can draw. Sizes are in points.</summary>
internal sealed record PdfSheet(int Form, double Width, double Height);

/// <summary>
/// Copies what pages look like, and nothing that they do. Filled-in fields, signatures and stamps become part of the picture.
/// </summary>
internal sealed class PdfPageCopier(PdfSource source, PdfOutput output)
{
    /// <summary>The flags Hidden and NoView (ISO 32000-1, 12.5.3).</summary>
    private const int Unseen = 2 | 32;

    private static readonly PdfRectangle Letter = new(0, 0, 612, 792);

    private readonly PdfObjectCopier objects = new(source, output);

    public PdfSheet Copy(DictionaryToken page)
    {
        var box = VisibleBoxOf(page);
        var (drawing, forms) = (new StringBuilder("/Page Do\n"), new StringBuilder($"/Page {Reference(CopyContents(page, box))}"));
        foreach (var (index, annotation) in (source.Get<ArrayToken>(page, "Annots")?.Data ?? []).Index())
        {
            if (Appearance(source.Resolve(annotation) as DictionaryToken) is not var (form, placing))
                continue;
            var name = $"/Mark{Numbers(index)}";
            forms.Append(' ').Append(name).Append(' ').Append(objects.Copy(form));
            drawing.Append("q ").Append(placing).Append(" cm ").Append(name).Append(" Do Q\n");
        }

        objects.WriteWaiting();
        var turns = ((source.Get<NumericToken>(page, "Rotate")?.Int ?? 0) / 90 % 4 + 4) % 4;
        var unit = source.Get<NumericToken>(page, "UserUnit") is { Double: > 0 } given ? given.Double : 1;
        var matrix = Numbers([.. Upright(box, turns).Select(number => number * unit)]);
        var whole = output.WriteStream(
            $"{FormOf(box)} /Matrix [{matrix}] /Resources <</XObject <<{forms}>>>>", Encoding.ASCII.GetBytes(drawing.ToString()));
        return turns % 2 == 0 ? new(whole, box.Width * unit, box.Height * unit) : new(whole, box.Height * unit, box.Width * unit);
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

    /// <summary>The upright rectangle around some points; null where it has no area.</summary>
    private static PdfRectangle? Around(params PdfPoint[] points)
    {
        var (left, right) = (points.Min(point => point.X), points.Max(point => point.X));
        var (bottom, top) = (points.Min(point => point.Y), points.Max(point => point.Y));
        return left < right && bottom < top ? new PdfRectangle(left, bottom, right, top) : null;
    }

    private PdfRectangle? BoxOf(DictionaryToken dictionary, string key) =>
        source.Numbers(dictionary, key) is [var x1, var y1, var x2, var y2] ? Around(new(x1, y1), new(x2, y2)) : null;

    private PdfRectangle VisibleBoxOf(DictionaryToken page)
    {
        var paper = BoxOf(page, "MediaBox") ?? Letter;
        var crop = BoxOf(page, "CropBox") ?? paper;
        var (left, right) = (Math.Max(paper.Left, crop.Left), Math.Min(paper.Right, crop.Right));
        var (bottom, top) = (Math.Max(paper.Bottom, crop.Bottom), Math.Min(paper.Top, crop.Top));
        return left < right && bottom < top ? new(left, bottom, right, top) : paper;
    }

    private int CopyContents(DictionaryToken page, PdfRectangle box)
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

        var resources = objects.Copy(PdfSource.Raw(page, "Resources") ?? DictionaryToken.Empty);
        var group = PdfSource.Raw(page, "Group") is { } transparency ? $" /Group {objects.Copy(transparency)}" : "";
        return output.WriteStream($"{FormOf(box)} /Resources {resources}{group} /Filter /FlateDecode", packed.ToArray());
    }

    /// <summary>An annotation's picture and the matrix that fits it into its place (ISO 32000-1, 12.5.5); null if none shows.</summary>
    private (IToken Form, string Placing)? Appearance(DictionaryToken? annotation)
    {
        if (annotation is null || ((source.Get<NumericToken>(annotation, "F")?.Int ?? 0) & Unseen) != 0)
            return null;
        var form = PdfSource.Raw(source.Get<DictionaryToken>(annotation, "AP"), "N");
        if (source.Resolve(form) is DictionaryToken states)
            form = PdfSource.Raw(states, source.Get<NameToken>(annotation, "AS")?.Data ?? "");
        if (source.Resolve(form) is not StreamToken { StreamDictionary: var picture } || BoxOf(picture, "BBox") is not { } own)
            return null;
        var matrix = source.Numbers(picture, "Matrix") is [var a, var b, var c, var d, var e, var f]
            ? TransformationMatrix.FromValues(a, b, c, d, e, f)
            : TransformationMatrix.Identity;
        PdfPoint[] corners = [own.BottomLeft, own.BottomRight, own.TopLeft, own.TopRight];
        if (Around([.. corners.Select(corner => matrix.Transform(corner))]) is not { } drawn || BoxOf(annotation, "Rect") is not { } place)
            return null;
        var (across, up) = (place.Width / drawn.Width, place.Height / drawn.Height);
        return (form!, Numbers(across, 0, 0, up, place.Left - drawn.Left * across, place.Bottom - drawn.Bottom * up));
    }
}
