namespace CalCities.Collab.Rosters;

/// <summary>Runs <see cref="OldUploads"/> when a host starts.</summary>
internal sealed class OldUploadsJob(OldUploads uploads, ILogger<OldUploadsJob> logger) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            if (await uploads.Delete(stoppingToken) is > 0 and var count)
                logger.LogInformation("Deleted {Count} uploaded spreadsheets that an earlier release had kept.", count);
        }
        catch (Exception failure) when (!stoppingToken.IsCancellationRequested)
        {
            logger.LogError(failure, "The spreadsheets that an earlier release kept could not be deleted. The next start tries again.");
        }
    }
}
