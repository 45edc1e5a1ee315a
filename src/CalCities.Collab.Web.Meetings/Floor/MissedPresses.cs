using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>
/// A member's presses that missed their vote because the hub refused them: her last ballot, and her last objection. An objection turns
/// a vote by consent or by voice into a roll call. <see cref="MissedPressNote"/> shows both. Commands name a vote by its number.
/// </summary>
public sealed class MissedPresses
{
    private RefusedBallot? ballot;

    /// <summary>A refused objection is still shown after the meeting moves on, which is the usual reason for the refusal.</summary>
    private RefusedObjection? objection;

    /// <summary>Remembers a refused ballot or objection, and forgets it when a later one is recorded.</summary>
    public void RecordOutcome(ICommand command, Refusal? refusal, MeetingView view)
    {
        if (view.Session is not { } session)
            return;

        if (command is MeetingCommand.Cast cast)
            ballot = refusal is null ? null : new RefusedBallot(cast, refusal, LatestVoteNumber: session.Votes.LastVote);
        if (command is MeetingCommand.Object objected)
            objection = refusal is null ? null : new RefusedObjection(VoteNumber: objected.Vote, refusal);
        ForgetWhatIsSettled(view);
    }

    public void ForgetWhatIsSettled(MeetingView view)
    {
        if (view.Session is not { } session)
            return;

        if (ballot is not null && IsSettled(ballot, view, session))
            ballot = null;
        if (objection is not null && IsObjectionMoot(session, objection.VoteNumber))
            objection = null;
    }

    public void DismissObjection() => objection = null;

    /// <summary>
    /// The member's refused ballot, and the other ballot that is recorded for her seat. The page asks her which one she wants.
    /// Null unless there is such a pair and the vote is still open.
    /// </summary>
    public (MeetingCommand.Cast Pressed, Ballot Recorded)? BallotInDoubt(MeetingView view)
    {
        if (ballot is not { LostToOtherBallot: true } || !IsOpen(view.Session, ballot.VoteNumber))
            return null;

        var recorded = view.BallotOf(ballot.VoteNumber, ballot.Cast.Seat);
        return recorded is null ? null : (ballot.Cast, recorded);
    }

    public string? BallotSentence(MeetingView view)
    {
        if (ballot is null)
            return null;

        var didOtherBallotCount = ballot.LostToOtherBallot && !IsOpen(view.Session, ballot.VoteNumber);
        var reason = didOtherBallotCount ? "Your other vote counted." : ballot.Why.Sentence;
        return $"Your “{MeetingWords.Of(ballot.Cast.Choice)}” on vote {ballot.VoteNumber} was not recorded. {reason}";
    }

    public string? ObjectionSentence(Session session)
    {
        if (objection is not var (voteNumber, why))
            return null;

        var wasVoiceVote = session.Votes.ResultOf(voteNumber)?.Vote.Method == VoteMethod.Voice;
        var name = wasVoiceVote ? "demand for a roll call" : "objection";
        var cameTooLate = why == MeetingRefusals.NoSuchVote || why == MeetingRefusals.HasEnded || why == MeetingRefusals.NotNow;
        if (!cameTooLate)
            return $"Your {name} in vote {voteNumber} was not recorded. {why.Sentence}";

        return $"Your {name} came too late and was not recorded: vote {voteNumber} had already ended. "
            + "Tell the chair, who can void that vote until other business begins. After that, move to reconsider it.";
    }

    /// <summary>A refusal no longer matters once the seat's recorded ballot says the same, or another vote has begun.</summary>
    private static bool IsSettled(RefusedBallot refused, MeetingView view, Session session)
    {
        var recorded = view.BallotOf(refused.VoteNumber, refused.Cast.Seat);
        var hasSameChoice = recorded?.Choice == refused.Cast.Choice;
        var hasAnotherVoteBegun = session.Votes.LastVote != refused.LatestVoteNumber;
        return hasSameChoice || hasAnotherVoteBegun;
    }

    /// <summary>True if someone else's objection brought the roll call, or the vote's result no longer counts.</summary>
    private static bool IsObjectionMoot(Session session, int voteNumber)
    {
        if (IsOpen(session, voteNumber))
            return session.Vote!.Method == VoteMethod.RollCall;
        if (session.Votes.ResultOf(voteNumber) is not { } result)
            return false;

        var wasVoidedOrReconsidered = !result.Stands;
        return result.Vote.Method == VoteMethod.RollCall || wasVoidedOrReconsidered;
    }

    private static bool IsOpen(Session? session, int voteNumber) => session?.Vote is { Vote: var openNumber } && openNumber == voteNumber;

    /// <param name="LatestVoteNumber">The meeting's latest vote when the refusal came.</param>
    private sealed record RefusedBallot(MeetingCommand.Cast Cast, Refusal Why, int LatestVoteNumber)
    {
        public int VoteNumber => Cast.Vote;

        /// <summary>True if the seat had a ballot that this page hadn't seen at the press, so that the hub kept that one.</summary>
        public bool LostToOtherBallot => Why == MeetingRefusals.BallotStands;
    }

    private sealed record RefusedObjection(int VoteNumber, Refusal Why);
}
