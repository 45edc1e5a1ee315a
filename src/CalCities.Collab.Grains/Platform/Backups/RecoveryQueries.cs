using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Backups;

/// <summary>When PostgreSQL last archived a piece of its write-ahead log, and whether it has failed since.</summary>
public sealed record ArchiverState(TimeSpan? Age, bool IsFailing);

public sealed class RecoveryQueries(IHubDatabase database, AuditQueries audit)
{
    /// <summary>The latest backup that the hub made itself. Those made by hand are not copied.</summary>
    public async Task<AuditEntry?> LastOwnBackup() =>
        (await audit.Before(null, BackupSchedule.Actor, AuditActions.BackedUp, count: 1)).FirstOrDefault();

    public async Task<AuditEntry?> LastCopyAttempt() => (await audit.Before(null, BackupCopier.Actor, count: 1)).FirstOrDefault();

    public async Task<bool> IsBackupRequested() => await RecoveryMark.Requested.Read(database) is not null;

    /// <summary>When the latest backup that reached another machine was made.</summary>
    public Task<DateTimeOffset?> Copied() => TimeOf(RecoveryMark.Copied);

    /// <summary>The time that the hub was restored to; null once an admin has released its email.</summary>
    public Task<DateTimeOffset?> RestoredTo() => TimeOf(RecoveryMark.Restored);

    /// <inheritdoc cref="LegalHold.Since"/>
    public Task<DateTimeOffset?> LegalHoldSince() => new LegalHold(database).Since();

    /// <summary>The suspensions, withholdings and erasures that the restore to this time is known to have undone, oldest first.</summary>
    public async Task<IReadOnlyList<string>> Undone(DateTimeOffset restoredTo)
    {
        var entries = await audit.Before(null, action: AuditActions.UndoneByRestore);
        return [.. entries.Where(entry => entry.At > restoredTo).Select(entry => entry.Detail).Reverse().Distinct(StringComparer.Ordinal)];
    }

    /// <summary>Null on SQLite, and where PostgreSQL keeps no archive.</summary>
    public async Task<ArchiverState?> Archiver()
    {
        if (!database.IsPostgres)
            return null;
        var rows = await database.Read(connection => connection.QueryAsync<(TimeSpan? Age, bool? IsFailing)>(
            """
            select now() - last_archived_time, last_failed_time > coalesce(last_archived_time, '-infinity')
            from pg_stat_archiver where current_setting('archive_mode') <> 'off'
            """));
        return rows.Select(row => new ArchiverState(row.Age, row.IsFailing == true)).FirstOrDefault();
    }

    private async Task<DateTimeOffset?> TimeOf(RecoveryMark mark) =>
        await mark.Read(database) is { } time ? DateTimeOffset.FromUnixTimeMilliseconds(time) : null;
}
