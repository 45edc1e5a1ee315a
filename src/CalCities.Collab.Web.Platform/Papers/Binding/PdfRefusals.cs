namespace CalCities.Collab.Papers.Binding;

/// <summary>Why a PDF's pages can't be copied into another. Each sentence follows one that names the file.</summary>
public static class PdfRefusals
{
    public const string CoveredCode = "Covered";

    public static readonly Refusal Encrypted = new("Encrypted",
        "It is encrypted: it has a password, or limits on copying or printing. Save or print it as a new PDF without them.");
    public static readonly Refusal TooManyPages = new("TooManyPages",
        FormattableString.Invariant($"It has more than {PdfBinder.MaxPagesOfFile:N0} pages. Split it, or link to it."));
    public static readonly Refusal TooDetailed = new("TooDetailed",
        "Its drawings are too detailed to copy. Save it again at a reduced size, or link to it.");
    public static readonly Refusal Portfolio = new("Portfolio",
        "It is a portfolio, and a packet would show only its cover. Save the files in it and upload each, or combine them into one PDF.");
    public static readonly Refusal Form = new("Form",
        "It is a form whose answers a packet can’t show as they were filled in. Print it to a new PDF, check that, and upload it.");

    public static Refusal Markup(int page) => new("Markup", FormattableString.Invariant(
        $"Page {page} has markup, such as a strike-out or added words, that a packet can’t show. ")
        + "Print it to a new PDF with its markup, check that, and upload it.");

    public static Refusal Covered(int page) => new(CoveredCode, FormattableString.Invariant(
        $"On page {page}, a box hides something that can still be copied from the file. ")
        + "Remove it with a redaction tool and apply the redactions, or print the page and scan it.");
}
