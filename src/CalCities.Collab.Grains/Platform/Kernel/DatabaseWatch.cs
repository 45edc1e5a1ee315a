using CalCities.Collab.Kernel.Log;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace CalCities.Collab.Kernel;

/// <summary>Asks PostgreSQL each second and tells when it goes and comes. On the seat's connection: a busy pool is no outage.</summary>
internal sealed class DatabaseWatch(
    SiloSeat seat, Outage outage, StateSource pool, OutageLogs sparing, LoggerFactory logs, TimeProvider clock) : BackgroundService
{
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(1);

    private readonly ILogger logger = logs.CreateLogger<DatabaseWatch>();
    private long since;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Every, clock);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            var broken = sparing.TakeBroken();
            // One failure may be the connection's, or that of a host that was frozen; the second is the server's.
            var failure = await Ask(stoppingToken) is null ? null : await Ask(stoppingToken);
            if (failure is not null && !outage.IsOn)
                Begin(failure);
            else if (failure is null && outage.IsOn)
                End();
            else if (failure is null && broken is not null)
                logger.LogWarning("A connection to PostgreSQL broke ({Reason}), but the server answers.", broken.Message);
        }
    }

    private async Task<Exception?> Ask(CancellationToken cancel)
    {
        try
        {
            await seat.Hold(cancel);
            return null;
        }
        catch (Exception failure) // Whatever it is, the hub can't record.
        {
            cancel.ThrowIfCancellationRequested();
            return failure;
        }
    }

    private void Begin(Exception failure)
    {
        since = clock.GetTimestamp();
        outage.Turn(on: true);
        logger.LogWarning("PostgreSQL is away ({Reason}). The hub waits, and logs no warnings or errors meanwhile.", failure.Message);
    }

    private void End()
    {
        // Each connection from before would fail once.
        ((NpgsqlDataSource)pool.Connections).Clear();
        logger.LogInformation("PostgreSQL is back after {Seconds:N0} seconds; {Count} warnings and errors were left out.",
            clock.GetElapsedTime(since).TotalSeconds, sparing.End());
        outage.Turn(on: false);
    }
}
