namespace CalCities.Collab.Simulation;

public sealed class LeagueStoryTests
{
    [Fact]
    public void After_every_step_the_records_agree_and_all_unfinished_business_is_in_one_place()
    {
        var failures = Stories.Failures(Enumerable.Range(0, Effort.Of(everyday: 20, gate: 100, full: 10_000)),
            (league, changed) => RecordChecks.Of(league, changed).Concat(BusinessChecks.Of(league)));

        Assert.True(failures.Length == 0, failures);
    }

    [Fact]
    public void A_story_in_which_the_clerk_slips_and_corrects_it_ends_as_it_does_without_the_slip()
    {
        var failures = SlipStories.Failures(Enumerable.Range(0, Effort.Of(everyday: 35, gate: 70, full: 10_000)), (_, _) => []);

        Assert.True(failures.Length == 0, failures);
    }

    [Fact]
    public void After_every_step_the_policy_book_and_the_Boards_agendas_follow_the_votes_that_stand()
    {
        var failures = Stories.Failures(Enumerable.Range(0, Effort.Of(everyday: 10, gate: 30, full: 2_000)),
            (league, _) => PolicyChecks.Of(league).Concat(BusinessChecks.Of(league)), onPolicies: true);

        Assert.True(failures.Length == 0, failures);
    }
}
