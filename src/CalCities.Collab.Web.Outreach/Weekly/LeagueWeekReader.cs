using CalCities.Collab.Articles;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.CityActions;
using CalCities.Collab.Hearings.ResultNews;
using CalCities.Collab.Hearings.Week;
using CalCities.Collab.Legislators;
using CalCities.Collab.Live;
using CalCities.Collab.Notices;
using CalCities.Collab.Positions;
using CalCities.Collab.ToDos;

namespace CalCities.Collab.Weekly;

/// <summary>Assembles a member's week.</summary>
public sealed class LeagueWeekReader(
    BillsOfWeekReader bills, ComingWeekReader coming, ArticleQueries articles, LiveTopics topics, IGrainFactory grains,
    IServiceProvider services, TimeProvider clock)
{
    /// <summary>What an official can do in a few minutes.</summary>
    private const int MaxToDos = 3;

    /// <summary>More stories of one kind than the league publishes in two weeks.</summary>
    private const int MaxStories = 20;

    /// <summary>All of it, read once.</summary>
    public async Task<LeagueWeek> Whole(Viewer viewer, WeekPeriod period, CancellationToken cancel)
    {
        var once = new ReadOnce(topics, viewer, cancel);
        var week = await Past(viewer, period, once, cancel);
        week = week with { ToDos = week.ToDos with { Items = await ToDos(viewer, once, cancel) } };
        return await coming.AddTo(week, viewer, cancel);
    }

    /// <summary>What has happened. Today has its own cards for what is to do and what is coming.</summary>
    public async Task<LeagueWeek> Past(Viewer viewer, WeekPeriod period, IWatching page, CancellationToken cancel)
    {
        var reader = bills;
        var shared = await page.List(BillMoveQueries.Topic, $"week/{period.Monday:o}/{period.Last:o}",
            stop => reader.Read(period, stop), static (_, all) => all);
        return new(period, (await page.View(WeeklyId.League))?.ParagraphOf(period.Monday) ?? "",
            new("positions", "Positions the league took", shared?.Positions ?? []),
            new("bills", "What happened to the league’s bills", await WithOwnVotes(shared?.Moved ?? [], viewer, cancel)),
            new("news", "News", await Stories(period)));
    }

    private static async Task<WeekPosition?> PositionOn(BillId bill, ReadOnce page)
    {
        if (await page.View(PositionId.Of(bill)) is not { InForce.Words.Position: { } position } league)
            return null;
        return new(position, WeekReader.CaveatOf(league, (await page.View(bill))?.Prints ?? []));
    }

    private static async Task<string> SummaryOf(BillId bill, ReadOnce page) =>
        Notice.Shorten((await page.View(PositionId.Of(bill)))?.SummaryOn((await page.View(bill))?.Prints ?? []) ?? "");

    /// <summary>The bills on which the member's own legislators voted come first.</summary>
    private async Task<ImmutableArray<WeekItem>> WithOwnVotes(ImmutableArray<MovedBill> moved, Viewer viewer, CancellationToken cancel)
    {
        if (moved.IsEmpty)
            return [];
        var legislature = await topics.Legislature(cancel);
        var today = California.Day(clock.GetUtcNow());
        return
        [
            .. from bill in moved
               let votes = OwnVotes(bill).ToList()
               orderby votes.Count == 0
               select bill.Item with { Lines = [.. bill.Item.Lines.Concat(votes).Append(bill.Status).Where(line => line.Length > 0)] },
        ];

        IEnumerable<string> OwnVotes(MovedBill bill) =>
            from result in bill.Results
            where viewer.Profile.Home is not null
            let words = OwnLegislators.InWords(result.Outcome, result.Hearing, bill.Bill, viewer.Profile.Home!.Value, legislature)
            where words.Length > 0
            let place = result.Hearing.IsFloor ? "On the floor" : "In committee"
            select bill.Item.Lines.Length == 1 ? words : $"{place} on {California.Date(result.Hearing.Day, today)}: {words}";
    }

    private async Task<ImmutableArray<WeekItem>> Stories(WeekPeriod period)
    {
        List<ArticleRow> rows = [];
        foreach (var kind in new[] { ArticleKind.News, ArticleKind.Win, ArticleKind.Magazine })
            rows.AddRange(await articles.Published(kind, MaxStories));
        return
        [
            .. from row in rows
               where period.Has(California.Day(row.Published))
               select new WeekItem(row.Text.Title, row.Address(), []) { Summary = row.Text.Summary },
        ];
    }

    /// <summary>The first of the alerts and letters that Today lists for the member.</summary>
    private async Task<ImmutableArray<WeekItem>> ToDos(Viewer viewer, ReadOnce page, CancellationToken cancel)
    {
        var found = await ActivatorUtilities.CreateInstance<CityRequestToDos>(services).For(viewer, page).ToListAsync(cancel);
        var dismissed = await grains.GetGrain<IDismissalsGrain>(viewer.Member.Value).Keys();
        var now = clock.GetUtcNow();
        var open = from toDo in found.DistinctBy(toDo => toDo.Key, StringComparer.Ordinal)
                   where !toDo.IsNews && !(toDo.Due <= now) && !dismissed.Contains(toDo.Key, StringComparer.Ordinal)
                   orderby toDo.ComesFirst descending, toDo.Due ?? DateTimeOffset.MaxValue
                   select toDo;

        List<WeekItem> items = [];
        foreach (var toDo in open.Take(MaxToDos))
        {
            var position = toDo is { Bill: { } bill, IsForOwnPosition: false } ? await PositionOn(bill, page) : null;
            var summary = toDo is { Bill: { } about, IsForOwnPosition: false } ? await SummaryOf(about, page) : "";
            items.Add(new(toDo.Title, toDo.Address, [toDo.Details]) { Position = position, Action = toDo.Action, Summary = summary });
        }

        return [.. items];
    }
}
