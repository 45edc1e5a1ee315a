using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Hearings;

/// <summary>
/// A bill of a hearing: what each source said of its being heard (null: nothing), the reports from the room in their order, and the
/// Legislature's own record.
/// </summary>
public sealed record BillHeard(
    BillId Bill, string Number, int? Item, HearingStatus? ByExtract, HearingStatus? ByHistory, HearingStatus? ByStaff,
    DateOnly? MovedTo, ImmutableArray<HearingEntry> Entries, OfficialRecord? Record)
{
    /// <summary>It is off because the whole hearing is, and on again with it.</summary>
    public bool WasCancelledWithHearing { get; init; }

    /// <summary>Null while there is no result.</summary>
    public HearingOutcome? Outcome { get; init; }

    public ToldOutcome? Told { get; init; }

    /// <summary>The members' votes as reporters have entered them.</summary>
    public ImmutableArray<RollMark> Marks { get; init; } = [];

    /// <summary>
    /// Staff know best, until the Legislature calls off anew what they said is set. A hearing that the history calls off is often still in
    /// the table (docs/domain/legislature.md). Otherwise the table is right, where the bill ever stood in it, and then what was said last.
    /// </summary>
    public HearingStatus Standing => this switch
    {
        // Whatever the lists say, a bill that was voted on was heard.
        { Record.RollCalls.IsEmpty: false } => HearingStatus.Set,
        { ByStaff: { } staff } => staff,
        { ByHistory: HearingStatus.Postponed or HearingStatus.Cancelled } => ByHistory.Value,
        _ => ByExtract ?? ByHistory ?? HearingStatus.Set,
    };

    /// <summary>What happened last, without what was taken back.</summary>
    public HearingEntry? Last => Entries.LastOrDefault(entry => entry.StruckBy is null);

    /// <summary>The report with which it came up: the last that says so, otherwise its first. A result may be reported late.</summary>
    public int? CameUp => (LastOf(kind => kind is MomentKind.ItemUp or MomentKind.ReconsiderationGranted)
        ?? Entries.FirstOrDefault(entry => entry.StruckBy is null && !Ends(entry.Moment.Kind)))?.Entry;

    /// <summary>Tells the day's roll calls apart: 0 for the first, and then the report that reconsideration was granted.</summary>
    public int Round => LastOf(kind => kind == MomentKind.ReconsiderationGranted)?.Entry ?? 0;

    /// <summary>Nothing more is to come on this day.</summary>
    public bool IsDone => Last is { } last && Ends(last.Moment.Kind);

    public bool IsOfficial => Outcome?.Certainty == Certainty.Official;

    public bool NeedsNoConfirming => IsOfficial || this is { IsDone: true, Last.IsConfirmed: true };

    /// <summary>The hearing doesn't wait for it. Reconsideration is usually used on a later day.</summary>
    public bool IsFinished() => IsDone || IsOfficial || Last?.Moment.Kind == MomentKind.ReconsiderationGranted;

    /// <summary>Its result came as totals, and another reporter may still add the names.</summary>
    public bool LacksNames() =>
        !IsOfficial && Last is { Moment: { Kind: MomentKind.Passed or MomentKind.Failed, Ayes: not null }, Votes: [] };

    /// <summary>Whether this is a result.</summary>
    public static bool Ends(MomentKind kind) => kind is MomentKind.Passed or MomentKind.Failed or MomentKind.TestimonyOnly
        or MomentKind.PulledByAuthor or MomentKind.Held or MomentKind.OnSuspense or MomentKind.TwoYearBill;

    /// <summary>The outcome without the reports that staff haven't confirmed. Notices and papers tell only this.</summary>
    public HearingOutcome? Settled() =>
        Outcomes.Of(Entries.Where(entry => entry.IsConfirmed), Record) is { } outcome && outcome.IsSettled() ? outcome : null;

    /// <summary>The room's result, where the Legislature's contradicts it.</summary>
    public HearingOutcome? Overruled() => IsOfficial && Outcomes.Of(Entries, null) is { } room && Outcome!.Contradicts(room) ? room : null;

    internal static BillHeard New(BillId bill, string number) => new(bill, number, null, null, null, null, null, [], null);

    /// <summary>A bill that was recorded as canceled though its sources say otherwise is off with the whole hearing.</summary>
    internal BillHeard WithRecordedCancellation(HearingStatus now) =>
        now == HearingStatus.Cancelled && Standing != now ? this with { ByStaff = now } : this;

    internal BillHeard ListedBy(ListSource source, ListedBill told) => (source switch
    {
        ListSource.Extract => this with { ByExtract = told.Says, ByStaff = StaffAfter(ByExtract, told.Says) },
        ListSource.History => this with { ByHistory = told.Says, ByStaff = StaffAfter(ByHistory, told.Says) },
        _ => this with { ByStaff = told.Says },
    }) with
    { Item = told.Item ?? Item, MovedTo = told.MovedTo ?? MovedTo };

    internal BillHeard WithEntry(int entry, Func<HearingEntry, HearingEntry> change) =>
        this with { Entries = [.. Entries.Select(known => known.Entry == entry ? change(known) : known)] };

    /// <summary>A roll call that was stored singly has no id. It was stored again when its motion became known.</summary>
    internal BillHeard WithRoll(HearingId hearing, OfficialRoll roll)
    {
        var record = Record ?? OfficialRecord.Empty(hearing);
        var others = record.RollCalls.RemoveAll(call => (call.Ayes, call.Noes) == (roll.Ayes, roll.Noes) && call.Motion is null);
        return this with { Record = record with { RollCalls = others.Add(roll.At(hearing)) } };
    }

    private HearingEntry? LastOf(Func<MomentKind, bool> isWanted) =>
        Entries.LastOrDefault(entry => entry.StruckBy is null && isWanted(entry.Moment.Kind));

    /// <summary>Staff's word that it is set was about what the Legislature had said before, so it ends when that changes.</summary>
    private HearingStatus? StaffAfter(HearingStatus? before, HearingStatus now) =>
        ByStaff == HearingStatus.Set && now != HearingStatus.Set && now != before ? null : ByStaff;
}

/// <summary>A report from the room. Who: null for a program; StruckBy: who took it back.</summary>
public sealed record HearingEntry(int Entry, Moment Moment, DateTimeOffset At, MemberId? Who, Byline By, bool IsConfirmed, Byline? StruckBy)
{
    /// <inheritdoc cref="HearingEvent.Reported.Seats"/>
    public int? Seats { get; init; }

    /// <summary>Empty where only totals were reported.</summary>
    public ImmutableArray<MemberVote> Votes { get; init; } = [];
}
