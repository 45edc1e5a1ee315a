using System.Diagnostics;
using CalCities.Collab.Kernel.Log;
using Dapper;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Backups;

/// <summary>Runs the operator's copy program on the hub's latest backup. A slow copy holds up no backup.</summary>
internal sealed class BackupCopier(
    HubDatabaseSetting setting, IHubDatabase database, IAudit audit, RecoveryQueries recovery, IOptions<BackupSettings> backups,
    TimeProvider clock, ILogger<BackupCopier> logger) : PeriodicJob(TimeSpan.FromSeconds(5), clock, logger)
{
    /// <summary>Who acts, in the audit.</summary>
    public const string Actor = "copy";

    /// <summary>After a failure: about as long as the other machine takes to restart. A newer backup doesn't wait for it.</summary>
    public static readonly TimeSpan Pause = TimeSpan.FromMinutes(10);

    /// <summary>Enough for several gigabytes on a slow line.</summary>
    public static readonly TimeSpan TimeLimit = TimeSpan.FromHours(2);

    private (long Timestamp, string File)? failed;

    public async Task Look(CancellationToken cancel)
    {
        // A restored hub may be a rehearsal, whose backup must not become the real hub's latest copy.
        if (!backups.Value.Copies || await RecoveryMark.Restored.IsSet(database))
            return;
        if (await Waiting() is not null)
            await ClusterLock.RunAlone(setting, "copy", () => TryCopy(cancel), cancel);
    }

    protected override Task RunOnce(CancellationToken cancel) => Look(cancel);

    /// <summary>The latest backup, if this host has it and it is still to be copied.</summary>
    private async Task<(string File, long Made)?> Waiting()
    {
        if (await recovery.LastOwnBackup() is not { } backup)
            return null;
        var file = new BackupFolder(Path.GetFullPath(backups.Value.Folder)).FileNamedIn(backup.Detail);
        if (!File.Exists(file) || (failed is { } last && last.File == file && Clock.GetElapsedTime(last.Timestamp) < Pause))
            return null;
        var made = backup.At.ToUnixTimeMilliseconds();
        return await RecoveryMark.Copied.Read(database) == made || await IsUnused() ? null : (file, made);
    }

    /// <summary>A new server that is started before its restore must not make its empty database the latest copy.</summary>
    private Task<bool> IsUnused() =>
        database.Read(connection => connection.ExecuteScalarAsync<bool>("select not exists (select 1 from members_list)"));

    private async Task TryCopy(CancellationToken cancel)
    {
        if (await Waiting() is not var (file, made))
            return;
        try
        {
            await RunProgram(file, cancel);
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested) // Whatever it was, an admin must see it.
        {
            failed = (Clock.GetTimestamp(), file);
            logger.LogError("A backup could not be copied, and is tried again in ten minutes: {Why}", failure.Message);
            await audit.Note(Actor, AuditActions.CopyFailed, failure.Message);
            return;
        }

        await audit.Note(Actor, AuditActions.Copied, file);
        await RecoveryMark.Copied.Set(database, made);
    }

    private async Task RunProgram(string file, CancellationToken cancel)
    {
        var name = backups.Value.CopyProgram.Trim();
        var start = new ProcessStartInfo(name, [file]) { UseShellExecute = false, RedirectStandardError = true };
        using var program = Process.Start(start)!;
        try
        {
            var errors = program.StandardError.ReadToEndAsync(cancel);
            await Task.WhenAll(errors, program.WaitForExitAsync(cancel)).WaitAsync(TimeLimit, Clock, cancel);
            if (program.ExitCode != 0)
                throw new IOException(FormattableString.Invariant($"{name} exited with {program.ExitCode}. {await errors}").Trim());
        }
        finally
        {
            program.Kill(entireProcessTree: true);
        }
    }
}
