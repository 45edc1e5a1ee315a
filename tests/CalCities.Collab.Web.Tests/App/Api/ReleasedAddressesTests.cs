using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using CalCities.Collab.Api.V1;
using CalCities.Collab.Feeds;
using CalCities.Collab.Meetings;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Api;

/// <summary>What bookmarks, calendars and programs used in any release goes on working.</summary>
public sealed class ReleasedAddressesTests(ApiHub hub) : IClassFixture<ApiHub>
{
    private static readonly ILookup<string, string> Released =
        Repository.ReleasedLines("addresses.txt", ' ').ToLookup(line => line.Name, line => line.Told);

    /// <summary>These need something that the demonstration lacks. ReleasedDataTests or their own tests open them.</summary>
    private static readonly string[] NotInTheDemonstration =
    [
        "/api/v1/alerts/{id}", "/bills/{bill}/files/{hash}", "/briefings/{Id}/certificate", "/briefings/{id}/calendar.ics",
        "/briefings/{id}/certificate.pdf", "/fppc/{number}.pdf", "/pictures/{hash}.webp", "/briefings/{id}/cover/{hash}.webp",
        "/meetings/{id}/files/{hash}", "/threads/{thread}/posts/{post}/files/{hash}", "/elections/{id}/ballots.blt",
        "/elections/{id}/election.bel", "/elections/{id}/encrypted-ballots", "/elections/{id}/who-voted.txt",
        "/agendas/{Id}/minutes", "/agendas/{id}/minutes.docx", "/agendas/{id}/minutes.pdf", "/letterhead/{city}/{hash}",
        "/threads/{Id}/email/{Post}",
    ];

    /// <summary>These answer with a redirect.</summary>
    private static readonly string[] Redirecting =
    [
        "/briefings/{id}/pass/{secret}", "/briefings/{id}/video", "/go", "/inbox/stop/{token}", "/me/sign-on/start",
        "/bill-number/{number}",
    ];

    private static readonly string[] RefusedByTheRules =
        ["NotByToken", "NoSeat", "AlreadyOpened", "NoSuchThread", "NoSuchList", "ListExists"];

    [Fact]
    public async Task Each_page_feed_and_file_answers_somebody()
    {
        var key = await hub.Services.GetRequiredService<FeedKeys>().Of(new("staff"));
        var usher = hub.Services.GetRequiredService<Usher>();
        await usher.MakeWallKey(new("eq-next"));
        var wall = (await usher.WallKey(new("eq-next")))!;
        using var program = await hub.ProgramOf("staff");
        using var chairsProgram = await hub.ProgramOf("eq-chair");
        using var chair = await hub.BrowserOf("eq-chair");
        using var inspector = await hub.BrowserOf("eq-member-32");
        using var staff = await hub.BrowserOf("staff");
        using var admin = await hub.BrowserOf("admin");
        using var clerk = await hub.BrowserOf("clerk");
        using var cityClerk = await hub.BrowserAs(await hub.Join("davis-clerk", "City Clerk", "Davis", Members.Duty.CityClerk));
        var hearing = (await program.Ask("/api/v1/hearings")).Body.GetProperty("items")[0].GetProperty("id").GetString()!;
        List<string> silent = [];
        foreach (var address in Released["GET"].Concat(Released["PAGE"]))
        {
            var path = Filled(address, key, hearing, wall) + QueryOf(address);
            var status = Redirecting.Contains(address) ? HttpStatusCode.Redirect : HttpStatusCode.OK;
            if (!await AnswersOneOf([program, staff, admin, clerk, cityClerk, chair, chairsProgram, inspector], path, status))
                silent.Add(address);
        }

        Assert.All(silent, address => Assert.Contains(address, NotInTheDemonstration));
    }

    [Fact]
    public void No_address_is_answered_by_a_neighbor_in_its_place()
    {
        var routes = hub.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>();

        Assert.Empty(Released["GET"].Concat(Released["PAGE"]).Select(Form)
            .Except(routes.Select(route => Form(route.RoutePattern.RawText!))));

        static string Form(string address) => Regex.Replace(address, "{[^}]*}", "{}").Trim('/');
    }

    [Fact]
    public async Task Each_address_for_commands_takes_every_body_of_its_kind_to_the_rules()
    {
        using var program = await hub.ProgramOf("follower");
        foreach (var address in Released["POST"])
        {
            var slice = address.Split('/')[3];
            var bodies = Repository.ReleasedLines("bodies.txt").Where(body => body.Name.Split('.')[0] == slice).ToList();
            Assert.NotEmpty(bodies);
            foreach (var (number, (kind, body)) in bodies.Index())
            {
                var answer = await program.Send(Filled(address), $$"""{"commandId":"c{{number}}","kind":"{{kind}}","body":{{body}}}""");
                Assert.Contains(answer.Refused().Item2, RefusedByTheRules);
            }
        }
    }

    [Fact]
    public void The_live_hub_has_its_methods_with_their_arguments() =>
        Assert.Empty(Regex.Matches(string.Concat(Released["HUB"]), @"\w+\([^)]*\)").Select(method => method.Value).Except(
            from method in typeof(LiveHub).GetMethods()
            let sent = method.GetParameters().Where(argument => argument.ParameterType != typeof(CancellationToken))
            select $"{method.Name}({string.Join(", ", sent.Select(argument => argument.Name))})"));

    [Fact]
    public async Task The_description_of_the_API_has_all_that_it_had_in_the_same_form()
    {
        using var program = await hub.ProgramOf("staff");
        using var today = await program.Open("/api/v1/openapi.json");
        var described = JsonNode.Parse(await today.Text());
        foreach (var file in Repository.ReleasedFiles("openapi.json"))
        {
            var released = JsonNode.Parse(await File.ReadAllTextAsync(file))!.AsObject();
            released.Remove("servers");

            Assert.Empty(Lost(released, described));
        }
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

    private static async Task<bool> AnswersOneOf(HttpClient[] askers, string path, HttpStatusCode status)
    {
        foreach (var asker in askers)
        {
            using var answer = await asker.GetAsync(new Uri(path, UriKind.Relative), HttpCompletionOption.ResponseHeadersRead);
            if (answer.StatusCode == status)
                return true;
        }
        return false;
    }

    private static string QueryOf(string address) => address switch
    {
        "/admin/front/write" => "?kind=News",
        "/bills/desk/report.docx" or "/bills/desk/report.pdf" => "?list=city-priorities",
        "/hearings/week.docx" or "/hearings/week.pdf" => "?bills=mine",
        _ => "",
    };

    /// <summary>With things of the demonstration in its blanks.</summary>
    private static string Filled(string address, string key = "", string hearing = "", string wall = "") => Regex.Replace(
        address, @"(?<=(\w*)\}?/)\{(\w+)\??\}", blank =>
        (blank.Groups[1].Value, blank.Groups[2].Value.ToLowerInvariant()) switch
        {
            ("wall", _) => wall,
            (_, "key") => key,
            ("bills", _) when address.Contains("/analyses/", StringComparison.Ordinal) => "202520260AB1018",
            ("bills", _) when address.EndsWith("/views", StringComparison.Ordinal) => "202520260SB594",
            (_, "bill") or ("bills" or "positions" or "alerts", _) => "202520260AB306",
            ("number", _) => "AB306",
            (_, "city") => "antioch",
            (_, "number" or "editionnumber" or "numbered") or ("analyses" or "entries", _) => "1",
            (_, "paragraph") => "2.1",
            (_, "post") => "p2",
            (_, "desk") => "president",
            (_, "print" or "from" or "to") => "99",
            (_, "committee") => "CX16",
            ("cities", _) => "davis",
            ("groups" or "league" or "areas", _) => "eq",
            ("meetings" or "agendas", _) => "eq-next",
            ("members" or "people", _) => "eq-chair",
            ("threads", _) => "sb594-landfills",
            ("hearings", _) => hearing,
            ("letters", _) => "antioch.202520260AB306",
            ("briefings", _) => "water-targets",
            ("apply" or "appointments", _) => "policy-committees",
            ("library", _) => "policy",
            ("news", _) => "a-letter-that-gets-read",
            ("priorities", _) => "2026-housing",
            ("help", _) => "briefings",
            ("pictures", "name") => "bill",
            ("delivers", _) => "won-wildfire-grants",
            ("conferences" or "resolutions", _) => "annual",
            ("elections", _) => "secret-president",
            ("legislators", _) => "4",
            ("lists", _) => "city-priorities",
            ("v1", _) => "openapi",
            ("reference", _) => "",
            _ => "none",
        });
}
