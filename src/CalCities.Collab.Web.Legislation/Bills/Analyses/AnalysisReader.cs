using System.Globalization;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Bills.Analyses;

/// <summary>Hands out a bill's analyses, as text or as the original. A file is opened only when somebody asks for it.</summary>
public sealed class AnalysisReader(FileStore files) : IDisposable
{
    /// <summary>One at a time: a long one takes much memory for a moment.</summary>
    private readonly SemaphoreSlim turn = new(1, 1);

    public static string PageOf(BillView bill, BillAnalysis analysis) =>
        FormattableString.Invariant($"/bills/{bill.Number!.Id}/analyses/{analysis.Id}");

    public static string AtTheLegislature(BillView bill) =>
        $"https://leginfo.legislature.ca.gov/faces/billAnalysisClient.xhtml?bill_id={bill.Number!.Id}";

    public static BillAnalysis? Find(BillView? bill, string id) =>
        bill?.Analyses.FirstOrDefault(analysis => analysis.Id.ToString(CultureInfo.InvariantCulture) == id);

    /// <summary>The right to read comes from the bill, so only a file that it names is served.</summary>
    public static async Task<IResult> Download(HttpContext http, string bill, string analysis, LiveTopics topics, FileStore store)
    {
        var view = await PrintDesk.Look(topics, http, bill);
        if (Find(view, analysis) is not { File: { } hash } found
            || await store.Open(AnalysisFiles.Kind, hash, http.RequestAborted) is not { } file)
            return Results.NotFound();
        var extension = AnalysisText.FormatOf(file.Start.Span).Extension;
        var name = FormattableString.Invariant($"{view!.Number} analysis, {found.WrittenFor()}, {found.Date:yyyy-MM-dd}.{extension}");
        // Never as a type that a browser would run: old ones are HTML.
        return file.AsDownload(http, "application/octet-stream", name);
    }

    /// <summary>Its text, and the original's format and size ("Word, 48 KB"); null if the hub doesn't have the file.</summary>
    public async Task<(AnalysisText Text, string Original)?> Read(BillAnalysis analysis, CancellationToken cancel)
    {
        await turn.WaitAsync(cancel);
        try
        {
            if (analysis.File is not { } hash || await files.Read(AnalysisFiles.Kind, hash, cancel) is not { } content)
                return null;
            return (AnalysisText.Of(content), $"{AnalysisText.FormatOf(content).Name}, {FileFormats.SizeOf(content.Length)}");
        }
        finally
        {
            turn.Release();
        }
    }

    public void Dispose() => turn.Dispose();
}
