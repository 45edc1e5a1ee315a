using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Backups;

/// <summary>A restored hub may be a rehearsal beside the real one.</summary>
public sealed class RestoredCopyTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("collab-restored-").FullName;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public async Task It_runs_no_copy_program_and_notifies_no_phone_until_email_is_released()
    {
        Needs.Unix("the program true");
        await using var kept = await KeptDatabase.New("SQLite");
        await using var hub = await GrainHost.Start(kept.ConnectionString);
        var admin = await hub.Join("admin", "Administrator", null, Duty.Admin);
        var group = await hub.Found("eq", "Environmental Quality");
        var chair = await hub.Join("chair", "Mayor", "Davis", Duty.None, (group, Role.Chair));
        var member = await hub.Join("member", "Mayor", "Lodi", Duty.None, (group, Role.Member));
        await hub.CaughtUp();
        var database = hub.Services.GetRequiredService<IHubDatabase>();
        var recovery = hub.Services.GetRequiredService<RecoveryQueries>();
        var settings = Options.Create(new BackupSettings { Folder = folder, CopyProgram = "true" });
        using var schedule = ActivatorUtilities.CreateInstance<BackupSchedule>(hub.Services, settings, new BackupOccasions(database, []));
        using var copier = ActivatorUtilities.CreateInstance<BackupCopier>(hub.Services, settings);
        var pushes = hub.Grains.GetGrain<IPushQueueGrain>(IPushQueueGrain.Key);
        var today = California.Day(TestClock.Now);
        await pushes.KeysOr(new("public", "private"));
        await RecoveryMark.Restored.Set(database, 1);
        var open = new ThreadCommand.Open(group, null, "Bins", Readers.GroupOnly)
        {
            FirstPost = new(new("p1"), null, null, Stance.None, "What do you say, @Mayor, Lodi?", [member]),
        };
        await hub.Dispatcher.Execute(chair, new ThreadId("bins"), new("open"), open, Cancel);
        await hub.CaughtUp();
        await schedule.Look(Cancel);

        await copier.Look(Cancel);
        Assert.Null(await recovery.LastCopyAttempt());
        Assert.False(await pushes.TakeDay(today));
        Assert.Empty(await pushes.TakeDue());

        await ActivatorUtilities.CreateInstance<RecoveryActions>(hub.Services).ReleaseEmail(admin, () => Task.FromResult(0));
        await copier.Look(Cancel);
        Assert.NotNull(await recovery.Copied());
        Assert.True(await pushes.TakeDay(today));
        Assert.Contains(await pushes.TakeDue(), due => due.Member == member);
    }
}
