namespace CalCities.Collab.Threads;

[Quick]
public sealed class ThreadExcerptTests
{
    [Theory]
    [InlineData("short", "short")]
    [InlineData("# Title\n\n> a **b**\n- c", "Title: a b c")]
    public void An_excerpt_is_the_start_of_a_post_on_one_line(string body, string excerpt) =>
        Assert.Equal(excerpt, ThreadIndex.ExcerptOf(body));

    [Fact]
    public void An_excerpt_has_two_hundred_characters_at_most_and_no_half_ones()
    {
        Assert.Equal(new string('x', 200), ThreadIndex.ExcerptOf(new string('x', 200)));
        Assert.Equal(new string('x', 199) + "…", ThreadIndex.ExcerptOf(new string('x', 201)));
        Assert.Equal(new string('x', 198) + "…", ThreadIndex.ExcerptOf(new string('x', 198) + "\ud83d\udd25" + "xx"));
    }
}
