using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Meetings.Preparing.Agenda;

/// <summary>What came of putting bills on an agenda.</summary>
public static class PutOnAgendaWords
{
    /// <summary>Asks for a posting only if the agenda needs one.</summary>
    public static string Of(MeetingPlan plan, int added, IReadOnlyList<BillId> thereAlready)
    {
        var agenda = $"the agenda of {plan.GroupName}, {California.Date(plan.Starts)}";
        var were = $"{Numbers(thereAlready)} {(thereAlready.Count == 1 ? "was" : "were")} already";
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

    /// <summary>Names the bills whose items stay, and the others whose discussions do.</summary>
    public static string Undone(IReadOnlyList<BillId> keptItems, IReadOnlyList<BillId> keptDiscussions)
    {
        if (keptItems.Count + keptDiscussions.Count == 0)
            return "Undone.";
        var sentence = "Undone, except for what others have worked on.";
        if (keptItems.Count > 0)
            sentence += $" Still on the agenda, because it was posted, changed or given files: {Numbers(keptItems)}.";
        if (keptDiscussions.Count > 0)
            sentence += $" Still open, because it is in use: the discussion of {Numbers(keptDiscussions)}.";
        return sentence;
    }

    private static string Numbers(IEnumerable<BillId> bills) => string.Join(", ", bills.Select(bill => bill.Number));
}
