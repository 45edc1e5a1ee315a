using System.Text.Json;
using CalCities.Collab.Backups;
using CalCities.Collab.StoredFiles;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Admin;

/// <summary>
/// Suspensions, withheld posts and erased files, which a restore must not undo unnoticed. A backup follows each, so the newest backup
/// has them all, and says what an older one lacks.
/// </summary>
internal static class LostChanges
{
    private static readonly BackupOccasion Suspension = new("member", typeof(MemberEvent.Suspended));
    private static readonly BackupOccasion Withholding = new("thread", typeof(ThreadEvent.TextWithheld));
    private static readonly BackupOccasion Erasure = new("thread", typeof(ThreadEvent.FileErased));
    private static readonly BackupOccasion UploadErasure = new(StoredFilesId.StreamType, typeof(StoredFileEvent.Erased));

    public static ImmutableArray<BackupOccasion> Occasions { get; } = [Suspension, Withholding, Erasure, UploadErasure];

    /// <summary>Finds those after this time in the folder's newest backup, and notes them in the audit. Returns a line for each.</summary>
    public static async Task<IReadOnlyList<string>> Note(
        DatabaseMaintenance restored, DateTimeOffset restoredTo, string folder, CancellationToken cancel)
    {
        var kinds = Occasions.Select(occasion => occasion.Kind).ToHashSet(StringComparer.Ordinal);
        List<string> lines = [];
        foreach (var change in await restored.BackedUpAfter(restoredTo, folder, kinds, cancel))
        {
            lines.Add($"{California.DateAndTime(change.Time)}: {await Describe(change, restored, cancel)}");
            await restored.NoteOfRestore(AuditActions.UndoneByRestore, lines[^1]);
        }

        return lines;
    }

    private static async Task<string> Describe(ArchivedEvent change, DatabaseMaintenance restored, CancellationToken cancel)
    {
        var key = change.Stream.Key;
        if (change.Kind == Suspension.Kind)
            return $"the account of {await restored.EmailOf(key, cancel) ?? key} was suspended.";
        if (change.Kind == Withholding.Kind)
            return $"the post at /threads/{key}#post-{Read<ThreadEvent.TextWithheld>(change).Post.Value} was withheld.";
        if (change.Kind == UploadErasure.Kind)
            return $"the file at {Read<StoredFileEvent.Erased>(change).File.Address()} was erased.";
        return $"a file of the post at /threads/{key}#post-{Read<ThreadEvent.FileErased>(change).Post.Value} was erased.";
    }

    private static T Read<T>(ArchivedEvent change) => JsonSerializer.Deserialize<T>(change.Body, Kinds.Json)!;
}
