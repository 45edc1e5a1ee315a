using System.Diagnostics;
using CalCities.Collab.Api;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Playwright;
using static System.FormattableString;

namespace CalCities.Collab.Bench;

/// <summary>Every city's delegate casts a secret ballot within a minute, while a roll call goes on. A slow phone makes one first.</summary>
internal static class EncryptedBallots
{
    private const int Candidates = 4;

    private static readonly ElectionId President = new("president");
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    public static async Task Measure()
    {
        var folder = Directory.CreateTempSubdirectory("collab-secret-");
        var database = $"Data Source={Path.Combine(folder.FullName, "collab.db")}";
        var (all, election) = await Prepare(database);
        string[] ballots =
            [.. Enumerable.Range(0, RollCall.Delegates).AsParallel().Select(seed => TestVoter.Ballot(election, [seed % Candidates], seed))];
        await using (var host = await Electorate.Host(database))
        {
            await OnASlowPhone(host, election);
            var clients = await Electorate.Open(host, all.Electors, session => session.Connect());
            var votes = new RecordedVotes(all, clients);
            await votes.While(Task.Delay(Minute / 6));
            var alone = await votes.While(Task.Delay(Minute / 3));
            var since = Stopwatch.GetTimestamp();
            var casting = Task.WhenAll(ballots.Select((ballot, at) => Cast(clients[at + 1], at + 1, ballot)));
            var beside = await votes.While(casting);
            var seconds = Stopwatch.GetElapsedTime(since).TotalSeconds;
            var waits = await casting;

            new Table("Secret ballots", "all checked and recorded after, s", "a voter's wait, p50 ms", "longest ms")
                .Row($"{waits.Length}", seconds.Whole(), waits.At(50).Whole(), waits.Max().Whole());
            var table = new Table("Recorded votes", "votes", "acknowledged, p50 ms", "p99 ms", "slowest ms");
            foreach (var (name, times) in new[] { ("alone", alone), ("beside the secret ballots", beside) })
                table.Row(name, $"{times.Count}", times.At(50).Ratio(), times.At(99).Whole(), times.Max().Whole());
            await Electorate.Close(clients);
        }

        folder.Delete(recursive: true);
    }

    private static async Task<(Electorate All, string Election)> Prepare(string database)
    {
        await using var hub = await Electorate.Hub(database);
        var all = await Electorate.Assemble(hub, RollCall.Delegates + 1, 0);
        var cities = await RankedBallots.AdmitCities(hub);
        var inspectors = all.Room.Electors.TakeLast(Inspector.Count).ToList();
        var keys = inspectors.Select((_, seed) => new TestInspector(seed).KeyJson).ToList();
        await Do(all.Room.Chair, "plan", new ElectionCommand.Plan(new(GroupId.Assembly, "President", [new("President", 1, Role.Member)],
            null, true, ElectionMethod.Plurality, TieBreak.Lot, false, 1, false, null, null, [.. inspectors])
        { Secret = true }));
        foreach (var candidate in all.Room.Electors.Skip(1).Take(Candidates))
            await Do(candidate, "stand", new ElectionCommand.Nominate(0, candidate, false));
        foreach (var (inspector, key) in inspectors.Zip(keys))
            await Do(inspector, "key", new ElectionCommand.MakeKey(key));
        foreach (var (place, inspector) in inspectors.Index())
        {
            var (own, handed) = (TrusteeKeys.PublicKeyOf(keys[place]), TrusteeKeys.PublicKeyOf(keys[Inspector.Before(place)]));
            await Do(inspector, "trial", new ElectionCommand.PassTrial(own, handed));
        }

        await Do(all.Room.Chair, "open", new ElectionCommand.Open(1, null, [.. cities.Select(city => city.Value)]));
        await hub.CaughtUp();
        var state = await hub.Grains.GetGrain<IElectionGrain>(President.Value).Committed();
        return (all, SecretBallots.ElectionJson(President, state, state.Rounds[0]));

        async Task Do(MemberId by, string id, ElectionCommand command)
        {
            if (await hub.Dispatcher.Execute(by, President, new(id), command) is not Outcome.Recorded and var outcome)
                throw new InvalidOperationException($"The hub answered {outcome}.");
        }
    }

    /// <summary>Each ballot is the first of a newly loaded page, as a voter's is.</summary>
    private static async Task OnASlowPhone(MeasuredHost host, string election)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await playwright.Chromium.LaunchAsync(new() { ExecutablePath = Browsers.Chromium() });
        List<double> times = [];
        for (var turn = 0; turn < 5; turn++)
        {
            await using var context = await browser.NewContextAsync();
            var page = await context.NewPageAsync();
            await page.GotoAsync(new Uri(host.Address, "/signin").ToString());
            await using var tools = await context.NewCDPSessionAsync(page);
            await tools.SendAsync("Emulation.setCPUThrottlingRate", new(StringComparer.Ordinal) { ["rate"] = 4 });
            times.Add(await page.EvaluateAsync<double>("""
                async election => {
                    const { makeBallot } = await import('/belenios.js'), since = performance.now();
                    await makeBallot(election, [1]);
                    return performance.now() - since;
                }
                """, election));
        }

        new Table("Ballots made, processor slowed four times", "p50 ms", "slowest ms")
            .Row($"{times.Count}", times.Median().Whole(), times.Max().Whole());
    }

    /// <summary>Milliseconds from its sending, which are spread evenly over the minute, to its answer.</summary>
    private static async Task<double> Cast(HubClient client, int elector, string ballot)
    {
        await Task.Delay(Minute * (elector - 1) / RollCall.Delegates);
        var (since, city) = (Stopwatch.GetTimestamp(), RankedBallots.CityOf(elector));
        var answer = await client.Execute(President.Stream, "secret", new ElectionCommand.CastSecret(1, ballot, city));
        return answer.Outcome is ExecuteAnswer.Recorded
            ? Stopwatch.GetElapsedTime(since).TotalMilliseconds
            : throw new InvalidOperationException(Invariant($"The hub answered {answer}."));
    }

    /// <summary>The delegates change their ballots in the roll call, one after another, about twenty a second.</summary>
    private sealed class RecordedVotes(Electorate all, HubClient[] clients)
    {
        private int cast;

        public async Task<List<double>> While(Task lasting)
        {
            List<double> times = [];
            for (; !lasting.IsCompleted; cast++)
            {
                var (round, elector) = Math.DivRem(cast, clients.Length);
                var since = Stopwatch.GetTimestamp();
                times.Add(Electorate.Milliseconds(since, await all.Cast(clients[elector], elector, round, (Choice)(round % 3))));
                await Task.Delay(50);
            }

            return times;
        }
    }
}
