using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A body that decides takes a position on a ballot measure by a majority of its own.</summary>
public static class BallotMeasureRule
{
    private const string Cite = "the rule for ballot measures";

    /// <summary>What the pending motion needs; null if the rule doesn't apply to it, or the body's usual rule asks as much.</summary>
    public static Threshold? Needed(Session session) =>
        session.Top is { Covers.IsEmpty: true, BallotItems.IsEmpty: false, Words.Position: not null } top
        && Parliamentarian.Disposes(session, top.Kind) ? Stricter(session) : null;

    /// <summary>Whether an adopted vote was taken without this rule, and doesn't show that it would have met it.</summary>
    public static bool FellShort(VoteResult why, Threshold needed) => why.IsByVoice
        ? needed != Threshold.Majority
        : !WasApplied(why.Rule) && Tally.Of(Applied(why.Rule, needed), why.Count).Outcome != VoteOutcome.Adopted;

    public static bool WasApplied(VotingRule rule) => rule.Cite == Cite;

    internal static VotingRule ForMotion(Session session, VotingRule usual) => Applied(usual, Needed(session));

    /// <summary>On a consent calendar such an item is counted separately, so the others pass by the usual majority.</summary>
    internal static bool CountsApart(Session session, int item) => session.Top!.BallotItems.Contains(item) && Stricter(session) is not null;

    internal static VotingRule ForItem(Session session, int item, VotingRule calendars) =>
        CountsApart(session, item) ? Applied(calendars, Stricter(session)) : calendars;

    /// <summary>A correction can move a vote to or from a ballot measure.</summary>
    internal static VotingRule Corrected(Session session, VotingRule stored) =>
        WasApplied(stored) ? Parliamentarian.RuleOf(session, session.Top!.Kind) : ForMotion(session, stored);

    private static Threshold? Stricter(Session session) =>
        session.BallotMeasureThreshold is { } needed && !session.Rules.Main.AsksAtLeast(needed) ? needed : null;

    private static VotingRule Applied(VotingRule rule, Threshold? needed) =>
        needed is null || rule.Threshold.AsksAtLeast(needed) ? rule : rule with { Threshold = needed, Tie = TieRule.Fails, Cite = Cite };
}
