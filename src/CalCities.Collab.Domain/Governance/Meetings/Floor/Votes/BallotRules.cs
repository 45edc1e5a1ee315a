using CalCities.Collab.Groups;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>One ballot a seat, changed until the chair closes; or the hands, as the clerk counted them.</summary>
internal static class BallotRules
{
    public static Decision<MeetingEvent> Cast(MeetingContext context, MeetingCommand.Cast c) => Cast(context, c, MeetingRights.TakePart);

    private static Decision<MeetingEvent> Cast(MeetingContext context, MeetingCommand.Cast c, Right right)
    {
        var session = context.Session;
        if (session.Votes.OpenAs(c.Vote) is not { } vote)
            return NotOpen(context, c.Seat, right);
        if (MayNotVote(context, vote, c.Seat, right) is { } refusal)
            return refusal;
        if (c.IsOwn && context.Roll.Find(c.Seat)!.Occupant != context.By.Member)
            return MeetingRefusals.NotYourSeat;
        if (vote.Successors.ContainsKey(c.Seat))
            return MeetingRefusals.SeatHasVoted;
        if (session.Top!.Wording != c.Wording)
            return MeetingRefusals.WordingChanged;
        var isTheSame = Says(vote, c.Seat, c.Choice);
        if (!isTheSame && IsInDoubt(context, vote, c))
            return MeetingRefusals.BallotStands;
        if (isTheSame && !MakesItTheirOwn(context, vote, c.Seat))
            return c.KnownAtPress is null ? Decision<MeetingEvent>.Accept() : new MeetingEvent.BallotRepeated(c.Vote, c.Seat);
        if (Teller.OnlyBreaksTies(session, vote, context.Roll.Find(c.Seat)!) && !Teller.IsTied(session, vote))
            return MeetingRefusals.OnlyToBreakATie;
        return new MeetingEvent.Voted(c.Vote, c.Seat, c.Choice) { HasBlindReceipt = true };
    }

    public static Decision<MeetingEvent> EnterBallot(MeetingContext context, MeetingCommand.EnterBallot c)
    {
        if (context.Session.Votes.OpenAs(c.Vote) is not { } vote)
            return NotOpen(context, c.Seat, context.ToEnterFor(c.Seat));
        if (MayNotVote(context, vote, c.Seat, context.ToEnterFor(c.Seat)) is { } refusal)
            return refusal;
        var ballot = new MeetingCommand.Cast(c.Vote, c.Seat, c.Choice, c.Wording) { KnownAtPress = c.KnownAtPress };
        if (vote.TakenOnPaper is null && context.Roll.Find(c.Seat)!.Occupant == context.By.Member)
            return Cast(context, ballot);
        if (c.KnownAtPress is not null && context.Session.Rules.Tally == TallyPolicy.Live && Says(vote, c.Seat, c.Choice))
            return Cast(context, ballot, context.ToEnterFor(c.Seat));

        // Whatever the ballot says: the answer must not tell a hidden choice.
        if (vote.HasBallot(c.Seat) && !vote.Entered.Contains(c.Seat))
            return EntryRefusals.VotedOnDevice;
        if ((vote.HasBallot(c.Seat) && !c.Replaces) || IsInDoubt(context, vote, ballot))
            return EntryRefusals.EnteredAlready;
        return Cast(context, ballot, context.ToEnterFor(c.Seat));
    }

    /// <summary>A ballot that was entered anew meanwhile stands; so does the member's own, and the answer tells nothing of it.</summary>
    public static Decision<MeetingEvent> TakeOutBallot(MeetingContext context, MeetingCommand.TakeOutBallot c)
    {
        if (context.Session.Votes.OpenAs(c.Vote) is not { } vote)
            return NotOpen(context, c.Seat, context.ToEnterFor(c.Seat));
        if (MayNotVote(context, vote, c.Seat, context.ToEnterFor(c.Seat)) is { } refusal)
            return refusal;
        var isEntered = vote.Entered.Contains(c.Seat);
        var isOwnSeat = vote.TakenOnPaper is null && context.Roll.Find(c.Seat)!.Occupant == context.By.Member;
        if (isOwnSeat && !isEntered && vote.HasBallot(c.Seat))
            return EntryRefusals.OwnVoteStays;
        if (!isEntered)
            return Decision<MeetingEvent>.Accept();
        if (vote.Ballots[c.Seat.Value] != c.Entered)
            return MeetingRefusals.VotedAlready;
        if (vote.Own.TryGetValue(c.Seat.Value, out var own))
            return new MeetingEvent.Voted(c.Vote, c.Seat, own) { HasBlindReceipt = true };
        return new MeetingEvent.BallotTakenOut(c.Vote, c.Seat);
    }

    public static Decision<MeetingEvent> EnterHands(MeetingContext context, MeetingCommand.EnterHands c)
    {
        var hands = new CountedHands(c.Yes, c.No, c.Abstain);
        if (context.Lacks(MeetingRights.KeepRoll) is { } refusal)
            return refusal;
        if (context.Session.Votes.OpenAs(c.Vote) is not { Method: VoteMethod.HandCount } vote)
            return MeetingRefusals.NotByHands;
        if (c.Yes < 0 || c.No < 0 || c.Abstain < 0 || hands.Total > context.Session.Attending)
            return MeetingRefusals.HandsDontFit;
        if (vote.Hands == hands)
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.HandsEntered(c.Vote, c.Yes, c.No, c.Abstain);
    }

    /// <summary>Why a show of hands can't be closed. If someone left since the count, nobody knows whose hands are still here.</summary>
    public static Refusal? HandsIncomplete(Session session, BallotBox vote)
    {
        if (Teller.ItemsApart(session).Any())
            return MeetingRefusals.NamesNeeded;
        if (vote.Hands is null)
            return MeetingRefusals.HandsMissing;
        return vote.Hands.Total > session.Attending ? MeetingRefusals.HandsDontFit : null;
    }

    /// <summary>Of a vote that is not open, who may not act for the seat learns no more than that.</summary>
    public static Refusal NotOpen(MeetingContext context, MemberId seat, Right right) =>
        context.LacksForSeat(right, context.Roll.Find(seat)) ?? MeetingRefusals.NoSuchVote;

    private static Refusal? MayNotVote(MeetingContext context, BallotBox vote, MemberId seat, Right right) =>
        context.SeatMayNot(seat, vote.TakenOnPaper is null ? right : MeetingRights.EnterPaper, Move.Of(Act.Vote));

    private static bool Says(BallotBox vote, MemberId seat, Choice choice) =>
        vote.Ballots.TryGetValue(seat.Value, out var cast) && cast == choice;

    /// <summary>
    /// The seat has a ballot that may be later than this press. A member's page isn't told the meeting's version, from which she could
    /// count hidden ballots. So her own press says how many of her seat's entries it has seen.
    /// </summary>
    private static bool IsInDoubt(MeetingContext context, BallotBox vote, MeetingCommand.Cast c)
    {
        if (c.KnownAtPress is not { } knew || !vote.HasBallot(c.Seat))
            return false;
        var history = context.Session.Votes.HistoryOf(c.Seat);
        return history.IsInDoubt(c.IsOwn ? knew with { Seen = history.VersionAfter(knew.Seen) } : knew, context.By);
    }

    /// <summary>The member votes as it was entered for them: from then on nobody takes it out.</summary>
    private static bool MakesItTheirOwn(MeetingContext context, BallotBox vote, MemberId seat) =>
        vote.TakenOnPaper is null && vote.Entered.Contains(seat)
            && context.Roll.EntryOf(seat, context.By.NameInLog) == EnteredBy.Themselves;
}
