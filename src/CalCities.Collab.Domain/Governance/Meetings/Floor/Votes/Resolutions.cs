using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A body's decision on a measure, in the words that were voted on.</summary>
public sealed record Resolution(int Item, BillId Bill, string BillNumber, MotionWords Words, ResolutionStatus Standing)
{
    /// <summary>
    /// When the vote that decided it was taken, where it was on paper and entered later; null otherwise, and left away in the log.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? TakenOnPaper { get; init; }

    /// <summary>A correction changed nothing but when it was decided.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRedated { get; init; }

    /// <summary>The vote was taken on paper, and entered afterward.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFromPaper { get; init; }
}

/// <summary>
/// What the votes of a meeting mean for bills. Only the main motion as finally worded decides, or a substitute that disposes of it.
/// </summary>
internal static class Resolutions
{
    public static IEnumerable<(int Motion, Resolution On)> Of(MeetingPlan plan, Session session) =>
        from done in session.Results
        where Parliamentarian.TakesPositions(session) && Parliamentarian.Disposes(session, done.Motion.Kind)
        from item in done.Motion.Items
        group done by (done.Motion.Motion, Item: item) into votes
        let resolution = On(plan.Subject(votes.Key.Item), session, [.. votes])
        where resolution is not null
        select (votes.Key.Motion, resolution);

    /// <summary>What stands otherwise after a vote than before it.</summary>
    public static IEnumerable<MeetingEvent> Changed(MeetingPlan plan, Session before, Session after, int vote)
    {
        var stood = Of(plan, before).ToDictionary(known => (known.Motion, known.On.Item), known => known.On);
        var stands = Of(plan, after).ToList();
        // A reconsidered motion can be amended, into another position or into none.
        var gone = from was in stood
                   where !stands.Exists(now => (now.Motion, now.On.Item) == was.Key)
                   select (was.Key.Motion, On: was.Value with { Standing = ResolutionStatus.TakenBack });
        return from now in stands.Concat(gone)
               let was = stood.GetValueOrDefault((now.Motion, now.On.Item))
               where now.On.Standing != (was?.Standing ?? ResolutionStatus.TakenBack)
                   || (now.On.Standing != ResolutionStatus.TakenBack && now.On.Words != was!.Words)
               group now.On by now.Motion into motion
               select new MeetingEvent.Resolved(vote, motion.Key, plan.Group, plan.GroupName, before.Power, [.. motion]);
    }

    /// <summary>What is still being reconsidered when the meeting ends.</summary>
    public static IEnumerable<MeetingEvent> Lapsed(MeetingPlan plan, Session session) =>
        from now in Of(plan, session)
        where now.On.Standing == ResolutionStatus.Suspended
        group now.On with { Standing = ResolutionStatus.TakenBack } by now.Motion into motion
        let vote = session.Results.Last(done => done.IsReconsidered && done.Motion.Motion == motion.Key).Vote.Vote
        select new MeetingEvent.Resolved(vote, motion.Key, plan.Group, plan.GroupName, session.Power, [.. motion]);

    /// <summary>By all votes on one motion; null where it is no position on a bill.</summary>
    private static Resolution? On(AgendaItem? item, Session session, List<VoteDone> votes)
    {
        if (item is not { Text.Bill: { } bill })
            return null;
        var decided = votes.FindLast(done => done is { Voided: null, Why.IsDecided: true });
        var motion = (decided ?? votes[^1]).Motion;
        var words = motion.Covers.IsEmpty ? motion.Words : item.Text.Recommends;
        if (words?.Position is null)
            return null;
        var standing = ProfileOf(session, decided, item.Item);
        return new(item.Item, bill, item.BillNumber!, words, standing)
        {
            TakenOnPaper = decided?.Vote.TakenOnPaper,
            IsFromPaper = decided?.IsFromPaper == true,
        };
    }

    /// <summary>What is reconsidered is suspended until its item is decided anew: then it is gone.</summary>
    private static ResolutionStatus ProfileOf(Session session, VoteDone? decided, int item)
    {
        if (decided is null || decided.LeavesUndecided(item))
            return ResolutionStatus.TakenBack;
        return decided.OutcomeOn(item) switch
        {
            _ when decided.IsReconsidered && Decisions.Since(session, decided).Any(DecidesAnew) => ResolutionStatus.TakenBack,
            _ when decided.IsReconsidered => ResolutionStatus.Suspended,
            VoteOutcome.Adopted => ResolutionStatus.Adopted,
            VoteOutcome.Rejected when decided.Motion.Kind == MotionKind.Main => ResolutionStatus.Rejected,
            _ => ResolutionStatus.TakenBack,
        };

        bool DecidesAnew(VoteDone later) => later.Motion.Items.Contains(item) && Decisions.Decides(session, later);
    }
}
