namespace CalCities.Collab.Articles;

[Quick]
public sealed class DollarsTests
{
    [Theory]
    [InlineData("750000", 750_000, "$750,000")]
    [InlineData(" $250 Million ", 250_000_000, "$250 million")]
    [InlineData("1.25billion", 1_250_000_000, "$1.25 billion")]
    [InlineData("$1.255 billion", 1_255_000_000, "$1,255,000,000")]
    [InlineData("1,234,567.00", 1_234_567, "$1,234,567")]
    public void An_amount_is_shown_without_rounding_and_read_back_the_same(string typed, long amount, string shown) =>
        Assert.Equal((amount, shown, amount), (Dollars.Read(typed), Dollars.Of(amount), Dollars.Read(shown)));

    [Theory]
    [InlineData("million")]
    [InlineData("-5")]
    [InlineData("1.50")]
    [InlineData("1,5 million")]
    [InlineData("5M")]
    [InlineData("99999999999999999999999999 trillion")]
    public void What_is_not_clearly_whole_dollars_is_not_guessed_at(string typed) => Assert.Null(Dollars.Read(typed));
}
