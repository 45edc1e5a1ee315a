using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Elections;

public abstract class ElectionRaceContract(string database)
{
    private static readonly ElectionId Officers = new("officers");

    [Fact]
    public async Task What_is_acknowledged_is_counted_once_and_another_host_seats_the_winner_when_the_term_begins()
    {
        await using var kept = await KeptDatabase.New(database);
        var clock = new LaterClock();
        await using (var hub = await GrainHost.Start(kept.ConnectionString, builder => builder.Services.AddSingleton<TimeProvider>(clock)))
        {
            clock.Later = TimeSpan.FromDays(-3);
            var voters = await Open(hub, California.Day(clock.GetUtcNow()).AddDays(2));
            await Do(hub, voters[0], "early", new ElectionCommand.Cast(1, [[1, 3]], null));
            await Do(hub, voters[0], "withdraw", new ElectionCommand.Withdraw(1));

            var pressed = voters.Skip(1).SelectMany(voter => Enumerable.Repeat(voter, 2))
                .Select(voter => Task.Run(() => Send(hub, voter, "vote", new ElectionCommand.Cast(1, [[1, 3, 2]], null)))).ToList();
            await Task.WhenAny(pressed);
            await Do(hub, voters[^1], "close", new ElectionCommand.Close(1));
            var answers = (await Task.WhenAll(pressed)).Chunk(2).Select(twice => Assert.Single(twice.Distinct())).ToList();
            await Do(hub, voters[^1], "declare", new ElectionCommand.Declare(1));

            var page = await hub.Grains.GetGrain<IElectionGrain>(Officers.Value).ReadAfter(0);
            var election = page.Events.Aggregate(Election.Unplanned, Election.Fold);
            var count = election.Count(election.Rounds[0], election.Rounds[0].Races[0]);
            Assert.All(answers.OfType<Outcome.Refused>(), late => Assert.Equal(new(ElectionRefusals.NotOpen), late));
            Assert.Equal((1 + answers.OfType<Outcome.Recorded>().Count(), 3), (count.Cast, Assert.Single(count.Elected)));
            Assert.Equal(["voter-a"], await Chairs(hub));
        }

        await using var next = await GrainHost.Start(kept.ConnectionString);
        using var patience = new CancellationTokenSource(Effort.Patience);
        while (await Chairs(next) is ["voter-a"])
            patience.Token.ThrowIfCancellationRequested();
        Assert.Equal(["voter-c"], await Chairs(next));
    }

    [Fact]
    public async Task Of_elections_that_are_planned_for_one_office_at_the_same_moment_only_one_goes_on()
    {
        await using var kept = await KeptDatabase.New(database);
        await using var hub = await GrainHost.Start(kept.ConnectionString);
        var caucus = await hub.Found("caucus", "Caucus", GroupKind.Caucus);
        var chair = await hub.Join("chair", "Mayor", "Davis", Duty.None, (caucus, Role.Chair));
        var friend = await hub.Join("friend", "Mayor", "Ojai", Duty.None, (caucus, Role.Member));
        var plan = new ElectionCommand.Plan(new(
            caucus, "Officers", [new("President", 1, Role.Chair)], null, false, ElectionMethod.Plurality, TieBreak.Lot, false, 1, false,
            null, null, []));
        ElectionId[] elections = [new("one"), new("two"), new("three")];

        await InEach(chair, "plan", plan);
        await hub.CaughtUp();
        await InEach(friend, "stand", new ElectionCommand.Nominate(0, friend, false));
        var opened = await InEach(chair, "open", new ElectionCommand.Open(1, null, []));

        Assert.Single(opened.OfType<Outcome.Recorded>());

        Task<Outcome[]> InEach(MemberId by, string id, ElectionCommand command) =>
            Task.WhenAll(elections.Select(to => hub.Dispatcher.Execute(by, to, new(id), command, TestContext.Current.CancellationToken)));
    }

    private static async Task<ImmutableArray<MemberId>> Open(GrainHost hub, DateOnly termBegins)
    {
        var caucus = await hub.Found("caucus", "Caucus", GroupKind.Caucus);
        List<MemberId> voters = [];
        foreach (var letter in "abcdefgh")
        {
            var role = letter switch { 'a' => Role.Chair, 'h' => Role.ViceChair, _ => Role.Member };
            voters.Add(await hub.Join($"voter-{letter}", "Mayor", $"City {letter}", Duty.None, (caucus, role)));
        }

        await Do(hub, voters[0], "plan", new ElectionCommand.Plan(new(
            caucus, "Officers", [new("President", 1, Role.Chair)], null, false, ElectionMethod.InstantRunoff, TieBreak.Lot, false, 1, false,
            termBegins, null, [])));
        foreach (var candidate in voters.Take(3))
            await Do(hub, candidate, "stand", new ElectionCommand.Nominate(0, candidate, false));
        await Do(hub, voters[^1], "open", new ElectionCommand.Open(1, null, []));
        await hub.CaughtUp();
        return [.. voters];
    }

    private static async Task<string[]> Chairs(GrainHost hub)
    {
        await hub.CaughtUp();
        var roster = await hub.Services.GetRequiredService<GroupQueries>().Roster(new("caucus"));
        return [.. roster.Where(row => row.Role == Role.Chair).Select(row => row.Member.Value)];
    }

    private static Task<Outcome> Send(GrainHost hub, MemberId by, string id, ElectionCommand command) =>
        hub.Dispatcher.Execute(by, Officers, new(id), command, TestContext.Current.CancellationToken);

    private static async Task Do(GrainHost hub, MemberId by, string id, ElectionCommand command) =>
        Assert.IsType<Outcome.Recorded>(await Send(hub, by, id, command));
}

public sealed class SqliteElectionRaceTests() : ElectionRaceContract("SQLite");

public sealed class PostgresElectionRaceTests() : ElectionRaceContract("PostgreSQL");
