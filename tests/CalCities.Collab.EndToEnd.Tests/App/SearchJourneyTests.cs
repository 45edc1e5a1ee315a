using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

[Collection(nameof(SecondLane))]
public sealed class SearchJourneyTests(SmallDemo hub, Chromium chromium)
{
    [Fact]
    public async Task A_member_finds_a_bill_and_a_post_by_keyboard_and_no_query_is_an_error()
    {
        await using var member = await chromium.Visit(hub.Address);
        await member.SignIn("eq-chair", "/groups");
        await member.Loaded();
        var (page, about) = (member.Page, member.Page.Locator("#results"));
        var box = page.GetByRole(AriaRole.Combobox, new() { Name = "Search the hub" });

        await page.Keyboard.PressAsync("/");
        await Expect(page.GetByRole(AriaRole.Option).First).ToContainTextAsync("Start a discussion");
        await page.Keyboard.TypeAsync("sb59");
        await Expect(page.GetByRole(AriaRole.Listbox).GetByRole(AriaRole.Option).First).ToContainTextAsync("SB 594");
        await box.PressAsync("ArrowDown");
        await Expect(box).ToHaveAttributeAsync("aria-activedescendant", "suggestion-0");
        Assert.Empty(await member.SeriousBarriers());
        await box.PressAsync("Enter");
        await page.ArrivesAt("/bills/202520260SB594$");
        await member.Loaded();

        await box.FillAsync("lanfill");
        await box.PressAsync("Enter");
        await Expect(about).ToContainTextAsync("Showing results for landfill.");
        await page.GetByRole(AriaRole.Navigation, new() { Name = "Kinds of results" }).GetByText("Discussions").PressAsync("Enter");
        await page.ArrivesAt(@"/search\?q=lanfill&kind=discussions$");
        await page.Locator("main a[href*='#post-']:has(mark:text('landfill'))").First.PressAsync("Enter");
        await page.ArrivesAt("/threads/[^/]+#post-");
        await member.Loaded();

        await page.Keyboard.PressAsync("Control+k");
        await Expect(page.GetByRole(AriaRole.Option).First).ToHaveTextAsync("SB 594: Waste discharge permits: landfillsRecent");

        await page.GotoAsync("/search?q=%22debris+removal,+shelter%22");
        await Expect(page.Locator("main a[href='/conferences/annual/1']")).ToContainTextAsync("Resolution 1");
        await page.GotoAsync("/search?q=%22applicant+pays+for+the+notices%22");
        await Expect(page.Locator("main a[href$='#motion-1']")).ToContainTextAsync("Motion proposed by");
        await page.GotoAsync("/search?q=%22Senate+District+3%22&kind=people");
        await Expect(page.Locator("main a[href='/legislators/83']")).ToBeVisibleAsync();

        (string Query, string Sentence)[] odd =
        [
            ("q=%3F%21", "Type a word or a bill’s number"),
            ("q=%3Cimg+src%3Dx%3Ezzyzx%00&exact=1&kind=x&since=x&page=-1", "Nothing found."),
            ("q=lost+phone", "Only the pages, groups and help below match all your words."),
            ("q=SB+99999&page=99999999999", "The hub has no bill SB 99999."),
            ($"q=landfill+{new string('x', 10_000)}", "so the rest was left out"),
        ];
        foreach (var (query, sentence) in odd)
        {
            await page.GotoAsync($"/search?{query}");
            await Expect(about).ToContainTextAsync(sentence);
        }

        // A plain link from a live page, as a notice has one, must reach the desk and not a bill called "desk".
        await page.GotoAsync("/bills");
        await member.Loaded();
        await page.Locator(".page-head summary").PressAsync("Enter");
        var desk = page.GetByRole(AriaRole.Link, new() { Name = "New list" });
        await desk.EvaluateAsync("link => link.removeAttribute('target')");
        await desk.PressAsync("Enter");
        await Expect(page.GetByLabel("Shared with")).ToBeVisibleAsync();
        await member.Loaded();
        await member.Leave();
    }
}
