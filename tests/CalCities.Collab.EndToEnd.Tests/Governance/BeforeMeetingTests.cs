using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>From staff's review to the chair's page. On its own hub, since the review lists every bill that other tests import.</summary>
public sealed class BeforeMeetingTests(SmallDemo hub, Chromium chromium) : IClassFixture<SmallDemo>
{
    private const string Condition = "Exempt small cities";

    [Fact]
    public async Task Staff_put_bills_on_an_agenda_a_member_names_her_condition_and_the_chair_sees_it()
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff", "/admin/areas/eq");
        await staff.Page.GetByLabel("Saved searches").FillAsync("housing OR water OR waste OR tax OR local");
        await Press(staff, "Save the rules");
        await staff.Page.GetByRole(AriaRole.Main).GetByRole(AriaRole.Link, new() { Name = "Review bills" }).ClickAsync();
        await Expect(staff.Page.Locator("[data-bill] input").First).ToBeFocusedAsync();
        var number = (await staff.Page.Locator("[data-bill]").First.GetAttributeAsync("data-number"))!;
        await Press(staff, "Put on the agenda");
        await staff.Page.GetByLabel("Committee and meeting").SelectOptionAsync("eq-later");
        Assert.Empty(await staff.SeriousBarriers());
        await Press(staff, "Put on the agenda");
        await Expect(staff.Page.GetByText("Added 1 bill")).ToBeVisibleAsync();
        await staff.Page.ReloadAsync();
        await staff.Loaded();
        await Press(staff, "Undo");
        await Expect(staff.Page.GetByText("Undone.")).ToBeVisibleAsync();
        await Press(staff, "Put on the agenda");
        await staff.Page.GetByRole(AriaRole.Link, new() { Name = "Open the meeting" }).ClickAsync();
        await Expect(Part(staff, "Agenda").Locator("ol.agenda > li").Filter(new() { HasText = number })).ToHaveCountAsync(1);

        await using var phone = await chromium.Visit(hub.Address, new(390, 844));
        await phone.SignIn("eq-member-01", "/meetings/eq-later");
        await phone.Page.GetByRole(AriaRole.Link, new() { Name = $"Discussion of {number}" }).ClickAsync();
        await phone.SendsPresses();
        await Press(phone, "If amended");
        await phone.Page.GetByLabel("Your condition").FillAsync(Condition);
        await Press(phone, "Add");
        await Expect(phone.Page.GetByRole(AriaRole.Button, new() { Name = Condition, Pressed = true })).ToBeVisibleAsync();
        Assert.Empty(await phone.SeriousBarriers());
        await Press(phone, "Done");

        await using var chair = await chromium.Visit(hub.Address);
        await chair.SignIn("eq-chair", "/meetings/eq-later");
        await chair.Page.GetByRole(AriaRole.Link, new() { Name = "See where members stand" }).ClickAsync();
        await Expect(chair.Page.Locator(".conditions")).ToContainTextAsync(Condition);
        await Expect(Part(chair, "Call list")).ToContainTextAsync("If amended (needs 1)");
        Assert.Empty(await chair.SeriousBarriers());
        Assert.Empty(await chair.LayoutFaults());
        await Press(chair, "Remind the rest");
        await Expect(chair.Page.GetByText("gets one email")).ToBeVisibleAsync();
        await phone.Page.GotoAsync("/meetings/eq-later/ready");
        await Expect(phone.Page.GetByText("only for a meeting’s chairs")).ToBeVisibleAsync();

        await chair.Page.GotoAsync("/threads/sb594-landfills");
        await Expect(chair.Page.Locator(".would-carry")).ToHaveTextAsync("With conditions 1 and 2, 22 of 42 would support it.");
        await Press(chair, "Propose this motion");
        await Expect(chair.Page.Locator("#propose-conditions"))
            .ToHaveValueAsync("The state defines “overburdened”; The hearing is held within 180 days");
        await Task.WhenAll(staff.Leave(), phone.Leave(), chair.Leave());
    }
}
