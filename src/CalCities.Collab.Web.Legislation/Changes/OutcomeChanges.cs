using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;

namespace CalCities.Collab.Changes;

/// <summary>Outcomes of hearings among a bill's changes. They take the place of the history's rows on committees' results.</summary>
internal static class OutcomeChanges
{
    /// <summary>The bill's own changes without those rows.</summary>
    public static IReadOnlyList<BillNews> WithoutResults(BillView bill)
    {
        var rows = OfficialRecords.Rows(bill).Where(row => !row.Hearing.IsFloor).Select(row => (row.News.Day, row.News.Words)).ToHashSet();
        return BillChanges.Of(bill).RemoveAll(news => rows.Contains((news.Day, news.Words)));
    }

    /// <summary>None for a floor vote that the history has, since its row also says where the bill went.</summary>
    public static IEnumerable<BillNews> Of(HearingId hearing, HearingOutcome outcome, string body, IReadOnlyList<BillNews> own)
    {
        var kind = (outcome.Kind, hearing.IsFloor) switch
        {
            (OutcomeKind.Passed, false) => BillNewsKind.PassedCommittee,
            (OutcomeKind.Passed, true) => BillNewsKind.PassedHouse,
            (OutcomeKind.Failed, false) => BillNewsKind.FailedInCommittee,
            (OutcomeKind.Failed, true) => BillNewsKind.FailedOnFloor,
            (OutcomeKind.Held or OutcomeKind.TwoYearBill, false) => BillNewsKind.HeldInCommittee,
            (OutcomeKind.OnSuspense, _) => BillNewsKind.OnSuspense,
            _ => BillNewsKind.Step,
        };
        if (hearing.IsFloor && own.Any(news => news.Kind == kind && news.Day == hearing.Day))
            yield break;
        // The key is the one that the history's row of that day would have, so what was read stays read.
        var key = FormattableString.Invariant($"{(kind == BillNewsKind.Step ? $"{outcome.Kind}" : $"{kind}")}:{hearing.Day:O}:1");
        var words = outcome.Certainty == Certainty.Official ? outcome.InWords() : outcome.WithCertainty();
        yield return new(key, kind, $"{body}: {words}.", hearing.Committee) { Day = hearing.Day };
    }
}
