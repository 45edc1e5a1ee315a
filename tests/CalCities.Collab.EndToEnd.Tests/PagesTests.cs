using System.Globalization;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>Every page of the demonstration as people with different eyes, hands and devices meet it.</summary>
[Collection(nameof(SecondLane))]
public sealed class PagesTests(DemonstrationHub hub, Chromium chromium)
{
    /// <summary>Each page by its name, and how one gets there: an address, and where it is not known before, the first such link on that page.</summary>
    public static TheoryData<string, string> Pages => new()
    {
        { "today", "/" },
        { "bills", "/bills" },
        { "bill", "/bills → main a[href^='/bills/2']" },
        { "thread", "/threads/sb594-landfills" },
        { "new-thread", "/threads/new?group=eq" },
        { "hearings", "/hearings" },
        { "hearing", "/hearings → main a[href^='/hearings/C']" },
        { "letter-rules", "/hearings/letters" },
        { "letter-rule", "/hearings/letters → main a[href^='/hearings/letters/C']" },
        { "feeds", "/me/feeds" },
        { "notices", "/me/notices" },
        { "groups", "/groups" },
        { "group", "/groups/eq" },
        { "directory", "/directory" },
        { "directory-search", "/directory?q=davis" },
        { "city", "/cities/davis" },
        { "person", "/people/eq-chair" },
        { "missing", "/threads/there-is-none" },
    };

    /// <summary>An open page is looked at in each. Axe takes seconds: it judges both colours and both layouts, once each.</summary>
    private static readonly (VisitorSettings Settings, bool WithAxe)[] Looks =
        [(new(), true), (new(Dark: true), false), (new(390, 844), false), (new(320, 640), false), (new(390, 844, Dark: true), true)];

    [Theory]
    [MemberData(nameof(Pages))]
    public async Task A_page_shows_the_keyboard_passes_axe_in_both_colors_and_never_scrolls_sideways(string name, string path)
    {
        await using var visitor = await chromium.Visit(hub.Address);
        var steps = path.Split(" → ");
        await visitor.SignIn("eq-chair", steps[0]);
        foreach (var link in steps[1..])
            await visitor.Page.GotoAsync((await visitor.Page.Locator(link).First.GetAttributeAsync("href"))!);
        await TheFirstKeySkipsTheBarAndTheFocusShows(visitor);
        await Look(visitor, name);
    }

    [Fact]
    public async Task The_sign_in_page_holds_to_the_same()
    {
        await using var visitor = await chromium.Visit(hub.Address);
        await visitor.Page.GotoAsync("/signin");
        await Look(visitor, "signin");
    }

    [Fact]
    public async Task One_signs_in_opens_a_thread_and_posts_with_the_keyboard_alone()
    {
        var thread = await DemonstrationHub.OpenThread(hub.Address, "Keys alone");
        await using var visitor = await chromium.Visit(hub.Address);
        await visitor.Page.GotoAsync("/signin?q=eq-member-08");
        await visitor.TabTo("button[value='eq-member-08']");
        await visitor.Page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(visitor.Page.GetByRole(AriaRole.Heading, new() { Name = "Today" })).ToBeVisibleAsync();

        await visitor.Page.GotoAsync($"/threads/{thread}");
        await Assertions.Expect(visitor.WritingBox()).ToBeEnabledAsync();
        await visitor.TabTo(".composer textarea");
        await visitor.Page.Keyboard.TypeAsync("No mouse was used.");
        await visitor.TabTo(".composer [data-part='post']");
        await visitor.Page.Keyboard.PressAsync("Enter");

        await Assertions.Expect(visitor.Posts()).ToContainTextAsync("No mouse was used.");
        await visitor.Leave();
    }

    [Fact]
    public async Task Nothing_in_the_bar_is_printed_over_its_neighbor_at_any_width()
    {
        await using var visitor = await chromium.Visit(hub.Address);
        await visitor.SignIn("eq-chair", "/me");
        foreach (var width in new[] { 901, 960, 1024, 1200, 1201, 1400 })
        {
            await visitor.See(new(width));
            var edges = await visitor.Page.EvaluateAsync<int[]>("""
                [...document.querySelectorAll('.brand .word, .places a, .find input, .bell, .me')]
                    .map(part => part.getBoundingClientRect()).flatMap(({ left, right }) => [left, right])
                    .concat(innerWidth).map(Math.round)
                """);
            Assert.Equal(edges.Order(), edges);
        }
        await visitor.Leave();
    }

    private static async Task TheFirstKeySkipsTheBarAndTheFocusShows(Visitor visitor)
    {
        await visitor.Page.WaitForLoadStateAsync(LoadState.NetworkIdle);
        await visitor.Page.Keyboard.PressAsync("Tab");
        Assert.Equal("Skip to the page", await visitor.Page.EvaluateAsync<string>("document.activeElement.textContent"));
        await visitor.Page.Keyboard.PressAsync("Enter");
        await visitor.Page.WaitForFunctionAsync("document.activeElement.matches('main#page')");
        for (var presses = 0; presses < 12; presses++)
        {
            await visitor.Page.Keyboard.PressAsync("Tab");
            Assert.Null(await visitor.Page.EvaluateAsync<string?>("""
                (at => at === document.body || getComputedStyle(at).outlineStyle !== 'none' ? null : at.outerHTML)(document.activeElement)
                """));
        }
    }

    internal static async Task Look(Visitor visitor, string name)
    {
        if (visitor.Page.Url.EndsWith("/there-is-none", StringComparison.Ordinal))
        {
            visitor.Forgive("status of 404");
        }

        await Assertions.Expect(visitor.Page.GetByRole(AriaRole.Heading, new() { Level = 1 })).ToHaveCountAsync(1);
        // "Looking up the groups …": what is judged is the page with its content.
        await Assertions.Expect(visitor.Page.Locator("main [role=status]", new() { HasText = "…" })).ToHaveCountAsync(0);
        await Assertions.Expect(visitor.Page).ToHaveTitleAsync(new System.Text.RegularExpressions.Regex("CalCities Collab$", System.Text.RegularExpressions.RegexOptions.None, TimeSpan.FromSeconds(1)));
        await visitor.Page.WaitForLoadStateAsync(LoadState.NetworkIdle);
        foreach (var (settings, withAxe) in Looks)
        {
            var look = string.Create(CultureInfo.InvariantCulture, $"{name}-{settings.Width}-{(settings.Dark ? "dark" : "light")}");
            await visitor.See(settings);
            await visitor.Picture(look);
            var wide = await visitor.Page.EvaluateAsync<int>("document.documentElement.scrollWidth - document.documentElement.clientWidth");
            Assert.True(wide <= 0, $"{look}: {wide} pixels scroll sideways.");
            var barriers = withAxe ? await visitor.SeriousBarriers() : [];
            Assert.True(barriers.Count == 0, $"{look}:\n{string.Join('\n', barriers)}");
        }

        await visitor.Leave();
    }
}
