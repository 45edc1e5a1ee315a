namespace CalCities.Collab.Meetings.Floor;

/// <summary>
/// How many have answered a roll call, which members may know while its tally is hidden. A chair who only breaks ties is left out, since
/// her ballot would tell that there is a tie.
/// </summary>
public sealed record VoteTurnout(int Answered, int Voters)
{
    /// <summary>Null unless a roll call is open.</summary>
    internal static VoteTurnout? Of(Session session)
    {
        if (session.Vote is not { Method: Voting.VoteMethod.RollCall } vote)
            return null;

        var voters = Teller.Voters(session, vote).Where(seat => !Teller.OnlyBreaksTies(session, vote, seat)).ToList();
        return new VoteTurnout(Answered: voters.Count(seat => vote.HasAnswered(seat.Holder)), voters.Count);
    }

    /// <summary>A quick count that changes when the turnout does, and not when someone changes her ballot.</summary>
    internal static int CountAnswers(Meeting meeting)
    {
        if (MeetingVisibility.HiddenIn(meeting) is not { } vote)
            return 0;

        var session = meeting.ItsSession!;
        var chair = session.Roll.Presiding is { } presiding ? session.Roll.SeatOf(presiding) : null;
        var hasBrokenTie = chair is not null && Teller.OnlyBreaksTies(session, vote, chair) && vote.HasAnswered(chair.Holder);
        return vote.Ballots.Count + vote.Silent.Count - (hasBrokenTie ? 1 : 0);
    }
}
