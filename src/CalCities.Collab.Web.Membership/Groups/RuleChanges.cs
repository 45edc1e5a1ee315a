using CalCities.Collab.Voting;

namespace CalCities.Collab.Groups;

/// <summary>Compares two sets of a group's rules one rule at a time, so that two people can change different ones at once.</summary>
internal static class RuleChanges
{
    private static readonly Rule[] Rules =
    [
        new(rules => $"Rules of order: {RuleSet.Of(rules.Order).Name}", (to, of) => to with { Order = of.Order }),
        new(rules => $"Quorum: {rules.Quorum.Words}", (to, of) => to with { Quorum = of.Quorum }),
        new(rules => $"A main motion needs {(rules.Main with { Abstentions = Abstentions.Ignored }).Words}",
            (to, of) => to with { Main = of.Main with { Abstentions = to.Main.Abstentions } }),
        new(rules => $"An abstention {WordsOf(rules.Main.Abstentions)}",
            (to, of) => to with { Main = to.Main with { Abstentions = of.Main.Abstentions } }),
        new(rules => $"A ballot measure needs {(rules.ForBallotMeasures() with { Abstentions = Abstentions.Ignored }).Words}",
            (to, of) => to with { BallotMeasures = of.BallotMeasures }),
        new(rules => rules.Tie == TieRule.Fails ? "A tie is a No" : "A tie is voted on again", (to, of) => to with { Tie = of.Tie }),
        new(rules => $"The running tally is seen {WordsOf(rules.Tally)}", (to, of) => to with { Tally = of.Tally }),
        new(rules => $"Seconds to object: {rules.ObjectionSeconds}", (to, of) => to with { ObjectionSeconds = of.ObjectionSeconds }),
        new(rules => $"Hours of notice: {rules.NoticeHours}", (to, of) => to with { NoticeHours = of.NoticeHours }),
        new(rules => $"Hours of notice for a special meeting: {rules.SpecialNoticeHours}",
            (to, of) => to with { SpecialNoticeHours = of.SpecialNoticeHours }),
        new(rules => Box("Members who don’t vote count as present", rules.NotVotingIsPresent),
            (to, of) => to with { NotVotingIsPresent = of.NotVotingIsPresent }),
        new(rules => Box("Members who can’t be reached count as present", rules.UnreachableIsPresent),
            (to, of) => to with { UnreachableIsPresent = of.UnreachableIsPresent }),
        new(rules => Box("The presiding officer votes only to break a tie", rules.ChairBreaksTies),
            (to, of) => to with { ChairBreaksTies = of.ChairBreaksTies }),
        new(rules => Box("With a remote member, every vote is a roll call", rules.RemoteMakesRollCall),
            (to, of) => to with { RemoteMakesRollCall = of.RemoteMakesRollCall }),
        new(rules => Box("The chair may take a voice vote", rules.AllowsVoiceVote),
            (to, of) => to with { AllowsVoiceVote = of.AllowsVoiceVote }),
        new(rules => Box("Anyone may watch its meetings", rules.HasPublicGallery),
            (to, of) => to with { HasPublicGallery = of.HasPublicGallery }),
    ];

    /// <summary>The saved rules, with those that the writer has changed since the form showed them.</summary>
    public static BodyRules Merge(BodyRules shown, BodyRules entered, BodyRules saved) =>
        Rules.Where(rule => rule.Differs(shown, entered)).Aggregate(saved, (merged, rule) => rule.Copy(merged, entered));

    /// <summary>In words, the saved rules that someone else changed and that the writer has changed to something else.</summary>
    public static IEnumerable<string> Conflicts(BodyRules shown, BodyRules entered, BodyRules saved) =>
        from rule in Rules
        where rule.Differs(shown, entered) && rule.Differs(shown, saved) && rule.Differs(entered, saved)
        select rule.Words(saved);

    public static string WordsOf(Abstentions abstentions) => abstentions switch
    {
        Abstentions.AsNo => "counts as a No",
        Abstentions.AsYes => "counts as a Yes",
        Abstentions.ConcurIfOneShort => "counts as a Yes if just one Yes is missing",
        _ => "is not counted",
    };

    public static string WordsOf(TallyPolicy tally) => tally switch
    {
        TallyPolicy.AfterOwnVote => "by whoever has voted",
        TallyPolicy.AfterClose => "once the chair has closed it",
        _ => "by everyone, live",
    };

    private static string Box(string label, bool isChecked) => $"{label}: {(isChecked ? "yes" : "no")}";

    /// <param name="Copy">Gives the first rules this one rule of the second.</param>
    private sealed record Rule(Func<BodyRules, string> Words, Func<BodyRules, BodyRules, BodyRules> Copy)
    {
        public bool Differs(BodyRules one, BodyRules other) => Copy(one, other) != one;
    }
}
