using CalCities.Collab.Elections;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>
/// What a vote on a candidate needs beyond any other vote. Officers keep the roll, so it can't decide who takes part once the office has
/// been voted on.
/// </summary>
public static class CandidateVoteRules
{
    /// <summary>The candidate has been voted on for this office before, or someone was elected to it. Such a vote is counted.</summary>
    public static bool IsSecondVote(Session session) => session.Top?.Elects is { } elects
        && (elects.HasLostBefore || !elects.OtherVotes.IsEmpty
            || session.Business.Election!.VotesIn(session).Any(done => done.IsAdopted || done.Motion.Elects!.Member == elects.Member));

    /// <summary>Those whom the open vote waits for, because they could vote in the last one and the roll has them as away.</summary>
    public static IEnumerable<MemberId> Missing(Meeting meeting) =>
        from voter in Kept(meeting)
        let seat = meeting.ItsSession!.Roll.Find(new(voter.Elector))!
        let member = voter.Alternate ?? seat.Holder
        where !meeting.ItsSession!.TakesPart(seat) || (seat.Occupant != member && seat.Occupant != seat.Holder)
        select member;

    /// <summary>Why this move is not in order on a candidate; null if it is, or if no candidate is being voted on.</summary>
    internal static string? Against(Session session, Move move) => move switch
    {
        _ when session.Top?.Elects is null => null,
        { Motion: MotionKind.Amend or MotionKind.Substitute } or { Act: Act.OfferFriendlyAmendment } =>
            "a nomination can’t be amended. Vote on it, and the next candidate follows.",
        { Act: Act.AskConsent } when session.Business.Election!.Candidates.Skip(1).Any() =>
            "there are several candidates, so this takes a vote.",
        { Act: Act.AskConsent or Act.OpenVoiceVote } when IsSecondVote(session) =>
            "after an earlier vote for this office, the votes must be counted. Take a show of hands or call the roll.",
        _ => null,
    };

    internal static Refusal? ValidateClosing(MeetingContext context, BallotBox vote, VoteResult why)
    {
        var session = context.Session;
        if (session.Top?.Elects is not { } elects)
            return null;
        var until = vote.Opened.AddMinutes(SecondVoteRules.LeastMinutes);
        if (context.Time < until && Missing(context.Meeting).Any())
            return FloorElectionRefusals.WaitsForVoters(until);
        var expected = Kept(context.Meeting).Select(voter => session.Roll.Find(new(voter.Elector))!).Distinct()
            .Count(seat => !Teller.IsTieBreaker(session, seat));
        if (context.Time < until && IsSecondVote(session) && why.Count.Voted < expected)
            return FloorElectionRefusals.CountEveryone(until);
        var isFullVote = why.Count.Voted >= OfficeRules.LeastBallots && 2 * why.Count.Voted > session.Attending;
        return elects.HasLostBefore && why.Outcome == VoteOutcome.Adopted && !isFullVote ? FloorElectionRefusals.NeedsFullVote : null;
    }

    /// <summary>The last closed vote has waited for the earlier votes' voters, unless they checked themselves out.</summary>
    private static IEnumerable<SeatVoter> Kept(Meeting meeting)
    {
        if (meeting.ItsSession is not { Vote: not null, Top.Elects: { } elects } session
            || session.Business.Election?.Rolls is not [.. var earlier, var open])
            return [];
        var votes = elects.OtherVotes.Concat(earlier).OrderBy(vote => vote.OpenedAt).ToList();
        var checkOuts = RollMoves.In(meeting).CheckOuts;
        return from vote in votes.Skip(votes.FindLastIndex(one => one.HasClosed))
               from voter in vote.Voters
               let since = vote.Meeting == open.Meeting ? vote.Line : 0
               where session.Roll.Find(new(voter.Elector)) is not null
               where !checkOuts.Any(one => one.Who.Member == (voter.Alternate ?? new(voter.Elector)) && one.Line > since)
               select voter;
    }
}
