using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Configuration;

namespace CalCities.Collab.Demo;

public sealed class FillingPageTests
{
    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    [Fact]
    public async Task While_the_demonstration_is_filled_its_address_shows_the_progress_and_is_not_ready()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        var address = $"http://{other.LocalEndpoint}";
        var settings = new ConfigurationBuilder().AddInMemoryCollection([new("urls", address)]).Build();
        Assert.Null(await FillingPage.Open(settings, () => ""));
        other.Stop();

        await using var page = await FillingPage.Open(settings, () => "Step 2 of 4: bills");
        using var browser = new HttpClient { BaseAddress = new(address), DefaultRequestHeaders = { Accept = { new("text/html") } } };
        using var first = await browser.GetAsync("/", Cancel);
        using var ready = await browser.GetAsync("/health/ready", Cancel);
        using var live = await browser.GetAsync("/health/live", Cancel);

        Assert.Contains("Step 2 of 4: bills", await first.Content.ReadAsStringAsync(Cancel), StringComparison.Ordinal);
        Assert.Equal((HttpStatusCode.ServiceUnavailable, HttpStatusCode.OK), (ready.StatusCode, live.StatusCode));
    }
}
