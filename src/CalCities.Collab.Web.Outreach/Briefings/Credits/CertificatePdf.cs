using CalCities.Collab.Papers;

namespace CalCities.Collab.Briefings.Credits;

/// <summary>A certificate as one framed page, US letter on its side, with text that can be selected.</summary>
internal static class CertificatePdf
{
    private const float Width = 792, Height = 612, Margin = 72, LineHeight = 1.35f;

    private const int Navy = 0x10304f, Brown = 0x7a4b00, Ink = 0x1b2733;

    /// <summary>A wide navy line, and a thin gold one inside it.</summary>
    private const string Frame = "0.063 0.188 0.31 RG 8 w 30 30 732 552 re S 0.788 0.541 0 RG 1.5 w 42 42 708 528 re S";

    /// <param name="host">Where its number can be checked.</param>
    public static byte[] Of(Certificate certificate, string host, bool isDemonstration, PaperFonts fonts)
    {
        var type = new Typesetter(fonts);
        List<Line> text = [.. TextOf(certificate, host, isDemonstration)];
        var lines = Wrapped(text, type, scale: 1);
        for (var scale = 0.9f; HeightOf(lines) > Height - (2 * Margin); scale *= 0.9f)
            lines = Wrapped(text, type, scale);

        var (texts, y) = (new List<PdfText>(), (Height - HeightOf(lines)) / 2);
        foreach (var line in lines)
        {
            y += line.Above + (line.Size * LineHeight);
            var left = (Width - (line.Size * type.WidthOf(line.Text, line.IsBold))) / 2;
            var look = line.IsBold ? PaperLook.Bold : PaperLook.Plain;
            var baseline = y - (line.Size * (LineHeight - 1));
            texts.Add(new(left, baseline, $"{line.Text} ", line.Size, look) { Tag = line.Tag, Color = line.Color });
        }

        return PdfFile.Write(Certificate.Title, [new([.. texts]) { IsLandscape = true, Decoration = Frame }], [], type);
    }

    private static IEnumerable<Line> TextOf(Certificate certificate, string host, bool isDemonstration)
    {
        yield return new(Certificate.Provider.ToUpperInvariant(), 13, Brown, IsBold: true);
        yield return new(Certificate.Title, 34, Navy, Above: 4) { Tag = new("H1") };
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

    /// <summary>Above: the space before it, in points.</summary>
    private sealed record Line(string Text, float Size, int Color, bool IsBold = false, float Above = 0)
    {
        /// <summary>The lines that one is broken into share it.</summary>
        public PdfTag Tag { get; init; } = new("P");
    }
}
