using CalCities.Collab.Bills;

namespace CalCities.Collab.Extracts;

/// <summary>Ends a session's bills when its last day has passed, whether or not an extract comes.</summary>
internal sealed class SessionEndSchedule(SessionEnds ends, IGrainFactory grains, TimeProvider clock, ILogger<SessionEndSchedule> logger)
    : BackgroundService
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMinutes(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(LookEvery, clock);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                // An import does this itself when it has told all bills.
                if ((await grains.GetGrain<IImportGrain>(IImportGrain.Key).State()).Now is null)
                    await ends.Record(stoppingToken);
            }
            catch (Exception failure) when (!stoppingToken.IsCancellationRequested)
            {
                logger.LogWarning(failure, "The end of the session can't be recorded now: {Reason}", failure.Message);
            }
        }
    }
}
