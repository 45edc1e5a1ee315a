using Dapper;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace CalCities.Collab.Kernel.Log;

/// <summary>
/// Whether the database's disk takes more. SQLite's is measured every second. PostgreSQL's is on another machine: it is tried out
/// after a command has failed, and then every second until it has room.
/// </summary>
public sealed class DiskRoom : BackgroundService, IHealthCheck
{
    /// <summary>Its name among the health checks.</summary>
    public const string Check = "disk";

    /// <summary>SQLITE_FULL, and SQLITE_IOERR_SHMSIZE: the write-ahead log's index can't grow.</summary>
    private const int SqliteFull = 13, SqliteIndexFull = 4874;

    /// <summary>ENOSPC, ERROR_DISK_FULL.</summary>
    private const int UnixFull = 28, WindowsFull = unchecked((int)0x80070070);

    /// <summary>A megabyte that goes with the transaction, and past PostgreSQL's own log.</summary>
    private const string Trial =
        "create unlogged table room_trial as select repeat('x', 1000) from generate_series(1, 1000); drop table room_trial";

    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(1);

    private readonly HubDatabaseSetting setting;
    private readonly IHubDatabase database;
    private readonly ILogger<DiskRoom> logger;
    private volatile bool isFull;
    private volatile bool isDoubted;

    internal DiskRoom(HubDatabaseSetting setting, IHubDatabase database, ILogger<DiskRoom> logger) =>
        (this.setting, this.database, this.logger) = (setting, database, logger);

    public bool IsFull => isFull;

    /// <summary>
    /// With fewer bytes free the disk counts as full, so that what is under way can end: each file's write-ahead log grows to 4 MB.
    /// It has room again at twice as many.
    /// </summary>
    internal long Reserve { get; set; } = 16L << 20;

    /// <summary>Free and all bytes of SQLite's disk; null on PostgreSQL, and where the system doesn't say.</summary>
    public (long Free, long Size)? Measure() => Path.GetDirectoryName(setting.File) is { } folder ? Measure(folder) : null;

    /// <summary>The same for the disk of any folder.</summary>
    internal static (long Free, long Size)? Measure(string folder)
    {
        try
        {
            var drive = new DriveInfo(folder);
            return drive.TotalSize > 0 ? (drive.AvailableFreeSpace, drive.TotalSize) : null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return null;
        }
    }

    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(isFull
            ? HealthCheckResult.Unhealthy("The database's disk is full.", new IOException("No space is left.", UnixFull))
            : HealthCheckResult.Healthy());

    /// <summary>Whether something failed because the database's disk is full, and not another disk or for another reason.</summary>
    public bool Explains(Exception failure) => IsCauseOf(failure) && (isFull || failure.GetBaseException() is not IOException);

    /// <summary>Something wasn't written, and nobody knows why.</summary>
    internal void RecheckSoon() => isDoubted = true;

    /// <summary>Whether a failure, or one that led to it, is that of a full disk.</summary>
    internal static bool IsCauseOf(Exception? failure) => failure switch
    {
        null => false,
        SqliteException { SqliteErrorCode: SqliteFull } or SqliteException { SqliteExtendedErrorCode: SqliteIndexFull } => true,
        PostgresException { SqlState: PostgresErrorCodes.DiskFull } => true,
        IOException { HResult: UnixFull or WindowsFull } => true,
        _ => IsCauseOf(failure.InnerException),
    };

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(LookEvery);
        do
        {
            var isFullNow = setting.IsPostgres ? await FailsTrial(stoppingToken) : Measure()?.Free < (isFull ? 2 * Reserve : Reserve);
            if (isFullNow && !isFull)
                logger.LogError("The disk of the database ({Database}) is full. Nothing is recorded until you free up space.", setting);
            if (!isFullNow && isFull)
                logger.LogInformation("The disk of the database has room again.");
            isFull = isFullNow;
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    private async Task<bool> FailsTrial(CancellationToken cancel)
    {
        if (!isFull && !isDoubted)
            return false;
        isDoubted = false;
        try
        {
            await database.Write((connection, transaction) => connection.ExecuteAsync(Trial, transaction: transaction), cancel);
            return false;
        }
        catch (Exception failure) // A database that is away is another check's to tell.
        {
            return IsCauseOf(failure);
        }
    }
}
