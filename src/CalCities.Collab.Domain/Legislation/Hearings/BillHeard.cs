using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Hearings;

/// <summary>One bill on a hearing's agenda. Three sources say whether it will be heard. A source that is silent has null.</summary>
/// <param name="Item">The bill's place on the agenda, if it is known.</param>
/// <param name="ScheduleStatus">The status in the schedule of hearings, which comes in the Legislature's nightly extract.</param>
/// <param name="HistoryStatus">The status in the bill's history.</param>
/// <param name="StaffStatus">The status that league staff entered.</param>
/// <param name="Reports">The reports from the room, oldest first.</param>
/// <param name="Record">The Legislature's own record of the result.</param>
public sealed record BillHeard(
    BillId Bill, string Number, int? Item, HearingStatus? ScheduleStatus, HearingStatus? HistoryStatus, HearingStatus? StaffStatus,
    DateOnly? MovedTo, ImmutableArray<HearingReport> Reports, OfficialRecord? Record)
{
    /// <summary>True if the bill is canceled only because the whole hearing is. Restoring the hearing then restores the bill.</summary>
    public bool WasCancelledWithHearing { get; init; }

    /// <summary>Null while there is no result.</summary>
    public HearingOutcome? Outcome { get; init; }

    /// <summary>The latest confirmed result, or correction of one, that is news to the bill's followers.</summary>
    public OutcomeNews? LatestNews { get; init; }

    /// <summary>The legislators' votes as reporters have entered them.</summary>
    public ImmutableArray<RollMark> Marks { get; init; } = [];

    /// <summary>The bill's status, with the three sources taken together.</summary>
    public HearingStatus Status
    {
        get
        {
            // "Set" means scheduled. A bill with an official roll call was heard, even if a source had called it off.
            var wasVotedOn = Record is { RollCalls.IsEmpty: false };
            if (wasVotedOn)
                return HearingStatus.Set;
            if (StaffStatus is { } enteredByStaff)
                return enteredByStaff;

            // The schedule often still lists a hearing that the history has called off (docs/domain/legislature.md).
            if (HistoryStatus is HearingStatus.Postponed or HearingStatus.Cancelled)
                return HistoryStatus.Value;
            return ScheduleStatus ?? HistoryStatus ?? HearingStatus.Set;
        }
    }

    public bool IsScheduled => Status == HearingStatus.Set;

    /// <summary>The latest report that was not taken back.</summary>
    public HearingReport? LastReport => Reports.LastOrDefault(report => report.TakenBackBy is null);

    /// <summary>The number of the report with which the bill last came up. Null if it hasn't come up.</summary>
    public int? OpeningReportNumber
    {
        get
        {
            var opening = LastOf(kind => kind is MomentKind.ItemUp or MomentKind.ReconsiderationGranted);

            // A result doesn't count as the bill coming up, because results are sometimes reported late.
            opening ??= Reports.FirstOrDefault(report => report.TakenBackBy is null && !IsResult(report.Moment.Kind));
            return opening?.Number;
        }
    }

    /// <summary>Identifies the current roll call: 0 for the first, or else the number of the report that granted reconsideration.</summary>
    public int Round => LastOf(kind => kind == MomentKind.ReconsiderationGranted)?.Number ?? 0;

    /// <summary>True if the latest report is a result.</summary>
    public bool HasReportedResult => LastReport is { } last && IsResult(last.Moment.Kind);

    /// <summary>True once the Legislature's own record has the result.</summary>
    public bool HasOfficialResult => Outcome?.Certainty == Certainty.Official;

    /// <summary>True if the result is official, or staff have confirmed it. Earlier reports then need no confirming.</summary>
    public bool HasSettledResult => HasOfficialResult || this is { HasReportedResult: true, LastReport.IsConfirmed: true };

    /// <summary>True once the bill has a result, or is granted reconsideration, since that vote is usually on another day.</summary>
    public bool IsFinished() =>
        HasReportedResult || HasOfficialResult || LastReport?.Moment.Kind == MomentKind.ReconsiderationGranted;

    /// <summary>True if the result was reported as totals only, so that another reporter may still add the names.</summary>
    public bool LacksNames() =>
        !HasOfficialResult
        && LastReport is { Moment: { Kind: MomentKind.Passed or MomentKind.Failed, Ayes: not null }, Votes: [] };

    /// <summary>True if a report of this kind is a result.</summary>
    public static bool IsResult(MomentKind kind) => kind is MomentKind.Passed or MomentKind.Failed or MomentKind.TestimonyOnly
        or MomentKind.PulledByAuthor or MomentKind.Held or MomentKind.OnSuspense or MomentKind.TwoYearBill;

    /// <summary>The outcome without the reports that staff haven't confirmed. Notices and printed reports use only this.</summary>
    public HearingOutcome? ConfirmedOutcome()
    {
        var confirmed = Reports.Where(report => report.IsConfirmed);
        var outcome = Outcomes.Of(confirmed, Record);
        return outcome is not null && outcome.IsSettled() ? outcome : null;
    }

    /// <summary>The result that was reported from the room, if the Legislature's record contradicts it.</summary>
    public HearingOutcome? OverruledOutcome()
    {
        if (!HasOfficialResult)
            return null;

        var reported = Outcomes.Of(Reports, null);
        return reported is not null && Outcome!.Contradicts(reported) ? reported : null;
    }

    internal static BillHeard New(BillId bill, string number) =>
        new(bill, number, Item: null, ScheduleStatus: null, HistoryStatus: null, StaffStatus: null,
            MovedTo: null, Reports: [], Record: null);

    internal BillHeard WithReportChanged(int number, Func<HearingReport, HearingReport> change) =>
        this with { Reports = [.. Reports.Select(report => report.Number == number ? change(report) : report)] };

    /// <summary>Adds a roll call from an old log.</summary>
    internal BillHeard WithRoll(HearingId hearing, OfficialRoll roll)
    {
        var record = Record ?? OfficialRecord.Empty(hearing);

        // Such a log can have a roll call twice: first without its motion, and later with it. The first copy is removed.
        var others = record.RollCalls.RemoveAll(call => (call.Ayes, call.Noes) == (roll.Ayes, roll.Noes) && call.Motion is null);
        return this with { Record = record with { RollCalls = others.Add(roll.At(hearing)) } };
    }

    private HearingReport? LastOf(Func<MomentKind, bool> isWanted) =>
        Reports.LastOrDefault(report => report.TakenBackBy is null && isWanted(report.Moment.Kind));
}

/// <summary>A report from the room.</summary>
/// <param name="Number">The report's serial number within its hearing. Commands and events call it Entry.</param>
/// <param name="Who">The reporter, or null if a program made the report.</param>
public sealed record HearingReport(
    int Number, Moment Moment, DateTimeOffset At, MemberId? Who, Byline By, bool IsConfirmed, Byline? TakenBackBy)
{
    /// <inheritdoc cref="HearingEvent.Reported.Seats"/>
    public int? Seats { get; init; }

    /// <summary>Empty if only totals were reported.</summary>
    public ImmutableArray<MemberVote> Votes { get; init; } = [];
}
