using CalCities.Collab.Groups;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>New officers take over when the meeting that elected them adjourns, so that those who ran it can finish it.</summary>
public static class OfficerHandover
{
    /// <summary>A ballot can follow a vote on the floor, and never the reverse. A vice chair who is then elected chair moves up.</summary>
    public static ImmutableArray<OfficeWinner> WinnersOf(Session session)
    {
        var byBallot = session.ElectedByBallot;
        var onFloor = from election in session.Business.Elections
                      let elects = election.WinIn(session)?.Motion.Elects
                      where elects is not null && !byBallot.Any(won => election.Office.IsSameAs(won.Officer.Office()))
                      select new OfficeWinner(new(elects.Member, elects.Office.Role, elects.Office.Title, IsSole: true), elects.Name);
        ImmutableArray<OfficeWinner> all = [.. onFloor, .. byBallot];
        var chair = all.LastOrDefault(won => won.Officer.Role == Role.Chair)?.Officer.Member;
        return all.RemoveAll(won => won is { Officer.Role: Role.ViceChair, TermBegins: null } && won.Officer.Member == chair);
    }

    /// <summary>Someone is elected who has yet to take office.</summary>
    public static bool IsDue(Session session) => !session.HasHandedOver && WinnersOf(session).Any(won => won.TermBegins is null);

    internal static Decision<MeetingEvent> HandOver(MeetingContext context)
    {
        if (context.NotPresiding() is { } refusal)
            return refusal;
        if (context.Session.Vote is not null)
            return MeetingRefusals.NotNow;
        return IsDue(context.Session) ? new OfficesHandedOver() : Decision<MeetingEvent>.Accept();
    }

    /// <summary>The day is over, and nobody has adjourned.</summary>
    internal static Decision<MeetingEvent> HandOverOfficesAtMidnight(Meeting meeting) =>
        meeting is Meeting.Sitting { Session.HasHandedOver: false } ? new OfficesHandedOver() : Decision<MeetingEvent>.Accept();

    /// <summary>Adds the news for the group, if these steps change who is to be in office. A correction brings its own.</summary>
    internal static Decision<MeetingEvent> AddOfficerChanges(Meeting meeting, Decision<MeetingEvent> decision, DecisionContext context)
    {
        var mayChangeIt = decision.Events.Any(step => step is Reported { Winners: not null } or OfficesHandedOver)
            || (meeting.ItsSession is { HasElection: true } && decision.Events.Any(step => step is VoteClosed or VoteVoided or Adjourned));
        if (!mayChangeIt || decision.Events is [RecordCorrected, ..])
            return decision;
        return Decision<MeetingEvent>.Accept([.. decision.Events, .. Changed(meeting, meeting.After(decision.Events, context))]);
    }

    internal static IEnumerable<MeetingEvent> Changed(Meeting before, Meeting after)
    {
        var (was, now) = (Settled(before), Settled(after));
        if (was.Winners.SequenceEqual(now.Winners) && was.Defeats.SequenceEqual(now.Defeats))
            return [];
        return [new OfficesSettled(after.ItsPlan.Group, now, was)];
    }

    private static MeetingElections Settled(Meeting meeting)
    {
        if (meeting.ItsSession is not { } session || (meeting is Meeting.Sitting && !session.HasHandedOver))
            return new([], []);
        var defeats = from election in session.Business.Elections
                      let votes = election.VotesIn(session).Where(done => done.Why is { IsDecided: true }).ToList()
                      let winner = election.WinIn(session)?.Motion.Elects!.Member
                      from candidate in election.Candidates
                      where votes.Count > 0 && candidate.Member != winner
                      select new Candidacy(candidate.Member, election.Office);
        return new([.. WinnersOf(session).Where(won => won.TermBegins is null).Select(won => won.Officer)], [.. defeats]);
    }
}
