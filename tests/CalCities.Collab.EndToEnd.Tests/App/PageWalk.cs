using System.Net;
using System.Web;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using CalCities.Collab.Testing;
using Microsoft.AspNetCore.Components.Endpoints;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Template;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab;

/// <summary>Opens a hub's pages and collects their <see cref="PageMistakes"/>, and which routes it has seen.</summary>
internal sealed class PageWalk(WholeHost hub, Chromium chromium) : IAsyncDisposable
{
    public const string Nobody = "nobody";

    /// <summary>These parts of a query choose what kind of page is shown. Others only filter it.</summary>
    private static readonly string[] Views = ["tab", "do", "kind"];

    private readonly (string Route, TemplateMatcher Matcher)[] pages =
    [
        .. from page in hub.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
           where page.Metadata.GetMetadata<ComponentTypeMetadata>() is not null
           orderby page.RoutePattern.InboundPrecedence
           select (page.RoutePattern.RawText!, new TemplateMatcher(new RouteTemplate(page.RoutePattern), [])),
    ];

    private readonly Dictionary<string, Visitor> visitors = [];
    private readonly HashSet<string> openedRoutes = [], kindsSeenInBrowser = [], routesWithFormsSent = [];
    private readonly Dictionary<string, string> mistakes = [];

    /// <summary>Each mistake once, with who first saw it where.</summary>
    public IEnumerable<string> Mistakes => mistakes.Select(mistake => $"{mistake.Value}: {mistake.Key}");

    public IEnumerable<string> UnopenedRoutes => pages.Select(page => page.Route).Except(openedRoutes).Order();

    /// <summary>Opens an address in the persona's browser, and reads it once it is live.</summary>
    public async Task<Visitor> Open(string persona, string address)
    {
        if (!visitors.TryGetValue(persona, out var visitor))
        {
            visitors[persona] = visitor = await chromium.Visit(hub.Address);
            visitor.Forgive(PagesTests.ScriptInEmail);
            if (persona != Nobody)
                await visitor.SignIn(persona, "/health/live");
        }

        await visitor.Page.GotoAsync(address);
        await Read(persona);
        return visitor;
    }

    /// <summary>Reads what the persona's browser shows now, and its console.</summary>
    public async Task Read(string persona)
    {
        var visitor = visitors[persona];
        await visitor.Loaded();
        Note(persona, new Uri(visitor.Page.Url).PathAndQuery, (await PageMistakes.SeenBy(visitor)).Concat(visitor.Faults));
    }

    /// <summary>Another test reads these addresses in a browser, so <see cref="FollowLinks"/> reads only the HTML of their kinds.</summary>
    public void SkipInBrowser(IEnumerable<string> addresses)
    {
        foreach (var address in addresses.Select(address => new Uri(hub.Address, address)))
            kindsSeenInBrowser.Add(KindOf(RouteOf(address)!, address));
    }

    /// <summary>
    /// Follows links from these addresses, to one page of each kind, and reads the server's HTML. A circuit draws the same markup
    /// differently, so a browser opens each kind too: for the first persona who gets there, and in a long run for every one.
    /// </summary>
    public async Task FollowLinks(string persona, IEnumerable<string> starts)
    {
        var session = persona == Nobody ? HubSession.Anonymous(hub.Address) : await HubSession.SignIn(hub.Address, persona);
        using var handler = new HttpClientHandler { CookieContainer = session.Cookies, AllowAutoRedirect = false };
        using var client = new HttpClient(handler) { DefaultRequestHeaders = { { "Accept", "text/html" } } };
        var waiting = new Queue<Uri>(starts.Select(start => new Uri(hub.Address, start)));
        HashSet<string> links = [], kinds = [];
        while (waiting.TryDequeue(out var address))
        {
            if (RouteOf(address) is not { } route || !kinds.Add(KindOf(route, address)))
                continue;
            using var answer = await client.GetAsync(address);
            if (answer.StatusCode >= HttpStatusCode.InternalServerError)
                Note(persona, address.PathAndQuery, [$"{route} answers {answer.StatusCode}"]);
            if (answer.StatusCode != HttpStatusCode.OK)
                continue;

            openedRoutes.Add(route);
            using var page = await new HtmlParser().ParseDocumentAsync(await answer.Content.ReadAsStringAsync());
            Note(persona, address.PathAndQuery, PageMistakes.In(page));
            var forms = page.QuerySelectorAll("form[data-download], form[method=get]:has([type=date])");
            foreach (var form in forms.Length > 0 && routesWithFormsSent.Add(route) ? forms.ToList() : [])
                Note(persona, address.PathAndQuery, await SendWrongly(client, address, form));
            foreach (var link in page.Links.Select(link => link.GetAttribute("href")!).Where(links.Add))
                waiting.Enqueue(new Uri(hub.Address, link));
            if (kindsSeenInBrowser.Add(KindOf(route, address)) || Effort.IsLong)
                await Open(persona, address.PathAndQuery);
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var visitor in visitors.Values)
            await visitor.DisposeAsync();
    }

    /// <summary>Sends a plain form with its dates in reverse and a wrong year, and names each bare answer.</summary>
    private static async Task<List<string>> SendWrongly(HttpClient client, Uri page, IElement form)
    {
        using var fields = new FormUrlEncodedContent(form.QuerySelectorAll("input[name]").Select((field, place) =>
            KeyValuePair.Create(field.GetAttribute("name")!, field switch
            {
                _ when field.Matches("[type=date]") => FormattableString.Invariant($"{2025 - place}-01-15"),
                _ when field.Matches("[name=year]") => "1",
                _ => field.GetAttribute("value") ?? "",
            })));
        var buttons = form.Owner!.QuerySelectorAll("[formaction]").Where(one => form.Contains(one) || one.Matches($"[form='{form.Id}']"));
        List<string> bare = [];
        foreach (var action in buttons.Select(button => button.GetAttribute("formaction")).Append(form.GetAttribute("action")))
        {
            using var answer = form.Matches("[method=post]")
                ? await client.PostAsync(new Uri(page, action), fields)
                : await client.GetAsync(new Uri(page, $"{action}?{await fields.ReadAsStringAsync()}"));
            if (answer.StatusCode < HttpStatusCode.BadRequest)
                continue;
            using var shown = await new HtmlParser().ParseDocumentAsync(await answer.Content.ReadAsStringAsync());
            if (shown.QuerySelector("main:has(h1) a") is null)
                bare.Add($"a bare error page: {action}");
        }

        return bare;
    }

    private static string KindOf(string route, Uri address) =>
        $"{route} {string.Join(' ', Views.Select(HttpUtility.ParseQueryString(address.Query).Get))}";

    /// <summary>Null for a file, or an address of another site.</summary>
    private string? RouteOf(Uri address)
    {
        if (!hub.Address.IsBaseOf(address) || Path.GetExtension(address.AbsolutePath).Any(char.IsLetter))
            return null;
        PathString path = address.AbsolutePath;
        return Array.Find(pages, page => page.Matcher.TryMatch(path, [])).Route;
    }

    private void Note(string persona, string address, IEnumerable<string> found)
    {
        foreach (var mistake in found)
            mistakes.TryAdd(mistake, $"{persona} at {address}");
    }
}
