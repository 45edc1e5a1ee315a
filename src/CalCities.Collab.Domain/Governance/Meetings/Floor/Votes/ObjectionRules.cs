using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Unanimous consent: the window for objections keeps the chair from closing, and waits for who asks.</summary>
internal static class ObjectionRules
{
    public static Decision<MeetingEvent> Object(MeetingContext context, MeetingCommand.Object c)
    {
        if (MayNotObject(context, c.Vote, c.Seat, context.ToEnterFor(c.Seat)) is { } refusal)
            return refusal;
        if (c.IsOwn && context.Roll.Find(c.Seat)!.Occupant != context.By.Member)
            return MeetingRefusals.NotYourSeat;
        if (context.Session.Vote!.Method == VoteMethod.Voice)
            return new MeetingEvent.RollCallDemanded(c.Vote, c.Seat);
        return new MeetingEvent.Objected(c.Vote, c.Seat);
    }

    /// <summary>Once a seat and vote, so that nobody holds a vote up for ever.</summary>
    public static Decision<MeetingEvent> AskMoreTime(MeetingContext context, MeetingCommand.AskMoreTime c)
    {
        if (MayNotObject(context, c.Vote, c.Seat, MeetingRights.TakePart) is { } refusal)
            return refusal;
        if (context.Session.Vote!.Method != VoteMethod.UnanimousConsent)
            return MeetingRefusals.NoSuchVote;
        if (context.Session.Vote.AskedForTime.Contains(c.Seat))
            return MeetingRefusals.AskedForTimeAlready;
        return new MeetingEvent.MoreTimeAsked(c.Vote, c.Seat);
    }

    public static Decision<MeetingEvent> LetWindowRun(MeetingContext context, MeetingCommand.LetWindowRun c)
    {
        if (context.NotPresiding() is { } refusal)
            return refusal;
        if (context.Session.Votes.OpenAs(c.Vote) is not { Method: VoteMethod.UnanimousConsent } vote)
            return MeetingRefusals.NoSuchVote;
        if (vote.WaitsSince is null)
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.WindowRanOn(c.Vote);
    }

    /// <summary>Why the vote can't be closed yet.</summary>
    public static Refusal? StillPossible(MeetingContext context, BallotBox vote)
    {
        if (vote.WaitsSince is not null)
            return MeetingRefusals.WindowWaits;
        var left = vote.WindowEnds(context.Session.Rules.ObjectionSeconds) - context.Time;
        var secondsBegun = (int)((left.Ticks + TimeSpan.TicksPerSecond - 1) / TimeSpan.TicksPerSecond);
        return left > TimeSpan.Zero ? MeetingRefusals.ConsentStillOpen(secondsBegun) : null;
    }

    private static Refusal? MayNotObject(MeetingContext context, int vote, MemberId seat, Right right)
    {
        if (context.Session.Votes.OpenAs(vote) is null)
            return BallotRules.NotOpen(context, seat, right);
        return context.SeatMayNot(seat, right, Move.Of(Act.ObjectToConsent));
    }
}
