using System.Diagnostics;
using CalCities.Collab.Api;
using CalCities.Collab.Cities;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Bench;

/// <summary>Every city's delegate ranks eight candidates at once, beside the same delegates' ballots in a roll call.</summary>
internal static class RankedBallots
{
    private const int Candidates = 8;
    private const int Rounds = 4;

    private static readonly ElectionId Officers = new("officers");

    public static async Task Measure()
    {
        var folder = Directory.CreateTempSubdirectory("collab-ranked-");
        var database = $"Data Source={Path.Combine(folder.FullName, "collab.db")}";
        var all = await Prepare(database);
        await using (var host = await Electorate.Host(database))
        {
            var clients = await Electorate.Open(host, all.Electors, session => session.Connect());
            var table = new Table("Turn", "ranked: all acknowledged, ms", "roll call: all acknowledged, ms");
            for (var round = 0; round < Rounds; round++)
            {
                var ranked = await Timed(clients.Select((client, i) => Rank(client, i, round)));
                var plain = await Timed(clients.Select((client, i) => all.Cast(client, i, round, (Choice)((i + round) % 3))));
                table.Row(Invariant($"{round + 1}"), ranked.Whole(), plain.Whole());
            }

            await Electorate.Close(clients);
        }

        folder.Delete(recursive: true);
    }

    /// <summary>Makes a member city for each delegate of an <see cref="Electorate"/>.</summary>
    public static async Task<List<CityId>> AdmitCities(GrainHost hub)
    {
        var (program, division) = (new Actor.Program("bench"), await hub.Found("valley", "Valley", GroupKind.Division));
        var cities = Enumerable.Range(1, RollCall.Delegates).Select(CityOf).ToList();
        foreach (var city in cities)
        {
            await hub.Dispatcher.Execute(program, city, new("register"), new CityCommand.Register(city.Value, "Yolo", division));
            await hub.Dispatcher.Execute(program, city, new("admit"), new CityCommand.Admit(new(2020, 1, 1)));
        }

        await hub.CaughtUp();
        return cities;
    }

    public static CityId CityOf(int elector) => new(Invariant($"city-{elector + 1:0000}"));

    private static async Task<Electorate> Prepare(string database)
    {
        await using var hub = await Electorate.Hub(database);
        var all = await Electorate.Assemble(hub, RollCall.Delegates + 1, 0);
        var cities = await AdmitCities(hub);
        var candidates = all.Room.Electors.Skip(1).Take(Candidates).ToList();
        await Do(all.Room.Chair, "plan", new ElectionCommand.Plan(new(GroupId.Assembly, "Directors", [new("Director", 3, Role.Member)],
            null, true, ElectionMethod.Stv, TieBreak.Lot, false, 1, false, null, null, [])));
        foreach (var candidate in candidates)
            await Do(candidate, "stand", new ElectionCommand.Nominate(0, candidate, false));
        await Do(all.Room.Chair, "open", new ElectionCommand.Open(1, null, [.. cities.Select(city => city.Value)]));
        await hub.CaughtUp();
        return all;

        async Task Do(MemberId by, string id, ElectionCommand command)
        {
            if (await hub.Dispatcher.Execute(by, Officers, new(id), command) is not Outcome.Recorded and var outcome)
                throw new InvalidOperationException($"The hub answered {outcome}.");
        }
    }

    /// <summary>The first elector is the chair, who casts no city's vote.</summary>
    private static async Task Rank(HubClient client, int elector, int round)
    {
        if (elector == 0)
            return;
        ImmutableArray<int> marks = [.. Enumerable.Range(elector + round, Candidates).Select(place => (place % Candidates) + 1)];
        var ballot = new ElectionCommand.Cast(1, [marks], CityOf(elector));
        var answer = await client.Execute(Officers.Stream, Invariant($"rank-{round}"), ballot);
        if (answer.Outcome is not ExecuteAnswer.Recorded)
            throw new InvalidOperationException($"The hub answered {answer}.");
    }

    private static async Task<double> Timed(IEnumerable<Task> ballots)
    {
        var since = Stopwatch.GetTimestamp();
        await Task.WhenAll(ballots);
        return Stopwatch.GetElapsedTime(since).TotalMilliseconds;
    }
}
