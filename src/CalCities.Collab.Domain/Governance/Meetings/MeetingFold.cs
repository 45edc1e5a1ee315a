using System.Diagnostics;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;

namespace CalCities.Collab.Meetings;

/// <summary>The parts of a meeting that an event changes.</summary>
[Flags]
internal enum Parts
{
    None = 0,
    Agenda = 1,
    Roll = 2,
    Business = 4,
    Speakers = 8,
    Votes = 16,
    Minutes = 32,

    /// <summary>The meeting as a whole is planned, sits or ends.</summary>
    Whole = 64,
    Absences = 128,
    LateRecord = 256,
}

/// <summary>
/// Hands an event to the fold of each part that it changes. A fold sees the session as it was before, and returns its own part.
/// </summary>
internal static class MeetingFold
{
    public static Meeting After(Meeting meeting, Recorded<MeetingEvent> recorded, Parts parts)
    {
        if (parts.HasFlag(Parts.Agenda))
            meeting = With(meeting, AgendaFold.After(meeting.ItsPlan, recorded));
        if (parts.HasFlag(Parts.Absences))
            meeting = With(meeting, meeting.ItsPlan with { Absences = meeting.ItsPlan.Absences.After(recorded) });
        if (parts.HasFlag(Parts.LateRecord))
            meeting = With(meeting, meeting.ItsPlan with { LateRecord = LateRecordFold.After(meeting, recorded) });
        if (meeting is Meeting.Adjourned ended && recorded.Event is MeetingEvent.VoteCorrected or MeetingEvent.VoteVoided { IsLate: true })
            meeting = ended with { Session = ended.Session with { Votes = VotesFold.After(ended.Session, recorded) } };
        else if ((parts & (Parts.Roll | Parts.Business | Parts.Speakers | Parts.Votes)) != Parts.None)
            meeting = InSession(meeting, recorded, parts);
        if (recorded.Event is MeetingEvent.Reported reported)
            meeting = Reported(meeting, reported);
        if (parts.HasFlag(Parts.Whole))
            meeting = Whole(meeting, recorded);
        if (parts.HasFlag(Parts.Minutes) || MinutesFold.IsCorrectable(recorded.Event))
            meeting = With(meeting, meeting.ItsPlan with { Minutes = MinutesFold.After(meeting.ItsPlan.Minutes, recorded) });
        return meeting;
    }

    public static UnreachableException CannotFollow(Recorded<MeetingEvent> recorded) =>
        new($"{recorded.Event.GetType().Name} can't follow here: {recorded.Stream}, version {recorded.Version}.");

    private static Meeting.Sitting InSession(Meeting meeting, Recorded<MeetingEvent> recorded, Parts parts)
    {
        if (meeting is not Meeting.Sitting(var plan, var before))
            throw CannotFollow(recorded);
        return new(plan, before with
        {
            Roll = parts.HasFlag(Parts.Roll) ? RollFold.After(before, recorded) : before.Roll,
            Business = parts.HasFlag(Parts.Business) ? BusinessFold.After(before, plan, recorded) : before.Business,
            Speakers = parts.HasFlag(Parts.Speakers) ? SpeakersFold.After(before, recorded) : before.Speakers,
            Votes = parts.HasFlag(Parts.Votes) ? VotesFold.After(before, recorded) : before.Votes,
        });
    }

    private static Meeting Reported(Meeting meeting, MeetingEvent.Reported e) => meeting switch
    {
        Meeting.Sitting { Session: { Phase: not Phase.RollOpen } session } sitting => sitting with
        {
            Session = WithWinners(session, e) with
            {
                HasReport = true,
                HasBallotElection = session.HasBallotElection || e.Subject == CredentialRules.Election,
                Business = e.Subject == CredentialRules.Election && session.StatesEndings()
                    ? session.Business.Ending(ItemEnding.Received)
                    : session.Business,
            },
        },
        Meeting.Adjourned ended => ended with { Session = WithWinners(ended.Session, e) },
        _ => meeting,
    };

    /// <summary>The winners of a second vote take the place of the first one's.</summary>
    private static Session WithWinners(Session session, MeetingEvent.Reported e) => e.Winners is not { } winners ? session : session with
    {
        ElectedByBallot = session.ElectedByBallot
            .RemoveAll(earlier => winners.Any(won => won.Officer.Office().IsSameAs(earlier.Officer.Office()))).AddRange(winners),
    };

    private static Meeting Whole(Meeting meeting, Recorded<MeetingEvent> recorded) => (meeting, recorded.Event) switch
    {
        (Meeting.Unscheduled, MeetingEvent.Scheduled e) => new Meeting.Planned(AgendaFold.Scheduled(e)),
        (Meeting.Planned(var plan), MeetingEvent.RollOpened e) => Opened(plan, new(), e),
        (Meeting.Sitting(var plan, var session), MeetingEvent.RollOpened e) => Opened(plan, session.Roll, e),
        (Meeting.Sitting(var plan, _), MeetingEvent.RollClosed) => new Meeting.Planned(plan),
        (Meeting.Sitting(var plan, var session), MeetingEvent.Adjourned or MeetingEvent.LateRecordEnded) =>
            new Meeting.Adjourned(plan, session),
        ({ ItsSession: { } session }, MeetingEvent.LateRecordConfirmed) =>
            new Meeting.Sitting(meeting.ItsPlan, LateRecordFold.Opened(session)),
        (_, MeetingEvent.Cancelled) => new Meeting.Cancelled(meeting.ItsPlan),
        _ => throw CannotFollow(recorded),
    };

    private static Meeting.Sitting Opened(MeetingPlan plan, Roll before, MeetingEvent.RollOpened e) =>
        new(plan, new(e.Rules, e.Power)
        {
            Roll = RollFold.Opened(before, e),
            MinutesForm = e.MinutesForm,
            League = e.League,
            BallotMeasuresNeed = e.BallotMeasuresNeed,
        });

    private static Meeting With(Meeting meeting, MeetingPlan plan) => meeting switch
    {
        Meeting.Planned planned => planned with { Plan = plan },
        Meeting.Sitting sitting => sitting with { Plan = plan },
        Meeting.Adjourned adjourned => adjourned with { Plan = plan },
        Meeting.Cancelled cancelled => cancelled with { Plan = plan },
        Meeting.Unscheduled => throw new UnreachableException("A meeting that nobody scheduled has no plan to change."),
    };
}
