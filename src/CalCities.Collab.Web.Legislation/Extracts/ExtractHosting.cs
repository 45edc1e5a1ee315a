using System.Globalization;
using System.Text;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel.Log;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Http.Resilience;
using Microsoft.Extensions.Options;
using Polly;

namespace CalCities.Collab.Extracts;

/// <summary>
/// Settings "Extracts". Folder: its zips are imported automatically (by default beside SQLite's file, else data/extracts).
/// Address: the zip to download whenever it changes ({day} becomes Mon, Tue …). At: when a day's file is due, in Sacramento.
/// </summary>
public sealed class ExtractOptions
{
    public string? Folder { get; set; }
    public string? Address { get; set; }
    public string At { get; set; } = "21:45";

    public TimeOnly? Time => TimeOnly.TryParseExact(At, "HH:mm", CultureInfo.InvariantCulture, DateTimeStyles.None, out var time) ? time : null;

    public bool IsAddressed => Uri.TryCreate(Address, UriKind.Absolute, out var uri) && uri.Scheme is "https" or "http";

    /// <summary>Where none is set.</summary>
    public static string FolderFor(HubDatabaseSetting database) =>
        Path.Combine(Path.GetDirectoryName(database.File) ?? "data", "extracts");
}

/// <summary>How extracts come in while the hub runs: dropped into a folder, uploaded by an admin, or downloaded each day. All of them lie in the folder first.</summary>
internal static class ExtractHosting
{
    /// <summary>A night's snapshot has some 1 GB, the whole session with the codes 1.1 GB.</summary>
    public const long MaxUpload = 4L * 1024 * 1024 * 1024;

    /// <summary>A form's token has some 200 letters.</summary>
    private const int MaxToken = 4 * 1024;

    public static void AddExtracts(this WebApplicationBuilder builder)
    {
        builder.Services.AddOptions<ExtractOptions>().BindConfiguration("Extracts")
            .Validate(options => options.Time is not null, "Extracts:At is a time such as 21:45.")
            .Validate(options => options.Address is null or "" || options.IsAddressed, "Extracts:Address is the address of a zip, beginning with https:// or http://.")
            .PostConfigure<HubDatabaseSetting>((options, database) =>
                options.Folder ??= Path.GetFullPath(ExtractOptions.FolderFor(database)))
            .ValidateOnStart();
        // Some public servers refuse a client that doesn't say what it is.
        builder.Services.ConfigureHttpClientDefaults(all =>
            all.ConfigureHttpClient(client => client.DefaultRequestHeaders.UserAgent.ParseAdd("CalCities-Collab")));
        builder.Services.AddHttpClient<ExtractDownload>(client => client.Timeout = Timeout.InfiniteTimeSpan)
            .SetHandlerLifetime(Timeout.InfiniteTimeSpan)   // its one client lives as long as the host; a timer would outlive both
            .AddResilienceHandler("extract", pipeline => pipeline
                .AddRetry(new HttpRetryStrategyOptions { MaxRetryAttempts = 5, Delay = TimeSpan.FromSeconds(2), BackoffType = DelayBackoffType.Exponential, UseJitter = true })
                .AddTimeout(TimeSpan.FromSeconds(60)));
        builder.Services.AddHostedService<ExtractInbox>();
        builder.Services.AddHostedService<ExtractSchedule>();
        builder.Services.AddSingleton<SessionEnds>().AddSingleton<DeadlineChecks>().AddHostedService<SessionEndSchedule>();
    }

    public static void MapExtracts(this WebApplication app) =>
        app.MapPost("/admin/imports/upload", Upload).WithMetadata(new RequestSizeLimitAttribute(MaxUpload));

    /// <summary>
    /// Writes the file to its place as it comes. The framework would write the whole form to the disk first, to look for the page's token and to hand the
    /// file over, so this form is read here: it begins with the token.
    /// </summary>
    private static async Task<IResult> Upload(HttpContext http, IAntiforgery antiforgery, IOptions<AntiforgeryOptions> tokens, IOptions<ExtractOptions> options, TimeProvider clock, CancellationToken cancel)
    {
        if (http.Request.GetMultipartBoundary() is not { Length: > 0 } boundary)
            return Back(UploadRefusals.NoFile);
        var form = new MultipartReader(boundary, http.Request.Body);
        var token = new byte[MaxToken];
        var length = await form.ReadNextSectionAsync(cancel) is { } first ? await first.Body.ReadAtLeastAsync(token, MaxToken, throwOnEndOfStream: false, cancel) : 0;
        http.Request.Headers[tokens.Value.HeaderName!] = Encoding.ASCII.GetString(token, 0, length);
        var isOurs = await antiforgery.IsRequestValidAsync(http);
        if (await form.ReadNextSectionAsync(cancel) is not { Body: var file })
            return Back(UploadRefusals.NoFile);

        var name = Path.Combine(options.Value.Folder!, string.Create(CultureInfo.InvariantCulture, $"upload-{clock.GetUtcNow():yyyyMMdd-HHmmss}-{Guid.NewGuid():N}"));
        var refusal = isOurs ? await Write(file, name, cancel) : UploadRefusals.TooLate;
        // A browser hears the answer only when it has sent everything.
        await file.CopyToAsync(Stream.Null, cancel);
        return refusal is null ? Results.LocalRedirect("/admin/imports?done=here") : Back(refusal);
    }

    private static async Task<Refusal?> Write(Stream file, string name, CancellationToken cancel)
    {
        var start = new byte[4];
        var read = await file.ReadAtLeastAsync(start, start.Length, throwOnEndOfStream: false, cancel);
        if (read == 0)
            return UploadRefusals.NoFile;
        if (!start.AsSpan().SequenceEqual("PK\u0003\u0004"u8))
            return UploadRefusals.NotAZip;
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(name)!);
            await using (var disk = File.Create($"{name}.part"))
            {
                await disk.WriteAsync(start, cancel);
                await file.CopyToAsync(disk, cancel);
            }

            File.Move($"{name}.part", $"{name}.zip");
            return null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return UploadRefusals.NotWritten;
        }
        finally
        {
            if (File.Exists($"{name}.part"))
                File.Delete($"{name}.part");
        }
    }

    private static IResult Back(Refusal refusal) => Results.LocalRedirect($"/admin/imports?problem={refusal.Code}");
}
