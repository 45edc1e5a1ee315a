using System.Net;
using CalCities.Collab.Testing;

namespace CalCities.Collab.Bench;

/// <summary>Whether a host gives back the memory of pages that have ended, in each of the three ways that a page can end.</summary>
internal sealed class Churn(MeasuredHost host, List<CookieContainer> members)
{
    private const int PagesAtOnce = 300, Rounds = 10;

    /// <summary>Only a page whose parts have all been read has this mark.</summary>
    private const string Complete = "data-complete";

    /// <summary>The host keeps the circuit of a lost connection for three minutes.</summary>
    private static readonly TimeSpan Retention = TimeSpan.FromSeconds(200);

    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(3);

    private static readonly string[] Paths =
    [
        "/", "/inbox", "/bills", "/threads", "/meetings", "/directory", $"/threads/{CommitteePages.Debate}",
        $"/meetings/{CommitteePages.Meeting}", $"/bills/{CommitteePages.Bill}", $"/groups/{CommitteePages.Committee}",
    ];

    private readonly Table table = new("Round", "pages ended by", "open: heap, MiB", "ended: heap, MiB", "heap : round 1",
        "working set before collecting, MiB", "after, MiB");

    private int round;
    private long? firstHeap;

    public static async Task Measure()
    {
        var folder = Directory.CreateTempSubdirectory("collab-churn-");
        try
        {
            var database = $"Data Source={Path.Combine(folder.FullName, "collab.db")}";
            List<CookieContainer> members;
            await using (var hub = await Electorate.Hub(database))
                members = await CommitteePages.Convene(hub);
            await using var host = await Electorate.Host(database);
            var churn = new Churn(host, members);
            for (var i = 0; i < Rounds; i++)
                await churn.Round("closing the tab", (page, http) => page.Close(host.Address, http));
            await churn.Round("pausing", (page, _) => page.Pause());
            await churn.Round("a lost connection", (page, _) => page.DisposeAsync().AsTask());
            await churn.Row("the same, 200 s later", null, Retention);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static string MiB(long? bytes) => bytes is { } known ? (known / 1048576.0).Whole() : "–";

    private async Task Round(string how, Func<LivePage, HttpClient, Task> end)
    {
        round++;
        var pages = new (LivePage Page, HttpClient Http)[PagesAtOnce];
        await Parallel.ForAsync(0, PagesAtOnce, new ParallelOptions { MaxDegreeOfParallelism = 8 }, async (i, _) =>
        {
            var session = HubSession.With(host.Address, members[i % members.Count]);
            var http = new HttpClient(new HttpClientHandler { CookieContainer = session.Cookies });
            pages[i] = (await LivePage.Open(host.Address, session, http, Paths[i * Paths.Length / PagesAtOnce], Complete), http);
        });
        await Task.Delay(Settling);
        var open = await host.Memory();
        foreach (var (page, http) in pages)
        {
            await end(page, http);
            http.Dispose();
        }

        await Row(how, open.Heap, Settling);
    }

    private async Task Row(string how, long? open, TimeSpan wait)
    {
        await Task.Delay(wait);
        var uncollected = host.WorkingSet;
        var (heap, workingSet) = await host.Memory();
        firstHeap ??= heap;
        table.Row(((double)round).Whole(), how, MiB(open), MiB(heap), ((double)heap / firstHeap.Value).Ratio(), MiB(uncollected),
            MiB(workingSet));
    }
}
