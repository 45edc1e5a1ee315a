using CalCities.Collab.Bills;

namespace CalCities.Collab.Hearings;

/// <summary>When a result can be reported, and how a report is confirmed, struck or replaced by the official record.</summary>
public static class HearingResultRules
{
    /// <summary>A result needs a hearing that is under way: its time has come, or a report from it counts. Null if it is.</summary>
    public static Refusal? ValidateResult(HearingView state, HearingId hearing, Profile by, DateTimeOffset now)
    {
        if (state.IsCancelled)
            return HearingRefusals.CalledOff;
        var start = state.CorrectedSittings.Min(sitting => HearingClock.In(sitting.Time));
        if (now >= California.At(hearing.Day, start ?? TimeOnly.MaxValue))
            return null;

        // Before a scheduled time, a member needs a report that staff have confirmed.
        var anyReportCounts = start is null || HearingRights.MayManage(by);
        return ReportsOf(state).Any(report => anyReportCounts || report.IsConfirmed) ? null : HearingRefusals.NotUnderWay;
    }

    internal static Decision<HearingEvent> ReportSuspenseResults(
        HearingView state, HearingCommand.ReportResults c, HearingId hearing, Byline by, DateTimeOffset now)
    {
        if (hearing.Day > California.Day(now))
            return HearingRefusals.NotYet;
        return SuspenseResults.Decide(state, hearing, c.Marks, by, now);
    }

    internal static Decision<HearingEvent> Confirm(HearingView state, int entry, Byline by)
    {
        if (FindReport(state, entry) is not { } report)
            return HearingRefusals.NoSuchEntry;
        if (report.IsConfirmed)
            return Decision<HearingEvent>.Accept();
        return new HearingEvent.Confirmed(entry, by) { Bill = state.BillWithReport(entry).Bill };
    }

    internal static Decision<HearingEvent> Strike(HearingView state, int entry, Actor.Person person, Byline by)
    {
        if (FindReport(state, entry) is not { } report)
            return HearingRefusals.NoSuchEntry;
        if (!HearingRights.MayTakeBack(new Viewer(person.Member, person.Profile), report))
            return HearingRefusals.NotYours;
        return new HearingEvent.Struck(entry, by) { Bill = state.BillWithReport(entry).Bill };
    }

    internal static Decision<HearingEvent> TakeRecord(HearingView state, HearingCommand.TakeRecord c)
    {
        if (c.Bill.Number is not { } number)
            return HearingRefusals.NoSuchBill;
        if (c.Record.SaysTheSameAs(state.Find(c.Bill)?.Record ?? OfficialRecord.Empty(c.Record.Hearing)))
            return Decision<HearingEvent>.Accept();
        return new HearingEvent.RecordTaken(c.Bill, number.ToString(), c.Record);
    }

    private static HearingReport? FindReport(HearingView state, int entry) =>
        ReportsOf(state).FirstOrDefault(report => report.Number == entry);

    /// <summary>Those that nobody has struck.</summary>
    private static IEnumerable<HearingReport> ReportsOf(HearingView state) =>
        state.Bills.SelectMany(bill => bill.Reports).Where(entry => entry.TakenBackBy is null);
}
