using System.Diagnostics;
using CalCities.Collab.Api;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Bench;

/// <summary>One vote of an assembly through the live hub: each elector is a program, and so is each guest, who follows the tally.</summary>
internal static class Ballots
{
    public const int Usual = 3_000;
    public const int UsualFollowers = 500;
    public const int Fewest = 3;
    public const int Most = 4_000;

    /// <summary>In each every elector votes once, another choice than before.</summary>
    private const int Rounds = 3;

    private const int WarmRounds = 2;

    public static async Task Measure(int electors, int followers)
    {
        var table = new Table("Store", "electors", "followers", "all acknowledged, ms", "ballots/s", "raw batched, events/s",
            "ballots : raw", "acknowledged, p50 ms", "p99 ms", "tally at followers: p50 ms", "p95 ms", "slowest ms",
            "host's processor, µs a ballot", "bench's, µs a ballot");
        var folder = Directory.CreateTempSubdirectory("collab-ballots-");
        try
        {
            await OnStore(table, "SQLite", $"Data Source={Path.Combine(folder.FullName, "collab.db")}", electors, followers);
        }
        finally
        {
            folder.Delete(recursive: true);
        }

        if (Environment.GetEnvironmentVariable("COLLAB_TEST_POSTGRES") is not { Length: > 0 })
        {
            Console.WriteLine("\nPostgreSQL was not measured: COLLAB_TEST_POSTGRES names no cluster.");
            return;
        }

        await using var database = await Appends.Database();
        await OnStore(table, "PostgreSQL", database.ConnectionString, electors, followers);
    }

    private static async Task OnStore(Table table, string store, string connectionString, int electors, int followers)
    {
        var (all, raw) = await Assemble(connectionString, electors, followers);
        await using var host = await Electorate.Host(connectionString);
        var clients = await Electorate.Open(host, all.Electors, session => session.Connect());
        var guests = await Electorate.Open(host, all.Guests, session => session.Connect());
        var following = guests.Select(guest => new Follower(guest, all.Room.Meeting)).ToList();
        await Task.WhenAll(following.Select(follower => follower.IsCurrent));
        var (_, opened) = await Read(clients[0], all.Room, 0);
        List<Round> rounds = [];
        for (var round = 0; round < WarmRounds + Rounds; round++)
        {
            var (since, spent, own) = (Stopwatch.GetTimestamp(), host.ProcessorTime, Environment.CpuUsage.TotalTime);
            var answers = await Task.WhenAll(clients.Select((client, i) => all.Cast(client, i, round, (Choice)((i + round) % 3))));
            await Task.WhenAll(following.Select(follower => follower.Reach(opened + (round + 1) * electors)));
            rounds.Add(new(since, answers, host.ProcessorTime - spent, Environment.CpuUsage.TotalTime - own));
        }

        // Each ballot is one event. Which, no answer tells (a hidden roll call could be counted by it), so the log is read: after the
        // last round, since that is no ballot's cost.
        var places = all.Room.Electors.Index().ToDictionary(elector => elector.Item, elector => elector.Index);
        var (ballots, _) = await Read(clients[0], all.Room, opened + WarmRounds * electors);
        var counted = rounds[WarmRounds..];
        (long, long)[] inOrder =
            [.. ballots.Select((seat, i) => (opened + WarmRounds * electors + i + 1, counted[i / electors].Answers[places[seat]]))];
        List<double> lags = [.. following.SelectMany(follower => follower.Lags(inOrder))];
        List<double> acknowledged = [.. counted.SelectMany(round => round.Answers.Select(at => Electorate.Milliseconds(round.Since, at)))];
        var took = counted.Select(round => Electorate.Milliseconds(round.Since, round.Answers.Max())).Median();
        var rate = electors * 1000 / took;
        table.Row(store, ((double)electors).Whole(), ((double)followers).Whole(), took.Whole(), rate.Whole(), raw.Whole(),
            (rate / raw).Ratio(), acknowledged.Median().Whole(), Electorate.Percentile(acknowledged, 99),
            Electorate.Percentile(lags, 50), Electorate.Percentile(lags, 95), Electorate.Percentile(lags, 100),
            counted.Select(round => round.Host.TotalMicroseconds / electors).Median().Whole(),
            counted.Select(round => round.Bench.TotalMicroseconds / electors).Median().Whole());
        await Electorate.Close([.. guests, .. clients]);
    }

    /// <summary>The assembly, and what the store takes raw.</summary>
    private static async Task<(Electorate All, double RawPerSecond)> Assemble(string connectionString, int electors, int guests)
    {
        await using var hub = await Electorate.Hub(connectionString);
        var all = await Electorate.Assemble(hub, electors, guests);
        var store = hub.Services.GetRequiredService<IEventStore>();
        List<double> raw = [];
        for (var round = 0; round < WarmRounds + Rounds; round++)
        {
            raw.Add((await Appends.Raw(store, FormattableString.Invariant($"raw-{round}"), 1, Appends.RawBatch)).PerSecond);
            await hub.CaughtUp();
        }

        return (all, raw.Skip(WarmRounds).Median());
    }

    /// <summary>Who cast the ballots after a version, in the log's order, and where the meeting stands.</summary>
    private static async Task<(List<MemberId> Ballots, long Version)> Read(HubClient client, OpenVote room, long after)
    {
        List<MemberId> ballots = [];
        await foreach (var message in client.Follow(room.Meeting.Stream, after))
        {
            if (message.Type is TopicMessage.CurrentType)
                return (ballots, message.Version);
            ballots.Add(new(message.Event!.Member ?? ""));
        }

        throw new InvalidOperationException("The meeting ended before all of it was read.");
    }

    /// <summary>When it began and when each elector was answered; the processor time of the host and of this process.</summary>
    private sealed record Round(long Since, long[] Answers, TimeSpan Host, TimeSpan Bench);

    /// <summary>A program that follows the tally: how long after its acknowledgement each ballot was in a tally that reached it.</summary>
    private sealed class Follower
    {
        private readonly TaskCompletionSource current = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private readonly Lock gate = new();
        private readonly List<(long Version, long At)> told = [];
        private (long Version, TaskCompletionSource Reached)? waiting;

        public Follower(HubClient client, MeetingId meeting) => _ = Read(client, meeting);

        public Task IsCurrent => current.Task;

        /// <summary>Waits for the tally of this version.</summary>
        public Task Reach(long wanted)
        {
            var reached = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            lock (gate)
            {
                waiting = (wanted, reached);
                Answer();
            }

            return reached.Task;
        }

        /// <summary>The lags of these acknowledgements, which the tally holds all, in milliseconds, 0 where the tally came first.</summary>
        public List<double> Lags(IReadOnlyList<(long Version, long At)> acknowledged)
        {
            lock (gate)
            {
                List<double> lags = [];
                var at = 0;
                foreach (var (version, since) in acknowledged)
                {
                    while (told[at].Version < version)
                        at++;
                    lags.Add(Math.Max(0, Stopwatch.GetElapsedTime(since, told[at].At).TotalMilliseconds));
                }

                return lags;
            }
        }

        private async Task Read(HubClient client, MeetingId meeting)
        {
            try
            {
                await foreach (var message in client.FollowTally(meeting.Stream))
                {
                    lock (gate)
                    {
                        told.Add((message.Version, Stopwatch.GetTimestamp()));
                        Answer();
                    }

                    current.TrySetResult();
                }
            }
            catch (Exception failure) // At the end of the measurement nobody waits for it.
            {
                lock (gate)
                    waiting?.Reached.TrySetException(failure);
                current.TrySetException(failure);
            }
        }

        private void Answer()
        {
            if (waiting is not { } one || told is not [.., var last] || last.Version < one.Version)
                return;
            waiting = null;
            one.Reached.SetResult();
        }
    }
}
