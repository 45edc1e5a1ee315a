using AngleSharp.Html.Parser;

namespace CalCities.Collab;

[Quick]
public sealed class PageMistakesTests
{
    [Theory]
    [InlineData("""through https://a.example/" rel="noopener"&gt;the portal""", "markup as text")]
    [InlineData("Say &lt;b&gt;so", "markup as text")]
    [InlineData("Parks &amp;amp; water", "markup as text")]
    [InlineData("Changed at <time>1:30 p.m.</time>.", "two periods")]
    [InlineData("On 202520260AB306", "a raw id")]
    [InlineData("""<button aria-label="Remove eq-member-01">Remove</button>""", "a raw id")]
    [InlineData("Byline { Name = Mayor }", "a raw id")]
    [InlineData("Appointed by: city.davis", "a raw id")]
    [InlineData("<b>1</b> Board members", "one with a plural")]
    [InlineData("<b>1</b> of 476 member cities have sent a letter.", "one with a plural")]
    [InlineData("21 members, 1 of 3 cities has acted, and District 1 votes for the city. Write to clerk@city.example", "")]
    [InlineData("Chair and President", "two names for one office")]
    [InlineData("We are SupportIfAmended", "an enum's name")]
    [InlineData("""<a href="/bills"> </a>""", "an empty link")]
    [InlineData("""<a href="">Open</a>""", "an empty link")]
    [InlineData("""<a href="/bills//count">Open</a>""", "an empty link")]
    [InlineData("""<a href="/">CalCities Collab</a> meets at 1:30 p.m. <code>&lt;b&gt; 202520260AB306</code> Wait... 3 &lt; 4""", "")]
    public void Each_kind_of_mistake_is_found_and_ordinary_text_is_not(string html, string mistake)
    {
        using var page = new HtmlParser().ParseDocument(html);

        Assert.Equal(mistake, string.Join(", ", PageMistakes.In(page).Select(line => line.Split(':')[0]).Distinct()));
    }
}
