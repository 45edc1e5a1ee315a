using System.Diagnostics;
using System.Globalization;
using System.Security.Cryptography;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.Backups;

/// <summary>Backups stay for three days, and it is January 10.</summary>
public sealed class BackupRoomTests : IDisposable
{
    private const int Megabyte = 1 << 20;
    private const long MoreThanAnyDisk = 1L << 60;

    private readonly string folder = Directory.CreateTempSubdirectory("collab-room-").FullName;
    private readonly FakeTimeProvider clock = new(DateTimeOffset.Parse("2027-01-10T20:00Z", CultureInfo.InvariantCulture));

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string[] Files => [.. Directory.GetFiles(folder).Select(file => Path.GetFileName(file)).Order(StringComparer.Ordinal)];

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Theory]
    [InlineData(new[] { 6, 7, 8, 9 }, new[] { 8, 9 })]
    [InlineData(new[] { 1, 2, 3 }, new[] { 3 })]
    public async Task Without_room_expired_backups_go_except_the_last_and_the_failure_says_what_would_work(int[] days, int[] kept)
    {
        await using var hub = await GrainHost.Start();
        foreach (var name in days.Select(NameOf).Append($"{NameOf(9)}.{Guid.NewGuid():N}.part"))
            await File.WriteAllTextAsync(Path.Combine(folder, name), "", Cancel);

        var noted = await BackUp(hub, MoreThanAnyDisk);

        Assert.Equal(kept.Select(NameOf), Files);
        Assert.Equal(AuditActions.BackupFailed, noted.Action);
        Assert.EndsWith("Free up space, or back up to another disk.", noted.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_last_backup_that_was_read_back_stays_beside_a_newer_one_that_was_not()
    {
        await using var hub = await GrainHost.Start();
        await BackUp(hub, keptFree: 0);
        var good = Files.Single();
        await File.WriteAllTextAsync(Path.Combine(folder, NameOf(11)), "", Cancel);
        clock.Advance(TimeSpan.FromDays(30));

        await BackUp(hub, MoreThanAnyDisk);

        Assert.Equal([good, NameOf(11)], Files);
    }

    [Fact]
    public async Task A_backup_stops_midway_before_it_takes_the_log_s_room_and_succeeds_once_an_old_one_has_expired()
    {
        Needs.Unix("mounted disks");
        Assert.SkipUnless(await Runs("mount", "-t", "tmpfs", "-o", "size=32m", "tmpfs", folder), "Mounting a disk needs root.");
        try
        {
            await using var hub = await GrainHost.Start();
            var incompressible = RandomNumberGenerator.GetBytes(4 * Megabyte);
            await hub.Services.GetRequiredService<FileStore>().Save(AnalysisFiles.Kind, incompressible, Cancel);
            await File.WriteAllBytesAsync(Path.Combine(folder, NameOf(8)), new byte[16 * Megabyte], Cancel);
            await File.WriteAllTextAsync(Path.Combine(folder, NameOf(9)), "", Cancel);

            Assert.Equal(AuditActions.BackupFailed, (await BackUp(hub, keptFree: 13 * Megabyte)).Action);
            Assert.Equal([NameOf(8), NameOf(9)], Files);

            clock.Advance(TimeSpan.FromDays(1));
            Assert.Equal(AuditActions.BackedUp, (await BackUp(hub, keptFree: 13 * Megabyte)).Action);
            Assert.Equal([NameOf(9), NameOf(11)], Files);
        }
        finally
        {
            await Runs("umount", "--lazy", folder);
        }
    }

    private static string NameOf(int day) => FormattableString.Invariant($"collab-daily-2027-01-{day:00}-120000.backup");

    /// <summary>Returns what the audit says of it.</summary>
    private async Task<AuditEntry> BackUp(GrainHost hub, long keptFree)
    {
        var database = hub.Services.GetRequiredService<IHubDatabase>();
        var entries = new AuditQueries(database);
        using var schedule = new BackupSchedule(
            hub.Services.GetRequiredService<HubDatabaseSetting>(), database, new Audit(database, clock), entries, new(database, []),
            Options.Create(new BackupSettings { Folder = folder, Keep = 3 }), clock, NullLogger<BackupSchedule>.Instance)
        {
            Limits = ArchiveLimits.Default with { KeptFree = keptFree },
        };
        await schedule.Look(Cancel);
        return (await entries.Before(null, BackupSchedule.Actor, count: 1)).Single();
    }

    private static async Task<bool> Runs(string program, params string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo(program, arguments) { UseShellExecute = false })!;
        await process.WaitForExitAsync(CancellationToken.None);
        return process.ExitCode == 0;
    }
}
