using System.Collections.Frozen;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Legislators;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Hearings.Watching;

/// <summary>A bill in a hearing's file (its agenda), as every watcher sees it. Position is null if the league has none.</summary>
public sealed record BillInFile(BillHeard Heard, int Item, string Subject, string Status, WatchedPosition? Position)
{
    /// <summary>The id of the element that shows the bill's status. A member's own list repeats that status.</summary>
    public string StatusId => $"status-{Heard.Bill}";
}

/// <summary>The league's position on a bill, with the bill's versions, which say whether it was amended since.</summary>
public sealed record WatchedPosition(PositionView View, ImmutableArray<BillPrint> Prints)
{
    /// <summary>
    /// True if the league asks legislators for an aye, and false if for a no. Null if it asks for neither, as when the position
    /// doesn't hold on the bill's current text, or the bill has become a ballot measure.
    /// </summary>
    public bool? AsksForAye()
    {
        if (PositionDecider.GetFact(View) is not PositionFact { Words.Position: { } position } fact)
            return null;

        var isBallotMeasure = fact.OnBallot is not "";
        var wasNotReaffirmed = fact.IsDeclined;
        if (isBallotMeasure || wasNotReaffirmed)
            return null;

        var holdsOnCurrentText = fact.IsFreshOn(Prints);
        return holdsOnCurrentText ? PositionFact.AsksForAye(position) : null;
    }

    /// <summary>A sentence such as "The league opposes it." Empty unless the league asks for a vote.</summary>
    public string InWords() => AsksForAye() switch
    {
        true => "The league supports it.",
        false when View.InForce!.Words.Position == Voting.Position.OpposeUnlessAmended => "The league opposes it unless it is amended.",
        false => "The league opposes it.",
        null => "",
    };
}

/// <summary>What a hearing's page needs besides the hearing itself. Row is its entry in the list of hearings, if it has one.</summary>
public sealed record HearingBackground(
    HearingRow? Row, FrozenDictionary<BillId, string> Subjects, FrozenDictionary<BillId, WatchedPosition> Positions,
    Legislature Legislature, HearingMembers? Members)
{
    /// <summary>The cities' own positions. Only a city's officials may see that city's position.</summary>
    public FrozenDictionary<(Cities.CityId, BillId), CitySide> OwnSides { get; init; } = [];

    /// <summary>Null if the city has recorded no position, and the league asks for no vote.</summary>
    public CitySide? SideOf(Cities.CityId city, BillId bill) =>
        OwnSides.GetValueOrDefault((city, bill)) ?? CitySide.OfLeague(Positions.GetValueOrDefault(bill));
}

/// <summary>A hearing as every watcher sees it.</summary>
public sealed record WatchedHearing(ImmutableArray<BillInFile> Bills, BillInFile? UpNow, BillInFile? Next, bool IsLive, bool IsOver)
{
    /// <summary>
    /// A bill that is further away than this shows no exact count. A suspense file decides hundreds of bills in quick
    /// succession, and every count would change with each result.
    /// </summary>
    private const int MaxBillsAway = 50;

    /// <summary>The announcements go to every watcher with each vote, so they list only a few reports that were taken back.</summary>
    private const int MaxAnnouncedTakeBacks = 10;

    /// <summary>The bill with the latest report.</summary>
    public BillInFile? Latest => Bills.Where(bill => bill.Heard.LastReport is not null).MaxBy(bill => bill.Heard.LastReport!.Entry);

    /// <summary>The bill at the top of the page. A result stays there until the next bill comes up.</summary>
    public BillInFile? Featured => UpNow ?? Latest ?? FirstWithLeaguePosition;

    /// <summary>The first bill on which the league asks for a vote, or else the first with any position.</summary>
    private BillInFile? FirstWithLeaguePosition =>
        ScheduledWithPosition.FirstOrDefault(bill => bill.Position!.AsksForAye() is not null) ?? ScheduledWithPosition.FirstOrDefault();

    /// <summary>"Set" is the Legislature's word for a bill that is scheduled to be heard.</summary>
    private IEnumerable<BillInFile> ScheduledWithPosition =>
        Bills.Where(bill => bill is { Heard.Standing: HearingStatus.Set, Position.View.InForce: not null });

    /// <summary>For screen readers: what was taken back, and the latest report, unless a later one was taken back.</summary>
    public IEnumerable<string> Announcements()
    {
        // Entry is a report's serial number within the hearing, and Moment is what was reported.
        var takenBack = (from bill in Bills
                         from report in bill.Heard.Entries
                         where report.StruckBy is not null
                         orderby report.Entry
                         select (bill.Heard.Number, report.Entry, report.Moment)).ToList();
        foreach (var (number, _, moment) in takenBack.TakeLast(MaxAnnouncedTakeBacks))
            yield return $"{number}: taken back: {HearingWords.Of(moment).TrimEnd('.')}.";
        if (Latest is { Heard: var heard } && takenBack.TrueForAll(report => report.Entry < heard.LastReport!.Entry))
            yield return $"{heard.Number}: {HearingWords.LastOf(heard).TrimEnd('.')}.";
    }

    public static WatchedHearing Of(HearingView view, HearingBackground background, DateTimeOffset now)
    {
        var isOver = HasEnded(view);
        var lastReportAt = view.Bills.Where(bill => bill.Standing == HearingStatus.Set).Max(bill => bill.LastReport?.At);

        // The row from the list of hearings may lag behind the view, so the row is brought up to date first.
        var row = background.Row is null ? null : background.Row with { Heard = lastReportAt, IsOver = isOver };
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
        var hasBegun = view.Bills.Any(bill => bill.LastReport is not null || bill.IsOfficial);
        var isEveryBillDone = view.Bills.All(bill => bill.Standing != HearingStatus.Set || bill.IsFinished());
        return hasBegun && isEveryBillDone;
    }

    private static ImmutableArray<BillInFile> ListBills(
        HearingView view, HearingBackground background, BillHeard? upNow, List<BillHeard> waiting)
    {
        var waitingAhead = waiting.Index().ToDictionary(entry => entry.Item.Bill, entry => entry.Index);
        var isFloorSession = background.Row is { Hearing.IsFloor: true };
        var bills = ImmutableArray.CreateBuilder<BillInFile>();
        foreach (var bill in view.Bills)
        {
            var isNoLongerListed = bill.Standing == HearingStatus.Gone;
            if (isFloorSession && isNoLongerListed)
                continue;

            var status = bill == upNow ? "Up now" : StatusOf(bill, waitingAhead);
            var subject = background.Subjects.GetValueOrDefault(bill.Bill, "");
            var position = background.Positions.GetValueOrDefault(bill.Bill);
            bills.Add(new BillInFile(bill, Item: bills.Count + 1, subject, status, position));
        }

        return bills.ToImmutable();
    }

    /// <param name="waitingAhead">For each bill that waits, how many wait ahead of it.</param>
    private static string StatusOf(BillHeard bill, Dictionary<BillId, int> waitingAhead)
    {
        if (waitingAhead.TryGetValue(bill.Bill, out var ahead))
            return DistanceInWords(ahead);

        var isOffTheAgenda = bill is { Standing: not HearingStatus.Set, Outcome: null };
        return isOffTheAgenda ? HearingWords.Of(bill.Standing, bill.MovedTo) : HearingWords.LastOf(bill);
    }

    private static string DistanceInWords(int ahead) => ahead switch
    {
        0 => "Next",
        < MaxBillsAway => $"{ahead + 1} bills away",
        _ => $"More than {MaxBillsAway} bills away",
    };
}
