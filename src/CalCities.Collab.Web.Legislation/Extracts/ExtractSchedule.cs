using System.Globalization;
using System.Net;
using CalCities.Collab.Bills;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Extracts;

/// <summary>
/// Asks the server once an hour and cluster whether the extract has changed, and downloads it into the import folder if so.
/// A day's file is due from Extracts:At until the next day's is, and may change more than once.
/// </summary>
internal sealed class ExtractSchedule(IGrainFactory grains, ExtractDownload download, IOptions<ExtractOptions> options, TimeProvider clock, ILogger<ExtractSchedule> logger) : BackgroundService
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMinutes(1);

    private IImportGrain Imports => grains.GetGrain<IImportGrain>(IImportGrain.Key);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!options.Value.IsAddressed)
            return;
        using var timer = new PeriodicTimer(LookEvery, clock);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                await Look(stoppingToken);
            }
            catch (Exception failure) when (!stoppingToken.IsCancellationRequested)
            {
                logger.LogWarning(failure, "The day's extract can't be fetched now: {Reason}", failure.Message);
            }
        }
    }

    /// <summary>Makes this hour's check unless a host already has. Returns the newest file that it downloaded, or null.</summary>
    internal async Task<string?> Look(CancellationToken cancel)
    {
        var now = clock.GetUtcNow();
        var (today, time, dueAt) = (California.Day(now), California.TimeOf(now), options.Value.Time!.Value);
        var due = time < dueAt ? today.AddDays(-1) : today;
        var day = due.ToString("o", CultureInfo.InvariantCulture);
        if (!await Imports.Claim(day, (time - dueAt).Hours))
            return null;
        var file = await Fetch(AddressOf(due), null, cancel);
        // A server that sends neither an ETag nor a date would send the whole file every hour.
        if (file is not null && !ExtractDownload.HasMark(new FileInfo(file)))
            await Imports.Fetched(day);
        if (AddressOf(today) == AddressOf(due))
            return file;
        // Today's address has either a morning build or last week's file.
        return await Fetch(AddressOf(today), California.At(today, TimeOnly.MinValue), cancel) ?? file;
    }

    private Uri AddressOf(DateOnly day) =>
        new(options.Value.Address!.Replace("{day}", day.ToString("ddd", CultureInfo.InvariantCulture), StringComparison.Ordinal));

    private async Task<string?> Fetch(Uri address, DateTimeOffset? changedAfter, CancellationToken cancel)
    {
        try
        {
            return await download.Fetch(address, options.Value.Folder!, changedAfter, cancel);
        }
        catch (HttpRequestException failure) when (changedAfter is not null && failure.StatusCode == HttpStatusCode.NotFound)
        {
            return null;   // it isn't due yet
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested)
        {
            await Imports.End("", new ImportEnded(address.ToString(), clock.GetUtcNow(),
                new ImportResult(0, 0, 0, 0, 0, 0, 0, [], $"It could not be downloaded ({failure.Message}). The hub tries again in an hour and resumes where it stopped.")));
            throw;
        }
    }
}
