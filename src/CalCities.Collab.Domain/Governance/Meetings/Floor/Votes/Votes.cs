using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>The vote that is open, and those that have ended.</summary>
public sealed record Votes
{
    public BallotBox? Open { get; init; }

    /// <summary>Closed or voided, the last one last.</summary>
    public ImmutableArray<VoteDone> Results { get; init; } = [];

    /// <summary>Of the open vote's ballots, by seat.</summary>
    public ImmutableSortedDictionary<string, ChoiceHistory> Histories { get; init; } = ByMember<ChoiceHistory>.None;

    /// <summary>The last request to void a vote. <see cref="VoidProposal.WaitingIn"/> says whether it still waits.</summary>
    public VoidProposal? VoidProposal { get; init; }

    /// <summary>The number of the last vote that was put; 0 before the first.</summary>
    public int LastVote => (Open ?? Results.LastOrDefault()?.Vote)?.Vote ?? 0;

    /// <summary>The open vote, if it is this one.</summary>
    internal BallotBox? OpenAs(int number) => Open?.Vote == number ? Open : null;

    public ChoiceHistory HistoryOf(MemberId seat) => Histories.GetValueOrDefault(seat.Value, ChoiceHistory.Empty);

    internal Votes WithEntry(MemberId seat, Recorded<MeetingEvent> recorded) =>
        this with { Histories = Histories.SetItem(seat.Value, HistoryOf(seat).With(recorded)) };

    public VoteDone? ResultOf(int number) => Results.LastOrDefault(done => done.Vote.Vote == number);

    internal Votes WithResult(VoteDone changed) =>
        this with { Results = [.. Results.Select(done => done.Vote.Vote == changed.Vote.Vote ? changed : done)] };
}

/// <summary>
/// A vote that was closed or voided (with a reason). Motions: what was pending when it was put, to which a voided vote goes back.
/// </summary>
public sealed record VoteDone(BallotBox Vote, StatedMotion Motion, VoteResult? Why, string? Voided, bool IsReconsidered,
    ImmutableArray<StatedMotion> Motions)
{
    /// <summary>Items of a consent calendar that came out apart from the rest.</summary>
    public ImmutableArray<ItemOutcome> Apart { get; init; } = [];

    /// <summary>Who took part when it was closed by unanimous consent; empty for any other vote.</summary>
    public ImmutableArray<MemberId> Consenting { get; init; } = [];

    /// <summary>What was before the body when it was closed; null if it was voided while open.</summary>
    public Business? BusinessAtClose { get; init; }

    /// <summary>The roll that it was counted on; kept only if it has a ballot that can be corrected.</summary>
    public Roll? RollAtClose { get; init; }

    /// <summary>Ballots corrected since the close, the last one last. The ballots and the count here include them.</summary>
    public ImmutableArray<BallotCorrection> Corrections { get; init; } = [];

    /// <inheritdoc cref="MeetingEvent.VoteVoided.IsLate" />
    public bool IsVoidedLate { get; init; }

    /// <summary>A correction changed its outcome after the body had gone on from the one that was announced.</summary>
    public bool IsOverturned { get; init; }

    /// <summary>Seats whose ballots were entered for them, in a vote that was closed.</summary>
    public ImmutableHashSet<MemberId> Correctable => RollAtClose is null ? [] : Vote.Entered;

    /// <summary>Stands: neither voided nor taken up again.</summary>
    public bool Stands => Voided is null && !IsReconsidered;

    /// <summary>It was taken on paper and entered afterward, which is said wherever its result is shown.</summary>
    public bool IsFromPaper => Vote.TakenOnPaper is not null;

    /// <summary>When it was closed, whether or not that stands.</summary>
    public bool IsAdopted => Why?.Outcome == VoteOutcome.Adopted;

    /// <summary>Its consent calendar carried, but no item on it did.</summary>
    public bool AdoptsNothing => IsAdopted && !Motion.Covers.IsEmpty && Motion.Covers.All(item => OutcomeOn(item) != VoteOutcome.Adopted);

    /// <summary>The item that it tabled, referred, postponed, or kept from being taken up.</summary>
    internal int? PutsOff => IsAdopted && Motion.EndsItem ? Motion.Item : null;

    /// <summary>The items of its calendar on which, adopted, it leaves nothing to do.</summary>
    internal IEnumerable<int> Settles => Motion.Covers.Where(item => !LeavesUndecided(item));

    internal static VoteDone Of(Session before, MeetingEvent.VoteClosed e) =>
        new(before.Vote!, before.Top!, e.Why, Voided: null, IsReconsidered: false, before.Business.Motions)
        {
            Apart = e.Apart ?? [],
            BusinessAtClose = before.Business,
            RollAtClose = before.Vote!.Entered.IsEmpty ? null : before.Roll,
            Consenting = before.Vote!.Method == VoteMethod.UnanimousConsent ? [.. before.Taking.Select(seat => seat.Occupant!.Value)] : [],
        };

    /// <summary>The session as the teller had it. Only of a vote with <see cref="Correctable"/> ballots.</summary>
    internal Session AtClose(Session now) => now with { Roll = RollAtClose!, Business = BusinessAtClose! };

    /// <summary>That item of its calendar had a result of its own, which decides nothing.</summary>
    internal bool LeavesUndecided(int item) => Apart.Any(apart => apart.Item == item && !apart.Why.IsDecided);

    internal VoteOutcome? OutcomeOn(int item) => (Apart.FirstOrDefault(apart => apart.Item == item)?.Why ?? Why)?.Outcome;
}

/// <summary>How one item of a consent calendar came out, and why.</summary>
public sealed record ItemOutcome(int Item, VoteResult Why);
