using static System.FormattableString;

namespace CalCities.Collab.Threads;

/// <summary>An amendment, with the voters who don't support the bill yet and need it.</summary>
/// <param name="Choice">Its place in the poll of conditions, which it keeps.</param>
public sealed record Condition(int Choice, string Text, ChoiceAuthor Author, ImmutableArray<Byline> NeededBy)
{
    public int Number => Choice + 1;
}

/// <summary>
/// Which conditions would win a majority. Supporters count always. Anyone else counts only if she has named conditions and all are met.
/// </summary>
/// <param name="Best">The fewest that win a majority, and of those the ones that win most. If none do, all that anyone needs.</param>
/// <param name="NamedNone">How many said "If amended" and named no condition.</param>
public sealed record ConditionCount(
    int Voters, ImmutableArray<Condition> All, ImmutableArray<Condition> Best, int WouldSupport, int NamedNone)
{
    public int Majority => (Voters / 2) + 1;

    public bool Carries => WouldSupport >= Majority;

    /// <summary>The count that <see cref="Sentence"/> has, such as "22 of 42".</summary>
    public string Share => Invariant($"{WouldSupport} of {Voters}");

    public string Sentence => (Carries, Best.Length) switch
    {
        (true, 0) => $"{Share} support it as it is.",
        (true, _) => $"With {Numbers}, {Share} would support it.",
        (false, 0) => Invariant($"{Share} support it so far. A majority is {Majority}."),
        (false, _) => Invariant($"Even with {Numbers}, only {Share} would support it. A majority is {Majority}."),
    };

    /// <summary>Empty if everyone has named one.</summary>
    public string Uncounted => NamedNone == 0 ? "" : Invariant($"Not counted: {NamedNone} who said “If amended” and named no condition.");

    /// <summary>The best conditions, as a motion words them.</summary>
    public string Wording => string.Join("; ", Best.Select(condition => condition.Text.TrimEnd('.', ';')));

    private string Numbers => Best switch
    {
        [var only] => Invariant($"condition {only.Number}"),
        _ => Invariant($"conditions {string.Join(", ", Best[..^1].Select(one => one.Number))} and {Best[^1].Number}"),
    };

    /// <param name="voters">The group's voting members, or those in the room.</param>
    public static ConditionCount Of(ThreadView view, IReadOnlyCollection<MemberId> voters)
    {
        var (poll, sides) = (StrawPoll.ConditionsIn(view.Polls), voters.ToLookup(view.StanceOf));
        PollAnswer[] answers =
            [.. sides[Stance.IfAmended].Concat(sides[Stance.Against]).Select(AnswerOf).OfType<PollAnswer>()];
        ImmutableArray<Condition> all =
        [
            .. from choice in poll?.OpenChoices ?? []
               let neededBy = answers.Where(answer => answer.Picks.Contains(choice)).Select(answer => answer.By)
               select new Condition(choice, poll!.Poll.Choices[choice], poll.Authors[choice], [.. neededBy]),
        ];

        // A set of conditions is a number with one bit for each.
        int[] needs = [.. answers.Select(answer => all.Index().Sum(one => answer.Picks.Contains(one.Item.Choice) ? 1 << one.Index : 0))];
        var supporters = sides[Stance.For].Count();
        var best = Enumerable.Range(0, 1 << all.Length).Where(set => 2 * Support(set) > voters.Count)
            .OrderBy(int.PopCount).ThenByDescending(Support).FirstOrDefault(needs.Aggregate(0, (set, need) => set | need));
        return new(voters.Count, all, [.. all.Where((_, place) => (best & (1 << place)) != 0)], Support(best),
            sides[Stance.IfAmended].Count(member => AnswerOf(member) is null));

        PollAnswer? AnswerOf(MemberId member) => poll?.Answers.GetValueOrDefault(member.Value);

        int Support(int set) => supporters + needs.Count(need => (need & ~set) == 0);
    }
}
