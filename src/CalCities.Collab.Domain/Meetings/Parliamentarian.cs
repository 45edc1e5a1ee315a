using CalCities.Collab.Members;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>What is in order at this moment of a meeting, by its body's rules of order: the meeting's state told to <see cref="Moves"/>.</summary>
public static class Parliamentarian
{
    public static RuleSet RulesOf(Session session) => RuleSet.Of(session.Rules.Order);

    /// <summary>A motion that needs no words of its own ("to adjourn").</summary>
    public static bool SaysItself(MotionKind kind) => kind is not (MotionKind.Main or MotionKind.Amend or MotionKind.Substitute or MotionKind.SuspendRules or MotionKind.FixTimeToAdjourn or MotionKind.LimitDebate);

    /// <summary>What stands against a move of someone who sits in this seat (none: who presides or keeps the record), by the rules of order.</summary>
    public static Reason? Against(Session session, MemberId member, MeetingSeat? seat, Move move) =>
        Moves.Against(RulesOf(session), FloorNow(session, move), Who(session, member, seat), move)
        ?? (move.Act is Act.OfferFriendlyAmendment && session.Top is { Second: not null } && seat?.Occupant == member && session.Presiding != member
            ? Never(session, "SeconderAgrees", "the seconder has to agree too. The chair asks them, and enters the new words.") : null);

    /// <summary>What stands against giving this speaker the floor. A point of order is heard at any time; debate that is closed binds members, not who presents or comments for the public.</summary>
    public static Reason? Against(Session session, MemberId member, ListedSpeaker speaker) =>
        speaker.Side == Side.PointOfOrder ? null
        : Against(session, member, session.Of(member), Move.Of(Act.Recognise))
        ?? (speaker.Side != Side.Comment && session.Floor.Top is { DebateClosed: true } ? Never(session, "DebateClosed", "debate is closed. The vote follows.") : null);

    /// <summary>
    /// What stands against moving this position (null: any) on the item that is up: the body has decided one there, and it stands until it is reconsidered. Words without a position
    /// (a direction to staff, a name in an election) are moved as often as the body likes.
    /// </summary>
    public static Reason? AgainstPosition(Session session, Move move, MotionWords? words = null) =>
        move is not ({ Motion: MotionKind.Main or MotionKind.Amend or MotionKind.Substitute } or { Act: Act.OfferFriendlyAmendment }) || words is { Position: null }
            || session.Floor.RulesSuspended || session.Floor.RuledInOrder.Contains(move) || session.Motions.Any(motion => motion.Words.Position is not null) ? null
        : Decisions(session).LastOrDefault(done => done.Motion is { Covers.IsEmpty: true, Words.Position: not null } && (words is null || done.Why!.Outcome is VoteOutcome.Adopted || done.Motion.Words == words)) is not { } decided ? null
        : new Reason("DecidedAlready", RulesOf(session).Name, $"“{MotionText.Of(decided.Motion.Words)}” was {(decided.Why!.Outcome is VoteOutcome.Adopted ? "adopted" : "voted down")} on this item, and that stands. Move to reconsider it.", Yields: true);

    /// <summary>What stands against a move whoever would make it: first of all what no ruling of the chair sets aside.</summary>
    public static Reason? Against(Session session, Move move)
    {
        var (rules, floor) = (RulesOf(session), FloorNow(session, move));
        var anyone = new Mover(Chairs: true, Votes: true, Recused: false, Made: move.Act is Act.Withdraw or Act.OfferFriendlyAmendment, VotedSide.Losing);
        return Moves.Against(rules, floor with { RuledInOrder = [move] }, anyone, move) ?? Moves.Against(rules, floor, anyone, move);
    }

    /// <summary>By which rule a motion of this kind is decided now.</summary>
    public static VotingRule RuleOf(Session session, MotionKind kind)
    {
        var (rules, row) = (session.Rules, RulesOf(session)[kind]);
        var threshold = kind switch
        {
            _ when Disposes(session, kind) => rules.Main,
            MotionKind.OffAgenda => OffAgenda.Threshold(session.Attending, session.Filled),
            _ => row.Threshold,
        };
        // Only a main motion is voted on again after a tie, and once: a body that is evenly split must get on.
        var tie = kind is MotionKind.Main && !session.Results.Any(done => done.Motion.Motion == session.Top?.Motion && done is { Voided: null, Why.Outcome: VoteOutcome.VoteAgain }) ? rules.Tie : TieRule.Fails;
        var cite = Disposes(session, kind) && threshold != row.Threshold ? "this body's own rule" : RulesOf(session).Cite(kind);
        return new VotingRule(threshold, row.WithoutQuorum ? QuorumRule.NotAsked : rules.Quorum, tie, rules.NotVotingIsPresent, rules.UnreachableIsPresent, cite);
    }

    /// <summary>The floor with what the roll says now, for a move.</summary>
    private static Situation FloorNow(Session session, Move move) => session.Floor with
    {
        Quorum = session.HasQuorum,
        LacksOnlyRecused = session.LacksOnlyRecused,
        RollCallOnly = session.Rules.RemoteMakesRollCall && session.HasRemote,
        IsListClosed = session.IsListClosed,
        // With its item every motion goes, otherwise the last one.
        HidesBallots = session.Motions.Any(motion => (move.Act is Act.FinishItem || motion == session.Top) && HidesBallots(session, motion)),
        Decided = LastDecision(session) is { } last && !IsKept(session, last),
    };

    /// <summary>Ballots on this motion are hidden by the body's rule, though the vote may be void.</summary>
    internal static bool HidesBallots(Session session, StatedMotion motion) => MeetingSight.HiddenIn(session).Any(vote => vote.Motion == motion.Motion);

    private static Mover Who(Session session, MemberId member, MeetingSeat? seat) => new(
        Chairs: session.Presiding == member,
        Votes: seat is { Attendance: Attendance.Present },
        Recused: seat is not null && session.IsOut(seat.Seat.Holder),
        Made: seat is not null && session.Top?.Mover == seat.Seat.Holder,
        LastVote: seat is null ? VotedSide.DidNotVote : SideOf(session, seat.Seat.Holder));

    /// <summary>How a seat voted on what was decided last on the item: who agreed by consent or raised an unnamed hand stood with the side that won.</summary>
    private static VotedSide SideOf(Session session, MemberId seat) =>
        LastDecision(session) is not { Why: { } why } done ? VotedSide.DidNotVote
        : done.Vote.Method != VoteMethod.RollCall ? VotedSide.Prevailing
        : done.Vote.Ballots.TryGetValue(seat.Value, out var choice) && choice != Choice.Abstain
            ? (choice == Choice.Yes) == (why.Outcome == VoteOutcome.Adopted) ? VotedSide.Prevailing : VotedSide.Losing
        : VotedSide.DidNotVote;

    /// <summary>Whether such a motion, adopted, settles the matter: the main motion, and a substitute where it stands for all that was moved before (Rosenberg's). Elsewhere it only rewords.</summary>
    public static bool Disposes(Session session, MotionKind kind) => kind is MotionKind.Main || (kind is MotionKind.Substitute && RulesOf(session).SubstituteDisposes);

    /// <summary>This vote decided a matter, and was not made void.</summary>
    internal static bool Decides(Session session, VoteDone done) =>
        Disposes(session, done.Motion.Kind) && done is { Voided: null, Why.Outcome: var outcome } && (outcome is VoteOutcome.Adopted || (outcome is VoteOutcome.Rejected && done.Motion.Kind is MotionKind.Main));

    /// <summary>The last decision that stands on the item that is up, so that who is recused from it stays out when it is reconsidered; a calendar's is taken up again by any of its items, while it is up.</summary>
    internal static VoteDone? LastDecision(Session session) => Decisions(session).LastOrDefault();

    /// <inheritdoc cref="LastDecision" />
    private static IEnumerable<VoteDone> Decisions(Session session) => session is not { Item: { } item, Floor.Item: { } up } ? []
        : session.Results.Where(done => Decides(session, done) && !done.IsReconsidered
            && (done.Motion.Covers.IsEmpty ? done.Motion.Item == item : up.Kind is ItemKind.Consent && (done.Motion.Item == item || done.Motion.Covers.Contains(item))));

    private static Reason Never(Session session, string code, string text) => new(code, RulesOf(session).Name, text, Yields: false);

    /// <summary>The body has refused to take it up again, which it is asked once.</summary>
    private static bool IsKept(Session session, VoteDone decision) =>
        session.Results.Any(later => later.Vote.Vote > decision.Vote.Vote && later is { Motion: { Kind: MotionKind.Reconsider, Item: { } item }, Voided: null, Why.Outcome: VoteOutcome.Rejected }
            && (decision.Motion.Item == item || decision.Motion.Covers.Contains(item)));
}
