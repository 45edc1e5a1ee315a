using System.Globalization;
using CalCities.Collab.Api;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;

namespace CalCities.Collab;

/// <summary>The host is killed the moment that it has acknowledged a result, while its rules seat the winner.</summary>
public abstract class SeatingKillTests(string database)
{
    private static readonly GroupId Caucus = new("caucus");
    private static readonly ElectionId Officers = new("officers");

    [Fact]
    public async Task The_next_host_seats_the_winner_once_and_unseats_nobody_else()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var kept = await HubDatabase.On(database);
        await using var host = HostProcess.Prepared(kept);
        var session = await Vote(kept, host.Address);
        await host.Start();
        await using (var chair = await session.Connect(cancel))
        {
            var answer = await chair.Execute(Officers.Stream, "declare", new ElectionCommand.Declare(1), cancel);
            await host.Kill();
            Assert.True(answer.Outcome is ExecuteAnswer.Recorded, answer.ToString());
        }

        await host.Start();
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(5));
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        while (!(await Seats()).Contains("winner 1", StringComparer.Ordinal))
            await poll.WaitForNextTickAsync(patience.Token);
        Assert.Equal(["chair 0", "other 0", "winner 1"], (await Seats()).Order(StringComparer.Ordinal));

        Task<string[]> Seats() => kept.Rows("select member || ' ' || role from seats_list where group_slug = 'caucus'");
    }

    private static async Task<HubSession> Vote(HubDatabase database, Uri host)
    {
        await using var hub = await GrainHost.Start(
            database.ConnectionString, null, ("Cluster:SiloPort", HostProcess.FreePort().ToString(CultureInfo.InvariantCulture)));
        await hub.Found(Caucus.Value, "Caucus", GroupKind.Caucus);
        var chair = await hub.Join("chair", "Mayor", "Davis", seats: (Caucus, Role.Chair));
        var winner = await hub.Join("winner", "Mayor", "Ojai", seats: (Caucus, Role.Member));
        await hub.Join("other", "Mayor", "Biggs", seats: (Caucus, Role.Member));
        var plan = new ElectionPlan(Caucus, "Officers", [new("President", 1, Role.Chair)], null, false, ElectionMethod.Plurality,
            TieBreak.Lot, false, 1, false, null, null, []);
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(chair, Officers, new("plan"), new ElectionCommand.Plan(plan)));
        var stand = new ElectionCommand.Nominate(0, winner, false);
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(winner, Officers, new("stand"), stand));
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(chair, Officers, new("open"), new ElectionCommand.Open(1, null, [])));
        Assert.IsType<Outcome.Recorded>(
            await hub.Dispatcher.Execute(chair, Officers, new("vote"), new ElectionCommand.Cast(1, [[1]], null)));
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(chair, Officers, new("close"), new ElectionCommand.Close(1)));
        await hub.CaughtUp();
        return HubSession.With(host, await hub.Cookies(chair));
    }
}

public sealed class SeatingKillOnSqliteTests() : SeatingKillTests("SQLite");

[Long]
public sealed class SeatingKillOnPostgresTests() : SeatingKillTests("PostgreSQL");
