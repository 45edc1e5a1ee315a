using Microsoft.Playwright;

namespace CalCities.Collab;

[Collection(nameof(FirstLane))]
public sealed class LeftOfficeJourneyTests(SmallDemo hub, Chromium chromium)
{
    [Fact]
    public async Task Staff_record_that_an_official_left_office_and_take_it_back()
    {
        await using var visitor = await chromium.Visit(hub.Address);
        var page = visitor.Page;
        await visitor.SignIn("staff", "/people/delegate-003");
        await page.GetByRole(AriaRole.Link, new() { Name = "Left office" }).ClickAsync();
        var ends = page.GetByRole(AriaRole.List, new() { Name = "What ends" });
        await Assertions.Expect(ends).ToContainTextAsync("General Assembly: Delegate");

        await page.GetByRole(AriaRole.Button, new() { Name = "Record that they left office" }).ClickAsync();
        await Assertions.Expect(page.GetByText("They hold no seat, and the account is suspended.")).ToBeVisibleAsync();

        await page.GetByRole(AriaRole.Button, new() { Name = "Undo: they are still in office" }).ClickAsync();
        var held = page.GetByRole(AriaRole.List, new() { Name = "What they hold" });
        await Assertions.Expect(held).ToContainTextAsync("General Assembly: Delegate");
        await visitor.Leave();
    }
}
