using System.Diagnostics;
using System.Text.Json;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Testing;

namespace CalCities.Collab.Bench;

/// <summary>A roll call before a gallery of members, and then as many bytes through a bare event stream and Socket.IO.</summary>
internal static class Watchers
{
    public const int Most = 15_000;

    private const int Singles = 20, WarmSingles = 8, Rounds = 5, WarmRounds = 2;

    private static readonly TimeSpan SingleEvery = TimeSpan.FromMilliseconds(600);

    public static async Task Measure(int watchers)
    {
        var table = new Table($"{((double)watchers).Whole()} watchers", "p50 ms", "p95 ms", "all acknowledged, ms");
        var folder = Directory.CreateTempSubdirectory("collab-gallery-");
        try
        {
            var (bytes, memory) = await OfTheHub(table, $"Data Source={Path.Combine(folder.FullName, "collab.db")}", watchers);
            await OfBareStream(table, watchers, bytes);
            await OfSocketIo(table, watchers, bytes);
            Console.WriteLine($"\nA tally is {((double)bytes).Whole()} bytes. {memory}");
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task<(int Bytes, string Memory)> OfTheHub(Table table, string database, int watchers)
    {
        Electorate all;
        HearingRoll hearing;
        await using (var hub = await Electorate.Hub(database))
            (hearing, all) = (await HearingRoll.Prepare(hub), await Electorate.Assemble(hub, Ballots.Usual, watchers));
        await using var host = await Electorate.Host(database);
        var clients = await Electorate.Open(host, all.Electors, session => session.Connect());
        await all.Cast(clients[0], 0, round: 0, Choice.No);
        var before = await host.Memory();
        using var gallery = await Gallery.Open(
            host.Address, $"/meetings/{all.Room.Meeting}/watch/events", watchers, i => all.Guests[i].GetCookieHeader(host.Address));
        var after = await host.Memory();
        await OneByOne(table, "The hub, one ballot at a time", gallery, yes => all.Cast(clients[yes], yes, round: 0, Choice.Yes));
        await AllAtOnce(table, gallery, all, clients);
        await Electorate.Close(clients);
        gallery.Dispose();
        await hearing.Measure(table, host, all.Guests, SingleEvery);
        return (gallery.LastEvent.Length, $"A watcher takes {Each(after.Heap - before.Heap)} KB of heap "
            + $"and {Each(after.WorkingSet - before.WorkingSet)} KB of working set.");

        string Each(long bytes) => (bytes / 1000.0 / watchers).Whole();
    }

    /// <summary>From the sending of each to its arrival at each watcher.</summary>
    private static async Task OneByOne(Table table, string name, Gallery gallery, Func<int, Task> raiseTo)
    {
        List<double> lags = [];
        using var beat = new PeriodicTimer(SingleEvery);
        for (var yes = 1; yes <= Singles; yes++)
        {
            await beat.WaitForNextTickAsync();
            var sent = Stopwatch.GetTimestamp();
            await raiseTo(yes);
            var got = await gallery.Until(yes);
            if (yes > WarmSingles)
                lags.AddRange(got.Select(seat => Electorate.Milliseconds(sent, seat[^1].At)));
        }

        table.Row(name, lags.At(50).Whole(), lags.At(95).Whole(), "");
    }

    /// <summary>From each ballot's acknowledgement to a tally that counts as many, at every twentieth watcher.</summary>
    private static async Task AllAtOnce(Table table, Gallery gallery, Electorate all, HubClient[] clients)
    {
        List<double> lags = [], took = [];
        for (var round = 1; round <= Rounds; round++)
        {
            var (choice, began) = (round % 2 == 1 ? Choice.Yes : Choice.No, Stopwatch.GetTimestamp());
            long[] acknowledged = [.. (await Task.WhenAll(clients.Select((client, i) => all.Cast(client, i, round, choice)))).Order()];
            var got = await gallery.Until(choice == Choice.Yes ? clients.Length : 0);
            if (round <= WarmRounds)
                continue;
            took.Add(Electorate.Milliseconds(began, acknowledged[^1]));
            foreach (var seat in got.Where((_, place) => place % 20 == 0))
            {
                var counted = 0;
                foreach (var (yes, at) in seat)
                {
                    for (; counted < (choice == Choice.Yes ? yes : clients.Length - yes); counted++)
                        lags.Add(Electorate.Milliseconds(acknowledged[counted], at));
                }
            }
        }

        table.Row("The hub, during 3,000 ballots at once", lags.At(50).Whole(), lags.At(95).Whole(), took.Median().Whole());
    }

    private static async Task OfBareStream(Table table, int watchers, int bytes)
    {
        using var peer = await Peer.OfThisProgram("bare-stream");
        using var gallery = await Gallery.Open(peer.Address, "/events", watchers, _ => "");
        using var http = new HttpClient { BaseAddress = peer.Address };
        await OneByOne(table, "A bare event stream", gallery, Post);

        Task Post(int yes)
        {
            var tally = FormattableString.Invariant($"standing>{yes} yes").PadRight(bytes, 'x');
            return http.GetStringAsync(new Uri($"/post?text={Uri.EscapeDataString(tally)}", UriKind.Relative));
        }
    }

    private static async Task OfSocketIo(Table table, int watchers, int bytes)
    {
        using var peer = await Peer.OfSocketIo();
        await using var audience = new Audience(watchers);
        await audience.Gather(_ => Line.Open(peer.Address, "/socket.io/?EIO=4&transport=websocket", null), "40", "40{", "pingInterval");
        await audience.Hear(1, WarmSingles, SingleEvery, Post);
        var lags = await audience.Hear(WarmSingles + 1, Singles - WarmSingles, SingleEvery, Post);
        table.Row("Socket.IO", lags.At(50).Whole(), lags.At(95).Whole(), "");

        Task Post(int number) => audience.Say($"""42["post",{JsonSerializer.Serialize(Hall.Words(number).PadRight(bytes, 'x'))}]""");
    }
}
