using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>Every page of the demonstration as people with different eyes, hands and devices meet it.</summary>
/// <remarks>A page grows with what it lists, so these tests have a demonstration of their own, and add nothing to it.</remarks>
public sealed class PagesTests(SmallDemo hub, Chromium chromium) : IClassFixture<SmallDemo>
{
    /// <summary>The frame of an email's preview runs no script, not even the tests' own.</summary>
    internal const string ScriptInEmail = "Blocked script execution in 'about:srcdoc'";

    private const string Bill = "202520260AB306";

    /// <summary>Who opens which addresses. After an arrow: the first link on that page that begins so.</summary>
    private static readonly Dictionary<string, string[]> Pages = new()
    {
        ["eq-chair"] =
        [
            "/", "/bills", $"/bills/{Bill}", "/bills/202520260SB594", "/threads/sb594-landfills", "/threads/new?group=eq", "/hearings",
            "/hearings → /hearings/C", "/hearings/letters", "/hearings/letters → /hearings/letters/C", "/me/feeds", "/me/notices",
            "/hearings?bills=league", "/hearings?bills=area:eq",
            "/me/devices", "/meetings/eq-next/watch", "/meetings/eq-next/wall", "/ledger", "/ledger/entries/1",
            "/groups", "/groups/eq", "/groups/eq?tab=people", "/more", "/library", "/threads/sb594-landfills/edit",
            "/directory", "/directory?q=davis", "/cities/davis", "/people/eq-chair", "/threads/there-is-none",
            "/bills/desk", "/bills/desk?list=city-priorities", "/bills/desk/report?list=city-priorities",
        ],
        ["eq-member-01"] =
        [
            "/inbox", "/me", "/me/record", "/me/tokens", "/letters", $"/letters/{Bill}", $"/letters/{Bill} → /letters/{Bill}/",
            "/search?q=landfill", "/threads", "/me/votes", "/meetings?tab=past", "/groups/eq?tab=meetings", "/groups/eq?tab=bills",
            $"/bills/{Bill}?tab=discussion", $"/bills/{Bill}?tab=text", $"/bills/{Bill}?tab=history",
            "/meetings", "/meetings/eq-next", "/meetings/eq-next/screen", "/meetings/eq-next/record", $"/bills/{Bill}/text/98",
            "/bills/202520260AB1018/analyses/1", "/letterhead", "/week", "/year",
        ],
        ["eq-member-32"] = ["/elections/secret-president/inspect"],
        ["clerk"] =
        [
            "/codes", "/meetings/eq-next/packet", "/meetings/new", "/meetings/eq-next/sheets", "/cities/davis/record", "/admin/notices",
            "/meetings/rt-last/paper", "/meetings/rt-last/correct", "/meetings/rt-last/statement",
        ],
        ["staff"] =
        [
            "/bills/new", $"/alerts/{Bill}", $"/letters/{Bill}/sample", "/groups/general-assembly?tab=people",
            "/", $"/bills/{Bill}?tab=positions&do=advise", "/admin/front/write?id=2026-housing",
            "/bills/202520260AB306/count", "/legislators", "/legislators/4", "/admin/legislators", $"/alerts/{Bill}/coverage",
            "/admin/briefings/water-targets", "/briefings/water-targets/live",
            "/elections/latino-officers", "/groups/latino/election", "/meetings/eq-next/credentials",
            "/elections/secret-president", "/groups/eq?do=announce",
            "/threads/sb594-landfills/edit", "/admin/accounts/merge?from=eq-member-01&into=eq-member-02",
            "/admin/accounts/left?member=eq-member-01",
            "/deadlines", "/admin/review?area=hced", "/admin/areas/hced", "/bills?area=hced", "/admin/positions/import",
            "/admin/library/changes", "/admin/week",
            $"/hearings/CX16-{Kernel.California.Day(TestClock.Now):o}/suspense?bills=league", "/hearings/reporters",
            "/conferences/annual/1", "/conferences/annual/2", "/conferences/annual/draft", "/admin/conference?edit=annual",
            .. Effort.Of<string[]>(gate: [], full: ["/admin/front", "/admin/library", "/admin/filings", "/admin/rounds", "/appointments"]),
        ],
        ["admin"] = ["/design", "/admin", "/admin/imports", "/admin/setup", "/admin/councils?division=imperial-county",
            "/admin/common-names", "/admin/common-names?id=start.1", "/search/saved"],
        ["board-president"] = ["/appointments/policy-committees/president", "/apply/policy-committees", "/roadmap"],
        ["nobody"] =
        [
            "/signin", "/signin/code", "/signin/sent", "/agendas/eq-next", "/access", "/welcome", "/league/hced", "/league/board",
            "/league?kind=divisions", "/league/coastal-cities-group", "/resolutions", "/resolutions/annual/1",
            "/agendas/rt-last/minutes", "/agendas/eq-next/packet",
            "/priorities", "/positions", "/delivers", "/advocacy", "/library/policy", "/briefings/water-targets", "/privacy",
            .. Effort.Of<string[]>(gate: [], full:
            [
                "/mission", "/membership", "/member-cities?q=davis", "/league", "/league?kind=departments", "/league/eq", "/league/latino",
                "/priorities/2026-housing", "/news", "/magazine", "/magazine → /news/", "/delivers → /delivers/", "/contact",
                "/library?q=water", "/library/policy/1/2.1",
                "/accessibility", "/fppc", "/apply", "/briefings", "/certificates",
            ]),
        ],
    };

    /// <summary>In the gate the narrowest of each layout, where things collide first, and the widest.</summary>
    private static readonly int[] Widths =
        [390, 320, 901, 1181, 1920, .. Effort.Of(gate: [], full: Enumerable.Range(0, 40).Select(step => 341 + (40 * step)))];

    public static TheoryData<string> People => [.. Pages.Keys];

    /// <summary>These are read for <see cref="PageMistakes"/> here, so the walk need not open their kinds in a browser again.</summary>
    internal static IEnumerable<string> Addresses =>
        Pages.Values.SelectMany(pages => pages).Where(page => !page.Contains('→', StringComparison.Ordinal));

    [Theory]
    [MemberData(nameof(People))]
    public async Task Every_page_fits_every_window_shows_the_keyboard_passes_axe_and_has_MudBlazor_only_if_it_is_a_desk(string persona)
    {
        await using var visitor = await chromium.Visit(hub.Address);
        if (persona != "nobody")
            await visitor.SignIn(persona, "/health/live");
        visitor.Forgive(ScriptInEmail);
        List<string> faults = [];
        foreach (var page in Pages[persona])
        {
            var steps = page.Split(" → ");
            await visitor.Page.GotoAsync(steps[0]);
            foreach (var link in steps[1..])
                await visitor.Page.GotoAsync((await visitor.Page.Locator($"main a[href^='{link}']").First.GetAttributeAsync("href"))!);

            // Axe and the keyboard take longest. The gate spends them on the pages in daily use, and on the first of the others.
            var isThorough = Effort.IsLong || persona == "eq-chair" || page == Pages[persona][0]
                || page is "/welcome" or "/league/hced";
            faults.AddRange(await Faults(visitor, $"page{Regex.Replace(page, @"\W+", "-")}", isThorough));
            faults.AddRange((await PageMistakes.SeenBy(visitor)).Select(mistake => $"{page}: {mistake}"));
            if (await visitor.OverflowAtDoubledText() is > 0 and var pixels)
                faults.Add($"{page} at 200% text: {pixels} px scroll sideways");
            // A page that opens a staff form begins with the focus on it, and the review with the focus on its first bill.
            if (isThorough && !page.Contains("do=", StringComparison.Ordinal) && page != "/admin/review?area=hced")
                await TheFirstKeySkipsTheBarAndTheFocusShows(visitor);
            Assert.Equal((page, page.Split('?')[0] is "/bills/desk" or "/admin/review"), (page, await HasMudBlazor(visitor)));
        }

        Assert.True(faults.Count == 0, string.Join('\n', faults));
        await visitor.Leave();
    }

    [Fact]
    public async Task A_phone_opens_on_a_bills_summary_position_and_button_and_has_the_rest_in_tabs()
    {
        await using var phone = await chromium.Visit(hub.Address, new(390, 844));
        await phone.SignIn("eq-member-01", $"/bills/{Bill}");
        await Assertions.Expect(phone.Page.Locator(".does")).ToContainTextAsync("building standards for homes");
        await Assertions.Expect(OnPage.Part(phone, "The league’s position")).ToContainTextAsync("Oppose");
        var button = (await OnPage.Button(phone, "Write our city’s letter").BoundingBoxAsync())!;
        Assert.InRange(button.Y + button.Height, 0, (await phone.Page.Locator(".places").BoundingBoxAsync())!.Y);

        await phone.Loaded();
        await phone.Page.GetByRole(AriaRole.Link, new() { Name = "History" }).PressAsync("Enter");
        await Assertions.Expect(OnPage.Part(phone, "History").Locator("table").First).ToBeVisibleAsync();
        await Assertions.Expect(phone.Page.Locator(".tabs > a:visible"))
            .ToHaveTextAsync(["Overview", "Discussion", "Text", "History"]);

        await phone.Page.GotoAsync("/bills");
        await phone.Loaded();
        var third = (await phone.Page.Locator("ul.bills > li").Nth(2).BoundingBoxAsync())!;
        Assert.InRange(third.Y + third.Height, 0, (await phone.Page.Locator(".places").BoundingBoxAsync())!.Y);

        await phone.Page.GotoAsync("/bills/202520260SB594");
        await Assertions.Expect(phone.Page.GetByText("Environmental Safety and Toxic Materials Committee has ").First).ToBeVisibleAsync();

        await phone.Page.GotoAsync("/directory?q=los+angeles");
        var rows = phone.Page.Locator(".directory > li:visible");
        await Assertions.Expect(rows).ToHaveCountAsync(8);
        await phone.Page.GetByText("Show all 88").PressAsync("Enter");
        await Assertions.Expect(rows).ToHaveCountAsync(88);
        await Assertions.Expect(rows.Nth(7)).ToBeFocusedAsync();
        await phone.Leave();
    }

    [Fact]
    public async Task A_position_is_the_same_on_every_page_that_names_it_and_stands_once_on_its_bills()
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff", "/health/live");
        (string Page, string Where)[] places =
        [
            ("/", ".week .row:has-text('AB 306')"), ("/bills?q=AB+306", ".bills"), ($"/bills/{Bill}", "main"),
            ("/letters", "[aria-labelledby=ready] li:has-text('AB 306')"), ($"/letters/{Bill}/sample", "main"),
        ];
        foreach (var (page, where) in places)
        {
            await staff.Page.GotoAsync(page);
            await staff.Loaded();
            await Assertions.Expect(staff.Page.Locator(where).First.Locator(".position:visible")).ToHaveTextAsync(["▼Oppose"]);
        }

        await staff.Leave();
    }

    [Theory]
    [InlineData("nobody")]
    [InlineData("eq-chair")]
    public async Task Every_link_of_the_bar_is_in_sight_at_any_width_even_in_a_short_window(string persona)
    {
        await using var visitor = await chromium.Visit(hub.Address);
        await (persona == "nobody" ? visitor.Page.GotoAsync("/contact") : visitor.SignIn(persona, "/contact"));
        foreach (var width in new[] { 320, 390, 641, 901, 1180, 1920 })
        {
            await visitor.See(new(width, 400));
            Assert.Empty(await visitor.Page.EvaluateAsync<string[]>("""
                [...document.querySelectorAll('.bar > a, .bar nav a')].filter(link => link.checkVisibility()).filter(link => {
                    const { left, right, width } = link.getBoundingClientRect();
                    return width < 44 || left < 0 || right > innerWidth || link.scrollWidth > link.clientWidth;
                }).map(link => `${link.textContent} at ${innerWidth}`)
                """));
        }
        await visitor.Leave();
    }

    private static async Task TheFirstKeySkipsTheBarAndTheFocusShows(Visitor visitor)
    {
        await visitor.Page.Keyboard.PressAsync("Tab");
        Assert.Equal("Skip to the page", await visitor.Page.EvaluateAsync<string>("document.activeElement.textContent"));
        await visitor.Page.Keyboard.PressAsync("Enter");
        await visitor.Page.WaitForFunctionAsync("() => document.activeElement.matches('main#page')");
        for (var presses = 0; presses < Effort.Of(gate: 6, full: 12); presses++)
        {
            await visitor.Page.Keyboard.PressAsync("Tab");
            // In a frame, the outline is on the link that has the focus.
            Assert.Null(await visitor.Page.EvaluateAsync<string?>("""
                (at => at.matches('body, iframe') || getComputedStyle(at).outlineStyle !== 'none' ? null : at.outerHTML)
                    (document.activeElement)
                """));
        }
    }

    internal static async Task Look(Visitor visitor, string name)
    {
        var faults = await Faults(visitor, name);
        Assert.True(faults.Count == 0, string.Join('\n', faults));
        await visitor.Leave();
    }

    internal static Task<bool> HasMudBlazor(Visitor visitor) =>
        visitor.Page.EvaluateAsync<bool>("performance.getEntriesByType('resource').some(file => file.name.includes('MudBlazor'))");

    /// <summary>Axe judges both colors and both layouts, once each. The page is left at a desk's width.</summary>
    internal static async Task<List<string>> Faults(Visitor visitor, string name, bool withAxe = true)
    {
        await visitor.Loaded();
        await Assertions.Expect(visitor.Page.Locator("h1")).ToHaveCountAsync(1);
        await Assertions.Expect(visitor.Page).ToHaveTitleAsync(new Regex("CalCities Collab$"));
        List<string> faults = [];
        foreach (var width in Effort.Of<int[]>(gate: [], full: [390, 1024, 1400]))
        {
            await visitor.See(new(width, Dark: true));
            await visitor.Picture($"{name}-{width}-dark");
            await visitor.See(new(width));
            await visitor.Picture($"{name}-{width}-light");
        }

        foreach (var width in Widths)
        {
            await visitor.See(new(width, 844, Dark: width == 390));
            var barriers = withAxe && width is 390 or 1920 ? await visitor.SeriousBarriers() : [];
            faults.AddRange(barriers.Concat(await visitor.LayoutFaults()).Select(fault => $"{name} at {width}: {fault}"));
        }

        return faults;
    }
}
