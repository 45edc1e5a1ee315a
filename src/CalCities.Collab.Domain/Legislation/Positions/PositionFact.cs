using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Positions;

/// <summary>
/// What other slices may know: the position in force, whose decision it is (null: staff's under existing policy), and the print that it
/// was taken or confirmed on. On the ballot there may be none.
/// </summary>
public sealed record PositionFact(string Number, MotionWords Words, GroupId? Group, string Print) : DecisionsFact
{
    /// <summary>
    /// The ballot measure that it has become, for which the league asks nobody for letters or calls (Gov. Code 54964); empty otherwise.
    /// </summary>
    public string OnBallot { get; init; } = "";

    /// <summary>The body was asked whether it still stands and voted No: until it decides anew, nobody is asked to act for it.</summary>
    public bool IsDeclined { get; init; }

    /// <summary>When it was taken or confirmed on its print, whose words may have been corrected since.</summary>
    public DateTimeOffset? At { get; init; }

    /// <summary>
    /// Whether someone who has this position asks the Legislature for anything: with the others go neither letters nor alerts.
    /// </summary>
    public static bool Asks(Position? position) =>
        position is not (null or Position.Neutral or Position.Watch or Position.NoPosition or Position.PendingReview);

    /// <summary>True if the position asks for an aye and false for a no. Null for those that ask for neither, such as Watch.</summary>
    public static bool? AsksForAye(Position position) => position switch
    {
        Position.Support or Position.Sponsor => true,
        Position.Oppose or Position.OpposeUnlessAmended => false,
        _ => null,
    };

    /// <summary>A position as a city says it that shares it: it supports what the league sponsors.</summary>
    public static MotionWords Shared(MotionWords words) =>
        words.Position is Position.Sponsor ? words with { Position = Position.Support } : words;

    /// <summary>
    /// Whether words ask for the same, condition and all. What a body directs its staff to do is not asked of the Legislature.
    /// </summary>
    public bool AsksAs(MotionWords? words) =>
        words is not null && (Shared(words).Position, words.Condition) == (Shared(Words).Position, Words.Condition);

    /// <summary>Whether it holds on the text as it stands: letters and alerts go out only then.</summary>
    public bool IsFreshOn(ImmutableArray<BillPrint> prints) => FreshnessOf.Print(Print, prints, At) == Freshness.Fresh;

    /// <summary>
    /// The position that the league presses on legislators. Null if the bill has become a ballot measure, the body voted against
    /// reaffirming it, or it doesn't hold on the bill's current text.
    /// </summary>
    public Position? PositionForLegislators(ImmutableArray<BillPrint> prints)
    {
        if (Words?.Position is not { } position || OnBallot is not "" || IsDeclined)
            return null;
        return IsFreshOn(prints) ? position : null;
    }

    /// <summary>Whether another subject took the place of the one that it was taken on.</summary>
    public bool IsReplacedOn(ImmutableArray<BillPrint> prints) => FreshnessOf.Print(Print, prints) == Freshness.Replaced;

    /// <summary>
    /// Whether another subject took the place of the one that the bill had at a time: what was written then is about another thing.
    /// </summary>
    public static bool IsReplacedSince(DateTimeOffset at, ImmutableArray<BillPrint> prints) =>
        FreshnessOf.Print(FreshnessOf.KnownAt(at, prints), prints) == Freshness.Replaced;
}
