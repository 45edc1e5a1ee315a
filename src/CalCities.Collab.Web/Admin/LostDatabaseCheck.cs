using CalCities.Collab.Backups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Records;
using CalCities.Collab.Security;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Admin;

/// <summary>
/// Keeps a hub whose database is gone from starting empty. It would offer a link for a first admin, and its own backups would push out
/// those of the lost hub.
/// </summary>
internal sealed class LostDatabaseCheck(
    IOptions<BackupSettings> backups, RecordQueries log, HubDatabaseSetting database, TimeProvider clock) : IHostedService
{
    /// <exception cref="StartRefusedException">The log is empty, and the folder has backups of one that wasn't.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (!backups.Value.IsSet || await log.Head(cancellationToken) > 0)
            return;
        var folder = Path.GetFullPath(backups.Value.Folder);
        var newest = await new DatabaseMaintenance(database, clock).NewestBackupWithEvents(folder, cancellationToken);
        // Another host of a new hub may have made it just now.
        if (newest is null || await log.Head(cancellationToken) > 0)
            return;
        throw new StartRefusedException($"The database ({database}) is empty, but there are backups of an earlier hub.\n"
            + $"To bring that hub back, run: collab restore {newest}\nTo start a new hub, first move the files out of {folder}.");
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
