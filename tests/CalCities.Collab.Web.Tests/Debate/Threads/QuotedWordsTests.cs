namespace CalCities.Collab.Threads;

[Quick]
public sealed class QuotedWordsTests
{
    [Theory]
    [InlineData("First. Rates **must** follow costs. Last.", "Rates must follow")]
    [InlineData("Rates *must always* follow _costs_.", "always follow co")]
    [InlineData("See [the bill](https://example.org/today) today, please.", "bill today")]
    [InlineData("See www.calcities.org or <a@b.example> now.", "calcities.org or a@b")]
    [InlineData("# Costs\n\n1. bins\n2. trucks\n\n> and\n> fuel too", "bins\ntrucks\n\nand\nfuel")]
    [InlineData("Use `a < b` &amp; 2 \\* 3 here", "b & 2 * 3")]
    [InlineData("So:\n```\nx = 1\ny = 2\n```\nEnd.", "1\ny = 2\nEnd")]
    public void What_is_selected_is_what_is_quoted_whatever_Markdown_it_crosses(string body, string selected)
    {
        var (start, length) = Assert.NotNull(QuotedWords.Find(body, selected));

        Assert.Equal(
            string.Join(' ', selected.Split('\n', StringSplitOptions.RemoveEmptyEntries)),
            QuotedWords.Within(body, new(new("p"), 0, start, length)));
    }

    [Fact]
    public void A_selection_too_long_for_a_quote_is_quoted_from_its_own_beginning() =>
        Assert.Equal((7, ThreadDecider.MaxQuoteLength), QuotedWords.Find("First. " + new string('x', 400), new('x', 400)));
}
