using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

/// <summary>
/// Recusals that the chair or clerk entered, and that were taken back before any vote was opened. The wrong name was probably chosen,
/// so the minutes pin the interest on nobody. The log still has it.
/// </summary>
internal static class UnusedRecusals
{
    /// <summary>By each one's version, the version that took it back.</summary>
    public static Dictionary<long, long> Of(MeetingView view)
    {
        Dictionary<long, long> unused = [];
        List<Proceeding> entered = [];
        foreach (var step in view.Proceedings)
        {
            if (step is { Event: Recused, IsEntered: true })
                entered.Add(step);
            else if (step.Event is VoteOpened or VoteClosed)
                entered.Clear();
            else if (step.Event is RecusalTakenBack back && entered.FindLast(one => Undoes(back, one)) is { } recusal)
                unused.TryAdd(recusal.Version, step.Version);
        }

        return unused;
    }

    private static bool Undoes(RecusalTakenBack back, Proceeding recusal) =>
        (recusal.Seat?.Occupant, ((Recused)recusal.Event).Item) == (back.Member, back.Item);
}
