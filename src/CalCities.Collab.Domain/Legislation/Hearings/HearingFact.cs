using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Hearings;

/// <summary>What other slices may know of a hearing: the hour at which it begins, if it has one, and what it has decided.</summary>
public sealed record HearingFact(TimeOnly? Clock, ImmutableArray<HearingDecision> Decisions) : Fact
{
    internal static HearingFact Of(HearingView view) => new(
        view.CorrectedSittings.Min(sitting => HearingClock.In(sitting.Time)),
        [.. view.Bills.Select(DecisionOn).OfType<HearingDecision>()]);

    private static HearingDecision? DecisionOn(BillHeard bill) =>
        HearingDecision.Of(bill.Bill, bill.LatestNews?.Outcome, ReportedAt(bill));

    private static DateTimeOffset? ReportedAt(BillHeard bill) =>
        bill.Reports.LastOrDefault(entry => entry is { IsConfirmed: true, TakenBackBy: null } && BillHeard.IsResult(entry.Moment.Kind))?.At;
}

/// <summary>A committee or floor has acted on a bill, by staff's word or the Legislature's.</summary>
/// <param name="StopsBill">The bill failed or was held, so nobody else will vote on it either.</param>
/// <param name="ReportedAt">Null where only the Legislature's record has it.</param>
public sealed record HearingDecision(BillId Bill, bool StopsBill, DateTimeOffset? ReportedAt)
{
    /// <param name="hearings">Each holds one bill alone.</param>
    public static IEnumerable<(HearingId At, HearingDecision Decision)> In(IEnumerable<HearingRow> hearings) =>
        from row in hearings
        let decision = Of(row.Bills[0].Bill, row.Bills[0].Outcome, row.Bills[0].LastReport)
        where decision is not null
        select (row.Hearing, decision);

    /// <summary>Null where the vote is still to come, as after testimony only.</summary>
    public static HearingDecision? Of(BillId bill, HearingOutcome? settled, DateTimeOffset? reportedAt) => settled?.Kind switch
    {
        OutcomeKind.Passed or OutcomeKind.Referred or OutcomeKind.OnSuspense => new(bill, StopsBill: false, reportedAt),
        OutcomeKind.Failed => new(bill, StopsBill: !settled.MayReturn, reportedAt),
        OutcomeKind.Held or OutcomeKind.TwoYearBill => new(bill, StopsBill: true, reportedAt),
        _ => null,
    };
}
