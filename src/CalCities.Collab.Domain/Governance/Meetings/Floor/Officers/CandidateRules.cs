using CalCities.Collab.Meetings.Record;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A candidate takes part in her election like any member, but neither runs it nor corrects it.</summary>
internal static class CandidateRules
{
    /// <summary>Judges the steps that the other rules allow.</summary>
    public static Decision<MeetingEvent> RefuseIfRunByCandidate(MeetingContext context, Decision<MeetingEvent> decision)
    {
        if (context.Meeting is not Meeting.Sitting { Session: { Business.Elections.IsEmpty: false } session })
            return decision;
        var member = context.By.Member;
        var runsIt = decision.Events.Any(step => !IsOwn(session, step, member) && ElectionOf(session, step)?.HasCandidate(member) == true);
        return runsIt && decision.Events is not [RecordCorrected, ..] ? FloorElectionRefusals.OwnElection : decision;
    }

    /// <summary>Whoever has run a vote for an office can't stand for it afterward.</summary>
    public static bool HasRun(Meeting meeting, FloorElection election, MemberId member)
    {
        var votes = election.VotesIn(meeting.ItsSession!).Select(done => (int?)done.Vote.Vote).ToHashSet();
        return meeting.Journal.Steps.Exists(step => step.Actor.Member == member && votes.Contains(step.Event switch
        {
            VoteOpened e => e.Vote,
            HandsEntered e => e.Vote,
            VoteClosed e => e.Vote,
            VoteVoided e => e.Vote,
            _ => null,
        }));
    }

    /// <summary>The candidates, before and after a correction, of each election whose nominations or counts it changes.</summary>
    public static IEnumerable<MemberId> AffectedBy(Meeting before, Meeting after)
    {
        var elections = new[] { before, after }.SelectMany(meeting => meeting.ItsSession?.Business.Elections ?? []);
        return from election in elections
               where !Facts(before, election).SequenceEqual(Facts(after, election))
               from nomination in election.Nominations
               where nomination.HasAccepted
               select nomination.Member;

        static IEnumerable<object> Facts(Meeting meeting, FloorElection of) =>
            meeting.ItsSession is { } session && session.Business.Elections.FirstOrDefault(one => one.Office == of.Office) is { } election
                ? [.. election.Nominations, .. election.VotesIn(session).Select(CountOf)]
                : [];

        static object CountOf(VoteDone done) => (done.Stands, done.Why?.Outcome, done.Why?.Count);
    }

    /// <summary>The election that a step belongs to; null for other business.</summary>
    private static FloorElection? ElectionOf(Session session, MeetingEvent step)
    {
        var office = step switch
        {
            NominationsOpened e => e.Office,
            Nominated or NominationSeconded or NominationAnswered or NominationsClosed or CandidatePut => session.Business.Election?.Office,
            VoteOpened or VoteClosed or VoidProposed or VoteVoided or RollCallDemanded or Objected or MotionWithdrawn =>
                session.Top?.Elects?.Office,
            _ => MeetingVisibility.IsOfTheTally(step) ? session.Top?.Elects?.Office : null,
        };
        return office is null ? null : session.Business.Elections.FirstOrDefault(one => one.Office.IsSameAs(office));
    }

    private static bool IsOwn(Session session, MeetingEvent step, MemberId member) => step is NominationAnswered answer
        ? answer.Member == member
        : StepSeats.Of(step) is { } seat && session.Roll.Find(seat)?.Occupant == member;
}
