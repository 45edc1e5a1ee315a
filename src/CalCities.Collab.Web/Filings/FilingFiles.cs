using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Filings;

/// <summary>The league's filings, and their PDF files, for anyone.</summary>
internal static class FilingFiles
{
    public static void MapFilings(this WebApplication app) =>
        app.MapGet("/fppc/{number}.pdf", async (int number, LiveTopics topics, FileQueries files, CancellationToken cancel) =>
        {
            if ((await topics.Filings()).Find(number) is not { Filing: var filing })
                return Results.NotFound();
            return await files.Find(filing.File, cancel) is { } content && IsPdf(content)
                ? Results.File(content, "application/pdf", FormattableString.Invariant($"{Slug.Of(filing.Form)}-{filing.Filed:o}.pdf"))
                : Results.NotFound();
        });

    public static Task<FilingsView> Filings(this LiveTopics topics) =>
        topics.ReadAs<FilingSight, FilingsView, FilingEvent>(FilingsId.League.Stream, who: null);

    /// <summary>Some scanners write a few bytes before the mark, and readers allow for that.</summary>
    public static bool IsPdf(byte[] content) => content.AsSpan().IndexOf("%PDF-"u8) is >= 0 and < 1024;

    public static string PeriodOf(Filing filing) => $"{Pacific.Date(filing.From)} to {Pacific.Date(filing.To)}";
}
