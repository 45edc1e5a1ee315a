using SkiaSharp;

namespace CalCities.Collab.Papers;

/// <summary>The letters that PDF files are written with, found on the machine: Debian's DejaVu (fonts-dejavu-core), otherwise Liberation. Without one there is no PDF, and pages say so.</summary>
internal sealed class PaperFonts
{
    /// <summary>Said where no font is found.</summary>
    public const string Missing = "PDFs aren’t available because the server has no font for them. Print the page instead, or ask whoever runs the hub to install fonts-dejavu-core.";

    /// <summary>Letters that a paper of this league can't do without.</summary>
    private const string Needed = "La Cañada Flintridge “Yes” – ½ §";

    private static readonly string[] Folders = ["/usr/share/fonts/truetype/dejavu", "/usr/share/fonts/dejavu", "/usr/share/fonts/dejavu-sans-fonts", "/usr/share/fonts/truetype/liberation", "/usr/share/fonts/liberation"];

    private static readonly (string Plain, string Bold)[] Files = [("DejaVuSans.ttf", "DejaVuSans-Bold.ttf"), ("LiberationSans-Regular.ttf", "LiberationSans-Bold.ttf")];

    private PaperFonts(SKTypeface plain, SKTypeface bold) => (Plain, Bold) = (plain, bold);

    public SKTypeface Plain { get; }

    public SKTypeface Bold { get; }

    /// <summary>The first usable pair of fonts in these folders (none named: where Linux keeps them); null when there is none.</summary>
    public static PaperFonts? Find(string? folder)
    {
        foreach (var place in string.IsNullOrEmpty(folder) ? Folders : [folder])
            foreach (var (plain, bold) in Files)
                if (Open(Path.Combine(place, plain)) is { } plainFace && Open(Path.Combine(place, bold)) is { } boldFace)
                    return new PaperFonts(plainFace, boldFace);
        return null;
    }

    private static SKTypeface? Open(string path)
    {
        if (!File.Exists(path))
            return null;
        var face = SKTypeface.FromFile(path);
        if (face is null)
            return null;
        using var font = new SKFont(face);
        if (font.ContainsGlyphs(Needed))
            return face;
        face.Dispose();
        return null;
    }
}

/// <summary>The fonts, looked for once when the first paper is asked for.</summary>
internal sealed class PaperPress(IConfiguration settings)
{
    private readonly Lazy<PaperFonts?> fonts = new(() => PaperFonts.Find(settings["Papers:Fonts"]));

    public bool IsAbleTo => fonts.Value is not null;

    /// <summary>The paper as PDF; null where the machine has no font.</summary>
    public byte[]? Print(Paper paper) => fonts.Value is { } found ? PaperPdf.Of(paper, found) : null;
}
