using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A voice vote records what the chair declared and that a quorum was there. Until then it can become a roll call.</summary>
internal static class VoiceVoteRules
{
    /// <summary>The ear can tell only whether more said aye than no.</summary>
    public static bool CanDecide(Threshold needed) => needed == Threshold.Majority;

    public static Decision<MeetingEvent> Declare(MeetingContext context, MeetingCommand.DeclareVoiceVote c)
    {
        var session = context.Session;
        var outcome = c.AyesHaveIt ? VoteOutcome.Adopted : VoteOutcome.Rejected;
        if (context.NotPresiding() is { } refusal)
            return refusal;
        if (session.Votes.ResultOf(c.Vote) is { Voided: null, Why: { IsByVoice: true } declared } && declared.Outcome == outcome)
            return Decision<MeetingEvent>.Accept();
        if (session.Votes.OpenAs(c.Vote) is not { } vote)
            return MeetingRefusals.NoSuchVote;
        if (vote.Method != VoteMethod.Voice)
            return VoiceVoteRefusals.NotByVoice;
        if (context.ChairMayNot(Act.CloseVote) is { } outOfOrder)
            return outOfOrder;
        if (context.Roll.SeatOf(context.Officer) is { } seat && session.IsOut(seat))
            return VoiceVoteRefusals.RecusedChair;
        if (session.HasLostQuorumInVote)
            return MeetingRefusals.QuorumGone;
        if (Teller.ItemsApart(session).Any())
            return MeetingRefusals.NamesNeeded;
        return VoteRules.Closed(context, vote, Teller.ResultOf(session, vote).ByVoice(outcome, session.Attending));
    }

    public static Decision<MeetingEvent> OrderRollCall(MeetingContext context, MeetingCommand.OrderRollCall c)
    {
        var method = context.Session.Votes.OpenAs(c.Vote)?.Method;
        if (context.NotPresiding() is { } refusal)
            return refusal;
        if (method == VoteMethod.RollCall)
            return Decision<MeetingEvent>.Accept();
        if (method != VoteMethod.Voice)
            return MeetingRefusals.NoSuchVote;
        if (Parliamentarian.Validate(context.Session, Move.Of(Act.ObjectToConsent)) is { } nobodyCouldDemandIt)
            return nobodyCouldDemandIt.Refusal;
        return new MeetingEvent.RollCallDemanded(c.Vote, Seat: null);
    }
}
