using System.Globalization;
using CalCities.Collab.Accounts;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Kernel.Notebooks;
using CalCities.Collab.Sessions;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.Backups;

public sealed class BackupScheduleTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("collab-daily-").FullName;

    /// <summary>Noon in California.</summary>
    private readonly FakeTimeProvider clock = new(Instant("2027-01-10T12:00-08:00"));

    private static CancellationToken Ending => TestContext.Current.CancellationToken;

    private string Backups => Path.Combine(folder, "backups");

    private string[] Files => [.. Directory.GetFiles(Backups).Select(file => Path.GetFileName(file)).Order(StringComparer.Ordinal)];

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Theory]
    [InlineData("02:30", "2027-01-10T02:29-08:00", "2027-01-09T02:30-08:00")]
    [InlineData("02:30", "2027-01-10T02:30-08:00", "2027-01-10T02:30-08:00")]
    [InlineData("2:30", "2027-01-10T23:59-08:00", "2027-01-10T02:30-08:00")]
    [InlineData("02:30", "2027-03-14T03:29-07:00", "2027-03-13T02:30-08:00")]
    [InlineData("02:30", "2027-03-14T03:30-07:00", "2027-03-14T03:30-07:00")]
    [InlineData("01:30", "2027-11-07T01:45-07:00", "2027-11-06T01:30-07:00")]
    [InlineData("01:30", "2027-11-07T01:45-08:00", "2027-11-07T01:30-08:00")]
    public void A_backup_is_due_once_a_day_by_Californias_clocks_also_when_they_change(string at, string now, string due) =>
        Assert.Equal(Instant(due), new BackupSettings { At = at }.LastDue(Instant(now)));

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task A_backup_made_while_the_hub_writes_is_restored_whole_with_all_that_was_acknowledged_before_it(string kind)
    {
        await using var database = await KeptDatabase.New(kind);
        long acknowledged;
        await using (var hub = await GrainHost.Start(database.ConnectionString))
        {
            var clerk = await hub.Join("clerk", "City Clerk", "Davis");
            await hub.Services.GetRequiredService<IAccountBook>().Save([(clerk, "clerk@davis.example")]);
            acknowledged = await hub.Services.GetRequiredService<IEventStore>().Head();
            // On PostgreSQL each of a cluster's hosts has a schedule.
            var hosts = Enumerable.Range(0, kind == "SQLite" ? 1 : 3);
            var backup = Task.WhenAll(hosts.Select(_ => Task.Run(() => Schedule(hub).Look(Ending))));
            for (var i = 0; !backup.IsCompleted; i++)
                await hub.Join($"mayor-{i}", "Mayor", "Davis");
            await backup;
            Assert.Equal([AuditActions.BackedUp], await Noted(hub));
        }

        await using var other = await KeptDatabase.New("SQLite");
        Assert.Equal(["collab-daily-2027-01-10-120000.backup"], Files);
        Assert.InRange((await other.Keeper.Restore(Path.Combine(Backups, Files[0]))).Events, acknowledged, long.MaxValue);
        Assert.Null((await other.Keeper.Verify()).FirstFault);
        Assert.StartsWith("clerk\tclerk@davis.example\t", (await other.Rows())["accounts"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Both_files_of_SQLite_are_read_as_they_were_when_the_backup_began()
    {
        await using var hub = await GrainHost.Start();
        var setting = hub.Services.GetRequiredService<HubDatabaseSetting>();
        await using var whole = await WholeDatabase.Read(setting, Ending);

        await hub.Dispatcher.Execute(new Actor.Program("test"), new NotebookId("n1"), new("later"), new NotebookCommand.Write("a line"));
        await hub.Grains.GetGrain<IAccessGrain>("clerk").Begin("A browser on a device", "link");

        using var rows = new MemoryStream();
        foreach (var table in ArchivedTable.All.Where(table => table.Name is "events" or "grain_states"))
            await whole.CopyOut(table, rows, Ending);
        Assert.Equal(0, rows.Length);
    }

    [Fact]
    public async Task One_is_made_each_day_a_missed_one_at_once_and_of_its_own_files_alone_the_oldest_go()
    {
        await using var hub = await GrainHost.Start();
        string[] others =
            ["before-upgrade.backup", "collab-daily-2020-01-01-023000.backup.copy", "my-collab-daily-2020-01-01-023000.backup"];
        Directory.CreateDirectory(Backups);
        foreach (var file in others.Append($"collab-daily-2027-01-09-023000.backup.{Guid.NewGuid():N}.part"))
            await File.WriteAllTextAsync(Path.Combine(Backups, file), "");

        foreach (var now in new[] { "10T12:00", "10T12:01", "11T02:29", "11T02:30", "11T23:00", "15T09:00", "15T09:01" })
        {
            clock.SetUtcNow(Instant($"2027-01-{now}-08:00"));
            await Schedule(hub).Look(Ending);
        }

        Assert.Equal(Enumerable.Repeat(AuditActions.BackedUp, 3), await Noted(hub));
        Assert.Equal(
            [others[0], others[1], "collab-daily-2027-01-11-023000.backup", "collab-daily-2027-01-15-090000.backup", others[2]], Files);
    }

    [Fact]
    public async Task A_head_of_the_ledger_is_deleted_with_its_backup()
    {
        var backups = new BackupFolder(Backups);
        string[] made = [backups.FileFor(clock.GetUtcNow().AddDays(-1), isDaily: true), backups.FileFor(clock.GetUtcNow(), isDaily: true)];
        foreach (var file in made)
        {
            await File.WriteAllTextAsync(file, "", Ending);
            await SavedHeads.Save(file, "A head", Ending);
        }

        backups.Thin(made[1], days: 1);

        Assert.Equal(["collab-daily-2027-01-10-120000", "collab-daily-2027-01-10-120000"], Files.Select(file => file.Split('.')[0]));
    }

    [Fact]
    public async Task One_that_fails_is_noted_deletes_nothing_and_is_tried_again_after_an_hour()
    {
        await using var hub = await GrainHost.Start();
        string[] old =
            ["collab-daily-2027-01-07-023000.backup", "collab-daily-2027-01-08-023000.backup", "collab-daily-2027-01-09-023000.backup"];
        Directory.CreateDirectory(Path.Combine(Backups, "collab-daily-2027-01-10-120000.backup"));
        foreach (var file in old)
            await File.WriteAllTextAsync(Path.Combine(Backups, file), "");
        using var schedule = Schedule(hub);

        await schedule.Look(Ending);
        clock.Advance(BackupSchedule.Pause - TimeSpan.FromMinutes(1));
        await schedule.Look(Ending);
        Assert.Equal([AuditActions.BackupFailed], await Noted(hub));
        Assert.Equal(old, Files);

        clock.Advance(TimeSpan.FromMinutes(1));
        await schedule.Look(Ending);
        Assert.Equal([old[2], "collab-daily-2027-01-10-130000.backup"], Files);
    }

    [Fact]
    public async Task A_changed_folder_is_tried_at_the_start_and_once()
    {
        await using var hub = await GrainHost.Start();
        var (belowAFile, other) = (Path.Combine(typeof(GrainHost).Assembly.Location, "backups"), Path.Combine(folder, "other"));

        foreach (var place in new[] { Backups, belowAFile, Backups, other, other })
        {
            using var schedule = Schedule(hub, place);
            await schedule.Look(Ending);
            clock.Advance(TimeSpan.FromMinutes(1));
            await schedule.Look(Ending);
        }

        Assert.Equal([AuditActions.BackedUp, AuditActions.BackedUp, AuditActions.BackupFailed, AuditActions.BackedUp], await Noted(hub));
        Assert.Single(Directory.GetFiles(other));
    }

    [Fact]
    public async Task A_backup_that_cannot_be_written_names_the_user_and_the_file_that_was_asked_for()
    {
        await using var database = await KeptDatabase.New("SQLite");
        await (await GrainHost.Start(database.ConnectionString)).DisposeAsync();
        var file = Path.Combine(folder, "missing", "hub.backup");

        var refused = await Assert.ThrowsAsync<ArchiveException>(() => database.Keeper.BackUp(file, Ending));

        Assert.Equal($"The user {Environment.UserName} can't write {file}: Could not find a part of the path '{file}'.", refused.Message);
    }

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task One_follows_each_occasion_also_over_a_restart_and_only_the_latest_of_those_stay(string kind)
    {
        await using var database = await KeptDatabase.New(kind);
        await using var hub = await GrainHost.Start(database.ConnectionString);
        await Schedule(hub).Look(Ending);

        foreach (var number in Enumerable.Range(1, BackupFolder.ExtrasKept + 1))
        {
            await hub.Found($"group-{number}", $"Group {number}");
            using var restarted = Schedule(hub);
            await restarted.Look(Ending);
            clock.Advance(TimeSpan.FromMinutes(1));
            await hub.Join($"mayor-{number}", "Mayor", "Davis");
            await restarted.Look(Ending);
        }

        Assert.Equal(["daily 120000", "extra 120100", "extra 120200", "extra 120300"], Files.Select(one => $"{one[7..12]} {one[^13..^7]}"));
    }

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task A_copy_waits_for_the_first_account_and_one_that_fails_says_why_and_is_made_once_after_a_pause(string kind)
    {
        Needs.Unix("shell scripts");
        await using var database = await KeptDatabase.New(kind);
        await using var hub = await GrainHost.Start(database.ConnectionString);
        var (program, elsewhere) = (Path.Combine(folder, "copy"), Path.Combine(folder, "elsewhere"));
        // Written by another process: a file that this one has had open for writing may still be too busy to run.
        using var write = System.Diagnostics.Process.Start(
            "sh", ["-c", $"printf '#!/bin/sh\\ncp \"$1\" {elsewhere}/' >{program}; chmod +x {program}"]);
        await write.WaitForExitAsync(Ending);
        var recovery = hub.Services.GetRequiredService<RecoveryQueries>();
        using var copier = ActivatorUtilities.CreateInstance<BackupCopier>(
            hub.Services, Options.Create(new BackupSettings { Folder = Backups, CopyProgram = program }), clock);
        var made = clock.GetUtcNow();
        await Schedule(hub).Look(Ending);

        await copier.Look(Ending);
        Assert.Null(await recovery.LastCopyAttempt());
        await hub.Join("clerk", "City Clerk", "Davis");
        await hub.CaughtUp();

        await copier.Look(Ending);
        Directory.CreateDirectory(elsewhere);
        await copier.Look(Ending);
        Assert.StartsWith($"{program} exited with 1. cp: ", (await recovery.LastCopyAttempt())!.Detail, StringComparison.Ordinal);
        Assert.Null(await recovery.Copied());

        clock.Advance(BackupCopier.Pause);
        await copier.Look(Ending);
        File.Delete(Assert.Single(Directory.GetFiles(elsewhere)));
        await copier.Look(Ending);
        Assert.Empty(Directory.GetFiles(elsewhere));
        Assert.Equal(made, await recovery.Copied());
    }

    private BackupSchedule Schedule(GrainHost hub, string? place = null)
    {
        var database = hub.Services.GetRequiredService<IHubDatabase>();
        return new(hub.Services.GetRequiredService<HubDatabaseSetting>(), database, new Audit(database, clock), new AuditQueries(database),
            new(database, [new("group", typeof(GroupEvent.Founded))]),
            Options.Create(new BackupSettings { Folder = place ?? Backups, Keep = 2 }), clock, NullLogger<BackupSchedule>.Instance);
    }

    private static async Task<string[]> Noted(GrainHost hub) =>
        [.. (await hub.Services.GetRequiredService<AuditQueries>().Before(null, BackupSchedule.Actor)).Select(entry => entry.Action)];

    private static DateTimeOffset Instant(string text) => DateTimeOffset.Parse(text, CultureInfo.InvariantCulture).ToUniversalTime();
}
