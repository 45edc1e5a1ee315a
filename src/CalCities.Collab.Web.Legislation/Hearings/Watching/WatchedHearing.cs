using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Hearings.Watching;

/// <summary>A bill in a hearing's file (its agenda), as every watcher sees it. Position is null if the league has none.</summary>
public sealed record BillInFile(BillHeard Heard, int FileNumber, string Subject, string Status, WatchedPosition? Position)
{
    /// <summary>The id of the element that shows the bill's status. watch.js copies its text to her own list of bills.</summary>
    public string StatusId => $"status-{Heard.Bill}";
}

/// <summary>A hearing as every watcher sees it.</summary>
public sealed record WatchedHearing(ImmutableArray<BillInFile> Bills, BillInFile? UpNow, BillInFile? Next, bool IsLive, bool IsOver)
{
    /// <summary>
    /// A bill that is further away than this shows no exact count. Some Appropriations hearings decide hundreds of bills in
    /// quick succession, and every count would change with each result.
    /// </summary>
    private const int MaxBillsAway = 50;

    /// <summary>The announcements go to every watcher with each vote, so they list only a few reports that were taken back.</summary>
    private const int MaxAnnouncedTakeBacks = 10;

    /// <summary>The bill with the latest report.</summary>
    public BillInFile? Latest => Bills.Where(bill => bill.Heard.LastReport is not null).MaxBy(bill => bill.Heard.LastReport!.Number);

    /// <summary>The bill at the top of the page. A result stays there until the next bill comes up.</summary>
    public BillInFile? Featured => UpNow ?? Latest ?? FirstWithLeaguePosition;

    /// <summary>The first bill on which the league asks for a vote, or else the first with any position.</summary>
    private BillInFile? FirstWithLeaguePosition =>
        ScheduledWithPosition.FirstOrDefault(bill => bill.Position!.AsksForAye() is not null) ?? ScheduledWithPosition.FirstOrDefault();

    private IEnumerable<BillInFile> ScheduledWithPosition =>
        Bills.Where(bill => bill is { Heard.IsScheduled: true, Position.View.InForce: not null });

    /// <summary>For screen readers: the reports that were taken back, and the latest one. watch.js speaks only new lines.</summary>
    public IEnumerable<string> Announcements()
    {
        var takenBack = (from bill in Bills
                         from report in bill.Heard.Reports
                         where report.TakenBackBy is not null
                         orderby report.Number
                         select (BillNumber: bill.Heard.Number, Report: report)).ToList();
        foreach (var (billNumber, report) in takenBack.TakeLast(MaxAnnouncedTakeBacks))
            yield return $"{billNumber}: taken back: {HearingWords.Of(report.Moment).TrimEnd('.')}.";

        if (Latest?.Heard is not { LastReport: { } latestReport } latestBill)
            yield break;

        // When the newest report is taken back, the one before it becomes the latest. That one was announced in its time.
        var wasNewerTakenBack = takenBack.Exists(taken => taken.Report.Number > latestReport.Number);
        if (!wasNewerTakenBack)
            yield return $"{latestBill.Number}: {HearingWords.LastOf(latestBill).TrimEnd('.')}.";
    }

    public static WatchedHearing Of(HearingView view, HearingBackground background, DateTimeOffset now)
    {
        var isOver = HasEnded(view);
        var lastReportAt = view.Bills.Where(bill => bill.IsScheduled).Max(bill => bill.LastReport?.At);

        // The row from the list of hearings may lag behind the view, so the row is brought up to date first.
        var row = background.Row is null ? null : background.Row with { LastReportAt = lastReportAt, IsOver = isOver };
        var isLive = row?.IsLive(now) == true;
        var upNow = isLive ? view.UpNow : null;
        var waiting = isLive ? view.Waiting().ToList() : [];

        var bills = ListBills(view, background, upNow, waiting);
        var billUpNow = bills.FirstOrDefault(bill => bill.Heard == upNow);
        var next = waiting is [var first, ..] ? bills.FirstOrDefault(bill => bill.Heard.Bill == first.Bill) : null;
        return new WatchedHearing(bills, billUpNow, next, isLive, isOver);
    }

    private static bool HasEnded(HearingView view)
    {
        var hasBegun = view.Bills.Any(bill => bill.LastReport is not null || bill.HasOfficialResult);
        var isEveryBillDone = view.Bills.All(bill => !bill.IsScheduled || bill.IsFinished());
        return hasBegun && isEveryBillDone;
    }

    private static ImmutableArray<BillInFile> ListBills(
        HearingView view, HearingBackground background, BillHeard? upNow, List<BillHeard> waiting)
    {
        var waitingAhead = waiting.Select((bill, index) => (bill.Bill, index)).ToDictionary();
        var isFloorSession = background.Row is { Hearing.IsFloor: true };
        var bills = ImmutableArray.CreateBuilder<BillInFile>();
        foreach (var bill in view.Bills)
        {
            var isNoLongerListed = bill.Status == HearingStatus.Gone;
            if (isFloorSession && isNoLongerListed)
                continue;

            var status = bill == upNow ? "Up now" : StatusOf(bill, waitingAhead);
            var subject = background.BillTitles.GetValueOrDefault(bill.Bill, "");
            var position = background.LeaguePositions.GetValueOrDefault(bill.Bill);
            bills.Add(new BillInFile(bill, FileNumber: bills.Count + 1, subject, status, position));
        }

        return bills.ToImmutable();
    }

    /// <param name="waitingAhead">For each bill that waits, how many wait ahead of it.</param>
    private static string StatusOf(BillHeard bill, Dictionary<BillId, int> waitingAhead)
    {
        if (waitingAhead.TryGetValue(bill.Bill, out var ahead))
            return DistanceInWords(ahead);

        var isOffTheAgenda = bill is { IsScheduled: false, Outcome: null };
        return isOffTheAgenda ? HearingWords.Of(bill.Status, bill.MovedTo) : HearingWords.LastOf(bill);
    }

    private static string DistanceInWords(int ahead) => ahead switch
    {
        0 => "Next",
        < MaxBillsAway => $"{ahead + 1} bills away",
        _ => $"More than {MaxBillsAway} bills away",
    };
}
