using CalCities.Collab.Backups;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Admin;

/// <summary>The rows and buttons for backups, their copies and a restore.</summary>
public sealed partial class AdminPage
{
    [Inject] private IOptions<BackupSettings> Backups { get; set; } = default!;
    [Inject] private RecoveryQueries Recovery { get; set; } = default!;
    [Inject] private RecoveryActions Actions { get; set; } = default!;

    private async IAsyncEnumerable<StatusRow> RecoveryRows()
    {
        if (await Recovery.RestoredTo() is { } restored)
        {
            var form = new ReleaseInput(Now.ToUnixTimeMilliseconds(), Discards: false);
            yield return RecoveryStatus.OfRestore(restored, await Recovery.Undone(restored), await Outbox.Waiting()) with { Form = form };
        }

        if (!all)
            yield break;
        var (settings, good, failed) = (Backups.Value, await Last(AuditActions.BackedUp), await Last(AuditActions.BackupFailed));
        var backup = RecoveryStatus.OfBackup(settings, good, failed, await Recovery.IsBackupRequested(), Now);
        yield return backup with { Form = settings.IsSet ? new BackupInput() : null };

        var (archiver, copied) = (await Recovery.Archiver(), await Recovery.Copied());
        if (archiver is not null)
            yield return RecoveryStatus.OfArchiver(archiver, Now);
        if (settings.Copies && await Recovery.RestoredTo() is not null)
            yield return RecoveryStatus.CopyWaits;
        else if (settings.Copies)
            yield return RecoveryStatus.OfCopy(copied, (await Recovery.LastOwnBackup())?.At, await Recovery.LastCopyAttempt(), Now);
        else if (archiver is null && settings.IsSet)
            yield return RecoveryStatus.NoCopy;
    }

    private async Task BackUp(BackupInput _)
    {
        if (await IsDenied("Back up now"))
            return;
        await Actions.RequestBackup(Viewer!.Member);
        Navigation.NavigateTo("/admin?done=backup");
    }

    private async Task Release(ReleaseInput input)
    {
        if (await IsDenied("Release email"))
            return;
        var shown = DateTimeOffset.FromUnixTimeMilliseconds(Math.Clamp(input.Shown, 0, Now.ToUnixTimeMilliseconds()));
        var wasHeld = await Actions.ReleaseEmail(
            Viewer!.Member, async () => input.Discards ? await Outbox.Discard(shown, "An admin discarded it after a restore.") : 0);
        Navigation.NavigateTo(wasHeld ? "/admin?done=released" : "/admin?done=released-before");
    }

    private sealed record BackupInput;

    /// <param name="Shown">When the page counted the emails, in milliseconds since 1970. Later ones aren't discarded.</param>
    private sealed record ReleaseInput(long Shown, bool Discards);
}
