using CalCities.Collab.Hearings;

namespace CalCities.Collab.Bills;

/// <summary>Where a bill is and what comes next: the one answer for rows, pages, letters, papers, exports and programs.</summary>
/// <param name="Holder">Who has the bill, or gets it after a hearing's result; null if that isn't known.</param>
public sealed record BillOutlook(BillStatus Status, DecidingBody? Holder, int StepsDone, int Steps)
{
    /// <summary>It holds bills only until it assigns them to another committee.</summary>
    private const string SenateRules = "CS58";

    /// <summary>The hearing that the status comes from, while the history doesn't have its result.</summary>
    public HearingRow? Heard { get; private init; }

    /// <summary>The next committee hearing that the bill is set for.</summary>
    public HearingRow? Hearing { get; private init; }

    /// <summary>The first hearing that still takes letters, which need not be the next one.</summary>
    public HearingRow? TakesLetters { get; private init; }

    /// <summary>Who decides next; null for a bill that has ended or is stopped, and where that isn't known.</summary>
    public DecidingBody? Next { get; private init; }

    /// <summary>The day of that hearing, or the Governor's last day.</summary>
    public DateOnly? NextDay { get; private init; }

    /// <summary>"Hearing on Jan 12", to follow the status. Empty where that says it all.</summary>
    public string NextInWords { get; private init; } = "";

    /// <param name="hearings">Each holds this bill alone.</param>
    public static BillOutlook Of(BillView bill, IEnumerable<HearingRow> hearings, LegislativeCalendar calendar, DateTimeOffset now) =>
        Of(BillProgress.Of(bill), hearings, calendar, now);

    /// <param name="hearings">Each holds this bill alone.</param>
    public static BillOutlook Of(BillProgress bill, IEnumerable<HearingRow> hearings, LegislativeCalendar calendar, DateTimeOffset now)
    {
        var (known, today) = (hearings.ToList(), California.Day(now));
        var outlook = AfterResults(bill, known);
        if (bill.Status.HasEnded)
            return outlook;
        if (Coming(known, now).ToList() is [var first, ..] coming)
            return outlook.SetFor(first, today) with { TakesLetters = coming.Find(row => row.LettersDue > now) };
        if (outlook.Status.IsStopped || outlook.Status.State == BillState.Inactive || outlook.Holder is not { } holder)
            return outlook;
        if (holder == DecidingBody.Governor)
            return outlook.BeforeGovernor(bill.Presented is { } presented ? GovernorsClock.Of(presented, calendar) : null, today);
        // The history's date counts only if no hearing is stored for that day. A stored one may have been canceled since.
        if (outlook.Heard is null && bill.Announced is { } day && day >= today && known.TrueForAll(row => row.Hearing.Day != day))
            return outlook with { Next = holder, NextDay = day, NextInWords = $"Hearing on {California.Date(day, today)}" };
        if (holder.Code == SenateRules)
            return outlook with { NextInWords = "Waits to be assigned" };
        return outlook with { Next = holder, NextInWords = outlook.Undated(holder) };
    }

    /// <summary>The status and the holder, without what comes next. They depend on no clock, so queries can filter by them.</summary>
    /// <param name="hearings">Each holds this bill alone.</param>
    public static BillOutlook AfterResults(BillProgress bill, IEnumerable<HearingRow> hearings)
    {
        var outlook = new BillOutlook(bill.Status, bill.Holder, bill.StepsDone, bill.Steps);
        var heard = hearings.OrderBy(row => row.Hearing.Day).LastOrDefault(row => IsNewerThanHistory(row, bill));
        return heard is null || bill.Status.HasEnded ? outlook : outlook.After(heard);
    }

    /// <summary>Whether this committee or floor is done with the bill, by a result that the history doesn't have yet.</summary>
    public bool IsDoneIn(string body) =>
        Heard?.Hearing.Committee == body && Holder?.Code != body && Hearing?.Hearing.Committee != body;

    /// <summary>Whether this committee or floor may still vote on the bill. Nobody is asked to write or call otherwise.</summary>
    public bool IsAheadIn(string body)
    {
        if (Status.HasEnded || IsDoneIn(body))
            return false;
        // A two-year bill can be set for a hearing again.
        return !Status.IsStopped || (Hearing is not null && (Heard is null || Hearing.Hearing.Committee == Heard.Hearing.Committee));
    }

    /// <summary>The committee hearings that a bill is set for and that have no result, the soonest first.</summary>
    public static IEnumerable<HearingRow> Coming(IEnumerable<HearingRow> hearings, DateTimeOffset now) =>
        from row in hearings
        where row.Hearing.Day >= California.Day(now) || row.IsLive(now)
        where !row.Hearing.IsFloor && row is { IsCancelled: false, Bills: [{ Standing: HearingStatus.Set, Outcome: null }] }
        orderby row.Hearing.Day
        select row;

    /// <summary>On the day of the history's last row, only a result of the committee that still has the bill is news.</summary>
    private static bool IsNewerThanHistory(HearingRow row, BillProgress bill)
    {
        if (row.Bills is not [{ Outcome: { } outcome }] || row.Hearing.Day < bill.LastAction)
            return false;
        return row.Hearing.Day != bill.LastAction || (row.Hearing.Committee == bill.Holder?.Code && !row.Hearing.IsFloor
            && bill.Status.State is BillState.InCommittee or BillState.OnSuspense && StateAfter(outcome, row) != bill.Status.State);
    }

    private static BillState StateAfter(HearingOutcome outcome, HearingRow row) => outcome.Kind switch
    {
        OutcomeKind.Passed when row.Hearing.IsFloor => BillState.PassedHouse,
        OutcomeKind.Passed or OutcomeKind.Referred => BillState.BetweenSteps,
        OutcomeKind.Failed when !outcome.MayReturn => BillState.Failed,
        OutcomeKind.Failed or OutcomeKind.ReconsiderationGranted => BillState.Reconsideration,
        OutcomeKind.OnSuspense => BillState.OnSuspense,
        OutcomeKind.Held => BillState.Held,
        OutcomeKind.TwoYearBill => BillState.TwoYear,
        _ => row.Hearing.IsFloor ? BillState.OnFloor : BillState.InCommittee,
    };

    private static DecidingBody BodyOf(HearingRow row) => new(row.Hearing.Committee, row.Committee);

    private static DecidingBody? HolderAfter(HearingOutcome outcome, HearingRow row)
    {
        if (outcome.Kind is not (OutcomeKind.Passed or OutcomeKind.Referred))
            return BodyOf(row);
        return StandingCommittees.Named(row.Hearing.House, outcome.GoesTo.Split(", then ")[0]) is { } next
            ? new(next.Code, $"{next.House} {next.Name}")
            : null;
    }

    private BillOutlook After(HearingRow heard)
    {
        var outcome = heard.Bills[0].Outcome! with { Details = "" };
        var status = new BillStatus(StateAfter(outcome, heard), $"{heard.Committee}: {outcome.WithCertainty()}");
        return this with { Status = status, Holder = HolderAfter(outcome, heard), Heard = heard };
    }

    private BillOutlook SetFor(HearingRow hearing, DateOnly today)
    {
        var when = hearing.Hearing.Day <= today ? "today" : $"on {California.Date(hearing.Hearing.Day, today)}";
        var where = Heard is null && hearing.Hearing.Committee == Holder?.Code ? "" : $" in {hearing.Committee}";
        var words = $"Hearing{where} {when}";
        return this with { Hearing = hearing, Next = BodyOf(hearing), NextDay = hearing.Hearing.Day, NextInWords = words };
    }

    private BillOutlook BeforeGovernor(GovernorsClock? clock, DateOnly today) => clock is not null && clock.By >= today
        ? this with { Next = Holder, NextDay = clock.By, NextInWords = $"The Governor has {clock.Until()} to sign or veto it" }
        : this with { Next = Holder };

    private string Undated(DecidingBody holder)
    {
        if (!holder.IsCommittee())
            return "A floor vote comes next";
        return Status.State == BillState.InCommittee ? "No hearing is set" : "";
    }
}
