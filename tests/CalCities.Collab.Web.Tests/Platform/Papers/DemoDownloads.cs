using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Papers;

/// <summary>One file from the demonstration for each route that writes a kind of file.</summary>
internal static class DemoDownloads
{
    /// <summary>A filing is served as it was uploaded.</summary>
    private const string Upload = "/fppc/{number}.pdf";

    public static IEnumerable<string> Addresses(SmallDemo hub, string ending) =>
        from endpoint in hub.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
        let route = endpoint.RoutePattern.RawText!
        where Path.GetExtension(route) == ending && route != Upload
        select AddressOf(route);

    public static async Task<byte[]> Get(SmallDemo hub, string address)
    {
        using var browser = await hub.BrowserOf(ReaderOf(address));
        using var answer = await browser.Open(address);
        Assert.True(answer.IsSuccessStatusCode, $"{address}: {answer.StatusCode}");
        return await answer.Content.ReadAsByteArrayAsync(TestContext.Current.CancellationToken);
    }

    private static string ReaderOf(string address)
    {
        if (address.Contains("water-targets", StringComparison.Ordinal))
            return "rt-member-05";
        return address.Contains("rt-last", StringComparison.Ordinal) ? "clerk" : "eq-chair";
    }

    private static string AddressOf(string route) => route.Split('/') switch
    {
        [_, "letters", .., var file] => $"/letters/202520260AB306/antioch/1/{file}",
        [_, "hearings", ..] => $"{route}?bills=league",
        [_, "bills", _, "count.csv"] => "/bills/202520260AB306/count.csv",
        [_, "admin", "briefings", ..] => route.Replace("{id}", "rental-tax", StringComparison.Ordinal),
        [_, "feeds", _, "groups", _] => "/feeds/{key}/groups/eq.ics",
        [_, "feeds", _, "bills", _] => "/feeds/{key}/bills/202520260AB306.atom",
        [_, "bills", ..] => $"{route}?list=city-priorities",
        [_, "resolutions", _, var file] => $"/resolutions/annual/{file}",
        [_, "legislators", _, var file] => $"/legislators/4/{file}",
        [_, "briefings", _, "calendar.ics"] => "/briefings/water-targets/calendar.ics",
        [_, "briefings", _, var file] => $"/briefings/rental-tax/{file}",
        _ => route.Replace("{id}", "rt-last", StringComparison.Ordinal),
    };
}
