using CalCities.Collab.Backups;
using CalCities.Collab.Design;

namespace CalCities.Collab.Admin;

/// <summary>What /admin says of backups, their copies and a restore. Pure.</summary>
internal static class RecoveryStatus
{
    public const string WhatToRepeat =
        "Everything after that time is undone. Repeat any later erasure of a file, withholding of a post, suspension of an account, "
        + "change of an email address, removal of a seat, duty or assistant, or legal hold.";

    public const string WhatElseWaits =
        "Until then the hub also leaves its mailbox alone, sends no notifications, and neither copies nor deletes backups. "
        + "If this is a rehearsal or a spare copy, don’t release it.";

    public const string KnownToRepeat = "A later backup shows that these were undone:";

    private const string CopyName = "Copy on another machine";

    /// <summary>A week of a committee's work is what one may lose; of a schedule, more than one day is a day left out.</summary>
    private static readonly TimeSpan OldBackup = TimeSpan.FromDays(7), OldDailyBackup = TimeSpan.FromHours(26);

    /// <summary>Hosts write to PostgreSQL every 30 seconds, so it has something to archive even when nobody is here.</summary>
    private static readonly TimeSpan OldArchive = TimeSpan.FromMinutes(10);

    public static StatusRow NoCopy { get; } = new(CopyName, Tone.Gold,
        "The hub knows of no copy. If this server is lost, its backups are lost with it.", "Set Backups:CopyProgram to have them copied.");

    public static StatusRow CopyWaits { get; } = new(CopyName, Tone.Gold, "No backup is copied until an admin releases email.");

    public static StatusRow OfRestore(DateTimeOffset to, IReadOnlyList<string> undone, int waiting) => new(
        "Restored from a backup", Tone.Red,
    [
        $"The hub was restored to {California.DateAndTime(to)}", WhatToRepeat, undone.Count == 0 ? null : KnownToRepeat, .. undone,
        "Tell members, so that they can redo what was lost.",
        $"Email is held until an admin releases it, except sign-in links. Waiting now: {Plural.Of(waiting, "email")}.",
        waiting == 0 ? null : "Some may have been sent before the restore.", WhatElseWaits,
    ]);

    public static StatusRow OfBackup(BackupSettings settings, AuditEntry? good, AuditEntry? failed, bool isRequested, DateTimeOffset now)
    {
        const string Name = "Last good backup";
        var last = good is null ? "None yet." : $"{California.DateAndTime(good.At)} · {good.Detail}";
        var tone = now - good?.At <= (settings.IsSet ? OldDailyBackup : OldBackup) ? Tone.Green : Tone.Gold;
        var underWay = isRequested ? "A new one is being made. Reload to see the result." : null;
        if (!settings.IsSet)
            return new(Name, tone, last, "Automatic backups are off.");
        if (failed is not null && failed.Id > (good?.Id ?? 0))
            return new(Name, Tone.Red, last, $"A backup failed on {California.DateAndTime(failed.At)}: {failed.Detail}", underWay);
        var days = Plural.Of(settings.Keep, "day");
        return new(Name, tone, last, $"Daily at {settings.At} Pacific time, and after meetings and elections. Kept for {days}.", underWay);
    }

    /// <param name="copied">When the latest backup that was copied was made.</param>
    /// <param name="made">When the hub made its latest backup.</param>
    /// <param name="attempt">The latest attempt to copy one.</param>
    public static StatusRow OfCopy(DateTimeOffset? copied, DateTimeOffset? made, AuditEntry? attempt, DateTimeOffset now)
    {
        var last = copied is { } at ? $"It has the backup of {California.DateAndTime(at)}" : "None yet.";
        if (attempt is { Action: AuditActions.CopyFailed })
        {
            return new(CopyName, Tone.Red, last, $"A copy failed on {California.DateAndTime(attempt.At)}: {attempt.Detail}",
                "The hub tries again every ten minutes. To try now, press Back up now.");
        }

        if (now - copied > OldDailyBackup)
            return new(CopyName, Tone.Red, last, "That is more than a day old. Press Back up now, then reload.");
        if (copied is null || made > copied)
            return new(CopyName, Tone.Gold, last, "The latest backup is still to be copied.");
        return new(CopyName, Tone.Green, last, "The latest backup is copied.");
    }

    public static StatusRow OfArchiver(ArchiverState state, DateTimeOffset now)
    {
        const string Name = "Continuous archive";
        var last = state.Age is { } age
            ? $"PostgreSQL last archived its changes on {California.DateAndTime(now - age)}"
            : "PostgreSQL has archived nothing yet.";
        if (state.IsFailing)
            return new(Name, Tone.Red, last, "Its last attempt failed, and its disk will fill up. Read PostgreSQL’s log.");
        if (state.Age is null || state.Age > OldArchive)
            return new(Name, Tone.Gold, last, "Read its log, and check its settings archive_command and archive_timeout.");
        return new(Name, Tone.Green, last);
    }
}
