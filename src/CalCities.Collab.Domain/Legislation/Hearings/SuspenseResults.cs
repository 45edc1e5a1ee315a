using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Hearings;

/// <summary>What a committee does with a bill on its suspense file.</summary>
public enum SuspenseResult
{
    DoPass = 0,
    DoPassAsAmended = 1,
    Held = 2,
    TwoYearBill = 3,
}

/// <summary>A mark on the suspense sheet.</summary>
/// <param name="Result">Null takes the bill's result back.</param>
/// <param name="Seen">The entry of the result that the sheet showed for the bill; 0 for none.</param>
public sealed record SuspenseMark(BillId Bill, SuspenseResult? Result, int Seen);

/// <summary>One of several results that staff reported together.</summary>
public sealed record ReportedResult(int Entry, BillId Bill, Moment Moment);

/// <summary>The rules of the suspense sheet: all of its marks are recorded, or none.</summary>
public static class SuspenseResults
{
    public static string InWords(this SuspenseResult result) => result switch
    {
        SuspenseResult.DoPass => "Do pass",
        SuspenseResult.DoPassAsAmended => "Do pass as amended",
        SuspenseResult.Held => "Held under submission",
        _ => "Two-year bill",
    };

    /// <summary>How it stands among the reports from the room. Stored results are recognized by these words, so they stay.</summary>
    public static Moment ToMoment(this SuspenseResult result) => result switch
    {
        SuspenseResult.DoPass => new(MomentKind.Passed, null, null, "Do pass"),
        SuspenseResult.DoPassAsAmended => new(MomentKind.Passed, null, null, "Do pass as amended"),
        SuspenseResult.Held => new(MomentKind.Held, null, null, "Under submission"),
        _ => new(MomentKind.TwoYearBill, null, null, ""),
    };

    /// <summary>The report that a mark would replace. A bill can go on the suspense file and come off it on the same day.</summary>
    public static HearingReport? ResultOf(BillHeard bill) =>
        bill is { HasReportedResult: true, LastReport.Moment.Kind: not MomentKind.OnSuspense }
        ? bill.LastReport
        : null;

    /// <summary>Null unless staff have reported or confirmed exactly one of the four results.</summary>
    public static SuspenseResult? Confirmed(BillHeard bill) => ResultOf(bill) is { IsConfirmed: true } entry ? Of(entry.Moment) : null;

    public static SuspenseResult? Of(Moment moment) =>
        Enum.GetValues<SuspenseResult>().Cast<SuspenseResult?>().FirstOrDefault(result => result!.Value.ToMoment() == moment);

    internal static Decision<HearingEvent> Decide(
        HearingView state, HearingId hearing, ImmutableArray<SuspenseMark> marks, Byline staff, DateTimeOffset now)
    {
        if (marks.IsDefaultOrEmpty)
            return HearingRefusals.NothingMarked;
        if (marks.Any(mark => mark is null || !Enum.IsDefined(mark.Result ?? default))
            || marks.DistinctBy(mark => mark.Bill).Count() < marks.Length)
            return HearingRefusals.BadMarks;
        if (marks.Any(mark => state.Find(mark.Bill) is null))
            return HearingRefusals.NotListed;
        // Most suspense hearings begin "upon adjournment". Without an hour, staff's results say that it has begun.
        if (now < California.At(hearing.Day, state.CorrectedSittings.Min(sitting => HearingClock.In(sitting.Time)) ?? TimeOnly.MinValue)
            && !state.Bills.Any(bill => bill.Reports.Any(entry => entry is { IsConfirmed: true, TakenBackBy: null })))
            return HearingRefusals.NotUnderWay;
        if (state.IsCancelled && marks.Any(mark => mark.Result is not null))
            return HearingRefusals.CalledOff;

        var changes = (from mark in marks
                       let bill = state.Find(mark.Bill)!
                       let before = ResultOf(bill)
                       where mark.Result is null ? before is not null : mark.Result != Confirmed(bill)
                       select (Mark: mark, Before: before)).ToList();
        if (changes.Count == 0)
            return Decision<HearingEvent>.Accept();
        if (changes.Exists(change => change.Mark.Seen != (change.Before?.Number ?? 0)))
            return HearingRefusals.ResultChanged;

        ImmutableArray<ReportedResult> results =
        [
            .. changes.Select(change => change.Mark).Where(mark => mark.Result is not null)
                .Select((mark, place) => new ReportedResult(state.LastReportNumber + 1 + place, mark.Bill, mark.Result!.Value.ToMoment())),
        ];
        if (state.LastReportNumber + results.Length > HearingDecider.MaxEntries)
            return HearingRefusals.TooMuch;
        var struck = from change in changes where change.Before is not null select new HearingEvent.Struck(change.Before!.Number, staff);
        var withdrawn = from change in changes where change is { Mark.Result: null, Before.IsConfirmed: true } select change.Mark.Bill;
        return Decision<HearingEvent>.Accept([.. struck, new HearingEvent.ResultsReported(results, [.. withdrawn], staff)]);
    }
}
