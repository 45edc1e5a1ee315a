using CalCities.Collab.Groups;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>
/// Sets a vote aside. Where a body hides its tally, nobody who has seen the count does that alone, or she could stop each vote that she
/// is losing.
/// </summary>
public static class VoidRules
{
    /// <summary>Time for members who were wrongly marked as away to check in again. Those who did go home can't hold the meeting.</summary>
    public static readonly TimeSpan WaitForAbsent = TimeSpan.FromMinutes(10);

    /// <summary>Whether this member needs a second person to void the open vote, or else the last one.</summary>
    public static bool NeedsSecondPerson(Meeting meeting, MemberId member)
    {
        if (meeting.ItsSession is not { Rules.Tally: not TallyPolicy.Live } session)
            return false;
        var vote = session.Vote ?? session.Results.LastOrDefault()?.Vote;
        if (vote is not { Method: VoteMethod.RollCall, TakenOnPaper: null })
            return false;

        // If she entered every ballot herself, the room heard them all, and nobody else may have a device to agree with.
        var ballots = StepsOfLastVote(meeting).Where(step => step.Event is MeetingEvent.Voted).ToList();
        if (ballots.TrueForAll(step => step.Actor.Member == member) || MeetingId.Of(ballots[0].Stream).IsPractice)
            return false;
        if (session.Vote is null)
            return true;

        // A ballot that was taken out again has shown her the tally all the same.
        var seat = session.Roll.SeatOf(member)?.Holder ?? member;
        return session.Rules.Tally == TallyPolicy.AfterOwnVote && ballots.Exists(step => ((MeetingEvent.Voted)step.Event).Seat == seat);
    }

    internal static Decision<MeetingEvent> VoidVote(MeetingContext context, MeetingCommand.VoidVote c)
    {
        if (context.NotPresiding() is { } refusal)
            return refusal;
        if (context.Session.Votes.ResultOf(c.Vote) is { Voided: not null })
            return Decision<MeetingEvent>.Accept();
        if (ValidateVoiding(context, c.Vote) is { } stands)
            return stands;
        if (Cleaned.Reason(c.Reason) is not { } reason)
            return MeetingRefusals.BadReason;
        if (!NeedsSecondPerson(context.Meeting, context.By.Member))
            return Decision<MeetingEvent>.Accept(Voided(context, reason, agreedBy: null));
        if (VoidProposal.WaitingIn(context.Session) is { } waiting && waiting.Member != context.By.Member)
            return Decision<MeetingEvent>.Accept(Voided(context, waiting.Reason, context.Byline));
        return new MeetingEvent.VoidProposed(c.Vote, reason, context.Byline);
    }

    internal static Decision<MeetingEvent> AgreeToVoid(MeetingContext context, MeetingCommand.AgreeToVoid c)
    {
        if (context.LacksForSeat(VoidRights.Agree, context.Roll.SeatOf(context.By.Member)) is { } refusal)
            return refusal;
        if (context.Session.Votes.ResultOf(c.Vote) is { Voided: not null })
            return Decision<MeetingEvent>.Accept();
        if (VoidProposal.WaitingIn(context.Session) is not { } waiting || waiting.Vote != c.Vote)
            return VoidRefusals.NotProposed;
        if (waiting.Member == context.By.Member)
            return VoidRefusals.OwnProposal;
        if (ValidateVoiding(context, c.Vote) is { } stands)
            return stands;
        return Decision<MeetingEvent>.Accept(Voided(context, waiting.Reason, context.Byline));
    }

    internal static Decision<MeetingEvent> AbandonVote(MeetingContext context, MeetingCommand.AbandonVote c)
    {
        if (context.ChairMayNot(Act.VoidVote) is { } refusal)
            return refusal;
        if (context.Session.Votes.OpenAs(c.Vote) is null)
            return MeetingRefusals.NoSuchVote;
        if (!context.Session.HasLostQuorumInVote)
            return MeetingRefusals.QuorumIsBack;
        if (ValidateEndingWithoutQuorum(context) is { } tooSoon)
            return tooSoon;
        var ended = c.Adjourns ? ChairRules.Adjourned(context) : [new MeetingEvent.Recessed(context.OfficersByline)];
        return Decision<MeetingEvent>.Accept([.. Voided(context, "The quorum was lost", agreedBy: null), .. ended]);
    }

    /// <summary>Whoever has seen the count can't mark members as away and then end the open vote for lack of a quorum.</summary>
    internal static Refusal? ValidateEndingWithoutQuorum(MeetingContext context)
    {
        var member = context.By.Member;
        if (!NeedsSecondPerson(context.Meeting, member))
            return null;
        var last = StepsOfLastVote(context.Meeting).LastOrDefault(step => step.Actor.Member == member && LowersAttendance(step.Event));
        if (last is null)
            return null;
        var left = last.Time + WaitForAbsent - context.Time;
        if (left <= TimeSpan.Zero)
            return null;
        var minutesBegun = (left.Ticks + TimeSpan.TicksPerMinute - 1) / TimeSpan.TicksPerMinute;
        return VoidRefusals.JustMarkedAway((int)minutesBegun);
    }

    private static Refusal? ValidateVoiding(MeetingContext context, int vote)
    {
        if (vote < 1 || vote != context.Session.Votes.LastVote)
            return MeetingRefusals.NoSuchVote;
        if (VoteRules.OutOfOrder(context.Session, Act.VoidVote) is { } outOfOrder)
            return outOfOrder;
        if (context.Session.Votes.ResultOf(vote) is not { } ended)
            return null;
        return ended.Motion.Elects is null ? VoteRules.ValidateGoingBack(context, ended) : FloorElectionRefusals.NeedsTwoToVoid;
    }

    private static ImmutableArray<MeetingEvent> Voided(MeetingContext context, string reason, Byline? agreedBy)
    {
        var vote = context.Session.Votes.LastVote;
        var voided = new MeetingEvent.VoteVoided(vote, reason, context.OfficersByline) { AgreedBy = agreedBy };
        return [voided, .. VoteRules.Consequences(context, VotesFold.Voided(context.Session, reason), vote)];
    }

    private static ImmutableList<Recorded<MeetingEvent>> StepsOfLastVote(Meeting meeting)
    {
        var steps = meeting.Journal.Steps;
        var first = steps.FindLastIndex(step => step.Event is MeetingEvent.VoteOpened) + 1;
        return steps.GetRange(first, steps.Count - first);
    }

    private static bool LowersAttendance(MeetingEvent step) => step is MeetingEvent.Left or MeetingEvent.SteppedOut or MeetingEvent.Recused
        or MeetingEvent.RollRevised or MeetingEvent.MarkedSilent { Silence: Silence.Unreachable };
}
