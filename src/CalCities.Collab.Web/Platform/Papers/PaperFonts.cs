using System.Collections.Immutable;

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

    /// <summary>Debian's fonts-noto-cjk and fonts-noto-core.</summary>
    private static readonly string[] FoldersOfOtherScripts = ["/usr/share/fonts/opentype/noto", "/usr/share/fonts/truetype/noto"];

    /// <summary>The first that has the letters is taken; each is opened when those before it have failed.</summary>
    private readonly ImmutableArray<Lazy<PaperFace?>> plainFaces, boldFaces;

    private PaperFonts(PaperFace plain, PaperFace bold, string[] others)
    {
        plainFaces = [new(() => plain), .. others.Select(Later)];
        boldFaces = [new(() => bold), .. others.Select(BoldOf).Select(Later), new(() => plain)];

        static Lazy<PaperFace?> Later(string path) => new(() => PaperFace.Open(path));
    }

    /// <summary>The first face that has all of these letters; null where none has.</summary>
    public PaperFace? With(string letters, bool bold) =>
        (bold ? boldFaces : plainFaces).Select(face => face.Value).FirstOrDefault(face => face?.Has(letters) == true);

    public PaperFace Main(bool bold) => (bold ? boldFaces : plainFaces)[0].Value!;

    /// <summary>The first usable pair of fonts in these folders (none named: where Linux keeps them); null when there is none.</summary>
    public static PaperFonts? Find(string? folder)
    {
        foreach (var place in string.IsNullOrEmpty(folder) ? Folders : [folder])
            foreach (var (plain, bold) in Files)
                if (Open(Path.Combine(place, plain)) is { } plainFace && Open(Path.Combine(place, bold)) is { } boldFace)
                    return new PaperFonts(plainFace, boldFace, OfOtherScripts(place));
        return null;
    }

    private static PaperFace? Open(string path) => PaperFace.Open(path) is { } face && face.Has(Needed) ? face : null;

    private static string[] OfOtherScripts(string beside) =>
    [
        .. FoldersOfOtherScripts.Prepend(beside).Where(Directory.Exists)
            .SelectMany(folder => Directory.GetFiles(folder, "NotoSans*-Regular.*").Order(StringComparer.Ordinal)),
    ];

    private static string BoldOf(string path)
    {
        var bold = path.Replace("-Regular.", "-Bold.", StringComparison.Ordinal);
        return File.Exists(bold) ? bold : path;
    }
}

/// <summary>The fonts, looked for once when the first paper is asked for.</summary>
internal sealed class PaperPress(IConfiguration settings)
{
    private readonly Lazy<PaperFonts?> fonts = new(() => PaperFonts.Find(settings["Papers:Fonts"]));

    public bool IsAbleTo => fonts.Value is not null;

    /// <summary>Null where the machine has none.</summary>
    public PaperFonts? Fonts => fonts.Value;

    /// <summary>The paper as PDF; null where the machine has no font.</summary>
    public byte[]? Print(Paper paper) => fonts.Value is { } found ? PaperPdf.Of(paper, found) : null;
}
