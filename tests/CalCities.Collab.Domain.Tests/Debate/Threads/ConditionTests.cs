using CalCities.Collab.Notices;
using CalCities.Collab.Voting;
using CsCheck;
using static CalCities.Collab.Threads.DebatePast;
using static CalCities.Collab.Threads.ThreadCommand;
using static CalCities.Collab.Threads.ThreadPast;

namespace CalCities.Collab.Threads;

using FakeThread = FakeAggregate<ThreadDecider, DiscussionThread, ThreadCommand, ThreadEvent>;

public sealed class ConditionTests
{
    private static readonly MemberId[] Voters = [Chair.Member, ViceChair.Member, Author.Member, Neighbour.Member];

    /// <summary>The author needs condition 1, and her neighbor needs 1 and 2.</summary>
    private static readonly FakeThread Named = Debated.After(Chair, new SetStance(Stance.For))
        .After(Author, new SetStance(Stance.IfAmended)).After(Author, new NameCondition("Define the term"))
        .After(Neighbour, new SetStance(Stance.Against)).After(Neighbour, new NameCondition("Set a deadline"))
        .After(Neighbour, new AnswerPoll(1, [0, 1]));

    [Fact]
    public void The_sentence_names_the_fewest_conditions_that_win_a_majority_and_says_who_is_not_counted()
    {
        var undecided = Count(Named.After(ViceChair, new SetStance(Stance.IfAmended)));
        var supported = Named.After(ViceChair, new SetStance(Stance.For));

        Assert.Equal("With conditions 1 and 2, 3 of 4 would support it.", undecided.Sentence);
        Assert.Equal("Not counted: 1 who said “If amended” and named no condition.", undecided.Uncounted);
        Assert.Equal("Define the term; Set a deadline", undecided.Wording);
        Assert.Equal("With condition 1, 3 of 4 would support it.", Count(supported).Sentence);
        Assert.Equal("3 of 4 support it as it is.", Count(supported.After(Author, new SetStance(Stance.For))).Sentence);
        Assert.Equal("Even with conditions 1 and 2, only 2 of 4 would support it. A majority is 3.",
            Count(Named.After(Chair, new SetStance(Stance.None))).Sentence);
    }

    [Theory]
    [InlineData("stance")]
    [InlineData("post")]
    [InlineData("edit")]
    [InlineData("withdrawal")]
    public void A_member_who_changes_to_Oppose_counts_only_once_she_needs_a_condition_as_an_opponent(string way)
    {
        var before = Named.After(Author, new SetStance(Stance.Against)).After(Author, Says("unsure", Stance.IfAmended))
            .After(Author, new AnswerPoll(1, [0]));
        var opposed = before.After(Author, way switch
        {
            "stance" => new SetStance(Stance.Against),
            "post" => Says("against", Stance.Against),
            "edit" => new Edit(new("unsure"), "No.", []) { Stance = Stance.Against },
            _ => new Withdraw(new("unsure")),
        });
        var joined = opposed.After(Author, new AnswerPoll(1, [0]));

        Assert.Equal([3, 2, 3], new[] { before, opposed, joined }.Select(thread => Count(thread).WouldSupport));
        Assert.Equal([1, 1], Count(opposed).All.Select(condition => condition.NeededBy.Length));
        Assert.Equal(3, Count(joined.After(Author, Says("again", Stance.Against))).WouldSupport);
        Assert.Equal([1, 1, 1], Count(opposed.After(Author, new NameCondition("Fund it"))).All.Select(one => one.NeededBy.Length));

        var typed = opposed.After(Author, new NameCondition(Count(opposed).All.Single(one => one.Choice == 1).Text));
        Assert.Equal([1, 2], Count(typed).All.OrderBy(one => one.Choice).Select(one => one.NeededBy.Length));
    }

    [Fact]
    public void Correcting_the_stance_of_a_post_keeps_the_conditions_of_a_former_opponent()
    {
        var before = Named.After(Author, new SetStance(Stance.Against)).After(Author, new AnswerPoll(1, [0]))
            .After(Author, Says("changed", Stance.For));

        var corrected = before.After(Author, new Edit(new("changed"), "Words.", []) { Stance = Stance.IfAmended });

        Assert.Equal([2, 1], Count(corrected).All.Select(condition => condition.NeededBy.Length));
    }

    private static Post Says(string id, Stance stance) => new(new(id), null, null, stance, "Words.", []);

    [Fact]
    public void The_count_agrees_with_one_by_brute_force() =>
        Gen.Select(Gen.Int[1, Poll.MaxChoices], Gen.Select(Gen.Int[0, 3], Gen.Int[0, 7].Array[0, 3]).Array[1, 14]).SampleRounds(
            (conditions, answers) =>
            {
                var people = answers.Select((answer, place) => (
                    Who: new Actor.Person(new($"m{place}"), Author.Profile), Stance: (Stance)answer.Item1,
                    Needs: answer.Item2.Where(need => need < conditions).ToHashSet())).ToList();
                var thread = Enumerable.Range(0, conditions)
                    .Aggregate(Debated, (now, n) => now.After(Chair, new NameCondition($"No. {n}")));
                foreach (var (who, stance, needs) in people)
                    thread = thread.After(who, new SetStance(stance)).After(who, new AnswerPoll(1, [.. needs]));

                var count = ConditionCount.Of(thread.View(), [.. people.Select(one => one.Who.Member)]);

                var winning = SubsetsOf(conditions).Where(met => 2 * Support(met) > people.Count).ToList();
                var best = count.Best.Select(condition => condition.Choice).ToHashSet();
                var fewest = winning.Count == 0 ? best.Count : winning.Min(met => met.Count);
                var most = (winning.Count == 0 ? SubsetsOf(conditions) : winning.Where(met => met.Count == fewest)).Max(Support);
                Assert.Equal((winning.Count > 0, fewest, most, most), (count.Carries, best.Count, Support(best), count.WouldSupport));
                Assert.Contains($"{most} of {people.Count} ", count.Sentence, StringComparison.Ordinal);
                Assert.Equal(people.Count(one => one is { Stance: Stance.IfAmended, Needs.Count: 0 }), count.NamedNone);

                int Support(HashSet<int> met) => people.Count(one =>
                    one.Stance == Stance.For || (one.Stance != Stance.None && one.Needs.Count > 0 && one.Needs.IsSubsetOf(met)));
            }, rounds: 200);

    [Fact]
    public void Naming_the_same_words_joins_them_and_a_ninth_or_an_empty_one_is_refused()
    {
        var full = Enumerable.Range(3, 6).Aggregate(Named, (thread, n) => thread.After(Author, new NameCondition($"No. {n}")));

        Named.When(new NameCondition(" set a DEADLINE "), Author).ThenRecorded(new ThreadEvent.PollAnswered(1, Line(Author), [0, 1]));
        full.When(new NameCondition("One more"), Chair).ThenRefused(ConditionRefusals.TooManyConditions);
        full.After(Chair, new MergeConditions(7, 0)).After(Chair, new NameCondition("One more"));
        Named.When(new NameCondition(" "), Chair).ThenRefused(ConditionRefusals.BadCondition);
        Named.When(new NameCondition("Ours"), Staff).ThenRefused(ProposalRefusals.OnlyMembersAnswer);
    }

    [Fact]
    public void Only_joining_a_fellow_council_members_own_condition_answers_her()
    {
        Named.WithFellow(Neighbour).When(new AnswerPoll(1, [1]), ViceChair).ThenRefused(ThreadRefusals.AddressesOwnCouncil);
        Named.WithFellow(Neighbour).When(new NameCondition("Set a deadline"), ViceChair).ThenRefused(ThreadRefusals.AddressesOwnCouncil);
        Named.WithFellow(Author).After(ViceChair, new AnswerPoll(1, [1]));
    }

    [Fact]
    public void A_group_without_polls_has_no_conditions_and_nobody_changes_their_poll_as_a_whole()
    {
        var off = Named.KnowingNow(Eq.Stream, Committee with { SoundingsAreOff = true });

        off.When(new NameCondition("More"), Author).ThenRefused(ProposalRefusals.SoundingsOff);
        off.When(new AnswerPoll(1, [0]), Chair).ThenRefused(ProposalRefusals.SoundingsOff);
        Named.When(new RemovePoll(1), Author).ThenRefused(ProposalRefusals.PollGone);
        Named.When(new OpenPoll("Which?", PollKind.Conditions, ["a", "b"]), Chair).ThenRefused(ProposalRefusals.BadPoll);
    }

    [Fact]
    public void A_merged_condition_hands_over_its_people_who_are_told_and_keeps_the_others_numbers()
    {
        var merged = Named.After(Chair, new MergeConditions(0, 1));

        Assert.Equal([(2, 2)], Count(merged).All.Select(one => (one.Number, one.NeededBy.Length)));
        Assert.StartsWith("tell eq-member-01, eq-member-02: Mayor, Davis merged your condition",
            Assert.Single(NoticeLines.ActionsFor<ProposalNotices, ThreadEvent, ThreadView>(merged.Log).Lines()), StringComparison.Ordinal);
        merged.When(new AnswerPoll(1, [0]), ViceChair).ThenRefused(ConditionRefusals.ConditionGone);
        merged.When(new MergeConditions(1, 0), Chair).ThenRefused(ConditionRefusals.ConditionGone);
        Named.When(new MergeConditions(0, 1), Author).ThenRefused(ConditionRefusals.OnlyChairOrStaffMerge);
    }

    [Fact]
    public void Nobody_counts_as_content_because_the_chair_removed_what_she_needs_and_its_words_are_gone()
    {
        var removed = Named.After(Chair, new RemoveCondition(1));
        var named = Named.Log.Last(one => one.Event is ThreadEvent.ConditionNamed);

        Assert.Equal(2, Count(removed).WouldSupport);
        Assert.Null(ThreadVisibility.For(Viewer(Author), removed.View(), named));
        Assert.Equal(3, Count(Named.After(Neighbour, new RemoveCondition(1))).WouldSupport);
        Named.When(new RemoveCondition(0), Author).ThenRefused(ConditionRefusals.OthersNeedCondition);
        Named.When(new RemoveCondition(1), Author).ThenRefused(ProposalRefusals.OnlyAuthorChairOrStaff);
    }

    private static ConditionCount Count(FakeThread thread) => ConditionCount.Of(thread.View(), Voters);

    private static List<HashSet<int>> SubsetsOf(int count) =>
        count == 0 ? [[]] : [.. SubsetsOf(count - 1).SelectMany(subset => new[] { subset, [.. subset, count - 1] })];
}
