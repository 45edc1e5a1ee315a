namespace CalCities.Collab.Kernel;

public sealed class PluralTests
{
    [Theory]
    [InlineData(0, "0 cities", "0 posts")]
    [InlineData(1, "1 city", "1 post")]
    [InlineData(1_200, "1,200 cities", "1,200 posts")]
    public void Only_one_is_singular_and_thousands_have_commas(int count, string cities, string posts) =>
        Assert.Equal((cities, posts), (Plural.Of(count, "city", "cities"), Plural.Of(count, "post")));
}
