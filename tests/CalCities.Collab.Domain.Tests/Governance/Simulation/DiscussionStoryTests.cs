namespace CalCities.Collab.Simulation;

public sealed class DiscussionStoryTests
{
    [Fact]
    public void Side_discussions_never_take_an_items_place_and_no_recused_member_gets_a_word_in()
    {
        var stories = Enumerable.Range(0, Effort.Of(everyday: 20, gate: 60, full: 3_000))
            .Select(seed => new DiscussionStory(seed)).ToList();

        Assert.All(stories, story => story.Play());
        Assert.True(stories.Sum(story => story.Stopped) > stories.Count, "Too few recused members tried to write.");
        Assert.True(stories.Sum(story => story.Outgrown) > stories.Count, "Too few side discussions outgrew an item's own.");
    }
}
