using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Record;

/// <summary>A derivation as the first two forms of minutes word it. Bodies have approved these sentences, so they never change.</summary>
internal static class FormerDerivationWords
{
    public static ImmutableArray<string> Of(VoteResult why) => why.IsByConsent ? OfConsent(why) :
    [
        $"{DerivationWords.Result(why.Outcome)}: {DerivationWords.Votes(why.Count)}.",
        $"Needed: {why.RuleText}. {Arithmetic(why)}",
        .. why.Portions.Select(Place),
        Quorum(why),
        why.Flip.IsEmpty ? "No change of votes would have turned it." : DerivationWords.Turn(why),
    ];

    private static ImmutableArray<string> OfConsent(VoteResult why) =>
    [
        DerivationWords.ConsentResult(why),
        why.Outcome is VoteOutcome.Rejected
            ? $"Needed: {why.RuleText}. It needed {why.Needed} of {why.Denominator} members to agree."
            : "The chair asked for unanimous consent, so no vote was taken.",
        .. from portion in why.Portions
           where portion.Vote is SeatVote.No or SeatVote.Abstain or SeatVote.Recused
           select $"{portion.Seats} {portion.Why}{DerivationWords.Named(portion)}",
        Quorum(why),
    ];

    private static string Quorum(VoteResult why)
    {
        if (why.QuorumNeeded == 0)
            return "No quorum is asked for this.";
        var rule = $"Quorum: {why.Rule.Quorum.Words}. That is {why.QuorumNeeded}";
        if (why.LeftBeforeClose == 0)
            return $"{rule}; {DerivationWords.Were(why.QuorumPresent)} present for this item.";
        return $"{rule}; {DerivationWords.Were(why.QuorumPresent - why.LeftBeforeClose)} present at the close, "
            + $"and {why.LeftBeforeClose} more had voted before leaving.";
    }

    private static string Arithmetic(VoteResult why) => why.Denominator == 0
        ? "Nobody is counted, so nothing is adopted."
        : $"That is {why.Needed} of {why.Denominator}; {DerivationWords.Were(why.Given)} Yes.";

    private static string Place(Portion portion)
    {
        var counted = portion.Counted == portion.Seats ? "Counted" : portion.Counted == 0 ? "Not counted" : $"{portion.Counted} counted of";
        return $"{counted}: {portion.Seats} {portion.Why}{DerivationWords.Named(portion)}";
    }
}
