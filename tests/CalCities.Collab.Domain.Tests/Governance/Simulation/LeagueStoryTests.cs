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
        var failures = SlipStories.Failures(Enumerable.Range(0, Effort.Of(everyday: 22, gate: 110, full: 10_000)), (_, _) => []);

        Assert.True(failures.Length == 0, failures);
    }

    /// <summary>In this story a correction moves a vote to a bill on which the committee voted again later.</summary>
    [Fact]
    public void The_Board_keeps_a_committee_s_last_recommendation_when_an_earlier_one_is_corrected() =>
        Assert.Equal("", SlipStories.Failures([534], (_, _) => []));

    /// <summary>In this story the meeting turns out to have dealt with an item that it had sent to the docket.</summary>
    [Fact]
    public void A_meeting_s_own_votes_are_not_said_to_rest_on_the_business_that_it_had_left() =>
        Assert.Equal("", SlipStories.Failures([1722], (_, _) => []));
}
