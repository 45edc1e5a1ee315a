using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills.Analyses;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;
using CalCities.Collab.Sessions;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Bills;

/// <summary>Analyses, and texts of measures that staff enter, as files to download.</summary>
internal static class MeasureEndpoints
{
    public static readonly FileKind TextKind = new(UploadKey.MeasureTextKind) { HasLegacyFiles = true };

    /// <summary>What opens on any computer and runs nothing by itself; what it is served as.</summary>
    private static readonly Dictionary<string, (FileFormat? Format, byte[] Begins)> Formats = new(StringComparer.OrdinalIgnoreCase)
    {
        [".pdf"] = (FileFormat.Pdf, "%PDF-"u8.ToArray()),
        [".docx"] = (FileFormat.Word, "PK"u8.ToArray()),
        [".txt"] = (null, []),
    };

    /// <summary>Null for plain text.</summary>
    public static FileFormat? FormatOf(string name) => Formats.GetValueOrDefault(Path.GetExtension(name)).Format;

    /// <summary>Whether a file with this name and these first bytes has one of the accepted formats.</summary>
    public static bool IsText(string name, byte[] start) =>
        Formats.TryGetValue(Path.GetExtension(name), out var format) && start.AsSpan().StartsWith(format.Begins);

    public static void MapMeasures(this WebApplication app)
    {
        app.MapGet("/bills/{bill}/analyses/{analysis}/original", AnalysisReader.Download);
        app.MapGet("/bills/{bill}/files/{hash}", async (HttpContext http, string bill, string hash, LiveTopics topics, FileStore files) =>
        {
            if (BillNumber.Of(new(bill)) is null)
                return Results.NotFound();
            var viewer = await http.Viewer();
            var seen = await topics.Read(new BillId(bill), viewer, http.RequestAborted);
            // The right to read comes from the measure, so only a file that it names is served.
            if (seen.View?.Files.Values.FirstOrDefault(file => file.Hash == hash) is not { } named)
                return Results.NotFound();
            if (await files.Open(TextKind, named.Hash, http.RequestAborted) is not { } stored)
                return await files.WhyMissing(TextKind, named.Hash, http.RequestAborted);
            if (FormatOf(named.Name) is { } format)
                return await stored.AsDownload(http, format, named.Name, mayReplace: viewer is { Profile.Duty: Duty.Staff });
            var type = Formats.ContainsKey(Path.GetExtension(named.Name)) ? "text/plain; charset=utf-8" : "application/octet-stream";
            return stored.AsDownload(http, type, named.Name);
        });
    }
}
