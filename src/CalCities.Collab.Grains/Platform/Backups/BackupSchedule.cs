using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Log;
using Dapper;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Npgsql;

namespace CalCities.Collab.Backups;

/// <summary>
/// Makes the day's backup while the hub runs. The audit says whether it is made, to every host and after every restart; so one that
/// was missed is made as soon as a host looks.
/// </summary>
internal sealed class BackupSchedule(
    HubDatabaseSetting setting, IHubDatabase database, IAudit audit, AuditQueries entries, IOptions<BackupSettings> backups,
    TimeProvider clock, ILogger<BackupSchedule> logger) : BackgroundService
{
    /// <summary>Who acts, in the audit.</summary>
    public const string Actor = "schedule";

    /// <summary>After a failure: time to mount a disk or make room, without an entry every minute.</summary>
    public static readonly TimeSpan Pause = TimeSpan.FromHours(1);

    /// <summary>The PostgreSQL advisory lock of the host that backs up; the number means nothing else.</summary>
    private const long Turn = 0x43_43_42_61_63_6B_75_70;

    /// <summary>By so much the hosts' clocks may differ. An entry from a clock that was further ahead stops no backup.</summary>
    private static readonly TimeSpan MaxSkew = TimeSpan.FromHours(1);

    private static readonly TimeSpan LookEvery = TimeSpan.FromMinutes(1);

    private long? attempted;

    /// <summary>Whether the folder is known to take backups. A start may bring a new one, which is not left untried until night.</summary>
    private bool isFolderProven;

    private BackupFolder Folder => new(Path.GetFullPath(backups.Value.Folder));

    /// <summary>Makes the backup if it is due and no other host is at it.</summary>
    public async Task Look(CancellationToken cancel)
    {
        if ((attempted is { } since && clock.GetElapsedTime(since) < Pause) || !await IsDue())
            return;
        await using var cluster = setting.IsPostgres ? new NpgsqlConnection(Unpooled()) : null;
        if (cluster is not null && !await TakesTurn(cluster, cancel))
            return;

        attempted = clock.GetTimestamp();
        try
        {
            await BackUp(cancel);
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested) // Whatever it was, an admin must see it.
        {
            logger.LogError("The daily backup failed and is tried again in an hour: {Why}", failure.Message);
            await audit.Note(Actor, AuditActions.BackupFailed, failure.Message);
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!backups.Value.IsSet)
            return;
        using var timer = new PeriodicTimer(LookEvery, clock);
        do
        {
            try
            {
                await Look(stoppingToken);
            }
            catch (Exception failure) when (!stoppingToken.IsCancellationRequested) // The database is away: the next look tries again.
            {
                logger.LogWarning(failure, "The daily backup waits for the database.");
            }
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    private async Task BackUp(CancellationToken cancel)
    {
        var file = Folder.FileFor(clock.GetUtcNow());
        var made = await new DatabaseMaintenance(setting, clock).BackUpRunning(database, file, cancel);
        await audit.Note(Actor, AuditActions.BackedUp, $"{made.InWords} {file}");
        logger.LogInformation("The daily backup is in {File}.", file);
        (attempted, isFolderProven) = (null, true);
        Folder.Thin(file, backups.Value.Keep);
    }

    private async Task<bool> IsDue()
    {
        var now = clock.GetUtcNow();
        var last = await entries.Before(null, Actor, AuditActions.BackedUp, count: 1, until: now + MaxSkew);
        isFolderProven = isFolderProven || await WasLastAttemptGoodAndHere(now);
        return !isFolderProven || last.IsEmpty || last[0].At < backups.Value.LastDue(now);
    }

    private async Task<bool> WasLastAttemptGoodAndHere(DateTimeOffset now) =>
        await entries.Before(null, Actor, count: 1, until: now + MaxSkew) is [{ Action: AuditActions.BackedUp } last]
        && Folder.IsNamedIn(last.Detail);

    /// <summary>The lock ends with the connection. The host that had it before may have made the backup just now.</summary>
    private async Task<bool> TakesTurn(NpgsqlConnection cluster, CancellationToken cancel)
    {
        await cluster.OpenAsync(cancel);
        return await cluster.ExecuteScalarAsync<bool>("select pg_try_advisory_lock(@Turn)", new { Turn }) && await IsDue();
    }

    private string Unpooled() => new NpgsqlConnectionStringBuilder(setting.ConnectionString) { Pooling = false }.ConnectionString;
}
