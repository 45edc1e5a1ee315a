using System.Net;

namespace CalCities.Collab.Front;

[Collection(nameof(UnchangedLeague))]
public sealed class HeadRequestTests(SmallLeague league)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/welcome", HttpStatusCode.OK)]
    [InlineData("/news.atom", HttpStatusCode.OK)]
    [InlineData("/sitemap.xml", HttpStatusCode.OK)]
    [InlineData("/hub.css", HttpStatusCode.OK)]
    [InlineData("/news/none", HttpStatusCode.NotFound)]
    [InlineData("/feeds/none/calendar.ics", HttpStatusCode.NotFound)]
    [InlineData("/admin/front", HttpStatusCode.Redirect)]
    public async Task HEAD_is_answered_like_GET_and_the_connection_goes_on(string address, HttpStatusCode status)
    {
        using var head = await Head(address);
        using var got = await league.Anyone.GetAsync(new Uri(address, UriKind.Relative), Cancel);

        Assert.Equal((status, status), (head.StatusCode, got.StatusCode));
        Assert.Equal((got.Content.Headers.ContentType, got.Headers.Location), (head.Content.Headers.ContentType, head.Headers.Location));
    }

    [Fact]
    public async Task HEAD_opens_no_stream_of_events()
    {
        using var head = await Head("/briefings/any/events");
        Assert.NotEqual("text/event-stream", head.Content.Headers.ContentType?.MediaType);
    }

    private async Task<HttpResponseMessage> Head(string address)
    {
        using var request = new HttpRequestMessage(HttpMethod.Head, new Uri(address, UriKind.Relative));
        return await league.Anyone.SendAsync(request, Cancel);
    }
}
