using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;
using CalCities.Collab.Shell;
using CalCities.Collab.SignIn;
using Microsoft.AspNetCore.Mvc;

namespace CalCities.Collab.Bills;

/// <summary>Texts of measures that staff enter, as files in and out.</summary>
internal static class MeasureEndpoints
{
    public static readonly FileKind TextKind = new("measure-text") { HasLegacyFiles = true };

    /// <summary>What opens on any computer and runs nothing by itself; what it is served as.</summary>
    private static readonly Dictionary<string, (string Type, byte[] Begins)> Formats = new(StringComparer.OrdinalIgnoreCase)
    {
        [".pdf"] = ("application/pdf", "%PDF-"u8.ToArray()),
        [".docx"] = ("application/vnd.openxmlformats-officedocument.wordprocessingml.document", "PK"u8.ToArray()),
        [".txt"] = ("text/plain; charset=utf-8", []),
    };

    public static void AddBills(this IHostApplicationBuilder builder) => builder.Services.AddSingleton<PrintDesk>();

    public static void MapMeasures(this WebApplication app)
    {
        app.MapPost("/bills/{bill}/versions", async (HttpContext http, string bill, IDoor door, FileStore files,
            IFormFile? file, [FromForm] string? name, [FromForm] string? on, [FromForm] string? act) =>
        {
            if (BillNumber.Of(new(bill)) is null)
                return Results.NotFound();
            if (!Uploads.Fits(file, TextKind))
                return Back(MeasureFileRefusals.NoFile);
            var start = await Uploads.Start(file, http.RequestAborted);
            if (!Formats.TryGetValue(Path.GetExtension(file.FileName), out var format) || !start.AsSpan().StartsWith(format.Begins))
                return Back(MeasureFileRefusals.NotAText);
            var day = DateOnly.TryParseExact(on, "yyyy-MM-dd", System.Globalization.CultureInfo.InvariantCulture, System.Globalization.DateTimeStyles.None, out var given) ? given : default;
            var hash = await files.Save(TextKind, file, http.RequestAborted);
            var outcome = await door.Execute(http.User.Caller(), new BillId(bill), new CommandId(act is { Length: > 0 } ? act : Guid.NewGuid().ToString("N")),
                new BillCommand.AddVersion(name ?? "", day, new(Path.GetFileName(file.FileName), hash)), http.RequestAborted);
            return outcome switch
            {
                Outcome.Recorded => Results.LocalRedirect($"/bills/{bill}"),
                Outcome.Refused refused => Back(refused.Refusal),
                _ => Back(MeasureFileRefusals.NotReached),
            };

            IResult Back(Refusal refusal) => Results.LocalRedirect($"/bills/{bill}?problem={refusal.Code}");
        }).WithMetadata(new RequestSizeLimitAttribute(Uploads.MaxSent));

        app.MapGet("/bills/{bill}/files/{hash}", async (HttpContext http, string bill, string hash, LiveTopics topics, FileStore files) =>
        {
            if (BillNumber.Of(new(bill)) is null)
                return Results.NotFound();
            var viewer = await http.Viewer();
            var seen = await topics.Read<BillSight, BillView, BillEvent>(new BillId(bill).Stream, viewer, http.RequestAborted);
            // The right to read comes from the measure, so only a file that it names is served.
            if (seen.View?.Files.Values.FirstOrDefault(file => file.Hash == hash) is not { } named
                || await files.Open(TextKind, named.Hash, http.RequestAborted) is not { } stored)
                return Results.NotFound();
            var type = Formats.GetValueOrDefault(Path.GetExtension(named.Name)).Type ?? "application/octet-stream";
            return stored.AsDownload(http, type, named.Name);
        });
    }
}
