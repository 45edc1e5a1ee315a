namespace CalCities.Collab.Threads;

public sealed class PostWordsTests
{
    [Theory]
    [InlineData("Rates **follow** *costs*, __always__ _and_ ***now***.", "Rates follow costs, always and now.")]
    [InlineData("***Both** ends* and **one *inside***", "Both ends and one inside")]
    [InlineData("~~Four~~ five years, in `section_4*`", "Four five years, in section_4*")]
    [InlineData("See [the **analysis**](https://example.org/a_(b) \"Title\").", "See the analysis.")]
    [InlineData("![A map](www.example.org/map.png) from <https://example.org/a_b_>", "A map from https://example.org/a_b_")]
    [InlineData("## Our view\n\n> We support\n> > it", "Our view: We support it")]
    [InlineData("We need:\n- funding\n* time,\n  + local control\n\nThanks", "We need: funding; time, local control; Thanks")]
    [InlineData("3. Water\n5. Landfills", "3. Water; 5. Landfills")]
    [InlineData("| City | Cost |\n|:--|--:|\n| Davis | **$4** |\nLodi | $5", "City, Cost; Davis, $4; Lodi, $5")]
    [InlineData("Above\n\n---\n\n```text\n- *as typed*\n```\nBelow", "Above - *as typed* Below")]
    [InlineData("\\*Not\\* emphasis\r\nin C:\\files", "*Not* emphasis in C:\\files")]
    [InlineData("", "")]
    public void Markdown_reads_as_one_line_of_words(string written, string read) => Assert.Equal(read, PostWords.Plain(written));

    [Theory]
    [InlineData("#141 says 2 * 3 > 5 - 1, or ~5 + 1")]
    [InlineData("-5% for file_name_here, with a footnote*")]
    [InlineData("Section 3[a](1) [sic] is <b> | not a table")]
    [InlineData("An open `tick, [bracket]( and **star")]
    public void Signs_that_mark_nothing_stay(string written) => Assert.Equal(written, PostWords.Plain(written));

    [Theory]
    [InlineData("**Rates** follow costs", 18, "Rates follow costs")]
    [InlineData("Rates follow costs", 17, "Rates follow…")]
    [InlineData("Rates follow costs", 13, "Rates follow…")]
    [InlineData("Our rates, always", 14, "Our rates…")]
    [InlineData("A loooooooooooong word", 10, "A loooooo…")]
    [InlineData("水水🔥水水", 4, "水水…")]
    public void A_preview_ends_with_a_whole_word(string written, int max, string shown) =>
        Assert.Equal(shown, PostWords.Short(written, max));

    [Fact]
    public void Any_mix_of_signs_has_a_preview()
    {
        const string Signs = "\\`*_~[]()<>!#|-.:1a \n";
        var random = new Random(29);
        for (var i = 0; i < 20_000; i++)
            Assert.InRange(PostWords.Short(random.GetString(Signs, i % 24), 8).Length, 0, 8);
    }
}
