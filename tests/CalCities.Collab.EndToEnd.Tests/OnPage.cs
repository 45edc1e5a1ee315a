using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>Parts and controls of a page, as a visitor finds them: by their names.</summary>
internal static class OnPage
{
    public static ILocator Part(Visitor visitor, string name) => visitor.Page.GetByRole(AriaRole.Region, new() { Name = name, Exact = true });

    public static ILocator Button(Visitor visitor, string name) => visitor.Page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    public static Task Press(Visitor visitor, string button) => Button(visitor, button).ClickAsync();

    /// <summary>Waits until a page with a matching address has loaded. Playwright's WaitForURLAsync can miss the navigation.</summary>
    public static async Task ArrivesAt(this IPage page, string pattern)
    {
        await Assertions.Expect(page).ToHaveURLAsync(new Regex(pattern));
        await page.WaitForFunctionAsync("() => document.readyState === 'complete'");
    }

    /// <summary>The bell has it, and a click leads to where it happened.</summary>
    public static async Task Notified(Visitor visitor, string of)
    {
        await Assertions.Expect(visitor.Page.Locator("a.bell")).ToHaveAccessibleNameAsync(new Regex("new$"));
        await visitor.Page.Locator("a.bell").ClickAsync();
        await (await InInbox(visitor, visitor.Page.GetByRole(AriaRole.Link, new() { Name = of }))).ClickAsync();
    }

    /// <summary>Waits for a row of the open inbox. One that arrives after the page has opened is behind "Show 1 new".</summary>
    public static async Task<ILocator> InInbox(Visitor visitor, ILocator row)
    {
        var arrivals = visitor.Page.Locator("#live .queue button[value=arrivals]");
        await Polling.Until("the inbox has the row", async () =>
        {
            await arrivals.EvaluateAllAsync<object>("buttons => buttons[0]?.click()");
            return await row.First.IsVisibleAsync();
        });
        return row.First;
    }

    public static Task OpenTab(Visitor visitor, string name) =>
        visitor.Page.Locator(".tabs > a").Filter(new() { HasText = name }).ClickAsync();

    /// <summary>On a phone, goes from a discussion's posts to its overview, or back.</summary>
    public static Task SwitchTo(Visitor visitor, string part) => visitor.Page.Locator($".parts > .to-{part}:visible").ClickAsync();

    /// <summary>Opens a folded card, whose title may be followed by a count.</summary>
    public static async Task Unfold(Visitor visitor, string title)
    {
        var button = visitor.Page.GetByRole(AriaRole.Region, new() { Name = title }).Locator(".unfold").First;
        if (await button.GetAttributeAsync("aria-expanded") == "false")
            await button.ClickAsync();
    }

    public static async Task FromStaffMenu(Visitor visitor, string action, string menu = "Staff")
    {
        await visitor.Loaded();
        await visitor.Page.Locator("main .menu > summary", new() { HasText = menu }).ClickAsync();
        var link = visitor.Page.GetByRole(AriaRole.Link, new() { Name = action });
        var address = await link.GetAttributeAsync("href");
        await link.ClickAsync();
        // The form is there before the parts around it are, and a press on what has just moved is stopped.
        await visitor.Page.WaitForURLAsync(url => url.EndsWith(address!, StringComparison.Ordinal));
        await visitor.Loaded();
    }

    public static async Task Open(Visitor visitor, string summary)
    {
        var details = visitor.Page.Locator("details").Filter(new() { Has = visitor.Page.Locator("summary", new() { HasText = summary }) });
        if (await details.GetAttributeAsync("open") is null)
        {
            await details.Locator("summary").First.ClickAsync();
        }
    }
}
