using System.Diagnostics;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;

namespace CalCities.Collab.Meetings;

/// <summary>
/// Applies an event to a meeting, by passing the event to the fold of each part that it changes, such as the agenda or the votes.
/// A meeting's plan holds all that exists outside its session: the agenda, who will be absent, and the minutes. A meeting is Sitting,
/// and has a session, from the moment its roll opens. Each fold of the session sees the session as it was before the event.
/// </summary>
internal static class MeetingFold
{
    /// <param name="partsToFold">The parts that the event changes, from <see cref="MeetingParts.ChangedBy"/>.</param>
    public static Meeting After(Meeting meeting, Recorded<MeetingEvent> recorded, Parts partsToFold)
    {
        if (partsToFold.HasFlag(Parts.Agenda))
            meeting = WithPlan(meeting, AgendaFold.After(meeting.ItsPlan, recorded));
        if (partsToFold.HasFlag(Parts.Absences))
            meeting = WithPlan(meeting, meeting.ItsPlan with { Absences = meeting.ItsPlan.Absences.After(recorded) });

        // A late record is the clerk's account of a meeting that was held without the hub.
        if (partsToFold.HasFlag(Parts.LateRecord))
            meeting = WithPlan(meeting, meeting.ItsPlan with { LateRecord = LateRecordFold.After(meeting, recorded) });

        // FoldSession needs a sitting meeting, but a closed vote can still be corrected or voided after the adjournment.
        if (meeting is Meeting.Adjourned ended && ChangesClosedVote(recorded.Event))
            meeting = ended with { Session = ended.Session with { Votes = VotesFold.After(ended.Session, recorded) } };
        else if (partsToFold.HasAny(Parts.Session))
            meeting = FoldSession(meeting, recorded, partsToFold);

        if (recorded.Event is MeetingEvent.Reported reported)
            meeting = FoldReport(meeting, reported);
        if (partsToFold.HasFlag(Parts.Lifecycle))
            meeting = FoldLifecycle(meeting, recorded);

        // The minutes also keep track of every event to which the clerk may later add a note.
        if (partsToFold.HasFlag(Parts.Minutes) || MinutesFold.IsCorrectable(recorded.Event))
            meeting = WithPlan(meeting, meeting.ItsPlan with { Minutes = MinutesFold.After(meeting.ItsPlan.Minutes, recorded) });
        return meeting;
    }

    /// <summary>The exception for an event that is impossible in the meeting's current state.</summary>
    public static UnreachableException CannotFollow(Recorded<MeetingEvent> recorded) =>
        new($"{recorded.Event.GetType().Name} can't follow here: {recorded.Stream}, version {recorded.Version}.");

    private static bool ChangesClosedVote(MeetingEvent happened) =>
        happened is MeetingEvent.VoteCorrected or MeetingEvent.VoteVoided { IsLate: true };

    private static Meeting.Sitting FoldSession(Meeting meeting, Recorded<MeetingEvent> recorded, Parts partsToFold)
    {
        if (meeting is not Meeting.Sitting(var plan, var before))
            throw CannotFollow(recorded);

        var after = before with
        {
            Roll = partsToFold.HasFlag(Parts.Roll) ? RollFold.After(before, recorded) : before.Roll,
            Business = partsToFold.HasFlag(Parts.Business) ? BusinessFold.After(before, plan, recorded) : before.Business,
            Speakers = partsToFold.HasFlag(Parts.Speakers) ? SpeakersFold.After(before, recorded) : before.Speakers,
            Votes = partsToFold.HasFlag(Parts.Votes) ? VotesFold.After(before, recorded) : before.Votes,
        };
        return new Meeting.Sitting(plan, after);
    }

    /// <summary>Applies a report that was made to the meeting, such as the credentials report or the result of a ballot election.</summary>
    private static Meeting FoldReport(Meeting meeting, MeetingEvent.Reported e)
    {
        if (meeting is Meeting.Adjourned ended)
            return ended with { Session = WithWinners(ended.Session, e) };

        // A report changes nothing before the meeting is called to order.
        if (meeting is not Meeting.Sitting sitting || sitting.Session.Phase == Phase.RollOpen)
            return meeting;

        var before = sitting.Session;
        var after = WithWinners(before, e) with { HasReport = true };
        if (e.IsElectionResult())
            after = AfterElectionResult(after);
        return sitting with { Session = after };
    }

    /// <summary>Receiving an election's result ends the current agenda item.</summary>
    private static Session AfterElectionResult(Session session)
    {
        var after = session with { HasBallotElection = true };

        // Earlier releases didn't record how items end, and their meetings must keep the minutes that were approved.
        if (!session.RecordsHowItemsEnd())
            return after;
        return after with { Business = session.Business.WithItemEnded(ItemEnding.Received) };
    }

    /// <summary>The winners of a second vote for the same office replace those of the first.</summary>
    private static Session WithWinners(Session session, MeetingEvent.Reported e)
    {
        if (e.Winners is not { } winners)
            return session;

        var inOtherOffices = session.ElectedByBallot.RemoveAll(
            earlier => winners.Any(winner => winner.Officer.Office().IsSameAs(earlier.Officer.Office())));
        return session with { ElectedByBallot = inOtherOffices.AddRange(winners) };
    }

    private static Meeting FoldLifecycle(Meeting meeting, Recorded<MeetingEvent> recorded) => (meeting, recorded.Event) switch
    {
        (Meeting.Unscheduled, MeetingEvent.Scheduled e) => new Meeting.Planned(AgendaFold.Scheduled(e)),
        (Meeting.Planned(var plan), MeetingEvent.RollOpened e) => Opened(plan, new Roll(), e),

        // Until the call to order, the roll can be opened again with other seats or rules.
        (Meeting.Sitting(var plan, var session), MeetingEvent.RollOpened e) => Opened(plan, session.Roll, e),

        // A roll that was opened by mistake can be closed again, which returns the meeting to Planned.
        (Meeting.Sitting(var plan, _), MeetingEvent.RollClosed) => new Meeting.Planned(plan),
        (Meeting.Sitting(var plan, var session), MeetingEvent.Adjourned or MeetingEvent.LateRecordEnded) =>
            new Meeting.Adjourned(plan, session),

        // Confirming a late record reopens the session. The record's events follow, and LateRecordEnded adjourns the meeting again.
        ({ ItsSession: { } session }, MeetingEvent.LateRecordConfirmed) =>
            new Meeting.Sitting(meeting.ItsPlan, LateRecordFold.Opened(session)),
        (_, MeetingEvent.Cancelled) => new Meeting.Cancelled(meeting.ItsPlan),
        _ => throw CannotFollow(recorded),
    };

    private static Meeting.Sitting Opened(MeetingPlan plan, Roll before, MeetingEvent.RollOpened e) =>
        new(plan, Session.OpenedBy(e) with { Roll = RollFold.Opened(before, e) });

    private static Meeting WithPlan(Meeting meeting, MeetingPlan plan) => meeting switch
    {
        Meeting.Planned planned => planned with { Plan = plan },
        Meeting.Sitting sitting => sitting with { Plan = plan },
        Meeting.Adjourned adjourned => adjourned with { Plan = plan },
        Meeting.Cancelled cancelled => cancelled with { Plan = plan },
        Meeting.Unscheduled => throw new UnreachableException("A meeting that nobody scheduled has no plan to change."),
    };
}
