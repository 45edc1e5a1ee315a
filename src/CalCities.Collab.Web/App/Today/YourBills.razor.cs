using System.Collections.Immutable;
using System.Globalization;
using CalCities.Collab.BillLists;
using CalCities.Collab.Bills;
using CalCities.Collab.Changes;
using CalCities.Collab.Following;
using CalCities.Collab.Hearings;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Today;

/// <summary>
/// What changed for the bills that a member follows or has on a list, most important first. A change stays until they mark it as read,
/// since opening a page is not reading it.
/// </summary>
public sealed partial class YourBills : FollowingComponent
{
    private const int MaxShown = 3, MaxLines = 3;

    /// <summary>As many as one list holds.</summary>
    private const int MaxBills = BillListDecider.MaxBills;

    /// <summary>The bills that have moved, each as it was read at that move.</summary>
    private Dictionary<BillId, (BillMove Move, WatchedBill Bill)> moved = [];
    private IndexWatch<BillMoves>? moves;
    private (Viewer? Viewer, ImmutableSortedSet<string> Followed) whose = (null, []);
    private BillMoves? seenMoves;
    private HashSet<BillId> mine = [];
    private NewsMark? current, earlier;
    private List<UnreadBill> unread = [];
    private ElementReference status;
    private int watched;
    private bool isReading, isUnreadable, isCutShort, showsAll;

    [Inject] private BillMoveQueries Moves { get; set; } = null!;
    [Inject] private BillListQueries Lists { get; set; } = null!;
    [Inject] private HearingQueries Hearings { get; set; } = null!;
    [Inject] private LiveTopics Views { get; set; } = null!;
    [Inject] private IGrainFactory Grains { get; set; } = null!;

    private DateOnly Today => California.Day(Clock.GetUtcNow());

    private INewsMarkGrain Marks => Grains.GetGrain<INewsMarkGrain>(Me.Value);

    protected override async Task Follow()
    {
        await base.Follow();
        moves = await WatchIndex(
            BillMoveQueries.Topic, "lately", cancel => Moves.Since(Today.AddDays(-NewsMark.MaxDays), cancel), (_, all) => all);
        await Refresh();
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (await Refresh())
            StateHasChanged();
    }

    private static string Number(int count) => count.ToString("N0", CultureInfo.InvariantCulture);

    /// <summary>False if nothing has changed, or if it is under way: the rendering that follows it looks again.</summary>
    private async Task<bool> Refresh()
    {
        var (viewer, followed, latest) = (moves?.Viewer, Own?.Followed.Subjects ?? [], moves?.Result);
        var isSamePerson = whose.Viewer == viewer && whose.Followed.SetEquals(followed);
        if (isReading || (isSamePerson && ReferenceEquals(latest, seenMoves)))
            return false;
        (whose, seenMoves, isReading) = ((viewer, followed), latest, true);
        try
        {
            if (!isSamePerson)
                mine = viewer is null ? [] : await BillsOf(viewer, followed);
            if (viewer is not null && latest is not null && mine.Count > 0)
                await Read(viewer, latest);
            (watched, isUnreadable) = (latest is null ? 0 : mine.Count, false);
        }
        catch (TimeoutException)
        {
            (watched, isUnreadable, unread) = (mine.Count, true, []);
        }
        finally
        {
            isReading = false;
        }

        return true;
    }

    /// <summary>League staff may read every group's lists, but only those of groups in which they sit are their own.</summary>
    private async Task<HashSet<BillId>> BillsOf(Viewer viewer, IEnumerable<string> followed) =>
    [
        .. from subject in followed
           let id = new SubjectId(subject)
           where id.Type == SubjectId.Bill
           select new BillId(id.Key),
        .. from list in await Lists.Of(viewer, Gone)
           where list.Head.Sharing.Group is not { } body || viewer.Standing.RoleIn(body) is not null
           from bill in list.Bills
           select bill,
    ];

    private async Task Read(Viewer viewer, BillMoves latest)
    {
        current ??= IsFirstLook ? await Marks.Mark() ?? NewsMark.First(Today) : await Marks.Begin(NewsMark.First(Today));
        // An undone mark goes back further than the present one.
        var since = (earlier ?? current).Since(Today);
        var recent = mine.Where(bill => latest.Latest.GetValueOrDefault(bill)?.Day >= since)
            .OrderByDescending(bill => latest.Latest[bill].Position).ToList();
        var wanted = recent.Take(MaxBills).ToLookup(bill => moved.GetValueOrDefault(bill).Move == latest.Latest[bill]);
        var fresh = await WatchedBill.Read([.. wanted[false]], viewer, Today, Views, Hearings, Gone);
        moved = wanted[true].Select(bill => moved[bill].Bill).Concat(fresh)
            .ToDictionary(bill => bill.Id, bill => (latest.Latest[bill.Id], bill));
        isCutShort = recent.Count > MaxBills;
        Show(current);
    }

    private void Show(NewsMark mark)
    {
        var (today, isUnread) = (Today, mark.Unread(Today));
        var all =
            from bill in moved.Values.Select(one => one.Bill).OrderBy(one => one.Bill.Number, BillNumber.Order)
            let changes = bill.Changes(today).RemoveAll(news => !isUnread(bill.Id, news))
            where !changes.IsEmpty
            select new UnreadBill(bill, changes, [.. BillChanges.MostImportantFirst(BillChanges.WithoutRoutine(changes), news => news)]);
        (current, unread) = (mark, [.. BillChanges.MostImportantFirst(all, bill => bill.Shown[0])]);
    }

    /// <summary>Marks what the page showed when the button was drawn. What has arrived since stays unread.</summary>
    private async Task MarkRead(List<UnreadBill> shown)
    {
        var (before, read) = (current!, shown.SelectMany(bill => bill.Marked).ToList());
        var mark = NewsMark.Of(read, unread.SelectMany(bill => bill.Marked).Except(read), Today);
        Show(await Marks.Add(isCutShort ? mark with { From = before.From } : mark));
        earlier = before;
        await status.FocusAsync();
    }

    private async Task Undo(NewsMark mark)
    {
        Show(await Marks.Restore(mark));
        earlier = null;
        await status.FocusAsync();
    }

    private void ShowEverything() => showsAll = true;

    /// <summary>Shown leaves out the routine steps, and has the most important change first.</summary>
    private sealed record UnreadBill(WatchedBill Watched, IReadOnlyList<BillNews> All, IReadOnlyList<BillNews> Shown)
    {
        public IEnumerable<MarkedNews> Marked => All.Select(news => MarkedNews.Of(Watched.Id, news));
    }
}
