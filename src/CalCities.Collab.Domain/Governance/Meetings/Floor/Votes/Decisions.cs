using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Which votes have decided a matter, and may be taken up again.</summary>
public static class Decisions
{
    /// <summary>This vote decided a matter, and was not voided. A substitute that fails decides nothing.</summary>
    public static bool Decides(Session session, VoteDone done) => done.Voided is null && Parliamentarian.Disposes(session, done.Motion.Kind)
        && done is { IsAdopted: true } or { Why.Outcome: VoteOutcome.Rejected, Motion.Kind: MotionKind.Main };

    /// <summary>By a motion of its own, which stands.</summary>
    public static bool IsDecided(Session session, int item) =>
        session.Results.Any(done => done.Stands && done.Motion.Covers.IsEmpty && done.Motion.IsOn(item) && Decides(session, done));

    /// <summary>The chair finished the item after its decision was undone or its calendar failed, and the body made no other.</summary>
    public static bool WasLeftUndecided(Session session, int item)
    {
        var votes = session.Results.Where(done => done.Why is not null && done.Motion.IsOn(item)).ToList();
        return session.Business.IsFinished(item)
            && votes.Exists(done => ((!done.Stands || IsFailedCalendar(done)) && Parliamentarian.Disposes(session, done.Motion.Kind))
                || done is { IsOverturned: true } or { IsVoidedLate: true, PutsOff: not null })
            && !votes.Exists(done => done.Stands && !IsFailedCalendar(done) && (Decides(session, done) || done.PutsOff == item));

        static bool IsFailedCalendar(VoteDone done) => done is { IsAdopted: false, Motion.Covers.IsEmpty: false };
    }

    /// <summary>
    /// The decisions that stand on the item that is up, so that who is recused from it stays out when one is reconsidered. A calendar's
    /// is taken up again by any of its items, while it is up.
    /// </summary>
    public static IEnumerable<VoteDone> OnItemUp(Session session) =>
        from done in session.Results
        where session.Item is { } item && done.Motion.IsOn(item) && done.Stands && Decides(session, done)
        where done.Motion.Covers.IsEmpty || session.Business.IsOnCalendar
        select done;

    public static VoteDone? Last(Session session) => OnItemUp(session).LastOrDefault();

    /// <summary>The body is asked once whether to take a decision up again.</summary>
    public static bool MayBeReconsidered(Session session) => Last(session) is { } decision && !Since(session, decision).Any(later =>
        later is { Motion: { Kind: MotionKind.Reconsider, Item: { } item }, Voided: null, Why.Outcome: VoteOutcome.Rejected }
        && decision.Motion.IsOn(item));

    public static IEnumerable<VoteDone> Since(Session session, VoteDone done) =>
        session.Results.Where(later => later.Vote.Vote > done.Vote.Vote);

    /// <summary>The decision that this vote took up again, if it did.</summary>
    public static VoteDone? ReopenedBy(Session session, VoteDone vote) =>
        vote is { Motion: { Kind: MotionKind.Reconsider, Item: { } item }, IsAdopted: true }
            ? session.Results.LastOrDefault(done => done.IsReconsidered && done.Motion.IsOn(item) && done.Vote.Vote < vote.Vote.Vote)
            : null;

    /// <summary>
    /// How a seat voted on the last decision: who agreed by consent or raised an unnamed hand stood with the side that won.
    /// </summary>
    public static VotedSide SideOf(Session session, MemberId seat)
    {
        if (Last(session) is not { } done)
            return VotedSide.DidNotVote;
        if (done.Vote.Method != VoteMethod.RollCall)
            return VotedSide.Prevailing;
        if (!done.Vote.Ballots.TryGetValue(seat.Value, out var choice) || choice == Choice.Abstain)
            return VotedSide.DidNotVote;
        return (choice == Choice.Yes) == done.IsAdopted ? VotedSide.Prevailing : VotedSide.Losing;
    }
}
