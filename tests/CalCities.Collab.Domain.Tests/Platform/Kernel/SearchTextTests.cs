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

    [Theory]
    [InlineData(null, " ")]
    [InlineData("O’Brien, San José", " obrien san jose ")]
    [InlineData("  Straße 12-Œuvre’", " strasse 12 oeuvre ")]
    public void A_text_is_compared_as_plain_words(string? text, string compared) => Assert.Equal(compared, SearchText.Of(text));

    [Fact]
    public void Texts_are_in_the_order_of_their_plain_words()
    {
        string?[] texts = [null, "", "Mayor", "Mayor ", "Mayor, Ángel", "Mayor Zoë", "mayor angel", "Mayor  Angela", "Strass", "Straße"];

        Assert.All(from one in texts from other in texts select (one, other), pair => Assert.Equal(
            Math.Sign(string.CompareOrdinal(SearchText.Of(pair.one), SearchText.Of(pair.other))),
            Math.Sign(SearchText.Alphabetical.Compare(pair.one, pair.other))));
    }
}
