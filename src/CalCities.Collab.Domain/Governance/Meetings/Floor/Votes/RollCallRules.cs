using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Everyone present is accounted for in a roll call: by a ballot, or a word why not. Its clock only reminds.</summary>
internal static class RollCallRules
{
    /// <summary>Added to what is left, or from now.</summary>
    public static Decision<MeetingEvent> RemindIn(MeetingContext context, MeetingCommand.RemindIn c)
    {
        if (context.NotPresiding() is { } refusal)
            return refusal;
        if (context.Session.Votes.OpenAs(c.Vote) is not { Method: VoteMethod.RollCall } vote)
            return MeetingRefusals.NoSuchVote;
        var at = (vote.RemindAt is { } set && set > context.Time ? set : context.Time).AddSeconds(c.Seconds);
        if (c.Seconds < MeetingLimits.MinSpeechSeconds || at > context.Time.AddSeconds(MeetingLimits.MaxSpeechSeconds))
            return MeetingRefusals.BadReminder;
        return new MeetingEvent.ReminderSet(c.Vote, at);
    }

    /// <summary>The first call that nobody answers. On paper nobody is called here: the sheet says who did not vote.</summary>
    public static Decision<MeetingEvent> CallAgain(MeetingContext context, MeetingCommand.CallAgain c)
    {
        if (MayNotCall(context, c.Vote, c.Seat) is { } refusal)
            return refusal;
        if (!AwaitsFirstCall(context.Session.Vote!, c.Seat))
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.DidNotAnswer(c.Vote, c.Seat);
    }

    public static Decision<MeetingEvent> MarkSilent(MeetingContext context, MeetingCommand.MarkSilent c)
    {
        if (MayNotCall(context, c.Vote, c.Seat) is { } refusal)
            return refusal;
        var vote = context.Session.Vote!;
        if (vote.Silent.TryGetValue(c.Seat.Value, out var silence) && silence == c.Silence)
            return Decision<MeetingEvent>.Accept();
        if (c.Silence == Silence.NotVoting && AwaitsFirstCall(vote, c.Seat))
            return MeetingRefusals.CalledOnce;
        var marked = new MeetingEvent.MarkedSilent(c.Vote, c.Seat, c.Silence);
        return vote.HasBallot(c.Seat) ? Decision<MeetingEvent>.Accept(new MeetingEvent.BallotTakenOut(c.Vote, c.Seat), marked) : marked;
    }

    public static Decision<MeetingEvent> MarkAllSilent(MeetingContext context, MeetingCommand.MarkAllSilent c)
    {
        if (NotCalling(context, c.Vote) is { } refusal)
            return refusal;
        if (Parliamentarian.Validate(context.Session, Move.Of(Act.Vote)) is { } nobodyCouldVote)
            return nobodyCouldVote.Refusal;
        var silent = Teller.Unaccounted(context.Session, context.Session.Vote!).Intersect(c.Seats).ToImmutableArray();
        if (silent.IsEmpty)
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.AllMarkedSilent(c.Vote, silent);
    }

    public static Decision<MeetingEvent> TakeBackSilence(MeetingContext context, MeetingCommand.TakeBackSilence c)
    {
        if (MayNotCall(context, c.Vote, c.Seat) is { } refusal)
            return refusal;
        var vote = context.Session.Vote!;
        if (!vote.Silent.ContainsKey(c.Seat.Value) && !vote.Unanswered.Contains(c.Seat))
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.SilenceTakenBack(c.Vote, c.Seat);
    }

    /// <summary>Why the vote can't be closed yet.</summary>
    public static Refusal? Incomplete(Session session, BallotBox vote) => Teller.Unaccounted(session, vote) is { IsEmpty: false } missing
        ? MeetingRefusals.Unaccounted(string.Join("; ", missing.Select(seat => session.Roll.Find(seat)!.Called)))
        : null;

    private static bool AwaitsFirstCall(BallotBox vote, MemberId seat) => vote.TakenOnPaper is null && !vote.Unanswered.Contains(seat);

    private static Refusal? NotCalling(MeetingContext context, int vote)
    {
        if (context.Lacks(MeetingRights.KeepRoll) is { } refusal)
            return refusal;
        return context.Session.Votes.OpenAs(vote) is { Method: VoteMethod.RollCall } ? null : MeetingRefusals.NoSuchVote;
    }

    /// <summary>A ballot stands, whoever pressed first; only what was read off a sheet is put right so.</summary>
    private static Refusal? MayNotCall(MeetingContext context, int number, MemberId at)
    {
        if (NotCalling(context, number) is { } refusal)
            return refusal;
        if (context.Roll.Find(at) is not { } seat)
            return MeetingRefusals.NoSuchSeat;
        if (!context.Session.TakesPart(seat))
            return seat.IsPresent ? context.Recused(seat) with { Code = MeetingRefusals.NotPresent.Code } : context.NotPresent(seat);
        return context.Session.Vote is { TakenOnPaper: null } vote && vote.HasBallot(at) ? MeetingRefusals.VotedAlready : null;
    }
}
