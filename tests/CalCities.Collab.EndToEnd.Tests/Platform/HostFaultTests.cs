using System.Net;
using CalCities.Collab.Testing;
using Npgsql;

namespace CalCities.Collab;

/// <summary>A host is doubled, frozen or has its clock set back: the hub goes on, and readiness tells the truth.</summary>
[Long]
public sealed class HostFaultTests
{
    private const string Members = "select port || ' ' || generation || ' ' || status from cluster_members";

    private static readonly TimeSpan Freeze = TimeSpan.FromSeconds(20);

    [Fact]
    public async Task A_second_host_on_a_used_silo_port_is_refused_with_a_sentence_and_the_table_of_hosts_stays_as_it_was()
    {
        await using var database = await HubDatabase.OnPostgres();
        await using var live = await HostProcess.Start(database);
        var before = await database.Rows(Members);

        var (code, output, errors) = await HostProcess.RunToEnd(live.Folder,
            "--urls=http://127.0.0.1:0", $"--ConnectionStrings:Hub={database.ConnectionString}", $"--Cluster:SiloPort={live.SiloPort}");

        Assert.Equal((1, ""), (code, output));
        Assert.Matches(@"\A[^\n]*Cluster:SiloPort[^\n]*\n\z", errors);
        Assert.Equal(Assert.Single(before), Assert.Single(await database.Rows(Members)));
        Assert.Equal(HttpStatusCode.OK, await live.Readiness());
    }

    [Fact]
    public async Task A_frozen_host_leaves_the_other_ready_and_comes_back_by_itself_each_time()
    {
        await using var database = await HubDatabase.ForDemonstration("PostgreSQL");
        // The first one has the feed's runner.
        await using var frozen = await HostProcess.Start(database, SmallDemo.Settings);
        await using var healthy = await HostProcess.Start(database, SmallDemo.Settings);
        using var here = await SteadyWriters.Begin(healthy.Address);
        using var there = await SteadyWriters.Begin(frozen.Address);
        var active = $"{Members} where port = {frozen.SiloPort} and status = 3";

        for (var round = 1; round <= 2; round++)
        {
            await frozen.Signal("STOP");
            await Task.WhenAll(
                Polling.Throughout(Freeze, async () => Assert.Equal(HttpStatusCode.OK, await healthy.Readiness())),
                Polling.Until("it is voted out", async () => await database.Rows(active) is []),
                here.GoOn());
            await frozen.Signal("CONT");

            await Polling.Until("it is ready again", async () => await frozen.Readiness() is HttpStatusCode.OK);
            Assert.Single(await database.Rows(active));
            await Task.WhenAll(here.GoOn(), there.GoOn());
            Assert.Equal(HttpStatusCode.OK, await healthy.Readiness());
        }

        await here.FindEachPostOnce(frozen.Address);
        await there.FindEachPostOnce(healthy.Address);
        Assert.Equal(0, await frozen.Stop());
    }

    [Fact]
    public async Task A_host_that_is_voted_out_waits_for_its_database_and_its_seat_and_still_ends_when_it_is_asked_to()
    {
        await using var database = await HubDatabase.OnPostgres();
        using var line = new DatabaseLine(database);
        await using var host = await HostProcess.Start(null, line.Setting);
        await using var rival = new NpgsqlConnection($"{database.ConnectionString};Pooling=false;Command Timeout=0");
        await rival.OpenAsync();
        await using var take = new NpgsqlCommand($"select pg_advisory_lock(hashtextextended('silo 127.0.0.1:{host.SiloPort}', 0))", rival);
        var taking = take.ExecuteNonQueryAsync();

        await VoteOut();
        line.Cut();
        await Polling.Throughout(
            TimeSpan.FromSeconds(10), async () => Assert.NotEqual(HttpStatusCode.OK, await host.Readiness(mayBeSilent: true)));
        line.Mend();
        await taking;
        await Polling.Until("it says that it waits", () => Task.FromResult(host.Output.AsSpan().Count("A live host of this hub has") == 1));
        await rival.CloseAsync();
        await Polling.Until("it is ready again", async () => await host.Readiness() is HttpStatusCode.OK);
        await VoteOut();

        Assert.Equal(0, await host.Stop());

        async Task VoteOut()
        {
            Assert.Single(await database.Rows(
                "with raised as (update cluster_versions set version = version + 1) "
                + "update cluster_members set status = 6 where status = 3 returning address"));
            Assert.NotEqual(HttpStatusCode.OK, await host.Readiness(mayBeSilent: true));
        }
    }

    [Fact]
    public async Task A_single_host_on_SQLite_goes_on_after_it_was_frozen()
    {
        await using var database = await HubDatabase.ForDemonstration();
        await using var host = await HostProcess.Start(database, SmallDemo.Settings);
        using var writers = await SteadyWriters.Begin(host.Address);

        await host.Signal("STOP");
        await Polling.Throughout(Freeze, async () => Assert.Null(await host.Readiness(mayBeSilent: true)));
        await host.Signal("CONT");

        await Polling.Until("it is ready again", async () => await host.Readiness() is HttpStatusCode.OK);
        await writers.GoOn();
        await writers.FindEachPostOnce(host.Address);
        Assert.DoesNotContain("starts again", host.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task People_sign_in_and_open_threads_after_the_clock_was_set_back_by_two_hours(string kind)
    {
        var library = Directory.GetDirectories("/usr/lib").Select(folder => Path.Combine(folder, "faketime", "libfaketimeMT.so.1"))
            .FirstOrDefault(File.Exists);
        Assert.SkipWhen(library is null, "Install libfaketime (faketime).");
        await using var database = await HubDatabase.ForDemonstration(kind);
        await using var host = HostProcess.Prepared(database, SmallDemo.Settings);
        var offset = Path.Combine(host.Folder, "clock");
        await File.WriteAllTextAsync(offset, "+0");
        host.Variables["LD_PRELOAD"] = library;
        host.Variables["FAKETIME_TIMESTAMP_FILE"] = offset;
        host.Variables["FAKETIME_CACHE_DURATION"] = "1";
        host.Variables["FAKETIME_DONT_FAKE_MONOTONIC"] = "1";
        host.Variables["FAKETIME_FORCE_MONOTONIC_FIX"] = "0";
        await host.Start();

        await File.WriteAllTextAsync($"{offset}.new", "-2h");
        File.Move($"{offset}.new", offset, overwrite: true);
        using var http = new HttpClient();
        await Polling.Until("the host's clock is back", async () =>
        {
            using var answer = await http.GetAsync(new Uri(host.Address, "/health/live"));
            return answer.Headers.Date < TestClock.Machine.GetUtcNow().AddHours(-1);
        });

        Assert.Equal(HttpStatusCode.OK, await host.Readiness());
        await HubSession.SignIn(host.Address, "eq-chair");
        using var writers = await SteadyWriters.Begin(host.Address);
        await writers.FindEachPostOnce(host.Address);
    }
}
