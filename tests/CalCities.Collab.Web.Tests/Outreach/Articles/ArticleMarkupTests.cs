using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab.Articles;

[Quick]
public sealed class ArticleMarkupTests
{
    private static readonly string Picture = ArticleText.AddressOfPicture(new('a', 64));

    [Theory]
    [InlineData("### One\n#### Two\n# Three", "<h2>One</h2><h3>Two</h3><h2>Three</h2>")]
    [InlineData("[Apply](/apply)", """<p><a href="/apply">Apply</a></p>""")]
    [InlineData("[Apply](//example.org) [now](javascript:alert(1))", "<p>[Apply](//example.org) [now](javascript:alert(1))</p>")]
    [InlineData("![A \"hall\"](PICTURE)", """<p><img src="PICTURE" alt="A &quot;hall&quot;"></p>""")]
    [InlineData("![Hall](//example.orgPICTURE)", "<p>![Hall](//example.orgPICTURE)</p>")]
    [InlineData("![Hall](/me/record)", """<p><a href="/me/record">Hall</a></p>""")]
    [InlineData("<img src=x onerror=alert(1)>", "<p>&lt;img src=x onerror=alert(1)&gt;</p>")]
    public void An_article_has_headings_links_within_the_hub_and_its_own_pictures_and_nothing_more(string typed, string shown) =>
        Assert.Equal(WithPicture(shown), PostText.OfArticle(WithPicture(typed)).Value.ReplaceLineEndings(""));

    [Fact]
    public void A_post_shows_no_picture_of_the_hubs_either() =>
        Assert.Equal($"<p>![Hall]({Picture})</p>\n", PostText.Html($"![Hall]({Picture})", []));

    private static string WithPicture(string text) => text.Replace("PICTURE", Picture, StringComparison.Ordinal);
}
