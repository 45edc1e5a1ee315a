using System.Net;
using System.Web;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using CalCities.Collab.Testing;
using static CalCities.Collab.Bench.SizedLeague;

namespace CalCities.Collab.Bench;

/// <summary>Follows the links of the small hub as each person, to one address of each kind: pages, downloads and the API.</summary>
internal static class Addresses
{
    private const string CircuitMark = "\"type\":\"server\"";

    /// <summary>These parts of a query choose what kind of page is shown. Others only filter it.</summary>
    private static readonly string[] Views = ["tab", "do", "kind", "show"];

    /// <summary>Each kind of page is measured for each of these large things, and once for anything else.</summary>
    private static readonly string[] Subjects = [Discussion, Committee, SizedLeague.Assembly, Department, Bill, "/c0"];

    /// <summary>Their pages list the most, so they are measured for each of them.</summary>
    private static readonly MemberId[] Busiest = [AgedLeague.Member, Chair, AgedLeague.Staff];

    /// <summary>A circuit waits for its browser between renderings.</summary>
    private static readonly TimeSpan CircuitQuiet = TimeSpan.FromMilliseconds(120);

    private static readonly string[] Feeds = ["calendar.ics", "groups/c0.ics", $"bills/{Bill}.atom"];

    private static readonly string[] MeetingPages =
    [
        "", "/record", "/correct", "/log", "/statement", "/watch", "/wall", "/screen", "/phone", "/credentials", "/sheets", "/paper",
        "/ready",
    ];

    private static readonly string[] Starts =
    [
        "/", $"/threads/{Discussion}", $"/groups/{Department}", "/groups/c0", "/league/c0", $"/bills/{Bill}", $"/alerts/{Bill}",
        .. from meeting in (string[])[Committee, SizedLeague.Assembly] from page in MeetingPages select $"/meetings/{meeting}{page}",
        "/search?q=housing", "/search/suggestions?q=hous", "/directory?q=council", "/people/official-3", "/cities/adelanto", "/welcome",
        "/sitemap.xml", "/robots.txt", "/news.atom", "/me/unread", "/me/tab-status", "/access", "/design", "/demo", "/demo/mailbox",
        "/signin", "/signin/code", "/signin/sent", "/bill-number/AB3001", "/me/sign-on", "/admin/accounts/question",
        "/admin/accounts/merge?from=official-1&into=official-2", "/admin/library/changes", "/agendas/rt-last/minutes",
        "/bills/202520260AB306/versions", "/bills/202520260AB306/text/98", "/bills/202520260AB306/text/98/discuss",
        "/bills/202520260AB306/compare/99/98", "/bills/202520260AB1018/analyses/1", "/bills/202520260AB1018/changes",
        "/codes", "/year", "/admin/audit", "/admin/check", "/cities/adelanto/record", $"/letters/{Bill}/write", "/help/pictures/today.png",
        $"/meetings/{Committee}/calendar.ics", "/meetings/eq-next/packet",
        "/error", "/not-found", "/ledger/key", "/api/reference/", "/demo/phone/rt-last", "/hearings/week.pdf", "/hearings/week.docx",
        "/signin/link/expired", "/first/expired", "/invitation/expired", "/rsvp/expired", "/email/answer/expired", "/email/confirm/expired",
        "/inbox/stopping/expired", "/briefings/water-targets/calendar.ics", "/elections/latino-officers/ballots.blt",
        "/hearings/CX05-2026-03-11/note/202520260SB594", "/hearings/CX05-2026-03-11/call/202520260SB594", "/threads/sb594-landfills",
        .. from ending in (string[])["", ".pdf", ".docx"] select $"/bills/desk/report{ending}?list=city-priorities",
        "/library/policy/1", "/library/policy/1/2.1",
        "/elections/secret-president", "/elections/secret-president/inspect", "/groups/latino/election", "/ledger/consistency?from=1",
        .. from api in (string[])
           [
               "me", "openapi.json", "alerts", $"alerts/{Bill}", "lists", "lists/city-priorities", "bills", $"bills/{Bill}",
               "bills/202520260SB594/views", "threads", $"threads/{Discussion}", $"threads/{Discussion}/posts",
               $"threads/{Discussion}/summary", $"threads/{Discussion}/motions", $"threads/{Discussion}/polls", "groups",
               $"groups/{Department}", $"groups/{Department}/roster", "members/official-3", "cities/adelanto", "hearings",
               "hearings/CX05-2026-03-11", "letters", $"letters/adelanto-{Bill}", "meetings", $"meetings/{Committee}",
               $"meetings/{Committee}/votes", $"meetings/{SizedLeague.Assembly}/votes", "positions", $"positions/{Bill}",
               "search?q=housing",
           ]
           select $"/api/v1/{api}",
    ];

    public static async Task<List<Step>> Find(WalkedHub hub)
    {
        var routes = await RouteTable.Read();
        List<Step> steps = [.. Feeds.Select(Feed)];
        HashSet<string> found = new(StringComparer.Ordinal), reached = new(StringComparer.Ordinal);
        foreach (var who in WalkedHub.People)
        {
            var waiting = new Queue<Uri>(Starts.Select(start => new Uri(hub.Host.Address, start)));
            HashSet<string> tried = new(StringComparer.Ordinal);
            while (waiting.TryDequeue(out var address))
            {
                if (!hub.Host.Address.IsBaseOf(address) || routes.RouteOf(address) is not { } route || !tried.Add(KindOf(route, address)))
                    continue;
                if (!Busiest.Contains(who) && found.Contains(KindOf(route, address)) && Starts.Contains(address.PathAndQuery))
                    continue;
                using var answer = await hub.Get(who, address.PathAndQuery);
                if (answer.StatusCode >= HttpStatusCode.InternalServerError)
                    await Console.Error.WriteLineAsync($"{address.PathAndQuery} answers {who} with {answer.StatusCode}.");
                if (answer.StatusCode != HttpStatusCode.OK)
                    continue;

                reached.Add(route);
                var html = answer.Content.Headers.ContentType?.MediaType == "text/html" ? await answer.Content.ReadAsStringAsync() : "";
                using var page = await new HtmlParser().ParseDocumentAsync(html);
                foreach (var link in page.QuerySelectorAll("a[href], img[src]"))
                    waiting.Enqueue(new Uri(address, link.GetAttribute("href") ?? link.GetAttribute("src")));
                var isNew = found.Add(KindOf(route, address));
                if (isNew || (html != "" && Busiest.Contains(who)))
                    steps.Add(Visit(who, address.PathAndQuery, isLive: html.Contains(CircuitMark, StringComparison.Ordinal)));
                if (isNew && page.QuerySelector("form[method=post][data-download]") is { } form)
                    steps.Add(Download(who, address.PathAndQuery, form.GetAttribute("action")!));
            }
        }

        var unreached = routes.All.Except(reached, StringComparer.Ordinal);
        Console.WriteLine($"\nRoutes that nobody reached: {string.Join(' ', unreached)}");
        return steps;
    }

    private static string KindOf(string route, Uri address)
    {
        var subject = Array.Find(Subjects, one => address.AbsolutePath.Contains(one, StringComparison.Ordinal));
        return $"{route} {subject} {string.Join(' ', Views.Select(HttpUtility.ParseQueryString(address.Query).Get))}";
    }

    private static Step Visit(MemberId who, string address, bool isLive) =>
        new($"`{address}`, {who}", hub => WalkedHub.Repeat(() => isLive ? OpenLive(hub, who, address) : Get(hub, who, address)));

    private static Task<Cost> Get(WalkedHub hub, MemberId who, string address) =>
        hub.Once(() => Size(hub.Get(who, address)));

    /// <summary>The prerendered page and all that its circuit draws until the host is idle.</summary>
    private static async Task<Cost> OpenLive(WalkedHub hub, MemberId who, string address)
    {
        LivePage? page = null;
        var cost = await hub.Once(async () =>
        {
            page = await LivePage.Open(hub.Host.Address, hub.Session(who), hub.Browser(who), address, text: "");
            return (page.HtmlBytes, "live");
        }, CircuitQuiet);
        await page!.Close(hub.Host.Address, hub.Browser(who));
        await hub.Host.Idle(WalkedHub.Quiet);
        return cost with { Bytes = cost.Bytes + page.Bytes };
    }

    /// <summary>Each hub gives the member another key.</summary>
    private static Step Feed(string feed) => new($"`/feeds/{{key}}/{feed}`, {AgedLeague.Member}", async hub =>
    {
        using var page = await hub.Read(AgedLeague.Member, "/me/feeds");
        var calendar = new Uri(page.QuerySelector("input[value*='/feeds/']")!.GetAttribute("value")!);
        return await WalkedHub.Repeat(() => Get(hub, WalkedHub.Nobody, $"/feeds/{calendar.Segments[2]}{feed}"));
    });

    /// <summary>Submits a page's form for a download, as it stands.</summary>
    private static Step Download(MemberId who, string address, string action) => new($"`POST {action}`, {who}", async hub =>
    {
        using var page = await hub.Read(who, address);
        var fields = page.Forms.First(form => form.GetAttribute("action") == action).Elements.OfType<IHtmlInputElement>()
            .Where(input => input.Name is not null && (input.Type is not ("checkbox" or "radio") || input.IsChecked));
        using var body = new FormUrlEncodedContent([.. fields.Select(input => KeyValuePair.Create(input.Name!, input.Value))]);
        return await WalkedHub.Repeat(() => hub.Once(() => Size(hub.Browser(who).PostAsync(new Uri(hub.Host.Address, action), body))));
    });

    private static async Task<(long Bytes, string Note)> Size(Task<HttpResponseMessage> asked)
    {
        using var answer = await asked;
        return ((await answer.Content.ReadAsByteArrayAsync()).Length, answer.IsSuccessStatusCode ? "" : $"{answer.StatusCode}");
    }
}
