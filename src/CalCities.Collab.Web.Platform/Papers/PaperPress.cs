using CalCities.Collab.Settings;

namespace CalCities.Collab.Papers;

/// <summary>Writes PDF and Word files. A PDF has the fonts in the folder Papers:Fonts, or else the shipped ones.</summary>
public sealed class PaperPress(IConfiguration settings)
{
    private readonly Lazy<PaperFonts?> configured = new(() =>
        settings["Papers:Fonts"] is { Length: > 0 } folder ? PaperFonts.Find(folder, PaperFonts.SystemFolders) : null);

    private readonly Demonstration demo = Demonstration.Of(settings);

    public PaperFonts Fonts => configured.Value ?? PaperFonts.Shipped;

    public byte[] Print(Paper paper) => PaperPdf.Of(Labeled(paper), Fonts);

    public byte[] WriteWord(Paper paper, bool hasPageNumbers = true) => PaperWord.Of(Labeled(paper), hasPageNumbers);

    /// <summary>In a demonstration, every page says that it is made up.</summary>
    public string Labeled(string footer) => demo.Labeled(footer);

    private Paper Labeled(Paper paper) => demo.IsOn ? paper with { Footer = Labeled(paper.Title) } : paper;
}
