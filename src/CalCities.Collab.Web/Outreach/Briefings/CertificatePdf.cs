using CalCities.Collab.Kernel;
using CalCities.Collab.Papers;
using SkiaSharp;

namespace CalCities.Collab.Briefings;

/// <summary>A certificate as one framed page, US letter on its side, with text that can be selected.</summary>
internal static class CertificatePdf
{
    private const float Width = 792, Height = 612, Margin = 72, LineHeight = 1.35f;

    private static readonly SKColor Navy = new(0x10, 0x30, 0x4f), Gold = new(0xc9, 0x8a, 0x00), Brown = new(0x7a, 0x4b, 0x00);
    private static readonly SKColor Ink = new(0x1b, 0x27, 0x33);

    /// <param name="host">Where its number can be checked.</param>
    public static byte[] Of(Certificate certificate, string host, bool isDemonstration, PaperFonts fonts)
    {
        using var type = new Typesetter(fonts);
        List<Line> text = [.. TextOf(certificate, host, isDemonstration)];
        var lines = Wrapped(text, type, scale: 1);
        for (var scale = 0.9f; HeightOf(lines) > Height - (2 * Margin); scale *= 0.9f)
            lines = Wrapped(text, type, scale);
        type.Prepare(lines.Select(line => (line.Text, line.IsBold)));

        using var bytes = new MemoryStream();
        var about = new SKDocumentPdfMetadata { Title = Certificate.Title, Producer = "CalCities Collab", RasterDpi = 72 };
        using (var document = SKDocument.CreatePdf(bytes, about))
        {
            using var page = document.BeginPage(Width, Height);
            using var ink = new SKPaint { IsAntialias = true };
            Frame(page, Navy, inset: 30, thickness: 8);
            Frame(page, Gold, inset: 42, thickness: 1.5f);
            var y = (Height - HeightOf(lines)) / 2;
            foreach (var line in lines)
            {
                (y, ink.Color) = (y + line.Above + (line.Size * LineHeight), line.Color);
                var left = (Width - (line.Size * type.WidthOf(line.Text, line.IsBold))) / 2;
                type.Draw(page, ink, line.Text, line.IsBold, line.Size, new(left, y - (line.Size * (LineHeight - 1))));
            }
            document.EndPage();
            document.Close();
        }
        return bytes.ToArray();
    }

    private static IEnumerable<Line> TextOf(Certificate certificate, string host, bool isDemonstration)
    {
        yield return new(Certificate.Provider.ToUpperInvariant(), 13, Brown, IsBold: true);
        yield return new(Certificate.Title, 34, Navy, Above: 4);
        yield return new("This certifies that", 12, Ink, Above: 20);
        yield return new(certificate.Name, 26, Navy, IsBold: true, Above: 4);
        yield return new(certificate.Affiliation, 12, Ink);
        yield return new("attended the live online briefing", 12, Ink, Above: 16);
        yield return new(certificate.Plan.Title, 17, Navy, IsBold: true, Above: 4);
        yield return new(certificate.When, 12, Ink, Above: 2);
        foreach (var (index, line) in certificate.Earned.Index())
            yield return new(line, 12, Ink, IsBold: true, Above: index == 0 ? 16 : 0);
        foreach (var (index, line) in certificate.Attendance.Concat(certificate.NotEarned).Index())
            yield return new(line, 10.5f, Ink, Above: index == 0 ? 10 : 0);
        yield return new($"Certificate number {certificate.Number}", 10.5f, Navy, IsBold: true, Above: 22);
        yield return new($"Check it at {host}/certificates", 10.5f, Ink);
        yield return new($"Questions about this certificate: {certificate.Plan.Contact}", 10.5f, Ink);
        if (isDemonstration)
            yield return new(Certificate.MadeUp, 10.5f, Brown, IsBold: true, Above: 8);
    }

    /// <summary>Broken between words. A word that is wider than the page is set smaller.</summary>
    private static List<Line> Wrapped(List<Line> text, Typesetter type, float scale)
    {
        const float Across = Width - (2 * Margin);
        List<Line> lines = [];
        foreach (var whole in text)
        {
            var line = whole with { Text = "", Size = whole.Size * scale, Above = whole.Above * scale };
            foreach (var word in PlainText.ForXml(whole.Text).Split(' ', StringSplitOptions.RemoveEmptyEntries))
            {
                var longer = $"{line.Text} {word}".TrimStart();
                var fits = line.Text == "" || line.Size * type.WidthOf(longer, line.IsBold) <= Across;
                if (!fits)
                    lines.Add(line);
                line = fits ? line with { Text = longer } : line with { Text = word, Above = 0 };
            }
            lines.Add(line);
        }
        return lines.ConvertAll(line => line with { Size = Math.Min(line.Size, Across / type.WidthOf(line.Text, line.IsBold)) });
    }

    private static float HeightOf(List<Line> lines) => lines.Sum(line => line.Above + (line.Size * LineHeight));

    private static void Frame(SKCanvas page, SKColor color, float inset, float thickness)
    {
        using var pen = new SKPaint { Color = color, IsAntialias = true, IsStroke = true, StrokeWidth = thickness };
        page.DrawRect(inset, inset, Width - (2 * inset), Height - (2 * inset), pen);
    }

    /// <summary>Above: the space before it, in points.</summary>
    private sealed record Line(string Text, float Size, SKColor Color, bool IsBold = false, float Above = 0);
}
