using CalCities.Collab.Kernel.Notebooks;
using CalCities.Collab.Testing;
using Dapper;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.Kernel.Log;

public sealed class DiskRoomTests
{
    /// <summary>More than any disk has free.</summary>
    private const long Exabyte = 1L << 60;

    private static readonly NotebookId Notebook = new("n1");
    private static readonly Outcome Refused = new Outcome.Refused(KernelRefusals.DiskFull);

    [Fact]
    public async Task A_full_disk_refuses_only_what_is_not_in_the_log_and_programs_wait_for_room()
    {
        await using var hub = await GrainHost.Start(configure: builder =>
        {
            FaultyStore.Break(builder);
            builder.Logging.ClearProviders();
        });
        var (disk, store) = (hub.Services.GetRequiredService<DiskRoom>(), (FaultyStore)hub.Services.GetRequiredService<IEventStore>());
        var member = await hub.Join("eq-chair", "Mayor", "Davis");
        var before = Assert.IsType<Outcome.Recorded>(await Write(hub, member, "before"));
        var slow = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        store.Gate = slow.Task;
        var underWay = Write(hub, member, "under-way");

        disk.Reserve = Exabyte;
        await Becomes(hub, HealthStatus.Unhealthy);
        var sentAgain = Write(hub, member, "under-way");
        var program = hub.Dispatcher.Execute(new Actor.Program("import"), Notebook, new("program"), new NotebookCommand.Write("a line"));
        slow.SetResult();

        Assert.Equal(Assert.IsType<Outcome.Recorded>(await underWay), await sentAgain);
        Assert.Equal(before, await Write(hub, member, "before"));
        Assert.Equal(Refused, await Write(hub, member, "new"));
        Assert.False(program.IsCompleted);

        disk.Reserve = 0;
        await Becomes(hub, HealthStatus.Healthy);
        Assert.IsType<Outcome.Recorded>(await program);
        Assert.Equal(4, Assert.IsType<Outcome.Recorded>(await Write(hub, member, "new")).Version);
    }

    [Fact]
    public async Task PostgreSQL_is_full_from_when_it_says_so_until_it_takes_more_and_what_met_the_fault_is_not_called_refused()
    {
        await using var database = await KeptDatabase.New("PostgreSQL");
        await using var hub = await GrainHost.Start(database.ConnectionString, builder => builder.Logging.ClearProviders());
        var member = await hub.Join("eq-chair", "Mayor", "Davis");
        await using var server = await database.Connect();
        await server.ExecuteAsync(
            """
            create function no_row() returns trigger language plpgsql as 'begin raise disk_full; end';
            create function no_table() returns event_trigger language plpgsql as 'begin raise disk_full; end';
            create trigger no_room before insert on events execute function no_row();
            create event trigger no_room on ddl_command_start when tag in ('CREATE TABLE AS') execute function no_table();
            """);

        Assert.Equal(new Outcome.Unknown(), await Write(hub, member, "first"));
        Assert.Equal(Refused, await Write(hub, member, "first"));
        await Becomes(hub, HealthStatus.Unhealthy);

        await server.ExecuteAsync("drop function no_row, no_table cascade");
        await Becomes(hub, HealthStatus.Healthy);
        Assert.Equal(1, Assert.IsType<Outcome.Recorded>(await Write(hub, member, "first")).Version);
    }

    [Fact]
    public void Of_all_that_fails_on_a_full_disk_one_entry_a_minute_is_logged_and_everything_else_as_always()
    {
        using var connection = new SqliteConnection("Data Source=:memory:");
        connection.Open();
        connection.ExecuteScalar("pragma max_page_count = 2");
        var full = Assert.Throws<SqliteException>(() => connection.Execute("create table more as select zeroblob(100000)"));
        var (clock, lines) = (new FakeTimeProvider(), new LogLines());
        using var logging = new FullDiskLogging(new LoggerFactory([lines]), clock);
        var logger = logging.CreateLogger("any");

        logger.LogError(full, "First.");
        logger.LogError(new InvalidOperationException("Wrapped.", full), "Second.");
        logger.LogError(new IOException("Another fault."), "Other.");
        clock.Advance(TimeSpan.FromMinutes(1));
        logger.LogError(full, "Later.");

        Assert.Equal(["First.", "Other.", "Later."], lines.All);
    }

    private static Task<Outcome> Write(GrainHost hub, MemberId member, string id) =>
        hub.Dispatcher.Execute(member, Notebook, new CommandId(id), new NotebookCommand.Write("a line"));

    private static async Task Becomes(GrainHost hub, HealthStatus status)
    {
        using var patience = new CancellationTokenSource(Effort.Patience);
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        var health = hub.Services.GetRequiredService<HealthCheckService>();
        while ((await health.CheckHealthAsync(check => check.Name == DiskRoom.Check)).Status != status)
            await poll.WaitForNextTickAsync(patience.Token);
    }
}
