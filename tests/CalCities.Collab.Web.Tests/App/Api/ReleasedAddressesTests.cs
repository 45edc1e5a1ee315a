using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using CalCities.Collab.Api.V1;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Api;

/// <summary>The latest release's API keeps working, and so do the links that the hub has sent out.</summary>
public sealed class ReleasedAddressesTests(SmallDemo hub) : IClassFixture<SmallDemo>
{
    private const string InEmailsFeedsAndCalendars = """
        advocacy agendas/{} agendas/{}/minutes agendas/{}/packet alerts/{} apply/{} bills/{} bills/{}/compare/{}/{} briefings/{}
        briefings/{}/calendar.ics briefings/{}/live briefings/{}/pass/{} briefings/{}/certificate cities/{} conferences/{}/{} elections/{}
        email/answer/{} email/confirm/{} feeds/{}/bills/{}.atom feeds/{}/bills/{}/events feeds/{}/calendar.ics feeds/{}/groups/{}.ics go
        groups/{} hearings hearings/{} inbox inbox/open/{} inbox/stop/{} invitation/{} letters/{} letters/{}/{}/{} me me/notices
        meetings/{} meetings/{}/packet meetings/{}/packet.pdf meetings/{}/record meetings/{}/statement news.atom news/{} resolutions/{}/{}
        rsvp/{} signin/link/{} threads/{}
        """;

    [Fact]
    public void Each_link_in_sent_emails_feeds_and_calendars_has_its_route()
    {
        var routes = hub.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            .Select(route => Regex.Replace(route.RoutePattern.RawText!, "{[^}]*}", "{}").Trim('/'));

        Assert.Empty(InEmailsFeedsAndCalendars.Split().Except(routes));
    }

    [Fact]
    public async Task The_description_of_the_API_has_all_that_it_had_in_the_same_form()
    {
        using var program = await hub.ProgramOf("staff");
        using var today = await program.Open("/api/v1/openapi.json");
        var released = JsonNode.Parse(await File.ReadAllTextAsync(Repository.Released("openapi.json")))!.AsObject();
        var described = JsonNode.Parse(await today.Text())!;
        released.Remove("servers");
        // Patch versions of the OpenAPI specification differ only in their wording.
        released.Remove("openapi");
        Assert.StartsWith("3.1.", (string?)described["openapi"], StringComparison.Ordinal);

        Assert.Empty(Lost(released, described));
    }

    [Theory]
    [InlineData("""{"a":{"type":"string","enum":["y","z","x"],"description":"new"},"b":1}""", "")]
    [InlineData("""{"a":{"type":"integer","enum":["x"]}}""", "$.a.type $.a.enum[1]")]
    [InlineData("""{"b":1}""", "$.a")]
    public void Additions_and_new_prose_lose_nothing_and_all_else_is_named(string today, string lost) =>
        Assert.Equal(lost, string.Join(' ', Lost(
            JsonNode.Parse("""{"a":{"type":"string","enum":["x","y"],"description":"old"}}""")!, JsonNode.Parse(today))));

    private static IEnumerable<string> Lost(JsonNode released, JsonNode? today) => (released, today) switch
    {
        (JsonObject then, JsonObject now) =>
            then.Where(part => part.Value is not null && !IsProse(part)).SelectMany(part => Lost(part.Value!, now[part.Key])),
        (JsonArray then, JsonArray now) =>
            then.OfType<JsonNode>().Where(item => now.All(other => Lost(item, other).Any())).Select(item => item.GetPath()),
        _ => JsonNode.DeepEquals(released, today) ? [] : [released.GetPath()],
    };

    private static bool IsProse(KeyValuePair<string, JsonNode?> part) =>
        part.Key is "description" or "summary" && part.Value!.GetValueKind() == JsonValueKind.String;
}
