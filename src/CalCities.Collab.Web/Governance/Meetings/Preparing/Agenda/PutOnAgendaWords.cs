using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Meetings;

/// <summary>What came of putting bills on an agenda.</summary>
public static class PutOnAgendaWords
{
    /// <summary>Asks for a posting only if the agenda needs one.</summary>
    public static string Of(MeetingPlan plan, int added, IReadOnlyList<BillId> thereAlready)
    {
        var agenda = $"the agenda of {plan.GroupName}, {California.Date(plan.Starts)}";
        var were = $"{string.Join(", ", thereAlready.Select(bill => bill.Number))} {(thereAlready.Count == 1 ? "was" : "were")} already";
        var outcome = (added, thereAlready.Count) switch
        {
            (0, _) => $"No bill was added. {were} on {agenda}.",
            (_, 0) => $"Added {Plural.Of(added, "bill")} to {agenda}.",
            _ => $"Added {Plural.Of(added, "bill")} to {agenda}. {were} on it.",
        };
        return plan switch
        {
            { Revision: 0 } => $"{outcome} Next, open the meeting and post the agenda.",
            { IsChanged: true } => $"{outcome} Next, open the meeting and post the changed agenda.",
            _ => outcome,
        };
    }
}
