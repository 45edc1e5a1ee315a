using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A member's last ballot and last objection, if the hub refused them. <see cref="MissedPressNote"/> shows them.</summary>
public sealed class MissedPresses
{
    private RefusedBallot? ballot;

    /// <summary>A refused objection is still shown after the meeting moves on, which is the usual reason for the refusal.</summary>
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
        if (objection is not null && IsObjectionMoot(session, objection.Vote))
            objection = null;
    }

    public void DismissObjection() => objection = null;

    /// <summary>
    /// The member's refused ballot, and the ballot that the hub kept for her seat. The page asks her which one she wants.
    /// Null unless there is such a pair and the vote is still open.
    /// </summary>
    public (MeetingCommand.Cast Pressed, Ballot Standing)? BallotInDoubt(MeetingView view)
    {
        if (ballot is null || !LostToOtherBallot(ballot) || !IsVoteOpen(view, ballot.Cast))
            return null;

        var standing = view.BallotOf(ballot.Cast.Vote, ballot.Cast.Seat);
        return standing is null ? null : (ballot.Cast, standing);
    }

    public string? BallotSentence(MeetingView view)
    {
        if (ballot is null)
            return null;

        var didOtherBallotCount = LostToOtherBallot(ballot) && !IsVoteOpen(view, ballot.Cast);
        var reason = didOtherBallotCount ? "Your other vote counted." : ballot.Why.Sentence;
        return $"Your “{MeetingWords.Of(ballot.Cast.Choice)}” on vote {ballot.Cast.Vote} was not recorded. {reason}";
    }

    public string? ObjectionSentence(Session session)
    {
        if (objection is null)
            return null;

        var (voteNumber, why) = objection;
        var wasVoiceVote = session.Votes.ResultOf(voteNumber) is { Vote.Method: VoteMethod.Voice };
        var name = wasVoiceVote ? "demand for a roll call" : "objection";
        var cameTooLate = why == MeetingRefusals.NoSuchVote || why == MeetingRefusals.HasEnded || why == MeetingRefusals.NotNow;
        if (!cameTooLate)
            return $"Your {name} in vote {voteNumber} was not recorded. {why.Sentence}";

        return $"Your {name} came too late and was not recorded: vote {voteNumber} had already ended. "
            + "Tell the chair, who can void that vote until other business begins. After that, move to reconsider it.";
    }

    /// <summary>A refusal no longer matters once the seat's ballot says the same, or another vote has begun.</summary>
    private static bool IsSettled(RefusedBallot refused, MeetingView view, Session session)
    {
        var standing = view.BallotOf(refused.Cast.Vote, refused.Cast.Seat);
        var hasSameChoice = standing?.Choice == refused.Cast.Choice;
        var hasAnotherVoteBegun = refused.LastVoteWhenRefused != session.Votes.LastVote;
        return hasSameChoice || hasAnotherVoteBegun;
    }

    /// <summary>True if someone else's objection brought the roll call, or the vote was voided or reconsidered.</summary>
    private static bool IsObjectionMoot(Session session, int voteNumber)
    {
        var isRollBeingCalled = session.Vote is { Method: VoteMethod.RollCall } open && open.Vote == voteNumber;
        if (isRollBeingCalled)
            return true;

        var result = session.Votes.ResultOf(voteNumber);
        return result is { Vote.Method: VoteMethod.RollCall } or { Stands: false };
    }

    /// <summary>True if the seat has a ballot that this page hadn't seen at the press, so that the hub kept that one.</summary>
    private static bool LostToOtherBallot(RefusedBallot refused) => refused.Why == MeetingRefusals.BallotStands;

    private static bool IsVoteOpen(MeetingView view, MeetingCommand.Cast cast) => view.Session?.Vote?.Vote == cast.Vote;

    private sealed record RefusedBallot(MeetingCommand.Cast Cast, Refusal Why, int LastVoteWhenRefused);

    private sealed record RefusedObjection(int Vote, Refusal Why);
}
