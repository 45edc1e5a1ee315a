using CalCities.Collab.BillLists;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Live;
using CalCities.Collab.ToDos;

namespace CalCities.Collab.Changes;

/// <summary>One line for each of the member's lists whose bills changed lately. Followed bills bring their own notices.</summary>
internal sealed class ListNews(BillListQueries lists, BillMoveQueries moves, HearingQueries hearings, LiveTopics topics, TimeProvider clock)
    : IToDoSource
{
    private const int Days = 14;

    /// <summary>Each bill as it was read at its last move, since reading a long list takes seconds.</summary>
    private readonly Dictionary<BillId, (BillMove Move, WatchedBill Bill)> read = [];

    private ImmutableArray<BillListRow>? own;

    public bool HasOnlyNews => true;

    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        // League staff may read every group's lists, but only those of groups in which they sit are their own.
        own ??= await lists.Of(viewer);
        var mine = own.Value.RemoveAll(list => list.Head.Sharing.Group is { } group && viewer.Profile.RoleIn(group) is null);
        if (mine.IsEmpty)
            yield break;
        var (queries, time, today) = (moves, clock, California.Day(clock.GetUtcNow()));
        var from = today.AddDays(1 - Days);
        var lately = await page.List(BillMoveQueries.Topic, "lately",
            cancel => queries.Since(California.Day(time.GetUtcNow()).AddDays(-Days), cancel), static (_, all) => all);
        if (lately is null)
            yield break;

        var stale = mine.SelectMany(list => list.Bills).Distinct()
            .Where(bill => lately.Latest.TryGetValue(bill, out var move) && read.GetValueOrDefault(bill).Move != move);
        foreach (var bill in await WatchedBill.Read([.. stale], viewer, today, topics, hearings, CancellationToken.None))
            read[bill.Id] = (lately.Latest[bill.Id], bill);
        foreach (var list in mine)
        {
            if (LineOf(list, from, today) is { } line)
                yield return line;
        }
    }

    private ToDo? LineOf(BillListRow list, DateOnly first, DateOnly today)
    {
        var changes =
            from known in list.Bills.Where(read.ContainsKey).Select(bill => read[bill])
            from news in BillChanges.WithoutRoutine(known.Bill.Changes(today).RemoveAll(news => !(news.Day >= first)))
            select (known.Move, known.Bill.Bill.Number, News: news);
        var changed = BillChanges.MostImportantFirst(changes, one => one.News).DistinctBy(one => one.Number).ToList();
        if (changed is not [var top, ..])
            return null;
        var report = new ReportRequest(BillsView.Of(list.Head.Id), first, today, HasNotes: false);
        return new(FormattableString.Invariant($"list/{list.Head.Id}/{changed.Max(one => one.Move.Position)}"),
            $"{Plural.Of(changed.Count, "bill")} on “{list.Head.Name}” changed in the last {Days} days",
            $"{top.Number}: {ChangeWords.Of(top.News.Kind)}", "See changes", report.Address())
        {
            IsNews = true,
        };
    }
}
