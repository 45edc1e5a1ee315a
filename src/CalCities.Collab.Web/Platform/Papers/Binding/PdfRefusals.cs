using CalCities.Collab.Kernel;

namespace CalCities.Collab.Papers;

/// <summary>Why a PDF's pages can't be copied into another. Each sentence follows one that names the file.</summary>
internal static class PdfRefusals
{
    public static readonly Refusal Encrypted = new("Encrypted",
        "It is encrypted: it has a password, or limits on copying or printing. Save or print it as a new PDF without them.");
    public static readonly Refusal TooManyPages = new("TooManyPages",
        FormattableString.Invariant($"It has more than {PdfBinder.MaxPagesOfFile:N0} pages. Split it, or link to it."));
    public static readonly Refusal TooDetailed = new("TooDetailed",
        "Its drawings are too detailed to copy. Save it again at a reduced size, or link to it.");
}
