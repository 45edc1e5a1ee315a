using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Hearings;

/// <summary>One bill on a hearing's agenda. Three sources can say whether it will be heard. Each status is null until then.</summary>
/// <param name="Item">The bill's place on the agenda, if it is known.</param>
/// <param name="ScheduleStatus">The status in the Legislature's table of hearings.</param>
/// <param name="HistoryStatus">The status in the bill's history.</param>
/// <param name="StaffStatus">The status that league staff entered.</param>
/// <param name="Entries">The reports from the room, oldest first.</param>
/// <param name="Record">The Legislature's own record of the result.</param>
public sealed record BillHeard(
    BillId Bill, string Number, int? Item, HearingStatus? ScheduleStatus, HearingStatus? HistoryStatus, HearingStatus? StaffStatus,
    DateOnly? MovedTo, ImmutableArray<HearingEntry> Entries, OfficialRecord? Record)
{
    /// <summary>True if the bill is canceled only because the whole hearing is. Restoring the hearing then restores the bill.</summary>
    public bool WasCancelledWithHearing { get; init; }

    /// <summary>Null while there is no result.</summary>
    public HearingOutcome? Outcome { get; init; }

    /// <summary>The outcome that the bill's followers were last notified of.</summary>
    public ToldOutcome? LastNotified { get; init; }

    /// <summary>The legislators' votes as reporters have entered them.</summary>
    public ImmutableArray<RollMark> Marks { get; init; } = [];

    /// <summary>The bill's status, with the three sources taken together.</summary>
    public HearingStatus Standing
    {
        get
        {
            var wasVotedOn = Record is { RollCalls.IsEmpty: false };
            if (wasVotedOn)
                return HearingStatus.Set;
            if (StaffStatus is { } enteredByStaff)
                return enteredByStaff;

            // The table often still lists a hearing that the history has called off (docs/domain/legislature.md).
            if (HistoryStatus is HearingStatus.Postponed or HearingStatus.Cancelled)
                return HistoryStatus.Value;
            return ScheduleStatus ?? HistoryStatus ?? HearingStatus.Set;
        }
    }

    /// <summary>The latest report that was not taken back.</summary>
    public HearingEntry? LastReport => Entries.LastOrDefault(entry => entry.StruckBy is null);

    /// <summary>The number of the report with which the bill last came up. Null if it hasn't come up.</summary>
    public int? OpeningEntry
    {
        get
        {
            var opening = LastOf(kind => kind is MomentKind.ItemUp or MomentKind.ReconsiderationGranted);

            // A result doesn't count as the bill coming up, because results are sometimes reported late.
            opening ??= Entries.FirstOrDefault(entry => entry.StruckBy is null && !Ends(entry.Moment.Kind));
            return opening?.Entry;
        }
    }

    /// <summary>Identifies the current roll call: 0 for the first, or else the number of the report that granted reconsideration.</summary>
    public int Round => LastOf(kind => kind == MomentKind.ReconsiderationGranted)?.Entry ?? 0;

    /// <summary>True if the latest report is a result.</summary>
    public bool IsDone => LastReport is { } last && Ends(last.Moment.Kind);

    public bool IsOfficial => Outcome?.Certainty == Certainty.Official;

    public bool NeedsNoConfirming => IsOfficial || this is { IsDone: true, LastReport.IsConfirmed: true };

    /// <summary>True if the hearing need not wait for this bill. A reconsideration usually takes place on a later day.</summary>
    public bool IsFinished() => IsDone || IsOfficial || LastReport?.Moment.Kind == MomentKind.ReconsiderationGranted;

    /// <summary>True if the result was reported as totals only, so that another reporter may still add the names.</summary>
    public bool LacksNames() =>
        !IsOfficial && LastReport is { Moment: { Kind: MomentKind.Passed or MomentKind.Failed, Ayes: not null }, Votes: [] };

    /// <summary>True if a report of this kind is a result.</summary>
    public static bool Ends(MomentKind kind) => kind is MomentKind.Passed or MomentKind.Failed or MomentKind.TestimonyOnly
        or MomentKind.PulledByAuthor or MomentKind.Held or MomentKind.OnSuspense or MomentKind.TwoYearBill;

    /// <summary>The outcome without the reports that staff haven't confirmed. Notices and papers use only this outcome.</summary>
    public HearingOutcome? Settled()
    {
        var confirmed = Entries.Where(entry => entry.IsConfirmed);
        var outcome = Outcomes.Of(confirmed, Record);
        return outcome is not null && outcome.IsSettled() ? outcome : null;
    }

    /// <summary>The result that was reported from the room, if the Legislature's record contradicts it.</summary>
    public HearingOutcome? Overruled()
    {
        if (!IsOfficial)
            return null;

        var reported = Outcomes.Of(Entries, null);
        return reported is not null && Outcome!.Contradicts(reported) ? reported : null;
    }

    internal static BillHeard New(BillId bill, string number) =>
        new(bill, number, Item: null, ScheduleStatus: null, HistoryStatus: null, StaffStatus: null,
            MovedTo: null, Entries: [], Record: null);

    /// <summary>The bill after one source has given its status.</summary>
    internal BillHeard ListedBy(ListSource source, ListedBill listed)
    {
        var status = listed.Says;
        var placed = this with { Item = listed.Item ?? Item, MovedTo = listed.MovedTo ?? MovedTo };
        return source switch
        {
            ListSource.Extract => placed with { ScheduleStatus = status, StaffStatus = StaffStatusAfter(ScheduleStatus, status) },
            ListSource.History => placed with { HistoryStatus = status, StaffStatus = StaffStatusAfter(HistoryStatus, status) },
            _ => placed with { StaffStatus = status },
        };
    }

    internal BillHeard WithEntry(int entry, Func<HearingEntry, HearingEntry> change) =>
        this with { Entries = [.. Entries.Select(known => known.Entry == entry ? change(known) : known)] };

    /// <summary>Adds a roll call from an old log. It has no id, and was stored a second time once its motion became known.</summary>
    internal BillHeard WithRoll(HearingId hearing, OfficialRoll roll)
    {
        var record = Record ?? OfficialRecord.Empty(hearing);
        var others = record.RollCalls.RemoveAll(call => (call.Ayes, call.Noes) == (roll.Ayes, roll.Noes) && call.Motion is null);
        return this with { Record = record with { RollCalls = others.Add(roll.At(hearing)) } };
    }

    private HearingEntry? LastOf(Func<MomentKind, bool> isWanted) =>
        Entries.LastOrDefault(entry => entry.StruckBy is null && isWanted(entry.Moment.Kind));

    /// <summary>If staff said that the bill will be heard, and the Legislature then calls it off, staff's status is outdated.</summary>
    private HearingStatus? StaffStatusAfter(HearingStatus? legislatureBefore, HearingStatus legislatureNow)
    {
        var isNewlyCalledOff = legislatureNow != HearingStatus.Set && legislatureNow != legislatureBefore;
        return StaffStatus == HearingStatus.Set && isNewlyCalledOff ? null : StaffStatus;
    }
}

/// <summary>A report from the room.</summary>
/// <param name="Entry">The report's number within its hearing.</param>
/// <param name="Who">The reporter, or null if a program made the report.</param>
/// <param name="StruckBy">Who took the report back, if anyone did.</param>
public sealed record HearingEntry(int Entry, Moment Moment, DateTimeOffset At, MemberId? Who, Byline By, bool IsConfirmed, Byline? StruckBy)
{
    /// <inheritdoc cref="HearingEvent.Reported.Seats"/>
    public int? Seats { get; init; }

    /// <summary>Empty if only totals were reported.</summary>
    public ImmutableArray<MemberVote> Votes { get; init; } = [];
}
