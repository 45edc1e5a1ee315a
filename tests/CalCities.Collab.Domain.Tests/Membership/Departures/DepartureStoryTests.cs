namespace CalCities.Collab.Members;

public sealed class DepartureStoryTests
{
    private const int Steps = 150;

    private static IEnumerable<int> Seeds => Enumerable.Range(1, Effort.Of(everyday: 20, gate: 40, full: 500));

    [Fact]
    public void Nobody_who_is_suspended_or_has_left_gains_or_keeps_what_they_should_not()
    {
        var stories = Seeds.ToDictionary(seed => seed, seed => new DepartureStory(seed).Play(Steps));

        Assert.Empty(stories.SelectMany(story => story.Value.Faults, (story, fault) => $"Seed {story.Key}: {fault}"));
        Assert.Equal(
            ["a city has only alternates", "a mistake is undone", "a term begins with someone suspended", "a winner is suspended"],
            stories.Values.SelectMany(story => story.Turns).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void The_stories_find_the_faults_of_a_hub_whose_rules_do_not_know_of_suspensions()
    {
        var faults = Seeds.SelectMany(seed => new DepartureStory(seed, tellsSuspensions: false).Play(Steps).Faults).ToList();

        Assert.Contains(DepartureStory.Gained, faults, StringComparer.Ordinal);
        Assert.Contains(DepartureStory.Elected, faults, StringComparer.Ordinal);
    }
}
