using System.Diagnostics;
using System.Globalization;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Testing;

namespace CalCities.Collab.Bench;

/// <summary>A roll call before a hall of live meeting pages: ballots some at a time, as people cast them, and then all at once.</summary>
internal static class RollCall
{
    /// <summary>The league's own assembly.</summary>
    public const int Delegates = 476, Guests = 1_400;

    public const int Fewest = Waves * InAWave;

    /// <summary>An assembly that votes in half a minute casts so many ballots a second.</summary>
    private const int InAWave = 16;

    private const int Waves = 20, WarmWaves = 10, Rounds = 3;

    /// <param name="seated">Electors who have the page open too, the chair first.</param>
    public static async Task Measure(int electors, int guests, int seated)
    {
        var folder = Directory.CreateTempSubdirectory("collab-hall-");
        try
        {
            var database = $"Data Source={Path.Combine(folder.FullName, "collab.db")}";
            Electorate all;
            await using (var hub = await Electorate.Hub(database))
                all = await Electorate.Assemble(hub, electors, guests);
            await using var host = await Electorate.Host(database);
            var clients = await Electorate.Open(host, all.Electors, session => session.Connect());
            var before = await host.Memory();
            var pages = await Electorate.Open(host, [.. all.Guests, .. all.Electors.Take(seated)], async session =>
            {
                using var http = new HttpClient(new HttpClientHandler { CookieContainer = session.Cookies });
                return await LivePage.Open(host.Address, session, http, $"/meetings/{all.Room.Meeting}?view=full", Tally(0, 0));
            });
            var opened = await host.Memory();
            await Vote(new Sitting(host, all, clients, pages));
            var voted = await host.Memory();
            Console.WriteLine($"\nHeap for each page: {PerPage(opened.Heap)} KiB when it opens, {PerPage(voted.Heap)} after the votes.");
            await Electorate.Close([.. pages, .. clients]);

            string PerPage(long heap) => ((heap - before.Heap) / 1024.0 / pages.Length).Whole();
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task Vote(Sitting sitting)
    {
        var electors = sitting.Clients.Length;
        var table = new Table("Electors", "live pages", "ballots at once", "all acknowledged, ms", "full count on a page: p50 ms", "p95 ms",
            "renderings a page", "bytes a rendering", "host's processor, ms a rendering", "host's in all, ms", "bench's, ms");
        List<Cost> waves = [], rounds = [];
        using var second = new PeriodicTimer(TimeSpan.FromSeconds(1));
        for (var wave = 0; wave < Waves; wave++)
        {
            await second.WaitForNextTickAsync();
            waves.Add(await sitting.Cast(Enumerable.Range(wave * InAWave, InAWave), 0, Choice.Yes, Tally((wave + 1) * InAWave, 0)));
        }

        Row(InAWave, waves[WarmWaves..]);
        for (var round = 1; round <= Rounds; round++)
        {
            var (choice, tally) = round % 2 == 1 ? (Choice.No, Tally(0, electors)) : (Choice.Yes, Tally(electors, 0));
            rounds.Add(await sitting.Cast(Enumerable.Range(0, electors), round, choice, tally));
        }

        Row(electors, rounds);

        void Row(double atOnce, List<Cost> costs)
        {
            List<double> lags = [.. costs.SelectMany(cost => cost.Lags)];
            double Usual(Func<Cost, double> of) => costs.Select(of).Median();
            table.Row(((double)electors).Whole(), ((double)sitting.Pages.Length).Whole(), atOnce.Whole(),
                Usual(cost => cost.Acknowledged).Whole(), Electorate.Percentile(lags, 50), Electorate.Percentile(lags, 95),
                Usual(cost => cost.Renderings / sitting.Pages.Length).Ratio(), Usual(cost => cost.Bytes / cost.Renderings).Whole(),
                Usual(cost => cost.Host / cost.Renderings).Ratio(), Usual(cost => cost.Host).Whole(), Usual(cost => cost.Bench).Whole());
        }
    }

    /// <summary>As the seat chart says it to a screen reader.</summary>
    public static string Tally(int yes, int no) => string.Create(CultureInfo.InvariantCulture, $"{yes} yes, {no} no,");

    /// <summary>Times are milliseconds; a lag is from the last acknowledgement until a page shows the count.</summary>
    private sealed record Cost(double Acknowledged, double[] Lags, double Renderings, double Bytes, double Host, double Bench);

    private sealed record Sitting(MeasuredHost Host, Electorate All, HubClient[] Clients, LivePage[] Pages)
    {
        public async Task<Cost> Cast(IEnumerable<int> electors, int round, Choice choice, string tally)
        {
            var seen = Pages.Select(page => page.Sees(tally)).ToArray();
            var (renderings, bytes) = (Pages.Sum(page => page.Batches), Pages.Sum(page => page.Bytes));
            var (since, host, bench) = (Stopwatch.GetTimestamp(), Host.ProcessorTime, Environment.CpuUsage.TotalTime);
            var last = (await Task.WhenAll(electors.Select(elector => All.Cast(Clients[elector], elector, round, choice)))).Max();
            var shown = await Task.WhenAll(seen);
            return new(Electorate.Milliseconds(since, last), [.. shown.Select(at => Electorate.Milliseconds(last, at))],
                Pages.Sum(page => page.Batches) - renderings, Pages.Sum(page => page.Bytes) - bytes,
                (Host.ProcessorTime - host).TotalMilliseconds, (Environment.CpuUsage.TotalTime - bench).TotalMilliseconds);
        }
    }
}
