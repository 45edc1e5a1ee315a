using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A member's last ballot and last objection, if the hub refused them. <see cref="MissedPressNote"/> shows them.</summary>
public sealed class MissedPresses
{
    private RefusedBallot? ballot;

    /// <summary>A refused objection stays when the meeting moves on, since that is usually why it was refused.</summary>
    private RefusedObjection? objection;

    /// <summary>Notes what came of a command. Only ballots and objections are noted.</summary>
    public void Note(ICommand command, Refusal? refusal, MeetingView view)
    {
        if (view.Session is not { } session)
            return;

        if (command is MeetingCommand.Cast cast)
            ballot = refusal is null ? null : new RefusedBallot(cast, refusal, session.Votes.LastVote);
        if (command is MeetingCommand.Object objected)
            objection = refusal is null ? null : new RefusedObjection(objected.Vote, refusal);
        ForgetWhatIsSettled(view);
    }

    public void ForgetWhatIsSettled(MeetingView view)
    {
        if (view.Session is not { } session)
            return;

        if (ballot is not null && IsSettled(ballot, view, session))
            ballot = null;
        if (objection is not null && GetsToVote(session, objection.Vote))
            objection = null;
    }

    public void DismissObjection() => objection = null;

    /// <summary>Her ballot, and another of her seat's that may be the later one. She is asked which she wants.</summary>
    public (MeetingCommand.Cast Pressed, Ballot Standing)? BallotInDoubt(MeetingView view)
    {
        if (ballot is null || ballot.Why != MeetingRefusals.BallotStands || !IsOpen(view, ballot.Cast))
            return null;

        var standing = view.BallotOf(ballot.Cast.Vote, ballot.Cast.Seat);
        return standing is null ? null : (ballot.Cast, standing);
    }

    public string? BallotSentence(MeetingView view)
    {
        if (ballot is null)
            return null;

        var hasOtherVoteCounted = ballot.Why == MeetingRefusals.BallotStands && !IsOpen(view, ballot.Cast);
        var reason = hasOtherVoteCounted ? "Your other vote counted." : ballot.Why.Sentence;
        return $"Your “{MeetingWords.Of(ballot.Cast.Choice)}” on vote {ballot.Cast.Vote} was not recorded. {reason}";
    }

    public string? ObjectionSentence(Session session)
    {
        if (objection is null)
            return null;

        var (vote, why) = objection;
        var wasVoiceVote = session.Results.Any(done => done.Vote.Vote == vote && done.Vote.Method == VoteMethod.Voice);
        var name = wasVoiceVote ? "demand for a roll call" : "objection";
        var cameTooLate = why == MeetingRefusals.NoSuchVote || why == MeetingRefusals.HasEnded || why == MeetingRefusals.NotNow;
        if (!cameTooLate)
            return $"Your {name} in vote {vote} was not recorded. {why.Sentence}";

        return $"Your {name} came too late and was not recorded: vote {vote} had already ended. "
            + "Tell the chair, who can void that vote until other business begins. After that, move to reconsider it.";
    }

    /// <summary>A refusal no longer matters once the seat's ballot says the same, or another vote has begun.</summary>
    private static bool IsSettled(RefusedBallot refused, MeetingView view, Session session)
    {
        var standing = view.BallotOf(refused.Cast.Vote, refused.Cast.Seat);
        return standing?.Choice == refused.Cast.Choice || refused.LastVoteThen != session.Votes.LastVote;
    }

    /// <summary>True if someone else's objection brought the roll call, or the vote was voided.</summary>
    private static bool GetsToVote(Session session, int vote)
    {
        var isRollCalled = session.Vote is { Method: VoteMethod.RollCall } open && open.Vote == vote;
        return isRollCalled || session.Results.Any(done => done.Vote.Vote == vote && !done.Stands);
    }

    private static bool IsOpen(MeetingView view, MeetingCommand.Cast cast) => view.Session?.Vote?.Vote == cast.Vote;

    private sealed record RefusedBallot(MeetingCommand.Cast Cast, Refusal Why, int LastVoteThen);

    private sealed record RefusedObjection(int Vote, Refusal Why);
}
