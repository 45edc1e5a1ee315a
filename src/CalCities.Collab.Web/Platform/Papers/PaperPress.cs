using CalCities.Collab.Demo;

namespace CalCities.Collab.Papers;

/// <summary>Writes PDF and Word files. A PDF has the fonts in the folder Papers:Fonts, or else the shipped ones.</summary>
internal sealed class PaperPress(IConfiguration settings)
{
    private readonly Lazy<PaperFonts?> configured = new(() =>
        settings["Papers:Fonts"] is { Length: > 0 } folder ? PaperFonts.Find(folder, PaperFonts.SystemFolders) : null);

    private readonly bool isDemonstration = Demonstration.Asked(settings);

    public PaperFonts Fonts => configured.Value ?? PaperFonts.Shipped;

    public byte[] Print(Paper paper) => PaperPdf.Of(Labeled(paper), Fonts);

    public byte[] WriteWord(Paper paper, bool hasPageNumbers = true) => PaperWord.Of(Labeled(paper), hasPageNumbers);

    /// <summary>A demonstration's files name real cities and bills, and may be passed on, so every page says that it is made up.</summary>
    public string Labeled(string footer) => isDemonstration ? $"Made up for a demonstration · {footer}" : footer;

    private Paper Labeled(Paper paper) => isDemonstration ? paper with { Footer = Labeled(paper.Title) } : paper;
}
