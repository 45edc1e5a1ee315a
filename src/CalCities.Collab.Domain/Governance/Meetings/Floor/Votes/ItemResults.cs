using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

public enum ItemResultKind
{
    Adopted,
    Failed,
    /// <summary>The body has taken its decision up again, and has not made another yet.</summary>
    Reconsidered,
    /// <summary>It was referred or postponed, as the words say.</summary>
    SentOn,
}

/// <summary>What a vote did with an item. Why: the item's own count, if a consent calendar's differs.</summary>
public sealed record ItemResult(int Vote, ItemResultKind Kind, MotionWords Words, VoteResult Why)
{
    /// <summary>When the vote was taken, which may not be the day that the meeting was scheduled for.</summary>
    public DateTimeOffset At { get; init; }
}

/// <summary>What a meeting has done with an item, for pages outside the room. Only closed votes that were not voided count.</summary>
public static class ItemResults
{
    public static IEnumerable<ItemResult> Of(Session session, AgendaItem item) =>
        from done in session.Results
        where done.Motion.Items.Contains(item.Item)
        let words = done.Motion.Covers.IsEmpty ? done.Motion.Words : item.Text.Recommends
        let kind = KindOf(session, done, item.Item)
        where words is not null && kind is not null
        let why = done.Apart.FirstOrDefault(apart => apart.Item == item.Item)?.Why ?? done.Why!
        select new ItemResult(done.Vote.Vote, kind.Value, words, why) { At = done.Vote.TakenOnPaper ?? done.Vote.Opened };

    /// <summary>Whether the body has dealt with the item, so that it doesn't go back to the docket.</summary>
    public static bool IsSettled(MeetingPlan plan, Session session, AgendaItem item) => DocketItemRules.IsSettled(plan, session, item);

    /// <summary>The items that would go on the next agenda if the meeting ended now.</summary>
    public static IEnumerable<AgendaItem> Unfinished(MeetingView view) =>
        (DocketItemRules.Unfinished(view.Meeting, view.Plan!, view.Session) ?? []).Select(left => left.Item).Distinct()
            .Select(view.Plan!.Find).OfType<AgendaItem>();

    private static ItemResultKind? KindOf(Session session, VoteDone done, int item)
    {
        if (done is { Stands: true, IsAdopted: true, Motion.To: not null })
            return ItemResultKind.SentOn;
        if (!Decisions.Decides(session, done) || done.LeavesUndecided(item))
            return null;
        if (!done.IsReconsidered)
            return done.OutcomeOn(item) == VoteOutcome.Adopted ? ItemResultKind.Adopted : ItemResultKind.Failed;
        var isDecidedAgain =
            Decisions.Since(session, done).Any(later => later.Motion.Items.Contains(item) && Decisions.Decides(session, later));
        return isDecidedAgain ? null : ItemResultKind.Reconsidered;
    }
}
