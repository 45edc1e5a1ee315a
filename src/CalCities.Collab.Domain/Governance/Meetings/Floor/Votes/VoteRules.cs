using System.Diagnostics;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>
/// A vote is opened or closed. Closing freezes the ballots, and states the result and why. One that was taken on paper while the
/// hub was away is entered by chair or clerk, under the same rules.
/// </summary>
internal static class VoteRules
{
    public static Decision<MeetingEvent> OpenVote(MeetingContext context, MeetingCommand.OpenVote c)
    {
        var (session, isOnPaper) = (context.Session, c.TakenOnPaper is not null);
        var act = isOnPaper ? Act.OpenRollCall : Parliamentarian.ActOf(c.Method);
        if (NotConducting(context, isOnPaper) is { } refusal)
            return refusal;
        if (OutOfOrder(session, act) is { } outOfOrder)
            return outOfOrder;
        if (isOnPaper && c.Method != VoteMethod.RollCall)
            return MeetingRefusals.PaperIsARollCall;
        if (c.TakenOnPaper > context.Time || c.TakenOnPaper < EarliestOnPaper(context))
            return MeetingRefusals.BadPaperTime;
        if (session.Top is not { } motion || motion.Motion != c.Motion)
            return MeetingRefusals.NotLastMotion;
        if (c.Method == VoteMethod.HandCount && Teller.ItemsApart(session).Any())
            return MeetingRefusals.NamesNeeded;
        if (!isOnPaper && c.After is { } after && after != session.Votes.LastVote)
            return MeetingRefusals.VotedSince;
        if (c.Needs is not null && !MayNeed(session, motion.Kind, c.Needs))
            return MeetingRefusals.NeedsLess;
        if (c is { Method: VoteMethod.Voice, Needs: { } needs } && !VoiceVoteRules.CanDecide(needs))
            return VoiceVoteRefusals.MustBeCounted;
        if (c.TakenOnPaper is { } taken
            && motion.Items.Any(item => MinutesRules.IsBeforeHeld(MinutesRules.MinutesOf(context.Plan, item), taken, context.Decision)))
            return CorrectionRefusals.ApprovedBeforeHeld;
        if (!isOnPaper && DisputeRules.ValidateApproving(context, motion) is { } unheard)
            return unheard;
        if (ConsentItems.ValidateCalendar(context, motion.Covers) is { } recommendsNothing)
            return recommendsNothing;

        var rule = Parliamentarian.RuleOf(session, motion.Kind);
        if (c.Needs is not null && c.Needs != (Parliamentarian.ForBylaws(session) ?? BallotMeasureRule.Needed(session)))
            rule = rule with { Threshold = c.Needs, Cite = "as stated by the chair for this motion" };
        return new MeetingEvent.VoteOpened(context.Meeting.Journal.LastVote + 1, c.Motion, c.Method, rule)
        {
            TakenOnPaper = c.TakenOnPaper,
            Voters = motion.Elects is null ? null : ElectionFold.VotersIn(session),
        };
    }

    public static Decision<MeetingEvent> CloseVote(MeetingContext context, MeetingCommand.CloseVote c)
    {
        var session = context.Session;
        var (vote, ended) = (session.Votes.OpenAs(c.Vote), session.Votes.ResultOf(c.Vote));
        if (NotConducting(context, isOnPaper: (vote ?? ended?.Vote)?.TakenOnPaper is not null) is { } refusal)
            return refusal;
        if (ended is { Why: not null })
            return Decision<MeetingEvent>.Accept();
        if (vote is null)
            return MeetingRefusals.NoSuchVote;
        if (OutOfOrder(session, Act.CloseVote) is { } outOfOrder)
            return outOfOrder;
        if (Incomplete(context, vote) is { } incomplete)
            return incomplete;
        var why = Teller.ResultOf(session, vote);
        var hasQuorumOnlyByThoseWhoLeft = why.IsDecided && why.QuorumNeeded > 0 && !session.HasQuorum;
        if (hasQuorumOnlyByThoseWhoLeft)
            return MeetingRefusals.QuorumGone;
        if (why.Outcome == VoteOutcome.NoQuorum && VoidRules.ValidateEndingWithoutQuorum(context) is { } tooSoon)
            return tooSoon;
        return Closed(context, vote, why);
    }

    /// <summary>The result, with all that follows from it.</summary>
    public static Decision<MeetingEvent> Closed(MeetingContext context, BallotBox vote, VoteResult why)
    {
        if (CandidateVoteRules.ValidateClosing(context, vote, why) is { } refusal)
            return refusal;
        var (session, isAdopted) = (context.Session, why.Outcome == VoteOutcome.Adopted);
        if (isAdopted && ConsentItems.ValidateCalendar(context, session.Top!.Covers) is { } recommendsNothing)
            return recommendsNothing;
        var closed = isAdopted ? Adoption(context, vote, why) : new(vote.Vote, why);
        var follows = isAdopted ? CarriedOut(context) : [];
        return Decision<MeetingEvent>.Accept([closed, .. Consequences(context, VotesFold.Closed(session, closed), vote.Vote), .. follows]);
    }

    /// <summary>Why the motions of the last vote can't be pending again as they were.</summary>
    public static Refusal? ValidateGoingBack(MeetingContext context, VoteDone done)
    {
        if (BroughtBack(context.Session, done).Any(motion => motion.Covers.Any(context.Plan.Pulled.Contains)))
            return MeetingRefusals.PulledSince;
        return done.PutsOff is { } item && context.Plan.Find(item) is null ? MeetingRefusals.GoneSince : null;
    }

    /// <summary>A meeting may be held some days before its posted time, and entered long after it.</summary>
    public static DateTimeOffset EarliestOnPaper(MeetingContext context) =>
        (context.Time < context.Plan.Starts ? context.Time : context.Plan.Starts).AddDays(-MeetingLimits.MaxPaperDays);

    private static Refusal? NotConducting(MeetingContext context, bool isOnPaper) =>
        isOnPaper ? context.Lacks(MeetingRights.EnterPaper) : context.NotPresiding();

    /// <summary>For the one who presides, whoever enters it.</summary>
    public static Refusal? OutOfOrder(Session session, Act act) => session.Roll.Presiding is { } chair
        ? Parliamentarian.Validate(session, chair, session.Roll.SeatOf(chair), Move.Of(act))?.Refusal
        : throw new UnreachableException("Nobody presides over a meeting in session.");

    /// <summary>More may be asked of a motion of substance than the body's rule does, never less.</summary>
    private static bool MayNeed(Session session, MotionKind kind, Threshold needs) =>
        Parliamentarian.Disposes(session, kind) && needs.IsReachable && Enum.IsDefined(needs.Base)
        && needs.AsksAtLeast(Parliamentarian.RuleOf(session, kind).Threshold);

    private static Refusal? Incomplete(MeetingContext context, BallotBox vote) => vote.Method switch
    {
        VoteMethod.RollCall => RollCallRules.Incomplete(context.Session, vote),
        VoteMethod.HandCount => BallotRules.HandsIncomplete(context.Session, vote),
        VoteMethod.Voice => VoiceVoteRefusals.DeclareIt,
        _ => ObjectionRules.StillPossible(context, vote),
    };

    /// <summary>With the items of a calendar that came out apart, and those pulled from one that is taken up again.</summary>
    private static MeetingEvent.VoteClosed Adoption(MeetingContext context, BallotBox vote, VoteResult why)
    {
        var session = context.Session;
        var apart = Teller.Apart(session, vote);
        var reconsidered = session.Top!.Kind == MotionKind.Reconsider ? Decisions.Last(session) : null;
        var pulled = (reconsidered?.Motion.Covers ?? []).Where(context.Plan.Pulled.Contains).ToImmutableArray();
        return new(vote.Vote, why)
        {
            Apart = apart.IsEmpty ? null : apart,
            Pulled = pulled.IsEmpty ? null : pulled,
            ReturnsMotion = reconsidered is not null,
        };
    }

    /// <summary>What the adopted motion has the meeting do at once.</summary>
    private static ImmutableArray<MeetingEvent> CarriedOut(MeetingContext context) => context.Session.Top!.Kind switch
    {
        MotionKind.Adjourn => ChairRules.Adjourned(context),
        MotionKind.Recess => [new MeetingEvent.Recessed(context.OfficersByline)],
        _ when context.Session.Top.EndsItem && context.Session.Item is { } item => [new MeetingEvent.ItemFinished(item)],
        _ => [],
    };

    /// <summary>The motions that are pending or decided again, as they were, when this vote is void.</summary>
    private static ImmutableArray<StatedMotion> BroughtBack(Session session, VoteDone done) =>
        Decisions.ReopenedBy(session, done) is { } again ? done.Motions.Add(again.Motion) : done.Motions;

    /// <summary>
    /// What changes outside the meeting: positions, advice, resolutions, minutes of earlier meetings, and items sent elsewhere.
    /// Ended: the votes that were just closed or voided, first the one that brought it about.
    /// </summary>
    public static IEnumerable<MeetingEvent> Consequences(MeetingContext context, Votes votes, params int[] ended)
    {
        var (before, after) = (context.Session, context.Session with { Votes = votes });
        return Resolutions.Changed(context.Plan, before, after, ended[0])
            .Concat(Advice.Changed(context.Plan, before, after))
            .Concat(ResolutionMotionRules.Changed(context.Plan, before, after))
            .Concat(PolicyMotionRules.Changed(context.Plan, before, after))
            .Concat(MinutesRules.Changed(context.Plan, before, after))
            .Concat(ended.SelectMany(vote => ReferralRules.Changed(context.Plan, votes.ResultOf(vote)!, context.OfficersByline)));
    }
}
