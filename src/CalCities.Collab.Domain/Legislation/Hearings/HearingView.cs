using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Hearings;

/// <summary>A hearing, as both its rules and its pages need it.</summary>
/// <param name="Committee">The committee's name; empty where only its code is known.</param>
/// <param name="Sittings">The times and rooms in the Legislature's schedule. Most hearings have one.</param>
/// <param name="StaffArrangement">Staff's corrections to the Legislature's schedule, if any.</param>
/// <param name="Bills">The hearing's bills in file order, which is the order of the Legislature's agenda.</param>
/// <param name="LastReportNumber">The number of the latest report from the room, or 0 before the first report.</param>
public sealed record HearingView(
    string Committee, ImmutableArray<Sitting> Sittings, Arrangement? StaffArrangement, ImmutableArray<BillHeard> Bills,
    int LastReportNumber) : IView<HearingView, HearingEvent>
{
    public static HearingView Nothing { get; } =
        new(Committee: "", Sittings: [], StaffArrangement: null, Bills: [], LastReportNumber: 0);

    /// <summary>Null until a reminder of the letter deadline is set or sent.</summary>
    public LetterReminder? Reminder { get; init; }

    /// <summary>The staff who have said that they will report from the hearing.</summary>
    public ImmutableArray<HearingReporter> Reporters { get; init; } = [];

    /// <summary>The link to the hearing's video stream; empty until staff enter a link.</summary>
    public string Video { get; init; } = "";

    /// <summary>The bill on which a legislator's vote was entered last. The next report clears it.</summary>
    public BillId? BillInRollCall { get; init; }

    /// <summary>How many legislators' votes reporters have entered, corrections included. The decider limits this count.</summary>
    public int EnteredVoteCount { get; init; }

    /// <summary>The sittings, with the time, room and note that staff entered in place of the first one's.</summary>
    public ImmutableArray<Sitting> CorrectedSittings
    {
        get
        {
            if (StaffArrangement is null or { Time.Length: 0, Room.Length: 0, Note.Length: 0 })
                return Sittings;
            if (Sittings.IsEmpty)
                return [new Sitting(StaffArrangement.Time, StaffArrangement.Room, StaffArrangement.Note)];

            var first = Sittings[0];
            var time = FirstNonEmpty(StaffArrangement.Time, first.Time);
            var room = FirstNonEmpty(StaffArrangement.Room, first.Room);
            var note = FirstNonEmpty(StaffArrangement.Note, first.Note);
            return Sittings.SetItem(0, new Sitting(time, room, note));
        }
    }

    public bool IsCancelled => StaffArrangement is { IsCancelled: true };

    /// <summary>
    /// The bill that the committee is on now. It is the first of these that has no result yet: the bill whose roll is being called,
    /// the one that came up last, and the one that was reported on last.
    /// </summary>
    public BillHeard? UpNow
    {
        get
        {
            var beingCalled = BillInRollCall is { } called ? Find(called) : null;
            var lastReportedOn = Bills.MaxBy(bill => bill.LastReport?.Number);
            BillHeard?[] candidates = [beingCalled, LastToComeUp, lastReportedOn];
            return candidates.FirstOrDefault(IsUnderWay);
        }
    }

    private BillHeard? LastToComeUp => Bills.Where(bill => bill.OpeningReportNumber is not null).MaxBy(bill => bill.OpeningReportNumber);

    /// <summary>The bills that have not come up, in file order from the last one that did. Bills that were passed over are last.</summary>
    public IEnumerable<BillHeard> Waiting()
    {
        var placeInFile = LastToComeUp is { } last ? Bills.IndexOf(last) : 0;
        var ahead = Bills.Skip(placeInFile);
        var passedOver = Bills.Take(placeInFile);
        return ahead.Concat(passedOver).Where(IsStillToBeHeard);
    }

    private static bool IsUnderWay(BillHeard? bill) => bill is { LastReport: not null, HasReportedResult: false, HasOfficialResult: false };

    private static bool IsStillToBeHeard(BillHeard bill) => bill is { IsScheduled: true, LastReport: null, HasOfficialResult: false };

    /// <summary>The reports by league members that staff have yet to confirm, oldest first.</summary>
    public IEnumerable<(BillHeard Bill, HearingReport Report)> Unconfirmed() =>
        from bill in Bills
        where !bill.HasSettledResult
        from report in bill.Reports
        where report is { IsConfirmed: false, TakenBackBy: null }
        orderby report.Number
        select (bill, report);

    public BillHeard? Find(BillId bill) => Bills.FirstOrDefault(heard => heard.Bill == bill);

    /// <summary>The status that staff last gave a bill, such as "AB 831: postponed, item 4". Empty if they gave none.</summary>
    public string DescribeStaffStatus(BillId bill)
    {
        if (Find(bill) is not { StaffStatus: { } status } heard)
            return "";

        var listing = new BillListing(bill, heard.Item, status, heard.MovedTo);
        return listing.InWords();
    }

    /// <summary>The bill that a report is about.</summary>
    public BillHeard BillWithReport(int reportNumber) => Bills.First(bill => bill.Reports.Any(report => report.Number == reportNumber));

    /// <summary>The bills whose outcome an event of this hearing may have changed.</summary>
    public IEnumerable<BillId> BillsAffectedBy(HearingEvent happened) => happened switch
    {
        HearingEvent.Reported e => [e.Bill],
        HearingEvent.ResultsReported e => e.Results.Select(result => result.Bill),
        HearingEvent.Confirmed e => [BillWithReport(reportNumber: e.Entry).Bill],
        HearingEvent.Struck e => [BillWithReport(reportNumber: e.Entry).Bill],
        HearingEvent.RollCalled e => [e.Bill],
        HearingEvent.RecordTaken e => [e.Bill],
        _ => [],
    };

    /// <summary>The deadline for letters is the one that staff set for this hearing, or else follows the committee's rule.</summary>
    public DateTimeOffset LettersDue(HearingId hearing, LetterRules rules) =>
        StaffArrangement?.LettersDue ?? rules.Of(hearing.Committee).DueFor(hearing.Day);

    public static HearingView Blank(StreamId stream) => Nothing;

    public static HearingView Fold(HearingView view, Recorded<HearingEvent> recorded) => HearingFold.After(view, recorded);

    internal static string FirstNonEmpty(string words, string otherwise) => words.Length > 0 ? words : otherwise;
}

public sealed record HearingReporter(MemberId Member, Byline By);
