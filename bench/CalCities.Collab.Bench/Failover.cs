using System.Diagnostics;
using CalCities.Collab.Api;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Testing;
using static CalCities.Collab.Bench.RollCall;

namespace CalCities.Collab.Bench;

/// <summary>How long a roll call pauses when the host that holds its meeting is killed, as seen from the other host.</summary>
internal static class Failover
{
    public const int Fewest = 30;

    /// <summary>The ballots that are under way at the kill.</summary>
    private const int UnderWay = 16;

    private const string BallotId = "ballot-before-and-after";

    public static async Task Measure(int electors)
    {
        await using var database = await Appends.Database();
        Electorate all;
        await using (var hub = await Electorate.Hub(database.ConnectionString))
            all = await Electorate.Assemble(hub, electors, guests: 0);

        // A grain stays where it was first called, so the first host holds the meeting and the runner of the lists.
        await using var doomed = await Electorate.Host(database.ConnectionString);
        await using (var chair = await HubSession.With(doomed.Address, all.Electors[0]).Connect())
            await Cast(all, chair, 0);
        await using var survivor = await Electorate.Host(database.ConnectionString);
        var clients = await Electorate.Open(survivor, all.Electors, session => session.Connect());
        var pages = await Electorate.Open(survivor, all.Electors, async session =>
        {
            using var http = new HttpClient(new HttpClientHandler { CookieContainer = session.Cookies });
            return await LivePage.Open(survivor.Address, session, http, $"/meetings/{all.Room.Meeting}?view=full", Tally(1, 0));
        });

        await VoteAcrossKill(all, doomed, clients, pages);
        await CheckLog(database.ConnectionString, all);

        // A page whose circuit has ended since shows no further count.
        var changed = pages.Select(page => page.Sees(Tally(0, electors))).ToArray();
        await Task.WhenAll(clients.Select((client, elector) => all.Cast(client, elector, round: 1, Choice.No)));
        await Task.WhenAll(changed);
        Console.WriteLine("\nEvery acknowledged ballot is in the log once, and every page kept its circuit.");
        await Electorate.Close([.. pages, .. clients]);
    }

    /// <summary>A third vote before the kill, some during it, and the rest right after.</summary>
    private static async Task VoteAcrossKill(Electorate all, MeasuredHost doomed, HubClient[] clients, LivePage[] pages)
    {
        var (early, late) = (clients.Length / 3, clients.Length / 3 + UnderWay);
        var before = pages.Select(page => page.Sees(Tally(early, 0))).ToArray();
        await CastAll(1, early);
        await Task.WhenAll(before);

        var seen = pages.Select(page => page.Sees(Tally(clients.Length, 0))).ToArray();
        var underWay = CastAll(early, late);
        doomed.Kill();
        var killed = Stopwatch.GetTimestamp();
        var acknowledged = await CastAll(late, clients.Length);
        var last = acknowledged.Concat(await underWay).Max();
        var shown = await Task.WhenAll(seen);
        new Table("Electors, each with a page", "first new ballot acknowledged, ms", "all acknowledged, ms", "full count on every page, ms")
            .Row(((double)clients.Length).Whole(), Since(acknowledged.Min()), Since(last), Since(shown.Max()));

        Task<long[]> CastAll(int from, int to) => Task.WhenAll(Enumerable.Range(from, to - from).Select(i => Cast(all, clients[i], i)));
        string Since(long moment) => Electorate.Milliseconds(killed, moment).Whole();
    }

    /// <summary>Repeats a ballot whose outcome is unknown, as a page does. Returns the moment at which it is acknowledged.</summary>
    private static async Task<long> Cast(Electorate all, HubClient client, int elector)
    {
        ExecuteAnswer answer;
        do
            answer = await client.Execute(all.Room.Meeting.Stream, BallotId, all.Room.Cast(all.Room.Electors[elector], Choice.Yes));
        while (answer.Outcome == ExecuteAnswer.Unknown);
        return answer.Outcome == ExecuteAnswer.Recorded
            ? Stopwatch.GetTimestamp()
            : throw new InvalidOperationException($"The hub answered {answer}.");
    }

    private static async Task CheckLog(string database, Electorate all)
    {
        await using var log = new PostgresEventStore(database);
        var commands = await log.ReadCommands(all.Room.Meeting.Stream);
        var ballots = commands.Count(stored => stored.Command.Value.Contains(BallotId, StringComparison.Ordinal));
        if (ballots != all.Electors.Count)
            throw new InvalidOperationException($"{all.Electors.Count} ballots were acknowledged, and the log has {ballots}.");
    }
}
