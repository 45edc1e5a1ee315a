using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Counts a vote: a pure function of the roll, the ballots and the rule.</summary>
public static class Teller
{
    /// <summary>The result of a vote as it stands, and why.</summary>
    public static VoteResult ResultOf(Session session, BallotBox vote)
    {
        var lines = ByName(session, vote, item: null);
        var roll = Count.Of(lines);
        if (vote.Method != VoteMethod.HandCount)
            return AsRecorded(session, vote, VoteResult.Of(RuleOf(session, vote, roll), lines));
        var (yes, no, abstain) = vote.Hands!;
        var hands =
            Count.ByHand(yes, no, abstain, roll.Voted + roll.NotVoting + roll.Unreachable, roll.Membership, roll.Seats, roll.Recused);
        return VoteResult.Of(RuleOf(session, vote, hands), hands);
    }

    /// <summary>The ballots of a vote as they count now.</summary>
    public static ImmutableSortedDictionary<string, Choice> Counting(Session session, BallotBox vote)
    {
        var ballots = WithoutRecused(session, vote);
        // Each of an assembly's followers counts anew: nobody is looked up where the rule is another.
        if (!session.Rules.ChairBreaksTies)
            return ballots;
        return ballots.RemoveRange(ballots.Keys.Where(seat => HasNoTie(session, vote, session.Roll.FindEver(new(seat))!)));
    }

    /// <summary>Seats that count in a vote: who takes part, and whose ballot stands though they have left since.</summary>
    public static IEnumerable<MeetingSeat> Voters(Session session, BallotBox vote) =>
        SeatsIn(session, vote).Where(seat => !session.IsOut(vote.CastBy(seat)) && (seat.IsPresent || vote.HasBallot(seat.Holder)));

    /// <summary>
    /// By the body's rule the one who presides has a vote only in a tie; but a finding of all who are present is not one without them
    /// (Gov. Code 54954.2(b)(2)).
    /// </summary>
    public static bool OnlyBreaksTies(Session session, BallotBox vote, MeetingSeat seat) =>
        IsTieBreaker(session, seat) && !IsOnAFinding(session, vote);

    /// <summary>
    /// There is no tie to break: a ballot of who only breaks ties doesn't count, though others may have changed theirs only after it.
    /// </summary>
    public static bool HasNoTie(Session session, BallotBox vote, MeetingSeat seat) =>
        OnlyBreaksTies(session, vote, seat) && !IsEven(session, vote);

    internal static bool IsTieBreaker(Session session, MeetingSeat seat) =>
        session.Rules.ChairBreaksTies && seat.Occupant == session.Roll.Presiding;

    /// <summary>All others are accounted for, and stand evenly.</summary>
    internal static bool IsTied(Session session, BallotBox vote) => Unaccounted(session, vote).IsEmpty && IsEven(session, vote);

    /// <summary>Who is present, is to vote, and has neither ballot nor a word why.</summary>
    internal static ImmutableArray<MemberId> Unaccounted(Session session, BallotBox vote) =>
    [
        .. from seat in session.Taking
           where !vote.HasAnswered(seat.Holder) && !vote.Successors.ContainsKey(seat.Holder) && !OnlyBreaksTies(session, vote, seat)
           select seat.Holder,
    ];

    /// <summary>Each filled seat once: one that was vacated after its ballot stands in the place of its successor.</summary>
    internal static IEnumerable<MeetingSeat> SeatsIn(Session session, BallotBox vote) => session.Roll.Seats.Values
        .Where(seat => !vote.Successors.TryGetValue(seat.Holder, out var before) || session.Roll.Find(before) is not null)
        .Concat(VacatedWithBallot(session.Roll, vote));

    /// <summary>Vacated after their ballot, and not filled again.</summary>
    internal static IEnumerable<MeetingSeat> WithoutSuccessor(Roll roll, BallotBox vote) =>
        VacatedWithBallot(roll, vote).Where(seat => !vote.Successors.ContainsValue(seat.Holder));

    /// <summary>Items of the pending calendar with a majority of their own, a recusal, or someone who is recorded otherwise.</summary>
    internal static IEnumerable<int> ItemsApart(Session session) => session.Top!.Covers.Where(item =>
        BallotMeasureRule.CountsApart(session, item) || session.Roll.Recusals.Values.Any(items => items.ContainsKey(item))
        || session.Business.ExceptionsOn(item).Values.Any(choice => choice != Choice.Yes));

    /// <summary>How each of <see cref="ItemsApart"/> comes out if its calendar is adopted.</summary>
    internal static ImmutableArray<ItemOutcome> Apart(Session session, BallotBox vote) =>
        [.. ItemsApart(session).Select(item => OutcomeOn(session, vote, item))];

    /// <summary>A tie on one item fails: the next calendar would be another motion, and the item tied on it again without end.</summary>
    private static ItemOutcome OutcomeOn(Session session, BallotBox vote, int item)
    {
        var rule = BallotMeasureRule.ForItem(session, item, vote.Rule with { Tie = TieRule.Fails });
        return new(item, AsRecorded(session, vote, VoteResult.Of(rule, ByName(session, vote, item))));
    }

    private static VoteResult AsRecorded(Session session, BallotBox vote, VoteResult why)
    {
        if (!session.DetailsResults())
            return why;
        if (vote.Method == VoteMethod.UnanimousConsent)
            return why.ByConsent();
        var left = Counting(session, vote).Keys.Count(seat => session.Roll.Find(new(seat)) is not { IsPresent: true });
        var replaced = vote.Successors.Keys.Count(successor => session.Roll.Find(successor) is { IsPresent: true });
        return why with { LeftBeforeClose = Math.Clamp(left - replaced, 0, why.QuorumPresent) };
    }

    private static IEnumerable<MeetingSeat> VacatedWithBallot(Roll roll, BallotBox vote) =>
        roll.Vacated.Values.Where(seat => vote.HasBallot(seat.Holder));

    /// <summary>
    /// Each seat of the body once, where it stands; who never checked in is not named. Item: one of a consent calendar, or null.
    /// </summary>
    private static ImmutableArray<RollLine> ByName(Session session, BallotBox vote, int? item)
    {
        var counting = Counting(session, vote);
        var vacancies = session.Roll.Vacancies - WithoutSuccessor(session.Roll, vote).Count(seat => seat.Seat.By is not null);
        return
        [
            .. SeatsIn(session, vote).Select(vote.CastBy).Select(seat => new RollLine(seat.Called ?? "", VoteOf(seat))),
            .. Enumerable.Repeat(new RollLine("", session.Roll.IsByCity ? SeatVote.Absent : SeatVote.Vacant), Math.Max(0, vacancies)),
        ];

        SeatVote VoteOf(MeetingSeat seat)
        {
            var isRecused = item is null ? session.IsOut(seat) : session.Roll.IsRecused(seat, item);
            var hasASay = (seat.IsPresent || vote.HasBallot(seat.Holder)) && !OnlyBreaksTies(session, vote, seat);
            if (isRecused)
                return SeatVote.Recused;
            if (hasASay && item is { } one && session.Business.ExceptionOf(one, seat.Holder) is not Choice.Yes and var exception)
                return AsVote(exception);
            if (counting.TryGetValue(seat.Holder.Value, out var choice))
                return AsVote(choice);
            if (!seat.IsPresent)
                return SeatVote.Absent;
            if (vote.Silent.TryGetValue(seat.Holder.Value, out var silence) && silence == Silence.Unreachable)
                return SeatVote.Unreachable;
            return hasASay && vote.Method == VoteMethod.UnanimousConsent ? SeatVote.Yes : SeatVote.NotVoting;
        }
    }

    private static SeatVote AsVote(Choice choice) => choice switch
    {
        Choice.Yes => SeatVote.Yes,
        Choice.No => SeatVote.No,
        _ => SeatVote.Abstain,
    };

    /// <summary>As many Yes as No, without the one who breaks ties and without who takes no part.</summary>
    private static bool IsEven(Session session, BallotBox vote)
    {
        var others = WithoutRecused(session, vote)
            .Where(ballot => session.Roll.FindEver(new(ballot.Key))!.Occupant != session.Roll.Presiding).ToList();
        return others.Count(ballot => ballot.Value == Choice.Yes) == others.Count(ballot => ballot.Value == Choice.No);
    }

    /// <summary>Without the ballots of those who have named an interest since.</summary>
    private static ImmutableSortedDictionary<string, Choice> WithoutRecused(Session session, BallotBox vote)
    {
        if (session.Roll.Recusals.IsEmpty)
            return vote.Ballots;
        return vote.Ballots.RemoveRange(vote.Ballots.Keys.Where(seat => session.IsOut(vote.CastBy(session.Roll.FindEver(new(seat))!))));
    }

    /// <summary>How many must agree to a finding hangs on how many are there when it is decided, not when it was put.</summary>
    private static VotingRule RuleOf(Session session, BallotBox vote, Count count) => IsOnAFinding(session, vote)
        ? vote.Rule with { Threshold = OffAgenda.Threshold(Tally.Of(vote.Rule, count).Present, session.Roll.Filled) }
        : vote.Rule;

    private static bool IsOnAFinding(Session session, BallotBox vote) =>
        (session.Votes.ResultOf(vote.Vote)?.Motion ?? session.Top)?.Kind == MotionKind.OffAgenda;
}
