using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Backups;

/// <summary>What an admin does about backups, a restore and a legal hold. The caller checks the right.</summary>
public sealed class RecoveryActions(IHubDatabase database, IAudit audit, TimeProvider clock)
{
    /// <summary>Actions in the audit.</summary>
    public const string HoldPlaced = "legal-hold-placed", HoldLifted = "legal-hold-lifted";

    public async Task RequestBackup(MemberId admin)
    {
        await RecoveryMark.Requested.Set(database, clock.GetUtcNow().ToUnixTimeMilliseconds());
        await audit.Note(admin.Value, AuditActions.BackupRequested, "");
    }

    /// <summary>False if email was not held.</summary>
    /// <param name="discard">Runs while email is still held, and returns how many emails it discarded.</param>
    public async Task<bool> ReleaseEmail(MemberId admin, Func<Task<int>> discard)
    {
        if (await RecoveryMark.Restored.Read(database) is not { } restored)
            return false;
        var discarded = await discard();
        await RecoveryMark.Restored.Clear(database, restored);
        var moment = California.DateAndTime(DateTimeOffset.FromUnixTimeMilliseconds(restored));
        await audit.Note(admin.Value, AuditActions.EmailReleased, $"{Plural.Of(discarded, "email")} discarded after a restore to {moment}");
        return true;
    }

    public async Task PlaceLegalHold(MemberId admin)
    {
        var isNew = await new LegalHold(database).Place(clock.GetUtcNow());
        if (!isNew)
            return;
        await audit.Note(admin.Value, HoldPlaced, "");
        // This backup keeps today's drafts and private notes, and brings the hold along to a restored hub.
        await RecoveryMark.Requested.Set(database, clock.GetUtcNow().ToUnixTimeMilliseconds());
    }

    /// <summary>False if the hold that was placed at this time is no longer the one that is on.</summary>
    public async Task<bool> LiftLegalHold(MemberId admin, DateTimeOffset since)
    {
        var wasOn = await new LegalHold(database).Lift(since);
        if (wasOn)
            await audit.Note(admin.Value, HoldLifted, $"It was placed on {California.DateAndTime(since)}");
        return wasOn;
    }
}
