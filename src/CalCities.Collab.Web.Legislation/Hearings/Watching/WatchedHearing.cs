using System.Collections.Frozen;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Legislators;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Hearings.Watching;

/// <summary>A bill of a hearing as every watcher sees it. Position is null where the league has none.</summary>
public sealed record BillInFile(BillHeard Heard, int Item, string Subject, string Status, WatchedPosition? Position)
{
    /// <summary>The id of the element that shows its status, which a member's own list repeats.</summary>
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
        if (PositionDecider.GetFact(View) is not PositionFact { Words.Position: { } position } league)
            return null;

        var isBallotMeasure = league.OnBallot is not "";
        if (isBallotMeasure || league.IsDeclined)
            return null;
        return league.IsFreshOn(Prints) ? PositionFact.AsksForAye(position) : null;
    }

    /// <summary>"The league opposes it."; empty unless it asks for a vote.</summary>
    public string InWords() => AsksForAye() switch
    {
        true => "The league supports it.",
        false when View.InForce!.Words.Position == Voting.Position.OpposeUnlessAmended => "The league opposes it unless it is amended.",
        false => "The league opposes it.",
        null => "",
    };
}

/// <summary>What is known of a hearing's bills beside the hearing itself. Row is null for a hearing that no list has.</summary>
public sealed record HearingBackground(
    HearingRow? Row, FrozenDictionary<BillId, string> Subjects, FrozenDictionary<BillId, WatchedPosition> Positions,
    Legislature Legislature, HearingMembers? Members)
{
    /// <summary>The cities' own positions. Each is for that city's officials alone.</summary>
    public FrozenDictionary<(Cities.CityId, BillId), CitySide> OwnSides { get; init; } = [];

    /// <summary>Null if the city has recorded no position, and the league asks for no vote.</summary>
    public CitySide? SideOf(Cities.CityId city, BillId bill) =>
        OwnSides.GetValueOrDefault((city, bill)) ?? CitySide.OfLeague(Positions.GetValueOrDefault(bill));
}

/// <summary>A hearing as every watcher sees it.</summary>
public sealed record WatchedHearing(ImmutableArray<BillInFile> Bills, BillInFile? UpNow, BillInFile? Next, bool IsLive, bool IsOver)
{
    /// <summary>A bill that waits behind more than this shows no count, which would change with every result of a suspense file.</summary>
    private const int MaxCounted = 50;

    /// <summary>The announcements go to every watcher with each vote, so they name few reports that were taken back.</summary>
    private const int MaxTakenBack = 10;

    /// <summary>The bill with the latest report.</summary>
    public BillInFile? Latest => Bills.Where(bill => bill.Heard.Last is not null).MaxBy(bill => bill.Heard.Last!.Entry);

    /// <summary>The bill at the top of the page. A result stays there until the next bill comes up.</summary>
    public BillInFile? Featured => UpNow ?? Latest ?? FirstOfLeague;

    /// <summary>The first bill on which the league asks for a vote, or else the first with any position.</summary>
    private BillInFile? FirstOfLeague =>
        ScheduledWithPosition.FirstOrDefault(bill => bill.Position!.AsksForAye() is not null) ?? ScheduledWithPosition.FirstOrDefault();

    private IEnumerable<BillInFile> ScheduledWithPosition =>
        Bills.Where(bill => bill is { Heard.Standing: HearingStatus.Set, Position.View.InForce: not null });

    /// <summary>For screen readers: what was taken back, and the latest report, unless a later one was taken back.</summary>
    public IEnumerable<string> Announcements()
    {
        var struck = (from bill in Bills
                      from entry in bill.Heard.Entries
                      where entry.StruckBy is not null
                      orderby entry.Entry
                      select (bill.Heard.Number, entry.Entry, entry.Moment)).ToList();
        foreach (var (number, _, moment) in struck.TakeLast(MaxTakenBack))
            yield return $"{number}: taken back: {HearingWords.Of(moment).TrimEnd('.')}.";
        if (Latest is { Heard: var heard } && struck.TrueForAll(one => one.Entry < heard.Last!.Entry))
            yield return $"{heard.Number}: {HearingWords.LastOf(heard).TrimEnd('.')}.";
    }

    public static WatchedHearing Of(HearingView view, HearingBackground background, DateTimeOffset now)
    {
        var isOver = HasEnded(view);
        var lastReportAt = view.Bills.Where(bill => bill.Standing == HearingStatus.Set).Max(bill => bill.Last?.At);

        // The row from the list of hearings may lag behind the view, so it is brought up to date first.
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
        var hasBegun = view.Bills.Any(bill => bill.Last is not null || bill.IsOfficial);
        var isEveryBillDone = view.Bills.All(bill => bill.Standing != HearingStatus.Set || bill.IsFinished());
        return hasBegun && isEveryBillDone;
    }

    private static ImmutableArray<BillInFile> ListBills(
        HearingView view, HearingBackground background, BillHeard? upNow, List<BillHeard> waiting)
    {
        var waitingAhead = waiting.Index().ToDictionary(entry => entry.Item.Bill, entry => entry.Index);
        var isFloor = background.Row is { Hearing.IsFloor: true };
        var bills = ImmutableArray.CreateBuilder<BillInFile>();
        foreach (var bill in view.Bills)
        {
            if (isFloor && bill.Standing == HearingStatus.Gone)
                continue;

            var status = bill == upNow ? "Up now" : StatusOf(bill, waitingAhead);
            var subject = background.Subjects.GetValueOrDefault(bill.Bill, "");
            var position = background.Positions.GetValueOrDefault(bill.Bill);
            bills.Add(new BillInFile(bill, bills.Count + 1, subject, status, position));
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
        < MaxCounted => $"{ahead + 1} bills away",
        _ => $"More than {MaxCounted} bills away",
    };
}
