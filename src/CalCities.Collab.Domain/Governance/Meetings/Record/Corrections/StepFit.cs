using CalCities.Collab.Elections;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Whether a step can still have happened after earlier ones were corrected.</summary>
internal static class StepFit
{
    /// <summary>What the step is about is there: its item, motion, vote or speaker.</summary>
    public static bool HasItsSubject(Meeting meeting, MeetingEvent step)
    {
        if (!MeetingDecider.IsOfTheSession(step) || step is RollOpened)
            return true;
        if (ClosedVoteOf(step) is { } vote)
            return meeting.ItsSession?.Votes.ResultOf(vote) is { Why: not null };
        if (step is LateRecordConfirmed)
            return meeting.ItsSession is not null;
        return meeting is Meeting.Sitting(var plan, var session) && HasItsSubject(plan, session, step);
    }

    /// <summary>The member whom it names was there to take it. Only for a step that has its subject.</summary>
    public static bool HasItsMember(Session session, MeetingEvent step)
    {
        if (StepSeats.Of(step) is not { } named)
            return true;
        if (step is BallotCorrected corrected)
            return session.Votes.ResultOf(corrected.Vote)!.Correctable.Contains(named);
        return session.Roll.Find(named) is { } seat && step switch
        {
            CheckedIn e => (seat.IsPresent, seat.Occupant, seat.IsRemote) != (true, e.Occupant, e.IsRemote),
            Left or Recused => seat.IsOccupied,
            Returned => seat.Attendance == Attendance.SteppedOut,
            SteppedOut => seat.IsPresent,
            BallotTakenOut => session.Vote!.HasBallot(named),
            SilenceTakenBack => true,
            _ => session.TakesPart(seat),
        };
    }

    /// <summary>What the body acted on, and so must not vanish with its member; null for a step that may.</summary>
    public static string? ActOf(MeetingEvent step) => step switch
    {
        Moved => "make a motion",
        Seconded => "second a motion",
        ItemPulled => "pull an item",
        PointRaised => "raise a point of order",
        Nominated => "nominate someone",
        NominationSeconded => "second a nomination",
        Objected or RollCallDemanded => "ask for a roll call",
        ProTemNamed => "preside",
        _ => null,
    };

    private static int? ClosedVoteOf(MeetingEvent step) => step switch
    {
        VoteCorrected e => e.Vote,
        VoteVoided { IsLate: true } e => e.Vote,
        BallotCorrected e => e.Vote,
        BusinessReopened e => e.Vote,
        _ => null,
    };

    private static bool HasItsSubject(MeetingPlan plan, Session session, MeetingEvent step) => step switch
    {
        Resumed => session.Phase == Phase.InRecess,
        RecusalTakenBack e => session.Roll.RecusalOf(e.Member, e.Item) is not null,
        ItemCalled e => plan.Find(e.Item) is not null,
        ItemFinished e => session.Item == e.Item,
        Nominated { Member: { } nominee } => session.Business.Election is { } election && election.Find(nominee) is null,
        NominationSeconded e => session.Business.Election?.Find(e.Member) is not null,
        NominationAnswered e => session.Business.Election?.Find(e.Member) is not null,
        CandidatePut e => session.Business.Election?.Find(e.Member) is { State: NomineeState.Accepted },
        StageOpened or NominationsOpened or Nominated or NominationsClosed => session.Item is not null,
        Recognised e => session.Speakers.Find(e.Speaker) is not null,
        SpeakerSkipped e => session.Speakers.Find(e.Speaker) is not null,
        PointRuledOn => session.Business.Point is not null,

        Moved e => e.Item == session.Item && HasItsMotion(session, e.Kind),
        Seconded e => session.Top?.Motion == e.Motion,
        TakenUpWithoutSecond e => session.Top?.Motion == e.Motion,
        DiedForWantOfSecond e => session.Top?.Motion == e.Motion,
        MotionWithdrawn e => session.Top?.Motion == e.Motion,
        AmendedByConsent e => session.Top?.Motion == e.Motion,
        VoteOpened e => session.Top?.Motion == e.Motion,

        VoteVoided e => session.Votes.LastVote == e.Vote,
        VoteClosed or Objected or RollCallDemanded or MoreTimeAsked or ReminderSet => session.Vote is not null,
        WindowRanOn => session.Vote?.WaitsSince is not null,
        _ => !MeetingVisibility.IsOfTheTally(step) || session.Vote is not null,
    };

    private static bool HasItsMotion(Session session, MotionKind kind) => kind switch
    {
        MotionKind.Amend or MotionKind.Substitute or MotionKind.CallTheQuestion => session.Top is not null,
        MotionKind.Reconsider => Decisions.Last(session) is not null,
        MotionKind.Appeal => session.Business.Ruling is not null,
        _ => true,
    };
}
