using CalCities.Collab.Groups;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>What is in order at this moment, by the body's rules of order: it describes the session to <see cref="Moves"/>.</summary>
public static class Parliamentarian
{
    public static RuleSet RulesOf(Session session) => RuleSet.Of(session.Rules.Order);

    /// <summary>A motion that needs no words of its own ("to adjourn").</summary>
    public static bool SaysItself(MotionKind kind) => kind is not (MotionKind.Main or MotionKind.Amend or MotionKind.Substitute
        or MotionKind.SuspendRules or MotionKind.FixTimeToAdjourn or MotionKind.LimitDebate or MotionKind.Refer or MotionKind.Postpone);

    /// <summary>Whether this body recommends or decides positions on bills.</summary>
    public static bool TakesPositions(Session session) => session.Power is GroupPower.Recommends or GroupPower.Decides;

    /// <summary>Whether this body ever votes on such a motion: one that only shares information votes only on when it meets.</summary>
    public static bool VotesOn(Session session, MotionKind kind) =>
        session.Power != GroupPower.Shares || kind is MotionKind.Adjourn or MotionKind.Recess or MotionKind.FixTimeToAdjourn;

    /// <summary>
    /// Whether such a motion, adopted, settles the matter: the main motion, and a substitute where it stands for all that was moved
    /// before (Rosenberg's). Elsewhere it only rewords.
    /// </summary>
    public static bool Disposes(Session session, MotionKind kind) =>
        kind is MotionKind.Main || (kind is MotionKind.Substitute && RulesOf(session).SubstituteDisposes);

    public static Act ActOf(VoteMethod method) => method switch
    {
        VoteMethod.RollCall => Act.OpenRollCall,
        VoteMethod.HandCount => Act.OpenHandCount,
        VoteMethod.Voice => Act.OpenVoiceVote,
        _ => Act.AskConsent,
    };

    /// <summary>What stands against a move of someone who sits in this seat (none: who presides or keeps the record).</summary>
    public static Reason? Validate(Session session, MemberId member, MeetingSeat? seat, Move move)
    {
        if (Moves.Validate(RulesOf(session), SituationOf(session, move), MoverOf(session, member, seat), move) is { } reason)
            return reason;
        if (CandidateVoteRules.Against(session, move) is { } notOnACandidate)
            return Never(session, "OnACandidate", notOnACandidate);
        var actsAlone = seat?.Occupant == member && session.Roll.Presiding != member;
        if (move.Act is Act.OfferFriendlyAmendment && session.Top is { Second: not null } && actsAlone)
            return Never(session, "SeconderAgrees", "the seconder has to agree too. The chair asks them and enters the new words.");
        return null;
    }

    /// <summary>
    /// What stands against giving this speaker the floor. A point of order is heard at any time; debate that is closed binds members, not
    /// who presents or comments for the public.
    /// </summary>
    public static Reason? Validate(Session session, MemberId member, ListedSpeaker speaker)
    {
        if (speaker.Side == Side.PointOfOrder)
            return null;
        if (Validate(session, member, session.Roll.SeatOf(member), Move.Of(Act.Recognise)) is { } reason)
            return reason;
        if (speaker.Side != Side.Comment && session.Top is { IsDebateClosed: true })
            return Never(session, "DebateClosed", "debate is closed. The vote follows.");
        return null;
    }

    /// <summary>What stands against a move whoever would make it: first of all what no ruling of the chair sets aside.</summary>
    public static Reason? Validate(Session session, Move move)
    {
        var (rules, situation) = (RulesOf(session), SituationOf(session, move));
        var isTheMovers = move.Act is Act.Withdraw or Act.OfferFriendlyAmendment;
        var anyone = new Mover(Chairs: true, Votes: true, Recused: false, Made: isTheMovers, VotedSide.Losing);
        return Moves.Validate(rules, situation with { RuledInOrder = [move] }, anyone, move)
            ?? Moves.Validate(rules, situation, anyone, move);
    }

    /// <summary>
    /// What stands against moving this position (null: any) on the item that is up: the body has decided one there, and it stands until
    /// it is reconsidered. Words without a position (a direction to staff, a name in an election) are moved as often as the body likes.
    /// </summary>
    public static Reason? ValidatePosition(Session session, Move move, MotionWords? words = null)
    {
        var business = session.Business;
        var bringsWords =
            move.Motion is MotionKind.Main or MotionKind.Amend or MotionKind.Substitute || move.Act is Act.OfferFriendlyAmendment;
        if (!bringsWords || words is { Position: null, Resolution: null })
            return null;
        if (business.Leeway.AreRulesSuspended || business.Leeway.RuledInOrder.Contains(move))
            return null;
        if (business.Motions.Any(motion => TakesASide(motion.Words)))
            return null;
        var positions = Decisions.OnItemUp(session).Where(done => done.Motion.Covers.IsEmpty && TakesASide(done.Motion.Words));
        if (positions.LastOrDefault(done => words is null || done.IsAdopted || done.Motion.Words == words) is not { } decided)
            return null;
        var outcome = decided.IsAdopted ? "adopted" : "voted down";
        var text = $"“{MotionText.Of(decided.Motion.Words)}” was {outcome} on this item, and that stands. Move to reconsider it.";
        return new("DecidedAlready", RulesOf(session).Name, text, Yields: true);
    }

    /// <summary>By which rule a motion of this kind is decided now.</summary>
    public static VotingRule RuleOf(Session session, MotionKind kind)
    {
        var (rules, row) = (session.Rules, RulesOf(session)[kind]);
        var threshold = kind switch
        {
            _ when Disposes(session, kind) => rules.Main,
            MotionKind.OffAgenda => OffAgenda.Threshold(session.Attending, session.Roll.Filled),
            _ => row.Threshold,
        };
        // Only a main motion is voted on again after a tie, and once: a body that is evenly split must get on.
        var wasTiedBefore = session.Results
            .Any(done => done.Motion.Motion == session.Top?.Motion && done is { Voided: null, Why.Outcome: VoteOutcome.VoteAgain });
        var tie = kind is MotionKind.Main && !wasTiedBefore ? rules.Tie : TieRule.Fails;
        var cite = Disposes(session, kind) && threshold != row.Threshold ? "this body's own rule" : RulesOf(session).Cite(kind);
        if (Disposes(session, kind) && ForBylaws(session) is { } share)
            (threshold, cite, tie) = (share, "the rule for amending the bylaws", TieRule.Fails);
        var quorum = row.WithoutQuorum ? QuorumRule.NotAsked : rules.Quorum;
        var usual = new VotingRule(threshold, quorum, tie, rules.NotVotingIsPresent, rules.UnreachableIsPresent, cite);
        return BallotMeasureRule.ForMotion(session, usual);
    }

    /// <summary>What the pending motion needs because it amends the bylaws; null where the body's own rule asks as much.</summary>
    public static Threshold? ForBylaws(Session session)
    {
        if (session.Top?.Words.Resolution?.Needs is not { } share)
            return null;
        var needed = session.Rules.Main with { Share = share, Exceed = false };
        return session.Rules.Main.AsksAtLeast(needed) ? null : needed;
    }

    /// <summary>All that the rules of order ask about a move, worked out from the session each time.</summary>
    public static Situation SituationOf(Session session, Move move)
    {
        var business = session.Business;
        return new(
            Session: PhaseOf(business.Phase),
            Quorum: session.HasQuorum,
            Item: business.Up is { } up ? new(up.Kind, up.IsPosted, up.IsFound, up.IsDebated, up.IsCommentHeard) : null,
            Motions: [.. business.Motions.Select(made =>
                new PendingMotion(made.Kind, made.IsTakenUp, made.IsDebated, made.IsDebateClosed))],
            Vote: session.Vote?.Method,
            PointOfOrder: business.Point is not null,
            Ruled: business.Leeway.MayAppeal,
            Decided: Decisions.MayBeReconsidered(session),
            MayVoid: business.BeforeVote is not null,
            Nominations: business.Leeway.TakesNominations,
            RulesSuspended: business.Leeway.AreRulesSuspended,
            RollCallOnly: session.IsRollCallOnly,
            RuledInOrder: business.Leeway.RuledInOrder)
        {
            LacksOnlyRecused = session.LacksOnlyRecused,
            IsVoiceVoteBarred = session.Rules is { AllowsVoiceVote: false, IsInformal: false },
            NeedsCount = move.Act is Act.OpenVoiceVote && NeedsCount(session),
            IsListClosed = session.Speakers.IsListClosed,
        };
    }

    private static bool TakesASide(MotionWords words) => words.Position is not null || words.Resolution is not null;

    private static bool NeedsCount(Session session) =>
        session.Top is { } top && (!VoiceVoteRules.CanDecide(RuleOf(session, top.Kind).Threshold) || Teller.ItemsApart(session).Any());

    private static SessionPhase PhaseOf(Phase phase) => phase switch
    {
        Phase.RollOpen => SessionPhase.NotCalled,
        Phase.InSession => SessionPhase.InSession,
        _ => SessionPhase.InRecess,
    };

    private static Mover MoverOf(Session session, MemberId member, MeetingSeat? seat) => new(
        Chairs: session.Roll.Presiding == member,
        Votes: seat is { IsPresent: true },
        Recused: seat is not null && session.IsOut(seat.Holder),
        Made: seat is not null && session.Top?.Mover == seat.Holder,
        LastVote: seat is null ? VotedSide.DidNotVote : Decisions.SideOf(session, seat.Holder));

    private static Reason Never(Session session, string code, string text) => new(code, RulesOf(session).Name, text, Yields: false);
}
