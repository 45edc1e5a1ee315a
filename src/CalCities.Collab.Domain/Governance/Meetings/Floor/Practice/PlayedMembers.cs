using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>What a played member does, once nothing has happened for this long.</summary>
public sealed record Cue(MemberId By, MeetingCommand Command, TimeSpan Pause);

/// <summary>
/// What the played members of a practice meeting do next. They follow no script: they look at the floor, and do the first thing on their
/// minds that the meeting's rules allow. So the chair may do anything in any order.
/// </summary>
public static class PlayedMembers
{
    /// <summary>Between one arrival or ballot and the next.</summary>
    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(450);

    /// <summary>Longer than a press is held back after the page has changed.</summary>
    private static readonly TimeSpan Breath = TimeSpan.FromMilliseconds(1_500);

    /// <summary>Time to read a sentence.</summary>
    private static readonly TimeSpan Sentence = TimeSpan.FromSeconds(4);

    /// <summary>Time for the chair to look around, such as at what a lost quorum does.</summary>
    private static readonly TimeSpan AWhile = TimeSpan.FromSeconds(10);

    /// <summary>After this, someone moves without being asked.</summary>
    private static readonly TimeSpan Silence = TimeSpan.FromSeconds(60);

    /// <summary>Null while they wait for the chair.</summary>
    public static Cue? Next(PracticeMeeting state) => state.Meeting is Meeting.Sitting(var plan, var session)
        ? Arrivals(session).Concat(OnTheFloor(state, plan, session))
            .FirstOrDefault(cue => !PracticeDecider.AsPlayed(state.Meeting, cue, plan.Starts).Events.IsEmpty)
        : null;

    /// <summary>Routine business is unanimous. On the rest a few disagree, but never enough to defeat it; the chair is sustained.</summary>
    public static Choice ChoiceOf(MemberId seat, StatedMotion motion) => motion switch
    {
        { Kind: MotionKind.Appeal } => Choice.No,
        { Kind: MotionKind.Amend or MotionKind.Substitute } when seat == PracticeCast.Seat(7) || seat == PracticeCast.Seat(8) => Choice.No,
        { Kind: MotionKind.Main, Covers.IsEmpty: true } when seat == PracticeCast.Seat(7) => Choice.No,
        { Kind: MotionKind.Main, Covers.IsEmpty: true } when seat == PracticeCast.Seat(8) => Choice.Abstain,
        _ => Choice.Yes,
    };

    /// <summary>How the played members who take part stand on a motion.</summary>
    public static CountedHands Count(Session session, StatedMotion motion)
    {
        var choices = Taking(session).ToLookup(seat => ChoiceOf(seat, motion));
        return new(choices[Choice.Yes].Count(), choices[Choice.No].Count(), choices[Choice.Abstain].Count());
    }

    private static IEnumerable<MemberId> Taking(Session session) => session.Taking.Select(seat => seat.Holder).Where(PracticeCast.IsPlayed);

    /// <summary>The one whose part it is, and then the others in case that one can't.</summary>
    private static IEnumerable<MemberId> Beginning(Session session, MemberId first) => Taking(session).OrderBy(seat => seat != first);

    private static IEnumerable<Cue> Arrivals(Session session) =>
        from seat in session.Roll.Seats.Values
        where PracticeCast.IsPlayed(seat.Holder) && !seat.IsPresent
        let pause = seat.Attendance == Attendance.Absent ? Moment : AWhile
        select seat.Attendance == Attendance.SteppedOut
            ? new Cue(seat.Holder, new MeetingCommand.Return(seat.Holder), pause)
            : new Cue(seat.Holder, new MeetingCommand.CheckIn(seat.Holder, seat.Holder, IsRemote: false), pause);

    private static IEnumerable<Cue> OnTheFloor(PracticeMeeting state, MeetingPlan plan, Session session) => session switch
    {
        { Vote: { } vote, Top: { } motion } => Answers(session, vote, motion),
        { Top: { } motion } => Hands(state, session).Concat(Seconds(session, motion)).Concat(Amendments(session, motion)),
        _ => Hands(state, session).Concat(Motions(plan, session)),
    };

    /// <summary>The amender's hand is up before the motion has its second, so that the chair isn't led straight to the vote.</summary>
    private static IEnumerable<Cue> Hands(PracticeMeeting state, Session session)
    {
        (MemberId Seat, Side Side)? hand = session.Business switch
        {
            { Up.Kind: ItemKind.Informational } => (PracticeCast.Announcer, Side.Question),
            { Up.Kind: ItemKind.Action, Top: null, Stage: <= Stage.Questions } => (PracticeCast.Questioner, Side.Question),
            { Top: { } motion } when MayBeAmended(session, motion) => (PracticeCast.Amender, Side.Against),
            _ => null,
        };
        if (hand is var (seat, side) && !state.HaveAsked.Contains(seat) && session.Speakers.Speech?.Speaker.Seat != seat)
            yield return new(seat, new MeetingCommand.AskToSpeak(seat, side), Breath);
    }

    private static IEnumerable<Cue> Seconds(Session session, StatedMotion motion) =>
        from seat in Beginning(session, motion.Kind == MotionKind.Main ? PracticeCast.Seconder : PracticeCast.Questioner)
        where !motion.IsTakenUp
        select new Cue(seat, new MeetingCommand.SecondMotion(motion.Motion, seat), Sentence);

    /// <summary>It is the main motion on the action item, nothing was moved since, and it was neither reworded nor voted on.</summary>
    private static bool MayBeAmended(Session session, StatedMotion motion) =>
        motion is { Kind: MotionKind.Main, Covers.IsEmpty: true, Wording: 1 } && motion.Motion == session.Business.LastMotion
        && session.Results.All(done => done.Motion.Motion != motion.Motion) && motion.Item == PracticeAgenda.ActionItem;

    /// <summary>The amender waits for the floor, and then is quicker than the chair can open the vote.</summary>
    private static IEnumerable<Cue> Amendments(Session session, StatedMotion motion)
    {
        var amender = PracticeCast.Amender;
        if (!MayBeAmended(session, motion) || session.Speakers.Waiting.Any(speaker => speaker.Seat == amender))
            yield break;
        var amendment = new MeetingCommand.MakeMotion(amender, MotionKind.Amend, PracticeAgenda.Amend(motion.Words));
        yield return new(amender, amendment, Moment);
    }

    /// <summary>On an item that the chair added after the posting, the finding comes first.</summary>
    private static IEnumerable<Cue> Motions(MeetingPlan plan, Session session)
    {
        var business = session.Business;
        if (!business.IsForAction || Decisions.Last(session) is not null || PauseBeforeMoving(business) is not { } pause)
            return [];
        var words = ReadyWords.Of(plan, session).FirstOrDefault()?.Words;
        var kind = business.Up is { IsPosted: false, IsFound: false } ? MotionKind.OffAgenda : MotionKind.Main;
        if (words is null || (kind == MotionKind.OffAgenda && HasFailed(session, kind)))
            return [];
        return from seat in Beginning(session, PracticeCast.Maker)
               let motion = new MeetingCommand.MakeMotion(seat, kind, kind == MotionKind.Main ? words : new(null, "", ""))
               select new Cue(seat, motion, pause);
    }

    /// <summary>Null while the chair asks for something else. After a motion that came to nothing, she has time to move on.</summary>
    private static TimeSpan? PauseBeforeMoving(Business business) => business switch
    {
        { Stage: Stage.Motion } => Sentence,
        { Stage: > Stage.Motion } => AWhile,
        { Stage: Stage.PublicComment } or { AsksRecusals: true } => null,
        { Up.IsCommentHeard: true } => Sentence,
        _ => Silence,
    };

    private static bool HasFailed(Session session, MotionKind kind) => session.Results
        .Any(done => done is { Voided: null, IsAdopted: false } && done.Motion.Kind == kind && done.Motion.Item == session.Item);

    /// <summary>A vote by voice or on paper is the chair's to enter. Those she has marked as not voting stay silent.</summary>
    private static IEnumerable<Cue> Answers(Session session, BallotBox vote, StatedMotion motion) => vote switch
    {
        { Method: VoteMethod.RollCall, TakenOnPaper: null } =>
            from seat in Taking(session)
            where !vote.HasAnswered(seat)
            select new Cue(seat, new MeetingCommand.Cast(vote.Vote, seat, ChoiceOf(seat, motion), motion.Wording), Moment),
        { Method: VoteMethod.UnanimousConsent } =>
            from seat in Taking(session)
            where ChoiceOf(seat, motion) == Choice.No
            select new Cue(seat, new MeetingCommand.Object(vote.Vote, seat), Breath),
        { Method: VoteMethod.HandCount } when vote.Hands is null || vote.Hands.Total > session.Attending =>
            [Counted(vote, Count(session, motion))],
        _ => [],
    };

    private static Cue Counted(BallotBox vote, CountedHands hands) =>
        new(PracticeCast.Clerk, new MeetingCommand.EnterHands(vote.Vote, hands.Yes, hands.No, hands.Abstain), Sentence);
}
