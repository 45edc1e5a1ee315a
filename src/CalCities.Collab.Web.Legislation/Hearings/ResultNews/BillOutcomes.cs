using CalCities.Collab.Bills;

namespace CalCities.Collab.Hearings.ResultNews;

/// <summary>A bill's settled outcomes. Hearings from before the hub's time have no stream, so the bill's own record is read too.</summary>
public static class BillOutcomes
{
    private static readonly Memo<BillView, IReadOnlyDictionary<HearingId, HearingOutcome>> Official = new();

    /// <param name="rows">Hearings that each hold this bill alone.</param>
    public static IReadOnlyDictionary<HearingId, HearingOutcome> Of(BillView bill, IEnumerable<HearingRow> rows)
    {
        var all = Official.Get(bill, OfRecords).ToDictionary();
        foreach (var row in rows)
        {
            // A hearing that was never given its record knows only what the room said.
            if (row.Bills is [{ Outcome: { } outcome }] && (bill.Heard.Contains(row.Hearing) || !all.ContainsKey(row.Hearing)))
                all[row.Hearing] = outcome;
        }

        return all;
    }

    private static IReadOnlyDictionary<HearingId, HearingOutcome> OfRecords(BillView bill) =>
        (from record in OfficialRecords.Of(bill)
         let outcome = Outcomes.Of([], record)
         where outcome?.IsSettled() is true
         select (record.Hearing, outcome)).ToDictionary();
}
