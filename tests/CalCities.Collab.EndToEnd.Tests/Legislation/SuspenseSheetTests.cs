using CalCities.Collab.Hearings;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>What the browser does for a suspense sheet before it is confirmed.</summary>
[Collection(nameof(SecondLane))]
public sealed class SuspenseSheetTests(SmallDemo hub, Chromium chromium)
{
    [Fact]
    public async Task A_mark_that_is_made_without_a_connection_is_there_after_a_reload()
    {
        await using var staff = await chromium.Visit(hub.Address, new(390, 844));
        await staff.SignIn("staff", $"/hearings/{HearingId.Of("CX16", California.Day(TestClock.Now))}/suspense?bills=league");
        var (page, count) = (staff.Page, staff.Page.Locator("#marks"));
        var held = page.GetByRole(AriaRole.Radiogroup, new() { Name = "AB 306" }).GetByLabel("Held under submission");
        await Assertions.Expect(count).ToHaveTextAsync("Nothing to confirm.");

        await page.Context.SetOfflineAsync(true);
        await held.CheckAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Confirm results" }).ClickAsync();
        await Assertions.Expect(count).ToContainTextAsync("There is no connection.");
        await page.Context.SetOfflineAsync(false);
        await page.ReloadAsync();

        await Assertions.Expect(held).ToBeCheckedAsync();
        await Assertions.Expect(count).ToHaveTextAsync("1 to confirm: 1 held under submission.");
    }
}
