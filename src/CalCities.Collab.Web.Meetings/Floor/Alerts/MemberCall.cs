using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor.Alerts;

/// <summary>The words that call a member to the floor or to an open vote, on other pages and in the tab's title.</summary>
internal static class MemberCall
{
    /// <summary>Null if the meeting needs nothing from this person.</summary>
    public static string? For(Room room)
    {
        if (room.OwesBallot)
            return "Vote now";
        if (room.HasFloor)
            return "You have the floor";
        if (room is not { IsRecused: false, Session: { Vote: { TakenOnPaper: null } vote, IsVotePaused: false } session })
            return null;
        if (room.Mine is { Attendance: Attendance.Present })
            return vote.Method == VoteMethod.RollCall ? null : "A vote is open";
        if ((room.Mine ?? room.Offered) is not { } seat || session.IsKeptOut(seat, room.Me))
            return null;
        return room.View.BallotOf(vote.Vote, seat.Holder) is null ? "A vote is open" : null;
    }
}
