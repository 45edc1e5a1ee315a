using CalCities.Collab.Bills;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Extracts;

/// <summary>Brings in each zip that lies in the folder, the oldest first, and puts it away below "imported" or "refused", where the last one stays.</summary>
internal sealed class ExtractInbox(IServiceProvider services, IOptions<ExtractOptions> options, TimeProvider clock, ILogger<ExtractInbox> logger) : BackgroundService
{
    /// <summary>A file that has not changed between two looks is whole: copying shows in its length.</summary>
    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(3);

    private readonly Dictionary<string, (long, DateTime)> seen = new(StringComparer.Ordinal);
    private readonly HashSet<string> stuck = new(StringComparer.Ordinal);
    private bool hasWarnedOfFolder;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(LookEvery, clock);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                await Look(stoppingToken);
            }
            catch (Exception failure) when (!stoppingToken.IsCancellationRequested)
            {
                // Whatever stands against one look, the next may find gone: another import, a full disk, a database that restarts.
                logger.LogWarning(failure, "The extracts in {Folder} wait: {Reason}", options.Value.Folder, failure.Message);
            }
        }
    }

    /// <summary>Brings in what has not changed since the last look.</summary>
    internal async Task Look(CancellationToken cancel)
    {
        // Another host that brings one in now may have the same folder, and moves the file away when it has ended.
        var turns = services.GetRequiredService<IGrainFactory>().GetGrain<IImportGrain>(IImportGrain.Key);
        if (!TryMakeFolder() || (await turns.State()).Now is not null)
            return;
        var zips = new DirectoryInfo(options.Value.Folder!).EnumerateFiles("*.zip");
        foreach (var file in zips.Where(file => !stuck.Contains(file.Name)).OrderBy(file => file.LastWriteTimeUtc).ToArray())
        {
            var now = (file.Length, file.LastWriteTimeUtc);
            if (!seen.TryGetValue(file.Name, out var before) || before != now)
            {
                seen[file.Name] = now;
                continue;
            }

            try
            {
                var isExtract = (await BillImport.Of(services).Run(file.FullName, cancel: cancel)).NotAnExtract is null;
                if (!isExtract)
                {
                    file.Refresh();
                    if ((file.Length, file.LastWriteTimeUtc) != now)
                        continue;   // its copying had only stalled
                }

                seen.Remove(file.Name);
                PutAway(file, isExtract ? "imported" : "refused");
            }
            // What the hub can't do now holds for the next file too, and an older extract goes first. What else fails is this file's own.
            catch (Exception failure) when (failure is not (TimeoutException or OperationCanceledException))
            {
                logger.LogWarning(failure, "{File} can't be imported yet: {Reason}", file.Name, failure.Message);
            }
        }
    }

    /// <summary>A zip that is copied to a missing folder becomes a file of the folder's name.</summary>
    private bool TryMakeFolder()
    {
        try
        {
            Directory.CreateDirectory(options.Value.Folder!);
            hasWarnedOfFolder = false;
            return true;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            if (!hasWarnedOfFolder)
                logger.LogWarning("Extracts:Folder can't be made, so nothing is imported from it: {Reason}", failure.Message);
            hasWarnedOfFolder = true;
            return false;
        }
    }

    private void PutAway(FileInfo file, string where)
    {
        try
        {
            var folder = file.Directory!.CreateSubdirectory(where);
            foreach (var older in folder.EnumerateFiles("*.zip"))
                older.Delete();
            file.MoveTo(Path.Combine(folder.FullName, file.Name));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            stuck.Add(file.Name);
            logger.LogWarning(failure, "{File} was read and can't be moved: it is left alone until the hub starts again.", file.Name);
        }
    }
}
