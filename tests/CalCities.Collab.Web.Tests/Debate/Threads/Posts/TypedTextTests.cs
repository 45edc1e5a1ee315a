using System.Text.RegularExpressions;
using CalCities.Collab.Papers;
using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab.Threads;

/// <summary>Lists, links and tables say on a page and on paper what their writer typed.</summary>
[Quick]
public sealed class TypedTextTests
{
    private const string Typed = "| City | Dues |\n|---|--:|\n| Davis | **$5** |";

    private const string Shown = "<table><thead><tr><th>City</th><th>Dues</th></tr></thead>"
        + "<tbody><tr><td>Davis</td><td><strong>$5</strong></td></tr></tbody></table>";

    [Theory]
    [InlineData("3. Water\n5. Landfills\n9. Dues",
        """<ol start="3"><li>Water</li><li value="5">Landfills</li><li value="9">Dues</li></ol>""")]
    [InlineData("2) a\n1) b\n2) c", """<ol start="2"><li>a</li><li value="1">b</li><li>c</li></ol>""")]
    [InlineData("1. a\n1. b\n1. c", "<ol><li>a</li><li>b</li><li>c</li></ol>")]
    [InlineData("[the analysis](www.example.org/x)", """<p><a href="https://www.example.org/x">the analysis</a></p>""")]
    [InlineData("[text](leginfo.ca.gov?bill=1)", """<p><a href="https://leginfo.ca.gov?bill=1">text</a></p>""")]
    [InlineData("[ask](clerk@davis.example)", """<p><a href="mailto:clerk@davis.example">ask</a></p>""")]
    [InlineData("[](https://example.org)", """<p><a href="https://example.org">https://example.org</a></p>""")]
    [InlineData("[the **report**](report.pdf) says", "<p>[the <strong>report</strong>](report.pdf) says</p>")]
    [InlineData("Section 5[a](1)", "<p>Section 5[a](1)</p>")]
    [InlineData("One.\n\n[Note]: urgent\n\nTwo.", "<p>One.</p><p>[Note]: urgent</p><p>Two.</p>")]
    [InlineData("See [it][1].\n\n[1]: www.example.org", """<p>See <a href="https://www.example.org">it</a>.</p>""")]
    [InlineData("yes | no", "<p>yes | no</p>")]
    [InlineData(Typed, Shown)]
    [InlineData("City | Dues\n--- | ---\nDavis | **$5**", Shown)]
    [InlineData("**Dues**\n" + Typed, "<p><strong>Dues</strong></p>" + Shown)]
    [InlineData("a | b\nc | d", "<p>a | b<br>c | d</p>")]
    [InlineData("As follows:\n" + Typed, "<p>As follows:</p>" + Shown)]
    [InlineData(Typed + "\nThat is all.", Shown + "<p>That is all.</p>")]
    public void A_post_and_an_article_show_what_was_typed(string typed, string shown)
    {
        foreach (var html in new[] { PostText.Html(typed, []), PostText.OfArticle(typed).Value })
            Assert.Equal(shown, Tidy(html));
    }

    [Fact]
    public void A_table_of_more_cells_than_a_page_can_show_stays_text_and_the_rest_is_still_formatted()
    {
        var wide = string.Concat(Enumerable.Repeat("|-", 600)) + "|\n";
        var html = PostText.Html($"**Big**\n\n{wide}{wide}{string.Concat(Enumerable.Repeat("|a\n", 600))}", []);
        Assert.StartsWith("<p><strong>Big</strong></p>\n<p>|-|-", html, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Cost 5*12*3 = 180\n>50,000: exempt\n- 5% change\n+ 3% change",
        "<p>Cost 5*12*3 = 180<br>&gt;50,000: exempt</p><p>- 5% change</p><p>+ 3% change</p>")]
    [InlineData("report<https://example.org/r>.", """<p>report&lt;<a href="https://example.org/r">https://example.org/r</a>&gt;.</p>""")]
    [InlineData("City\t2025\t2026\nAlder\t\t$4\nBirch\t$4", "<table><thead><tr><th>City</th><th>2025</th><th>2026</th></tr></thead><tbody>"
        + "<tr><td>Alder</td><td></td><td>$4</td></tr><tr><td>Birch</td><td>$4</td><td></td></tr></tbody></table>")]
    public void A_post_shows_its_signs_and_keeps_cells_in_their_columns(string typed, string shown) =>
        Assert.Equal(shown, Tidy(PostText.Html(typed, [])));

    [Theory]
    [InlineData("shall ~~**not**~~ charge")]
    [InlineData("# Shall ~~not~~ charge")]
    public void What_is_struck_is_struck_on_paper(string typed) => Assert.Equal("not",
        TextOf(Assert.IsType<PaperPart.Paragraph>(Assert.Single(PostPaper.Parts(typed))).Runs.Where(run => run.Look == PaperLook.Struck)));

    [Theory]
    [InlineData("3. Water\n5. Landfills\n6. Dues", "3. Water / 5. Landfills / 6. Dues")]
    [InlineData("1. Water\n   1. Rates\n   3. Wells\n2. Dues", "1. Water 1. Rates 3. Wells / 2. Dues")]
    [InlineData("[the analysis](www.example.org/x)", "the analysis (www.example.org/x)")]
    [InlineData("[Note]: urgent", "[Note]: urgent")]
    [InlineData(Typed, "[City, Dues] / [Davis, $5]")]
    [InlineData("| Was | Is |\n|-|-|\n| ~~4~~ | 5 |", "Was | Is / 4 | 5")]
    [InlineData("| Only | Heads |\n|-|-|", "Only | Heads")]
    public void A_letter_prints_what_was_typed(string typed, string printed) =>
        Assert.Equal(printed, string.Join(" / ", PostPaper.Parts(typed).SelectMany(LinesOf)));

    private static string Tidy(string html) => Regex.Replace(html, "\n| (rel|target)=\"[^\"]*\"|</?div[^>]*>", "");

    private static IEnumerable<string> LinesOf(PaperPart part) => part switch
    {
        PaperPart.Points points => points.Items.Select((item, place) => $"{points.SignOf(place)} {TextOf(item)}"),
        PaperPart.Table table => table.Rows.Prepend(table.Head).Select(row => $"[{string.Join(", ", row)}]"),
        _ => [TextOf(((PaperPart.Paragraph)part).Runs)],
    };

    private static string TextOf(IEnumerable<PaperRun> runs) => string.Concat(runs.Select(run => run.Text));
}
