using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.Json;
using CalCities.Collab.Backups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Ledger;
using CalCities.Collab.Settings;

namespace CalCities.Collab.Admin;

/// <summary>The program's commands "verify", "backup", "restore" and "finish-restore": no host, only the database.</summary>
internal static class KeepingCommands
{
    /// <param name="headFile">Holds a head of the ledger to compare with; null for those beside the backups.</param>
    public static Task<int> Verify(HostApplicationBuilder builder, string? headFile) =>
        Run(builder, "Nothing was changed.", (keeper, cancel) => Verify(keeper, headFile, BackupsOf(builder), cancel));

    public static Task<int> BackUp(HostApplicationBuilder builder, string file) => Run(builder, "No archive was made.", async (keeper, cancel) =>
    {
        var made = await keeper.BackUp(file, cancel);
        Say($"{file} holds all of the hub: {made.Events:N0} events, drafts and read marks, and the keys that sign people in. Keep it where nobody else can read it.");
        Tell(new { events = made.Events, rows = made.Rows, bytes = made.Bytes, seconds = made.Seconds });
        return 0;
    });

    public static Task<int> Restore(HostApplicationBuilder builder, string file, bool endsSessions) =>
        Run(builder, "Nothing was restored.", async (keeper, cancel) =>
        {
            var restored = await keeper.Restore(file, cancel);
            await SayRestored(keeper, restored.Made, BackupsOf(builder));
            Tell(new { events = restored.Events, rows = restored.Rows, bytes = restored.Bytes, seconds = restored.Seconds });
            return 0;
        }, endsSessions);

    public static Task<int> FinishRestore(HostApplicationBuilder builder, bool endsSessions) =>
        Run(builder, "Nothing was changed.", async (keeper, cancel) =>
        {
            var restored = await keeper.FinishRestore(cancel);
            await SayRestored(keeper, restored.NewestEvent!.Value, BackupsOf(builder));
            Tell(new { events = restored.Events });
            return 0;
        }, endsSessions);

    /// <summary>A command line may lack the setting that says the hub is real, so a folder of backups that exists always counts.</summary>
    private static string? BackupsOf(HostApplicationBuilder builder)
    {
        var folder = BackupSettings.FolderIn(builder.Configuration, isDemonstration: false);
        return Demonstration.Asked(builder.Configuration) && !Directory.Exists(folder) ? null : folder;
    }

    private static async Task SayRestored(DatabaseMaintenance keeper, DateTimeOffset to, string? backups)
    {
        Say($"The hub is restored to how it was on {to:yyyy-MM-dd} at {to:HH:mm:ss} UTC ({California.DateAndTime(to)} Pacific).");
        Say($"{RecoveryStatus.WhatToRepeat}");
        if (backups is not null)
            await CompareWithLaterBackups(keeper, to, backups);
        Say($"Email is held, except sign-in links, until an admin releases it at /admin.");
        Say($"{RecoveryStatus.WhatElseWaits}");
        if (keeper.EndsSessions)
        {
            Say($"The next start ends all sessions, tokens and private links, unlinks sign-ons and pauses passkeys.");
            Say($"People then sign in by email. If email does not work yet, “collab admin EMAIL” prints a link.");
        }
        else
        {
            Say($"Sessions, tokens and passkeys were kept, even any that were ended later. To end them, run: collab finish-restore");
        }
    }

    /// <summary>The restore is committed by now, so this is neither canceled nor a reason to fail.</summary>
    private static async Task CompareWithLaterBackups(DatabaseMaintenance keeper, DateTimeOffset to, string folder)
    {
        try
        {
            var setAside = await LedgerCommands.SetAsideMissingHeads(keeper, folder, CancellationToken.None);
            if (setAside > 0)
                Say($"Heads of the ledger in {folder} that this database lacks, and that verify now leaves out: {setAside}.");
            var lost = await LostChanges.Note(keeper, to, folder, CancellationToken.None);
            if (lost.Count > 0)
                Say($"{RecoveryStatus.KnownToRepeat}{string.Concat(lost.Select(line => $"\n  {line}"))}");
        }
        catch (Exception failure) when (failure is ArchiveException or JsonException or IOException or UnauthorizedAccessException)
        {
            Say($"The later backups in {folder} could not be searched for them. {failure.Message}");
        }
    }

    private static async Task<int> Verify(DatabaseMaintenance keeper, string? headFile, string? backups, CancellationToken cancel)
    {
        int? changes = 0;
        if (headFile is not null)
            changes = await LedgerCommands.CompareWithHead(keeper, headFile, Console.Out, Console.Error, cancel);
        else if (backups is not null)
            changes = await LedgerCommands.CompareWithSavedHeads(keeper, backups, Console.Out, Console.Error, cancel);
        if (changes is null)
            return 1;
        var found = await keeper.Verify(cancel);
        var faults = found.Faults + changes.Value;
        var (events, streams, head, lists) = (found.Events, found.Streams, found.Head, found.Lists);
        if (found.FirstFault is not null)
            await Console.Error.WriteLineAsync(FormattableString.Invariant($"{found.FirstFault} Faults found in all: {faults:N0}."));
        if (faults == 0 && events == 0)
            Say($"This database is empty. If you meant to restore into it, the restore did not happen.");
        else if (faults == 0)
            Say($"The log is whole: {events:N0} events of {streams:N0} streams. Lists that were rebuilt and match: {lists}.");
        if (found.EarlierLoss is { } loss)
            Say($"{loss}");
        Tell(new { events, streams, head, lists, faults, seconds = found.Seconds });
        return faults == 0 ? 0 : 1;
    }

    /// <summary>Runs until it is done or asked to end (Ctrl-C, SIGTERM); what is cut off leaves nothing behind.</summary>
    private static async Task<int> Run(HostApplicationBuilder builder, string ifStopped,
        Func<DatabaseMaintenance, CancellationToken, Task<int>> work, bool endsSessions = false)
    {
        using var stop = new CancellationTokenSource();
        using var interrupted = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
        using var ended = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
        try
        {
            var database = HubDatabaseSetting.From(builder.Configuration);
            var keeper = new DatabaseMaintenance(database, TimeProvider.System)
            {
                Progress = new ProgressBar().Show,
                EndsSessions = endsSessions,
            };
            return await work(keeper, stop.Token);
        }
        catch (OperationCanceledException)
        {
            await Console.Error.WriteLineAsync($"Stopped. {ifStopped}");
            return 1;
        }

        void Stop(PosixSignalContext signal)
        {
            signal.Cancel = true;
            stop.Cancel();
        }
    }

    private static void Say(FormattableString sentence) => Console.Out.WriteLine(sentence.ToString(CultureInfo.InvariantCulture));

    private static void Tell<TSummary>(TSummary summary) => Console.Out.WriteLine(JsonSerializer.Serialize(summary));
}
