using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Positions;

/// <summary>The history of the league's position on a measure, and what follows from it. Both the rules and the pages use it.</summary>
/// <param name="Number">Empty while the history is.</param>
/// <param name="Entries">In the order in which they were recorded. Only a later result of the same motion replaces one.</param>
public sealed record PositionView(
    string Number, ImmutableArray<PositionEntry> Entries, ImmutableArray<Confirmation> Confirmations, Reopening? Reopening, Tier? Tier)
    : IView<PositionView, PositionEvent>
{
    public static PositionView Nothing { get; } = new("", [], [], null, null);

    /// <summary>How the measure ended, and what the league asked of it; null while it is under way.</summary>
    public Conclusion? Conclusion { get; init; }

    /// <summary>The ballot measure that it has become; empty while it has not.</summary>
    public string OnBallot { get; init; } = "";

    /// <summary>What the measure does, in staff's words; null while they have given none.</summary>
    public PositionEvent.Summarized? Summary { get; init; }

    /// <summary>The summary's text if it is of the latest print, and otherwise empty.</summary>
    public string SummaryOn(ImmutableArray<BillPrint> prints) =>
        Summary is { } summary && summary.Print == prints.FirstOrDefault()?.Id ? summary.Text : "";

    public Staleness? Staleness { get; init; }

    /// <summary>The successor that holds this position now, so that lists show it once.</summary>
    public BillId? PassedTo { get; init; }

    /// <summary>
    /// The league's position: the latest adopted decision, or else staff's under existing policy. While a decision is being
    /// reconsidered, the one before it applies.
    /// </summary>
    public PositionEntry? InForce => LatestAdoptedDecision ?? LatestUnderPolicy;

    /// <summary>The latest decision, if its body is reconsidering it.</summary>
    public PositionEntry? Suspended => LatestPassedDecision is { Standing: ResolutionStatus.Suspended } entry ? entry : null;

    /// <summary>Staff's latest recommendation.</summary>
    public PositionEntry? Advice => Entries.LastOrDefault(entry => entry.Kind == PositionEntryKind.Recommendation);

    /// <summary>One result for each committee that has voted. They may differ, and the Board decides.</summary>
    public IEnumerable<PositionEntry> OfCommittees =>
        from entry in Entries
        where entry.By?.Power == GroupPower.Recommends && entry.Standing != ResolutionStatus.TakenBack
        group entry by entry.By!.Group into ofCommittee
        select Last(ofCommittee);

    /// <summary>The body that can change the league's position. For staff's own, that is the Board.</summary>
    public GroupId Body => InForce?.By?.Group ?? GroupId.Board;

    /// <summary>The last vote in which that body refused to reaffirm the league's position.</summary>
    public PositionEntry? Declined => InForce is { } position ? Entries.LastOrDefault(vote => Rejects(vote, position)) : null;

    public bool IsDeclined => Declined is not null;

    /// <summary>Staff's last confirmation of the league's position.</summary>
    public Confirmation? Confirmed => InForce is { } position ? Confirmations.LastOrDefault(one => one.Of == position.Said) : null;

    /// <summary>The print that the league's position was taken on, or last confirmed for; null if there is no position.</summary>
    public string? Bound => Confirmed?.Print ?? InForce?.Print;

    /// <summary>When that was.</summary>
    public DateTimeOffset? BoundAt => Confirmed?.At ?? InForce?.At;

    /// <summary>The hub found the league's position stale, and nobody has confirmed or replaced it since.</summary>
    public bool NeedsReview => Staleness is { IsSettled: false } found && found.Of == InForce?.Said && Conclusion is null;

    /// <summary>Its name on the ballot, whether it became a ballot measure or always was one; empty for all others.</summary>
    public string BeforeVoters => OnBallot.Length == 0 && BillNumber.IsBallotMeasure(Number) ? Number : OnBallot;

    /// <summary>Votes of bodies that decide, by the day on which they were taken. Those of one moment keep their recorded order.</summary>
    private IEnumerable<PositionEntry> Decisions =>
        Entries.Where(entry => entry.By?.Power == GroupPower.Decides).OrderBy(entry => entry.At);

    private PositionEntry? LatestAdoptedDecision => Decisions.LastOrDefault(entry => entry.Standing == ResolutionStatus.Adopted);

    private PositionEntry? LatestPassedDecision => Decisions.LastOrDefault(HasPassed);

    private PositionEntry? LatestUnderPolicy =>
        Entries.LastOrDefault(entry => entry is { Kind: PositionEntryKind.UnderPolicy, Standing: ResolutionStatus.Adopted });

    public static PositionView Blank(StreamId stream) => Nothing;

    public static PositionView Fold(PositionView view, Recorded<PositionEvent> recorded) => PositionFold.After(view, recorded);

    /// <summary>One body's latest motion that passed, since a later one that failed changed nothing. If none passed, its latest.</summary>
    public static PositionEntry Last(IEnumerable<PositionEntry> ofOneBody) => ofOneBody.OrderBy(HasPassed).ThenBy(entry => entry.At).Last();

    /// <summary>Whether the league's position still matches the bill's text. The latest print comes first.</summary>
    public Freshness FreshnessOn(ImmutableArray<BillPrint> prints) =>
        Bound is { } print ? FreshnessOf.Print(print, prints, BoundAt) : Freshness.Fresh;

    /// <summary>Staff's latest recommendation or position under policy, with its reasons; empty if there is none.</summary>
    public string StaffText() =>
        Entries.LastOrDefault(entry => entry.Kind != PositionEntryKind.OfABody) is { } latest ? TextOf(latest.Words, latest.Note) : "";

    /// <summary>Whether a vote of this body at that time answers the open request to decide again.</summary>
    public bool IsAnsweredBy(GroupId body, DateTimeOffset at) => Reopening is { } request && request.Group == body && at >= request.At;

    internal static string TextOf(MotionWords words, string note) => $"{words.InWords()}\n{note}";

    /// <summary>The request to decide again that is open once more if this entry is taken back, since only it had answered it.</summary>
    internal Reopening? RequestReopenedWithout(PositionEntry entry)
    {
        if (Reopening is not null || entry.Answered is not { } request)
            return null;
        var otherVotes = Entries.Where(other => other.Said != entry.Said && other.By?.Group == request.Group && IsFinalVote(other));
        return otherVotes.Any(vote => vote.At >= request.At) ? null : request;
    }

    /// <summary>The committee's earlier recommendation that waits for the Board again if this one is taken back.</summary>
    internal Earlier? RecommendationRestoredWithout(PositionEntry? entry)
    {
        if (entry is not { IsForBoard: true } || !HasPassed(entry))
            return null;
        if ((this with { Entries = Entries.Remove(entry) }).RecommendationForBoard(entry.By!.Group) is not { } remaining)
            return null;
        return Entries.First(other => other.Said == remaining.Said).At < entry.At ? remaining : null;
    }

    /// <summary>A committee's latest recommendation to the Board, unless the Board has decided since.</summary>
    internal Earlier? RecommendationForBoard(GroupId committee)
    {
        var latest = Entries.Where(entry => entry is { IsForBoard: true, Standing: ResolutionStatus.Adopted })
            .Where(entry => entry.By!.Group == committee).OrderBy(entry => entry.At).LastOrDefault();
        if (latest is null || LatestPassedDecision?.At >= latest.At)
            return null;
        return new(latest.Said, latest.By!, latest.Words, latest.Print);
    }

    /// <summary>It passed or failed, and is neither being reconsidered nor taken back.</summary>
    internal static bool IsFinalVote(PositionEntry entry) => entry.Standing is ResolutionStatus.Adopted or ResolutionStatus.Rejected;

    /// <summary>It passed, though it may be under reconsideration.</summary>
    private static bool HasPassed(PositionEntry entry) => entry.Standing is ResolutionStatus.Adopted or ResolutionStatus.Suspended;

    private bool Rejects(PositionEntry vote, PositionEntry position)
    {
        if (vote.Standing != ResolutionStatus.Rejected || vote.By?.Group != Body || vote.At <= position.At)
            return false;
        return vote.Words.Position == position.Words.Position && vote.Words.Condition == position.Words.Condition;
    }
}

/// <summary>Staff confirm that a position still applies to a later print. Of: the id of the position's entry.</summary>
public sealed record Confirmation(long Of, string Print, DateTimeOffset At, string Reason, string Direction, Byline By);

/// <summary>A measure's end, as <see cref="PositionEvent.Concluded"/> tells it, and when the hub heard of it.</summary>
public sealed record Conclusion(Ending End, string Words, Asked? Asked, DateTimeOffset At);

/// <summary>A chair's request that a body decide again: whether its decision holds for the latest text, or from the start.</summary>
public sealed record Reopening(GroupId Group, bool IsReaffirmation, string Reason, DateTimeOffset At, Byline By)
{
    /// <summary>What the body decided before, where it is asked whether that stands.</summary>
    public MotionWords? Words { get; init; }
}
