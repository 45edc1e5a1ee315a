using System.Net;
using CalCities.Collab.Front;
using CalCities.Collab.Ledger;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Shell;

/// <summary>No main page reads or sends more because the league is older.</summary>
public sealed class HistoryCostTests
{
    /// <summary>What the grains of a new host may read meanwhile. A page that read all history would add dozens.</summary>
    private const int Slack = 8;

    /// <summary>Two such years fill the first page of every list.</summary>
    private static readonly YearOfWork Year =
        new(Bills: 60, Positions: 26, Samples: 8, Meetings: 20, PostsInThread: 1, Committees: 1, Seats: 3);

    [Fact]
    public async Task Each_main_page_takes_as_much_after_six_years_as_after_two_and_long_lists_lose_no_row()
    {
        var (young, old) = (await CostsAfter(years: 2), await CostsAfter(years: 6));

        var grown = (from pair in young.Zip(old)
                     let two = pair.First
                     let six = pair.Second
                     where six.Queries > two.Queries + Slack || six.Streams > two.Streams + Slack || six.Bytes > two.Bytes * 5 / 4
                     select $"{two} became {six}").ToList();
        Assert.True(grown.Count == 0, string.Join('\n', grown));
        Assert.Contains(old, cost => cost is { Queries: > 0, Streams: > 0 });
    }

    private static async Task<List<Cost>> CostsAfter(int years)
    {
        var (folder, counts) = (Migrated.Folder(), new ReadCounts());
        var database = $"Data Source={Path.Combine(folder, "collab.db")}";
        await AgedLeague.Fill(database, years, Year);
        List<Cost> costs = [];
        await using (var host = await WholeHost.StartWith(counts.AddTo, $"--ConnectionStrings:Hub={database}"))
        {
            // Otherwise the first page that cites the ledger would enter all past results.
            await host.Services.GetRequiredService<Notary>().CatchUp(TestContext.Current.CancellationToken);
            foreach (var (who, address) in AgedLeague.Pages)
            {
                using var browser = await host.Browser(who);
                var (queries, streams) = (counts.Queries, counts.Streams);
                using var answer = await browser.Open(address);
                Assert.Equal((address, HttpStatusCode.OK), (address, answer.StatusCode));
                var bytes = (await answer.Text()).Length;
                costs.Add(new(who, address, counts.Queries - queries, counts.Streams - streams, bytes));
            }

            using var member = await host.Browser(AgedLeague.Member);
            Assert.Equal(years * Year.Meetings, await CountRows(member, "/meetings?tab=past", "/meetings/y"));
            Assert.Equal(years * Year.Meetings, await CountRows(member, "/league/c0", "/agendas/y"));
            Assert.Equal(years * Year.Positions, await CountRows(member, "/threads?show=all&group=c0", "/threads/y"));
        }

        Directory.Delete(folder, recursive: true);
        return costs;
    }

    /// <summary>The different links of a kind on a list's first page and on all older ones.</summary>
    private static async Task<int> CountRows(HttpClient browser, string first, string linksTo)
    {
        HashSet<string?> rows = [];
        for (var address = first; address is not null;)
        {
            var page = await browser.Read(address);
            rows.UnionWith(page.QuerySelectorAll($"main a[href^='{linksTo}']").Select(link => link.GetAttribute("href")));
            address = page.QuerySelector("main a[rel=next]")?.GetAttribute("href");
        }

        return rows.Count;
    }

    private sealed record Cost(MemberId? Who, string Address, int Queries, int Streams, int Bytes);
}
