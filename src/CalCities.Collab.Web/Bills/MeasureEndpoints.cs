using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.Shell;
using CalCities.Collab.SignIn;
using Microsoft.AspNetCore.Mvc;

namespace CalCities.Collab.Bills;

/// <summary>Texts of measures that staff enter, as files in and out.</summary>
internal static class MeasureEndpoints
{
    /// <summary>What opens on any computer and runs nothing by itself; what it is served as.</summary>
    private static readonly Dictionary<string, (string Type, byte[] Begins)> Kinds = new(StringComparer.OrdinalIgnoreCase)
    {
        [".pdf"] = ("application/pdf", "%PDF-"u8.ToArray()),
        [".docx"] = ("application/vnd.openxmlformats-officedocument.wordprocessingml.document", "PK"u8.ToArray()),
        [".txt"] = ("text/plain; charset=utf-8", []),
    };

    public static void AddBills(this IHostApplicationBuilder builder) => builder.Services.AddSingleton<PrintDesk>();

    public static void MapMeasures(this WebApplication app)
    {
        app.MapPost("/bills/{bill}/versions", async (HttpContext http, string bill, IDoor door, FileQueries files,
            IFormFile? file, [FromForm] string? name, [FromForm] string? on, [FromForm] string? act) =>
        {
            if (BillNumber.Of(new(bill)) is null)
                return Results.NotFound();
            if (file is null || await Uploads.Read(file, http.RequestAborted) is not { } content)
                return Back(MeasureFileRefusals.NoFile);
            if (!Kinds.TryGetValue(Path.GetExtension(file.FileName), out var kind) || !content.AsSpan().StartsWith(kind.Begins))
                return Back(MeasureFileRefusals.NotAText);
            var day = DateOnly.TryParseExact(on, "yyyy-MM-dd", System.Globalization.CultureInfo.InvariantCulture, System.Globalization.DateTimeStyles.None, out var given) ? given : default;
            var outcome = await door.Execute(http.User.Caller(), new BillId(bill), new CommandId(act is { Length: > 0 } ? act : Guid.NewGuid().ToString("N")),
                new BillCommand.AddVersion(name ?? "", day, new(Path.GetFileName(file.FileName), await files.Keep(content, http.RequestAborted))), http.RequestAborted);
            return outcome switch
            {
                Outcome.Recorded => Results.LocalRedirect($"/bills/{bill}"),
                Outcome.Refused refused => Back(refused.Refusal),
                _ => Back(MeasureFileRefusals.NotReached),
            };

            IResult Back(Refusal refusal) => Results.LocalRedirect($"/bills/{bill}?problem={refusal.Code}");
        }).WithMetadata(new RequestSizeLimitAttribute(Uploads.MaxSent));

        app.MapGet("/bills/{bill}/files/{hash}", async (HttpContext http, string bill, string hash, LiveTopics topics, FileQueries files) =>
        {
            if (BillNumber.Of(new(bill)) is null)
                return Results.NotFound();
            var viewer = await http.Viewer();
            var seen = await topics.Read<BillSight, BillView, BillEvent>(new BillId(bill).Stream, viewer, http.RequestAborted);
            // Only what this measure names: rosters and others' texts are kept in the same place.
            return seen.View?.Files.Values.FirstOrDefault(file => file.Hash == hash) is { } named
                && await files.Find(named.Hash, http.RequestAborted) is { } content
                ? Results.File(content, Kinds.GetValueOrDefault(Path.GetExtension(named.Name)).Type ?? "application/octet-stream", named.Name) : Results.NotFound();
        });
    }
}
