using AngleSharp.Html.Parser;

namespace CalCities.Collab.Search;

/// <summary>The search box and More, in the demonstration.</summary>
public sealed class SuggestionsTests(SmallDemo hub) : IClassFixture<SmallDemo>
{
    private const string Member = "eq-member-01";

    [Theory]
    [InlineData("inbox", "/inbox")]
    [InlineData("start a discussion", "/threads/new")]
    [InlineData("email settings", "/me/notices")]
    [InlineData("tokens", "/me/tokens")]
    [InlineData("my posts", "/threads?show=mine")]
    [InlineData("latino caucus", "/groups/latino")]
    [InlineData("east bay division", "/groups/east-bay")]
    [InlineData("environmental quality comm", "/groups/eq")]
    [InlineData("sb 59", "/bills/202520260SB594")]
    [InlineData("AB30", "/bills/202520260AB306")]
    [InlineData("59", "/bills/202520260SB594")]
    public async Task The_first_suggestion_is_what_was_meant(string typed, string address) =>
        Assert.Equal(address, (await Suggested(Member, $"q={typed}"))[0].Address);

    [Theory]
    [InlineData("schedule a meeting", "/meetings/new", "eq-chair")]
    [InlineData("rosters", "/admin/rosters", "staff")]
    public async Task What_a_member_may_not_do_is_not_suggested(string typed, string address, string whoMay)
    {
        Assert.Contains(await Suggested(whoMay, $"q={typed}"), match => match.Address == address);
        Assert.DoesNotContain(await Suggested(Member, $"q={typed}"), match => match.Address == address);
    }

    [Theory]
    [InlineData(Member, "/threads/sb594-landfills /bills/202520260AB306 /groups/eq")]
    [InlineData("follower", "/bills/202520260AB306 /groups/eq")]
    public async Task An_empty_box_offers_the_recent_pages_that_one_may_read(string persona, string offered)
    {
        var matches = await Suggested(persona, "recent=/threads/sb594-landfills /bills/x%00 //evil /bills/202520260AB306 /groups/eq");

        Assert.Equal(offered, string.Join(' ', matches.Where(match => match.Detail == "Recent").Select(match => match.Address)));
    }

    [Theory, InlineData(Member), InlineData("eq-chair"), InlineData("board-president")]
    public async Task More_has_at_most_16_links_beside_ones_groups(string persona)
    {
        using var browser = await hub.BrowserOf(persona);
        var html = await browser.GetStringAsync(new Uri("/more", UriKind.Relative));
        using var page = await new HtmlParser().ParseDocumentAsync(html);

        Assert.InRange(page.QuerySelectorAll("main a:not([href^='/groups/'])").Length, 1, 16);
    }

    private async Task<PageMatch[]> Suggested(string persona, string query)
    {
        using var browser = await hub.BrowserOf(persona);
        return (await browser.GetFromJsonAsync<PageMatch[]>($"/search/suggestions?{query}"))!;
    }
}
