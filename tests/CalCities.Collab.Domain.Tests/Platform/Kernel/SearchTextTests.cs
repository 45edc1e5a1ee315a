namespace CalCities.Collab.Kernel;

public sealed class SearchTextTests
{
    [Theory]
    [InlineData("Eve", "Never signed in", false)]
    [InlineData("Eve", "Mayor Evelyn Lau", true)]
    [InlineData("306", "AB 1306", false)]
    [InlineData("306", "AB 306", true)]
    [InlineData("davis.example", "mayor@davis.example", true)]
    [InlineData("o brien", "O’Brien", true)]
    [InlineData("de la cruz", "DeLaCruz", true)]
    [InlineData("mayor eve", "Mayor, never signed in", false)]
    [InlineData("angel", "Ángel", true)]
    [InlineData("小明", "王小明", true)]
    public void A_typed_word_matches_the_start_of_a_word(string typed, string text, bool matches) =>
        Assert.Equal(matches, SearchText.Holds(text, SearchText.Words(typed)));
}
