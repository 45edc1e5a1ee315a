using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

internal static class VotesFold
{
    public static Votes After(Session before, Recorded<MeetingEvent> recorded) => recorded.Event switch
    {
        MeetingEvent.VoteOpened e => before.Votes with { Open = Opened(e, before.Top!.Wording, recorded.Time), VoidProposal = null },
        MeetingEvent.VoidProposed e => before.Votes with { VoidProposal = new(e.Vote, e.Reason, recorded.Actor.Member, e.By) },
        MeetingEvent.VoteClosed e => Closed(before, e),
        MeetingEvent.VoteVoided e => e.IsLate ? VoidedLate(before, e) : Voided(before, e.Reason),
        MeetingEvent.BallotCorrected e => CorrectionFold.Corrected(before, e, recorded.Time),
        MeetingEvent.VoteCorrected e => RecountFold.After(before, e),
        MeetingEvent.Voted e when before.Vote is { } open => Voted(before, open, e, recorded),
        MeetingEvent.BallotRepeated e when before.Vote is not null => before.Votes.WithEntry(e.Seat, recorded),
        _ when before.Vote is { } open => before.Votes with { Open = WhileOpen(open, before, recorded) },
        MeetingEvent.CheckedIn or MeetingEvent.RollRevised or MeetingEvent.Recused or MeetingEvent.RecusalTakenBack
            or MeetingEvent.PointRuledOn => before.Votes,
        _ => throw MeetingFold.CannotFollow(recorded),
    };

    public static Votes Closed(Session before, MeetingEvent.VoteClosed e)
    {
        var done = VoteDone.Of(before, e);
        var votes = new Votes { Results = before.Results.Add(done) };
        if (done is { Motion.Kind: MotionKind.Reconsider, IsAdopted: true } && Decisions.Last(before) is { } again)
            return votes.WithResult(again with { IsReconsidered = true });
        return votes;
    }

    /// <summary>The open vote, or else the last one; a decision that it had taken up again stands as before.</summary>
    public static Votes Voided(Session before, string reason)
    {
        if (before.Vote is { } open)
        {
            var voided = new VoteDone(open, before.Top!, null, reason, false, before.Business.Motions);
            return new() { Results = before.Results.Add(voided) };
        }

        return WithVoid(before, before.Results[^1] with { Voided = reason });
    }

    private static Votes VoidedLate(Session before, MeetingEvent.VoteVoided e) =>
        WithVoid(before, before.Votes.ResultOf(e.Vote)! with { Voided = e.Reason, IsVoidedLate = true });

    private static Votes WithVoid(Session before, VoteDone done)
    {
        var votes = before.Votes.WithResult(done);
        return Decisions.ReopenedBy(before, done) is { } again ? votes.WithResult(again with { IsReconsidered = false }) : votes;
    }

    private static BallotBox Opened(MeetingEvent.VoteOpened e, int wording, DateTimeOffset at) =>
        new(e.Vote, e.Motion, e.Method, e.Rule, ByMember<Choice>.None, ByMember<Silence>.None, Hands: null, wording, at)
        {
            TakenOnPaper = e.TakenOnPaper,
        };

    private static BallotBox WhileOpen(BallotBox vote, Session before, Recorded<MeetingEvent> recorded) => recorded.Event switch
    {
        MeetingEvent.BallotTakenOut e => WithoutBallot(vote, e.Seat),
        MeetingEvent.HandsEntered e => vote with { Hands = new(e.Yes, e.No, e.Abstain) },
        MeetingEvent.ReminderSet e => vote with { RemindAt = e.At },
        MeetingEvent.DidNotAnswer e => vote with { Unanswered = vote.Unanswered.Add(e.Seat) },
        MeetingEvent.MarkedSilent e => Silent(vote, [e.Seat], e.Silence),
        MeetingEvent.AllMarkedSilent e => Silent(vote, e.Seats, Silence.NotVoting),
        MeetingEvent.SilenceTakenBack e when vote.Silent.ContainsKey(e.Seat.Value) =>
            vote with { Silent = vote.Silent.Remove(e.Seat.Value) },
        MeetingEvent.SilenceTakenBack e => vote with { Unanswered = vote.Unanswered.Remove(e.Seat) },

        MeetingEvent.Objected e => vote with { Method = VoteMethod.RollCall, WaitsSince = null, Demand = new(e.Seat) },
        MeetingEvent.RollCallDemanded e => vote with { Method = VoteMethod.RollCall, WaitsSince = null, Demand = new(e.Seat) },
        MeetingEvent.MoreTimeAsked e =>
            vote with { WaitsSince = vote.WaitsSince ?? recorded.Time, AskedForTime = vote.AskedForTime.Add(e.Seat) },
        MeetingEvent.WindowRanOn => vote with { Waited = vote.Waited + (recorded.Time - vote.WaitsSince!.Value), WaitsSince = null },
        MeetingEvent.PointRuledOn => WindowAnew(vote, recorded.Time),

        MeetingEvent.CheckedIn e => HandedOver(vote, before, e),
        MeetingEvent.RollRevised e => WithSuccessors(vote, before.Roll, e),
        MeetingEvent.Recused e => HandsAnew(vote, before, e.Item),
        MeetingEvent.RecusalTakenBack e => HandsAnew(vote, before, e.Item),
        _ => throw MeetingFold.CannotFollow(recorded),
    };

    private static Votes Voted(Session before, BallotBox open, MeetingEvent.Voted e, Recorded<MeetingEvent> recorded)
    {
        var seat = e.Seat.Value;
        var enteredBy = before.Roll.EntryOf(e.Seat, recorded.Actor);
        var isCastByMember = enteredBy == EnteredBy.Themselves && open.TakenOnPaper is null;
        var ownChoices = isCastByMember ? open.Own.SetItem(seat, e.Choice) : open.Own;

        // A ballot that someone else enters counts as the member's own if it says what the member had cast.
        var isMembersOwn = ownChoices.TryGetValue(seat, out var ownChoice) && ownChoice == e.Choice;
        var withBallot = open with
        {
            Ballots = open.Ballots.SetItem(seat, e.Choice),
            Former = open.Former.Remove(seat),
            Silent = open.Silent.Remove(seat),
            Entered = isMembersOwn ? open.Entered.Remove(e.Seat) : open.Entered.Add(e.Seat),
            Own = ownChoices,
        };
        return before.Votes.WithEntry(e.Seat, recorded) with { Open = withBallot };
    }

    private static BallotBox WithoutBallot(BallotBox vote, MemberId seat) => vote with
    {
        Ballots = vote.Ballots.Remove(seat.Value),
        Former = vote.Former.Remove(seat.Value),
        Entered = vote.Entered.Remove(seat),
    };

    private static BallotBox Silent(BallotBox vote, ImmutableArray<MemberId> seats, Silence why) =>
        vote with { Silent = vote.Silent.SetItems(seats.Select(seat => KeyValuePair.Create(seat.Value, why))) };

    /// <summary>Nobody could object during a point of order.</summary>
    private static BallotBox WindowAnew(BallotBox vote, DateTimeOffset at) =>
        vote with { Waited = at - vote.Opened, WaitsSince = vote.WaitsSince is null ? null : at };

    /// <summary>Nobody knows whose hands were counted: with one more or less taking part, they are counted anew.</summary>
    private static BallotBox HandsAnew(BallotBox vote, Session before, int item) =>
        before.Top!.IsOn(item) ? vote with { Hands = null } : vote;

    /// <summary>
    /// Another sits down in a seat. They have not been called yet; the seat's ballot stands, unless who cast it has an interest.
    /// </summary>
    private static BallotBox HandedOver(BallotBox vote, Session before, MeetingEvent.CheckedIn e)
    {
        if (before.Roll.Find(e.Seat) is not { Occupant: { } sat } seat)
            return vote;
        var (key, cast) = (e.Seat.Value, vote.CastBy(seat));
        // The same person may check in again under a new name or office. The count names them as their ballot does.
        if (sat == e.Occupant)
            return vote.HasBallot(e.Seat) && seat.Name != e.Name ? vote with { Former = vote.Former.SetItem(key, cast) } : vote;
        var uncalled =
            vote with { Own = vote.Own.Remove(key), Silent = vote.Silent.Remove(key), Unanswered = vote.Unanswered.Remove(e.Seat) };
        var hasAnInterest = before.IsOut(cast) || before.Top!.Covers.Any(item => before.Roll.IsRecused(cast, item));
        if (hasAnInterest || !vote.HasBallot(e.Seat))
            return WithoutBallot(uncalled, e.Seat);
        return uncalled with { Former = vote.Former.SetItem(key, cast) };
    }

    /// <summary>Who is seated by the appointer of a seat that was vacated after its ballot succeeds to that seat.</summary>
    private static BallotBox WithSuccessors(BallotBox open, Roll before, MeetingEvent.RollRevised e)
    {
        var (roll, vote) = (RollFold.Revised(before, e), open with { Successors = open.Successors.RemoveRange(e.Vacated) });
        foreach (var seat in e.Seats.Where(seat => before.Find(seat.Holder) is null && !open.HasBallot(seat.Holder)))
        {
            if (Teller.WithoutSuccessor(roll, vote).FirstOrDefault(gone => gone.Seat.By == seat.By) is { } vacated)
                vote = vote with { Successors = vote.Successors.Add(seat.Holder, vacated.Holder) };
        }

        return vote;
    }
}
