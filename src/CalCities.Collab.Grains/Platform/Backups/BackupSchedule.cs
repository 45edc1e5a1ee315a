using CalCities.Collab.Kernel.Log;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Backups;

/// <summary>
/// Makes a backup each day, after each <see cref="BackupOccasion"/>, and when an admin asks. The database says what is due, to every
/// host and after every restart; so one that was missed is made as soon as a host looks.
/// </summary>
internal sealed class BackupSchedule(
    HubDatabaseSetting setting, IHubDatabase database, IAudit audit, AuditQueries entries, BackupOccasions occasions,
    IOptions<BackupSettings> backups, TimeProvider clock, ILogger<BackupSchedule> logger, BeforeBackup? prepare = null,
    LedgerHead? ledgerHead = null) : PeriodicJob(TimeSpan.FromSeconds(5), clock, logger)
{
    /// <summary>Who acts, in the audit.</summary>
    public const string Actor = "schedule";

    /// <summary>After a failure: time to mount a disk or make room. A new request or occasion doesn't wait for it.</summary>
    public static readonly TimeSpan Pause = TimeSpan.FromHours(1);

    /// <summary>By so much the hosts' clocks may differ. An entry from a clock that was further ahead stops no backup.</summary>
    private static readonly TimeSpan MaxSkew = TimeSpan.FromHours(1);

    private (long Timestamp, long? Occasion)? failed;

    /// <summary>Whether the folder is known to take backups. A start may bring a new one, which is not left untried until night.</summary>
    private bool isFolderProven;

    internal ArchiveLimits Limits { get; init; } = ArchiveLimits.Default;

    private BackupFolder Folder => new(Path.GetFullPath(backups.Value.Folder));

    /// <summary>Makes a backup if one is due and no other host is at it.</summary>
    public async Task Look(CancellationToken cancel)
    {
        if (backups.Value.IsSet && await WhatIsDue() is not null)
            await ClusterLock.RunAlone(setting, "backup", () => TryBackup(cancel), cancel);
    }

    protected override Task RunOnce(CancellationToken cancel) => Look(cancel);

    private async Task TryBackup(CancellationToken cancel)
    {
        // The host that had the lock before may have made it just now.
        if (await WhatIsDue() is not { } due)
            return;
        try
        {
            await BackUp(due.IsDaily, cancel);
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested) // Whatever it was, an admin must see it.
        {
            failed = (Clock.GetTimestamp(), due.Occasion);
            logger.LogError("A backup failed and is tried again in an hour: {Why}", failure.Message);
            await audit.Note(Actor, AuditActions.BackupFailed, failure.Message);
        }

        if (due.Request is { } request)
            await RecoveryMark.Requested.Clear(database, request);
    }

    private async Task BackUp(bool isDaily, CancellationToken cancel)
    {
        if (prepare is not null)
            await Attempt(nameof(BeforeBackup), prepare.Invoke, cancel);
        var file = Folder.FileFor(Clock.GetUtcNow(), isDaily);
        // Read first, so that the backup contains it.
        var head = ledgerHead?.Invoke();
        var made = await Write(file, cancel);
        if (head is not null)
            await SavedHeads.Save(file, head, cancel);
        await audit.Note(Actor, AuditActions.BackedUp, $"{made.InWords} {file}");
        await RecoveryMark.BackedUp.Set(database, made.Events);
        logger.LogInformation("A new backup is in {File}.", file);
        (failed, isFolderProven) = (null, true);
        if (!await new LegalHold(database).KeepsBackups())
            Folder.Thin(file, backups.Value.Keep);
    }

    /// <summary>Only a lack of room deletes old backups before there is a new one. After any other failure they may be needed.</summary>
    private async Task<ArchiveCarried> Write(string file, CancellationToken cancel)
    {
        var maintenance = new DatabaseMaintenance(setting, Clock, Limits);
        try
        {
            return await maintenance.WriteAndReadBack(file, cancel);
        }
        catch (Exception failure) when (BackupRoom.WasLacking(failure))
        {
            if (await new LegalHold(database).KeepsBackups())
                throw;
            var last = await entries.Before(null, Actor, AuditActions.BackedUp, count: 1);
            var lastGood = last.IsEmpty ? null : Folder.FileNamedIn(last[0].Detail);
            var hasMadeRoom = Folder.DeleteExpired(Clock.GetUtcNow(), backups.Value.Keep, lastGood);
            if (!hasMadeRoom)
                throw;
            return await maintenance.WriteAndReadBack(file, cancel);
        }
    }

    private async Task<Due?> WhatIsDue()
    {
        var (request, backedUp) = (await RecoveryMark.Requested.Read(database), await RecoveryMark.BackedUp.Read(database));
        var occasion = backedUp is { } position ? await occasions.LatestAfter(position) : null;
        if (request is null && failed is { } last && last.Occasion == occasion && Clock.GetElapsedTime(last.Timestamp) < Pause)
            return null;
        var isDaily = backedUp is null || await IsDailyDue();
        return isDaily || request is not null || occasion is not null || failed is not null ? new(isDaily, request, occasion) : null;
    }

    private async Task<bool> IsDailyDue()
    {
        var now = Clock.GetUtcNow();
        var last = await entries.Before(null, Actor, AuditActions.BackedUp, count: 1, until: now + MaxSkew);
        isFolderProven = isFolderProven || await WasLastAttemptGoodAndHere(now);
        return !isFolderProven || last.IsEmpty || last[0].At < backups.Value.LastDue(now);
    }

    private async Task<bool> WasLastAttemptGoodAndHere(DateTimeOffset now) =>
        await entries.Before(null, Actor, count: 1, until: now + MaxSkew) is [{ Action: AuditActions.BackedUp } last]
        && Folder.FileNamedIn(last.Detail) is not null;

    private sealed record Due(bool IsDaily, long? Request, long? Occasion);
}
