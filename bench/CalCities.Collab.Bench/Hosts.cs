using System.Diagnostics;
using System.Globalization;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Testing;

namespace CalCities.Collab.Bench;

/// <summary>Ballots that are sent on their meeting's host and on another one, and how long the meeting then takes to load.</summary>
internal static class Hosts
{
    private const int Electors = 2_000, WarmRounds = 8, Rounds = 9;

    public static async Task Measure()
    {
        await using var database = await Appends.Database();
        await using var own = await Electorate.Hub(database.ConnectionString);
        var room = await OpenVote.InSession(own, Electors);
        await room.Put();
        var table = new Table("Sent on", "ballots/s", "processor, µs a ballot", "the meeting's events", "loading them, ms");
        await Row(table, "the meeting's host", own, room, firstRound: 0);
        await using var other = await Electorate.Hub(database.ConnectionString);
        await Row(table, "another host", other, room, firstRound: WarmRounds + Rounds);
    }

    private static async Task Row(Table table, string name, GrainHost hub, OpenVote room, int firstRound)
    {
        List<Appends.Pace> paces = [];
        for (var round = firstRound; round < firstRound + WarmRounds + Rounds; round++)
            paces.Add(await Vote(hub, room, round));
        paces = paces[WarmRounds..];
        var (events, milliseconds) = await Load(hub, room.Meeting);
        table.Row(name, paces.Select(pace => pace.PerSecond).Median().Whole(),
            paces.Select(pace => pace.ProcessorMicroseconds).Median().Whole(), ((double)events).Whole(), milliseconds.Whole());
    }

    private static async Task<Appends.Pace> Vote(GrainHost hub, OpenVote room, int round)
    {
        var id = new CommandId(string.Create(CultureInfo.InvariantCulture, $"ballot-{round}"));
        var (since, spent) = (Stopwatch.GetTimestamp(), Environment.CpuUsage.TotalTime);
        var outcomes = await Task.WhenAll(room.Electors.Select((elector, place) =>
            hub.Dispatcher.Execute(Caller.InProcess(elector), room.Meeting, id, room.Cast(elector, (Choice)((place + round) % 3)))));
        var pace = Appends.Pace.Of(outcomes.Length, since, spent);
        if (!Array.TrueForAll(outcomes, outcome => outcome is Outcome.Recorded))
            throw new InvalidOperationException("A ballot was not recorded.");
        await hub.CaughtUp();
        return pace;
    }

    /// <summary>As after a restart or a failover.</summary>
    private static async Task<(long Events, double Milliseconds)> Load(GrainHost hub, MeetingId meeting)
    {
        var grain = hub.Grains.GrainOf(meeting.Stream);
        await grain.AsReference<Orleans.Core.Internal.IGrainManagementExtension>().DeactivateOnIdle();
        var since = Stopwatch.GetTimestamp();
        var known = await grain.GetFact();
        return (known.Version, Stopwatch.GetElapsedTime(since).TotalMilliseconds);
    }
}
