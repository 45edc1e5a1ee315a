using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Hearings;

/// <summary>A hearing, as both its rules and its pages need it.</summary>
/// <param name="Committee">The committee's name; empty where only its code is known.</param>
/// <param name="StaffArrangement">Staff's corrections to the Legislature's schedule, if any.</param>
/// <param name="Bills">The hearing's bills in file order, which is the order of the Legislature's agenda.</param>
/// <param name="LastEntry">The number of the latest report from the room, or 0 before the first report.</param>
public sealed record HearingView(
    string Committee, ImmutableArray<Sitting> Sittings, Arrangement? StaffArrangement, ImmutableArray<BillHeard> Bills, int LastEntry)
    : IView<HearingView, HearingEvent>
{
    public static HearingView Nothing { get; } = new(Committee: "", Sittings: [], StaffArrangement: null, Bills: [], LastEntry: 0);

    /// <summary>Null until a reminder of the letter deadline is set or sent.</summary>
    public LetterReminder? Reminder { get; init; }

    /// <summary>The staff who have said that they will report from the hearing.</summary>
    public ImmutableArray<HearingReporter> Reporters { get; init; } = [];

    /// <summary>The link to the hearing's video stream; empty until staff enter a link.</summary>
    public string Video { get; init; } = "";

    /// <summary>The bill on which a legislator's vote was entered last. The next report clears it.</summary>
    public BillId? BillInRollCall { get; init; }

    /// <summary>How many times reporters have entered roll call votes. HearingDecider.MaxMarks limits this count.</summary>
    public int MarkCount { get; init; }

    /// <summary>The sittings' times and rooms. What staff entered replaces the Legislature's words for the first sitting.</summary>
    public ImmutableArray<Sitting> When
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
            var lastToComeUp = Bills.MaxBy(bill => bill.OpeningEntry);
            var lastReportedOn = Bills.MaxBy(bill => bill.LastReport?.Entry);
            BillHeard?[] candidates = [beingCalled, lastToComeUp, lastReportedOn];
            return candidates.FirstOrDefault(IsUnderWay);
        }
    }

    /// <summary>The bills that have not come up, in file order from the last one that did. Bills that were passed over are last.</summary>
    public IEnumerable<BillHeard> Waiting()
    {
        var lastToComeUp = Bills.Where(bill => bill.OpeningEntry is not null).MaxBy(bill => bill.OpeningEntry);
        var placeInFile = lastToComeUp is null ? 0 : Bills.IndexOf(lastToComeUp);
        var ahead = Bills.Skip(placeInFile);
        var passedOver = Bills.Take(placeInFile);
        return ahead.Concat(passedOver).Where(IsStillToBeHeard);
    }

    private static bool IsUnderWay(BillHeard? bill) => bill is { LastReport: not null, IsDone: false, IsOfficial: false };

    private static bool IsStillToBeHeard(BillHeard bill) => bill is { Standing: HearingStatus.Set, LastReport: null, IsOfficial: false };

    /// <summary>Members' reports that staff have yet to confirm, oldest first. A confirmed result settles earlier reports.</summary>
    public IEnumerable<(BillHeard Bill, HearingEntry Entry)> Unconfirmed() =>
        from bill in Bills
        where !bill.NeedsNoConfirming
        from entry in bill.Entries
        where entry is { IsConfirmed: false, StruckBy: null }
        orderby entry.Entry
        select (bill, entry);

    public BillHeard? Find(BillId bill) => Bills.FirstOrDefault(heard => heard.Bill == bill);

    /// <summary>What staff last entered for a bill, in words; empty if they entered nothing.</summary>
    public string StaffEntryOn(BillId bill)
    {
        if (Find(bill) is not { StaffStatus: { } status } heard)
            return "";

        var entry = new SeenBill(bill, heard.Item, status, heard.MovedTo);
        return entry.InWords();
    }

    /// <summary>The bill that the report with this number is about.</summary>
    public BillHeard BillOf(int entry) => Bills.First(bill => bill.Entries.Any(report => report.Entry == entry));

    /// <summary>The bills whose outcome an event of this hearing may have changed.</summary>
    public IEnumerable<BillId> BillsOf(HearingEvent happened) => happened switch
    {
        HearingEvent.Reported e => [e.Bill],
        HearingEvent.ResultsReported e => e.Results.Select(result => result.Bill),
        HearingEvent.Confirmed e => [BillOf(e.Entry).Bill],
        HearingEvent.Struck e => [BillOf(e.Entry).Bill],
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

/// <summary>The Legislature's actions are public, so everyone with an active account sees the whole hearing and its reports.</summary>
public sealed class HearingVisibility : IVisibility<HearingView, HearingEvent>
{
    public static HearingView? For(Viewer viewer, HearingView view) => view == HearingView.Nothing ? null : view;

    /// <summary>Returns null for anyone who isn't signed in as a person.</summary>
    public static HearingAudience? AudienceOf(Actor? who)
    {
        if (who is not Actor.Person person)
            return null;
        return HearingRights.MayManage(person.Profile) ? HearingAudience.Staff : HearingAudience.Members;
    }

    public static Recorded<HearingEvent>? For(Viewer viewer, HearingView view, Recorded<HearingEvent> recorded) => recorded;
}

/// <summary>Members and staff see the same hearing. Staff also see how many reports they have yet to confirm.</summary>
public enum HearingAudience
{
    Members,
    Staff,
}
