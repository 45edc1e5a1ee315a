using AngleSharp.Html.Parser;
using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab.Threads;

[Quick]
public sealed class PostLinksTests
{
    [Theory]
    [InlineData("**SB 329** (2019)", "of=2019")]
    [InlineData("SB 329 (*Mitchell*, 2019)", "of=2019")]
    [InlineData("SB 329 (Mitchell), Chapter 600, Statutes of 2019", "of=2019")]
    [InlineData("We apply SB 329 from 2030.", "by=2025")]
    public void A_bill_in_a_post_is_linked_with_the_year_of_its_session(string text, string year)
    {
        var html = PostText.Html(text, [], links: new(new("bins"), Number: 1, Year: 2025, WrittenIn: 2026));

        using var post = new HtmlParser().ParseDocument(html);
        Assert.Equal([$"/bill-number/SB-329?{year}"], post.Links.Select(link => link.GetAttribute("href")), StringComparer.Ordinal);
    }
}
