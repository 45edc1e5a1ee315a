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
    /// <summary>Null unless cities may be asked to call for a vote: the position holds on this text, and it is no ballot measure.</summary>
    public bool? AsksForAye() =>
        PositionDecider.GetFact(View) is PositionFact { OnBallot: "", IsDeclined: false, Words.Position: { } position } league
        && league.IsFreshOn(Prints) ? PositionFact.AsksForAye(position) : null;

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
    /// <summary>Each is for that city's officials alone.</summary>
    public FrozenDictionary<(Cities.CityId, BillId), CitySide> OwnSides { get; init; } = [];

    /// <summary>Null if the city has recorded no position, and the league asks for no vote.</summary>
    public CitySide? SideOf(Cities.CityId city, BillId bill) =>
        OwnSides.GetValueOrDefault((city, bill)) ?? CitySide.OfLeague(Positions.GetValueOrDefault(bill));
}

/// <summary>A hearing as every watcher sees it.</summary>
public sealed record WatchedHearing(ImmutableArray<BillInFile> Bills, BillInFile? UpNow, BillInFile? Next, bool IsLive, bool IsOver)
{
    /// <summary>Further back, a bill's row would change with every result of a suspense file.</summary>
    private const int MaxCounted = 50;

    /// <summary>These go to every watcher with each vote.</summary>
    private const int MaxTakenBack = 10;

    /// <summary>The bill with the latest report.</summary>
    public BillInFile? Latest => Bills.Where(bill => bill.Heard.Last is not null).MaxBy(bill => bill.Heard.Last!.Entry);

    /// <summary>The bill at the top of the page. A result stays there until the next bill comes up.</summary>
    public BillInFile? Featured => UpNow ?? Latest ?? FirstOfLeague;

    /// <summary>It leads the page before the first report, and where nobody reports from the room.</summary>
    private BillInFile? FirstOfLeague => Bills
        .Where(bill => bill is { Heard.Standing: HearingStatus.Set, Position.View.InForce: not null })
        .MaxBy(bill => bill.Position!.AsksForAye() is not null);

    /// <summary>For screen readers: what was taken back, and the latest report. One that is the latest again is no news.</summary>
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
        var isOver = view.Bills.Any(bill => bill.Last is not null || bill.IsOfficial)
            && view.Bills.All(bill => bill.Standing != HearingStatus.Set || bill.IsFinished());
        var heard = view.Bills.Where(bill => bill.Standing == HearingStatus.Set).Max(bill => bill.Last?.At);
        var isLive = background.Row is { } row && (row with { Heard = heard, IsOver = isOver }).IsLive(now);
        var up = isLive ? view.UpNow : null;
        var places = (isLive ? view.Waiting() : []).Index().ToDictionary(waiting => waiting.Item.Bill, waiting => waiting.Index);
        var listed = view.Bills.Where(bill => bill.Standing != HearingStatus.Gone || background.Row is not { Hearing.IsFloor: true });
        ImmutableArray<BillInFile> bills =
        [
            .. listed.Select((bill, place) => new BillInFile(
                bill, place + 1, background.Subjects.GetValueOrDefault(bill.Bill, ""),
                bill == up ? "Up now" : StatusOf(bill, places.GetValueOrDefault(bill.Bill, -1)),
                background.Positions.GetValueOrDefault(bill.Bill))),
        ];
        var next = bills.FirstOrDefault(bill => places.GetValueOrDefault(bill.Heard.Bill, -1) == 0);
        return new(bills, bills.FirstOrDefault(bill => bill.Heard == up), next, isLive, isOver);
    }

    private static string StatusOf(BillHeard bill, int waitingBefore) => waitingBefore switch
    {
        0 => "Next",
        > 0 and < MaxCounted => $"{waitingBefore + 1} bills away",
        >= MaxCounted => $"More than {MaxCounted} bills away",
        _ when bill is { Standing: not HearingStatus.Set, Outcome: null } => HearingWords.Of(bill.Standing, bill.MovedTo),
        _ => HearingWords.LastOf(bill),
    };
}
