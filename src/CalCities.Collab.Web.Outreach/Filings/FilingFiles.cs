using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;
using CalCities.Collab.Sessions;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Filings;

/// <summary>The league's filings, and their PDF files, for anyone.</summary>
internal static class FilingFiles
{
    public static readonly FileKind Kind = new(UploadKey.FilingKind) { HasLegacyFiles = true };

    public static void MapFilings(this WebApplication app) =>
        app.MapGet("/fppc/{number}.pdf", async (HttpContext http, int number, LiveTopics topics, FileStore files) =>
        {
            if ((await topics.Filings()).Find(number) is not { Filing: var filing })
                return Results.NotFound();
            if (await files.Open(Kind, filing.File, http.RequestAborted) is not { } file || !IsPdf(file.Start.Span))
                return await files.WhyMissing(Kind, filing.File, http.RequestAborted);
            var name = FormattableString.Invariant($"{Slug.Of(filing.Form)}-{filing.Filed:o}.pdf");
            return await file.AsDownload(http, FileFormat.Pdf, name, mayReplace: await http.Viewer() is { Profile.Duty: Duty.Staff });
        });

    public static Task<FilingsView> Filings(this LiveTopics topics) =>
        topics.ReadAs(FilingsId.League, who: null);

    /// <summary>Some scanners write a few bytes before the mark, and readers allow for that.</summary>
    public static bool IsPdf(ReadOnlySpan<byte> start) => start.IndexOf("%PDF-"u8) is >= 0 and < 1024;

    public static string PeriodOf(Filing filing) => $"{California.Date(filing.From)} to {California.Date(filing.To)}";
}
