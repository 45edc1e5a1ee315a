using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

using BallotsByVote = ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, Ballot>>;

/// <summary>
/// A ballot: its receipt is found again under the published roll. IsEntered: by another, in the member's name. Before: the choice whose
/// place it took, if it changed one.
/// </summary>
public sealed record Ballot(Choice Choice, string Receipt, bool IsEntered, Choice? Before)
{
    /// <summary>Of the event that recorded it, or last repeated it.</summary>
    public long Version { get; init; }

    /// <summary>The seat as it was then: others may sit there later.</summary>
    public required MeetingSeat CastBy { get; init; }

    public string Name => CastBy.Called!;

    /// <summary>Whoever presides entered it, and not the clerk.</summary>
    public bool IsEnteredByChair { get; init; }

    public bool IsEnteredBySecretary { get; init; }

    /// <summary>It was cast on paper and entered from the sheet.</summary>
    public bool IsOnPaper { get; init; }

    /// <summary>Who cast it named an interest in the item afterwards.</summary>
    public bool IsRecusedSince { get; init; }

    /// <summary>It was cast to break a tie, and there was none when the vote was closed: it did not count.</summary>
    public bool HadNoTie { get; init; }

    /// <summary>What it said when the vote was closed, if the clerk has corrected it to something else since. Its receipt stays.</summary>
    public Choice? CorrectedFrom { get; init; }
}

/// <summary>The ballots as pages show them: with receipts, and with what became of each.</summary>
internal static class BallotsFold
{
    /// <summary>Open: the open vote with this event, if there is one.</summary>
    public static BallotsByVote After(MeetingView before, BallotBox? open, Recorded<MeetingEvent> recorded) => recorded.Event switch
    {
        MeetingEvent.Voted e => With(before.Ballots, e.Vote, e.Seat, Cast(before, open!, e, recorded)),
        MeetingEvent.BallotRepeated e when before.BallotOf(e.Vote, e.Seat) is { } ballot =>
            With(before.Ballots, e.Vote, e.Seat, ballot with { Version = recorded.Version }),
        MeetingEvent.BallotTakenOut e => Without(before.Ballots, e.Vote, e.Seat),
        MeetingEvent.CheckedIn e when open?.HasBallot(e.Seat) == false => Without(before.Ballots, open.Vote, e.Seat),
        MeetingEvent.Recused e => Marked(before, before.Session!.Roll.Find(e.Seat)!.Occupant!.Value, e.Item, isRecused: true),
        MeetingEvent.RecusalTakenBack e => Marked(before, e.Member, e.Item, isRecused: false),
        MeetingEvent.VoteClosed e => Closed(before, e),
        MeetingEvent.BallotCorrected e => Corrected(before, e),
        _ => before.Ballots,   // it concerns no ballot
    };

    public static BallotsByVote With(BallotsByVote ballots, int vote, MemberId seat, Ballot ballot) =>
        ballots.SetItem(vote, ballots.GetValueOrDefault(vote, ByMember<Ballot>.None).SetItem(seat.Value, ballot));

    private static BallotsByVote Without(BallotsByVote ballots, int vote, MemberId seat) =>
        ballots.TryGetValue(vote, out var cast) ? ballots.SetItem(vote, cast.Remove(seat.Value)) : ballots;

    private static Ballot Cast(MeetingView before, BallotBox open, MeetingEvent.Voted e, Recorded<MeetingEvent> recorded)
    {
        var roll = before.Session!.Roll;
        var enteredBy = roll.EntryOf(e.Seat, recorded.Actor);
        var isByAnother = enteredBy != EnteredBy.Themselves;
        var isEntered = isByAnother && open.Entered.Contains(e.Seat);

        // A member's own ballot returns when someone takes back an entry. The member changed nothing, so it replaces no choice.
        var isRestored = isByAnother && !isEntered;
        var replacedChoice = isRestored ? null : before.BallotOf(e.Vote, e.Seat)?.Choice;
        return new Ballot(e.Choice, Receipts.Of(recorded), isEntered, replacedChoice)
        {
            CastBy = roll.Find(e.Seat)!,
            IsEnteredByChair = isEntered && enteredBy == EnteredBy.Chair,
            IsEnteredBySecretary = isEntered && enteredBy == EnteredBy.Secretary,
            IsOnPaper = open.TakenOnPaper is not null,
            Version = recorded.Version,
        };
    }

    private static BallotsByVote Marked(MeetingView before, MemberId member, int item, bool isRecused)
    {
        var ballots = before.Ballots;
        foreach (var (vote, seat) in before.BallotsOf(member, item))
            ballots = With(ballots, vote, seat, before.BallotOf(vote, seat)! with { IsRecusedSince = isRecused });
        return ballots;
    }

    /// <summary>A correction can make or unmake the tie that the chair's ballot was to break.</summary>
    private static BallotsByVote Corrected(MeetingView before, MeetingEvent.BallotCorrected e)
    {
        var (done, ballot) = (before.Session!.Votes.ResultOf(e.Vote)!, before.BallotOf(e.Vote, e.Seat)!);
        var announced = ballot.CorrectedFrom ?? e.Was;
        var corrected = ballot with { Choice = e.Choice, Before = null, CorrectedFrom = announced == e.Choice ? null : announced };
        var vote = done.Vote with { Ballots = done.Vote.Ballots.SetItem(e.Seat.Value, e.Choice) };
        return WithTie(With(before.Ballots, e.Vote, e.Seat, corrected), done.AtClose(before.Session), vote, e.Why);
    }

    private static BallotsByVote Closed(MeetingView before, MeetingEvent.VoteClosed e) =>
        WithTie(before.Ballots, before.Session!, before.Session!.Vote!, e.Why);

    /// <summary>Who presides had broken a tie, and the result counts no ballot of theirs: there was none any more.</summary>
    private static BallotsByVote WithTie(BallotsByVote ballots, Session session, BallotBox vote, VoteResult why)
    {
        var chair = session.Roll.Seats.Values.FirstOrDefault(seat => Teller.OnlyBreaksTies(session, vote, seat));
        if (chair is null || ballots.GetValueOrDefault(vote.Vote)?.GetValueOrDefault(chair.Holder.Value) is not { } ballot)
            return ballots;
        var isUncounted = Teller.HasNoTie(session, vote, chair) && why.Portions.Any(portion =>
            portion.Vote is SeatVote.NotVoting or SeatVote.Absent && portion.Names.Contains(ballot.Name, StringComparer.Ordinal));
        return With(ballots, vote.Vote, chair.Holder, ballot with { HadNoTie = isUncounted });
    }
}
