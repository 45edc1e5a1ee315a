using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>On its own hub, since the review lists every bill that other tests import.</summary>
public sealed class ReviewTests(SmallDemo hub, Chromium chromium) : IClassFixture<SmallDemo>
{
    [Fact]
    public async Task Staff_review_by_keyboard_faster_than_the_hub_answers_and_undo_it_all()
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff", "/admin/areas/cs");
        await staff.Page.GetByLabel("Saved searches").FillAsync("housing OR water OR waste OR tax OR local\nmortgge");
        await Press(staff, "Save the rules");
        await Expect(staff.Page.GetByText("No bill matches these searches so far")).ToContainTextAsync("mortgge");
        await staff.Page.GetByRole(AriaRole.Main).GetByRole(AriaRole.Link, new() { Name = "Review bills" }).ClickAsync();
        var rows = staff.Page.Locator("[data-bill]");
        var tabs = staff.Page.GetByRole(AriaRole.Navigation, new() { Name = "Lists of the review" });
        await Expect(rows).ToHaveCountAsync(3);
        await Expect(rows.First.Locator("input")).ToBeFocusedAsync();
        var watched = await rows.Last.GetAttributeAsync("data-number");
        Assert.Empty(await staff.SeriousBarriers());

        await staff.Page.Keyboard.TypeAsync("stw");

        await Expect(tabs).ToContainTextAsync("Tracked 2");
        await Expect(tabs).ToContainTextAsync("Set aside 1");
        await Expect(staff.Page.GetByText("Nothing to review.")).ToBeVisibleAsync();
        await Expect(staff.Page.GetByText($"{watched}: tracked, and the league’s position is Watch.")).ToBeVisibleAsync();
        await staff.Page.Keyboard.TypeAsync("t");
        await Expect(staff.Page.GetByText("No bill is shown here.")).ToBeVisibleAsync();
        await using var member = await chromium.Visit(hub.Address);
        await member.SignIn("eq-chair", "/bills");
        await OnPage.Press(member, "Filter");
        await member.Page.GetByLabel("Policy area").SelectOptionAsync("Community Services");
        await Expect(OnPage.Button(member, "Filter (1)")).ToBeVisibleAsync();
        await member.Page.GetByLabel("League’s position").SelectOptionAsync("Watch");
        await Expect(member.Page.Locator("ul.bills")).ToContainTextAsync($"{watched}");

        await staff.Page.Keyboard.TypeAsync("uuu");

        await Expect(rows).ToHaveCountAsync(3);
        await Expect(rows.First.Locator("input")).ToBeFocusedAsync();
        await Expect(member.Page.GetByText("No bills found.")).ToBeVisibleAsync();
        await member.Leave();
        await staff.Leave();
    }
}
