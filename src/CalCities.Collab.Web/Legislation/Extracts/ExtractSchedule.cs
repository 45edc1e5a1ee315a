using System.Globalization;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Extracts;

/// <summary>
/// Downloads the day's extract into the folder from which it is brought in, once a day and cluster. Until it has come it is asked for every hour, also after
/// midnight: the next day's takes its place.
/// </summary>
internal sealed class ExtractSchedule(IGrainFactory grains, ExtractDownload download, IOptions<ExtractOptions> options, TimeProvider clock, ILogger<ExtractSchedule> logger) : BackgroundService
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMinutes(1);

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

    /// <summary>Fetches what is due; gives the file that is new.</summary>
    internal async Task<string?> Look(CancellationToken cancel)
    {
        var now = clock.GetUtcNow();
        var due = California.Day(now).AddDays(California.TimeOf(now) < options.Value.Time ? -1 : 0);
        var day = due.ToString("o", CultureInfo.InvariantCulture);
        var turns = grains.GetGrain<IImportGrain>(IImportGrain.Key);
        if (!await turns.Claim(day))
            return null;
        var address = new Uri(options.Value.Address!.Replace("{day}", due.ToString("ddd", CultureInfo.InvariantCulture), StringComparison.Ordinal));
        try
        {
            var file = await download.Fetch(address, options.Value.Folder!, cancel);
            // The server may still have the file of the day before, or of the same weekday a week ago.
            if (file is not null && California.Day(new DateTimeOffset(File.GetLastWriteTimeUtc(file))) >= due)
                await turns.Fetched(day);
            return file;
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested)
        {
            await turns.End("", new ImportEnded(address.ToString(), clock.GetUtcNow(),
                new ImportResult(0, 0, 0, 0, 0, 0, 0, [], $"It could not be downloaded ({failure.Message}). The hub tries again in an hour and resumes where it stopped.")));
            throw;
        }
    }
}
