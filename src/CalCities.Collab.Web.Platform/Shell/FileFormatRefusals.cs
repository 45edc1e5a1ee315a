namespace CalCities.Collab.Shell;

/// <summary>Why a file is not taken as a document or picture. Each sentence follows one that names the file.</summary>
public static class FileFormatRefusals
{
    public static readonly Refusal Empty = new("Empty", "It is empty. Save it again, then choose it once more.");
    public static readonly Refusal OtherFormat = new("OtherFormat",
        "Choose a PDF, a Word (.docx), Excel (.xlsx), PowerPoint (.pptx) or CSV file, or a JPEG, PNG, GIF or WebP picture. "
        + "Most programs can save as PDF.");
    public static readonly Refusal OldOrLocked = new("OldOrLocked",
        "It is in an old Office format or has a password. Save it as .docx, .xlsx, .pptx or PDF, without a password.");
    public static readonly Refusal Macros = new("Macros", "It can run macros. Save it as .docx, .xlsx, .pptx or PDF.");
    public static readonly Refusal Heic = new("Heic", "It is a HEIC photo, which many computers can’t open. Export it as JPEG.");
    public static readonly Refusal Damaged = new("Damaged", "It is damaged or incomplete. Open it and save it again.");

    public static Refusal TakenDown(Kernel.Files.Takedown takedown) =>
        new("TakenDown", $"This very file was {takedown.InWords()}. Choose a corrected one.");

    public static Refusal TooLarge(long bytes, long limit) => new("TooLarge",
        $"It is {FileFormats.SizeOf(bytes)}, and the limit is {Uploads.SizeOf(limit)}. Choose a smaller file, or link to it.");
}
