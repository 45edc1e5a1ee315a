namespace CalCities.Collab.Papers;

/// <summary>Writes PDF files with the fonts in the folder Papers:Fonts, or else the shipped ones.</summary>
internal sealed class PaperPress(IConfiguration settings)
{
    private readonly Lazy<PaperFonts?> configured = new(() =>
        settings["Papers:Fonts"] is { Length: > 0 } folder ? PaperFonts.Find(folder, PaperFonts.SystemFolders) : null);

    public PaperFonts Fonts => configured.Value ?? PaperFonts.Shipped;

    public byte[] Print(Paper paper) => PaperPdf.Of(paper, Fonts);
}
