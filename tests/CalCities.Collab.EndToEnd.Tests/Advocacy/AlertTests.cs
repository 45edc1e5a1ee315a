using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>The league asks, a mayor finds it on Today and answers, and staff see it; and staff enter a rulemaking that a member follows.</summary>
[Collection(nameof(FirstLane))]
public sealed class AlertTests(SmallDemo hub, Chromium chromium)
{
    /// <summary>No other test gives this mayor anything to do: Today shows only the first few to-dos.</summary>
    private const string Mayor = "gtlr-member-11";

    [Fact]
    public async Task Staff_ask_for_a_letter_and_a_mayor_goes_from_Today_to_its_draft_and_sends_it()
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff");
        // A bill of its own: with another position of the league's, its sample letters would not be offered any more.
        await staff.Page.GotoAsync("/bills/202520260SB569");
        await OnPage.FromStaffMenu(staff, "Recommend, or take a position");
        await staff.Page.GetByLabel("What is it?").SelectOptionAsync("UnderPolicy");
        await staff.Page.GetByLabel("The existing policy that settles it").FillAsync("Summary of Existing Policy, p. 9");
        await staff.Page.GetByRole(AriaRole.Button, new() { Name = "Take the position" }).ClickAsync();
        await OnPage.Part(staff, "The league’s position").WaitForAsync();
        await OnPage.FromStaffMenu(staff, "Ask cities to act");
        // The form starts on the next letter, and on a deadline before its hearing.
        await staff.Page.GetByLabel("What should they do?").FillAsync("Tell them what it costs.\nQuestions: 916-555-0199");
        await staff.Page.GetByLabel("Cities, separated by commas").FillAsync(Demo.Personas.Find(Mayor)!.City!);
        // As long as a hand takes: leaving the field brings a line that says whom it goes to, above the button.
        await staff.Page.GetByRole(AriaRole.Button, new() { Name = "Send the alert" }).ClickAsync(new() { Delay = 300 });
        await Assertions.Expect(staff.Page.GetByText("Sent to their inbox, their Today page and their email.")).ToBeVisibleAsync();
        await hub.CaughtUp();

        await using var mayor = await chromium.Visit(hub.Address, new(390, 844));
        await mayor.SignIn(Mayor);
        var toDo = mayor.Page.Locator(".queue a.btn", new() { HasText = "letter: SB 569" });
        await toDo.ClickAsync();
        await Assertions.Expect(mayor.Page.GetByRole(AriaRole.Link, new() { Name = "916-555-0199" }))
            .ToHaveAttributeAsync("href", "tel:+19165550199");
        await mayor.Page.GetByLabel("What your city asks, and why").FillAsync("It saves us a year.");
        await mayor.Page.GetByLabel("Authority for this position").SelectOptionAsync("Platform");
        await mayor.Page.GetByLabel("Date of the council’s action").FillAsync("2025-01-21");
        await OnPage.Press(mayor, "Finish the letter");
        await Assertions.Expect(mayor.Page.GetByRole(AriaRole.Link, new() { Name = "Download it to sign" })).ToBeVisibleAsync();
        Assert.Empty(await mayor.SeriousBarriers());
        await OnPage.Press(mayor, "Mark as sent");
        await Assertions.Expect(mayor.Page.GetByText("Every member can read it now.")).ToBeVisibleAsync();
        await mayor.Page.GoBackAsync();
        await Assertions.Expect(mayor.Page.GetByRole(AriaRole.Heading, new() { Name = "Needs you" })).ToBeVisibleAsync();
        await Assertions.Expect(toDo).ToHaveCountAsync(0);

        await Assertions.Expect(staff.Page.GetByText("Responses by division: 0 of")).ToHaveCountAsync(0);
        Assert.Empty(await staff.SeriousBarriers());
        await staff.Leave();
        await mayor.Leave();
    }

    [Fact]
    public async Task A_rulemaking_that_staff_enter_is_followed_gets_a_citys_letter_and_can_be_renumbered()
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff", "/bills");
        await staff.Loaded();
        await staff.Page.Locator(".page-head summary").ClickAsync();
        await staff.Page.GetByRole(AriaRole.Link, new() { Name = "Enter a rulemaking" }).ClickAsync();
        await staff.Page.GetByLabel("What is it about?").FillAsync("Small engines of parks departments");
        await staff.Page.GetByLabel("Which agency makes the rule?").FillAsync("Air Resources Board");
        await staff.Page.GetByLabel("Who gets letters?").FillAsync("CARB\n1001 I Street");
        await staff.Page.GetByRole(AriaRole.Button, new() { Name = "Enter it" }).ClickAsync();
        await Assertions.Expect(staff.Page.GetByRole(AriaRole.Heading, new() { Name = "Small engines", Level = 1 })).ToBeVisibleAsync();
        Assert.Empty(await staff.SeriousBarriers());

        await using var member = await chromium.Visit(hub.Address);
        await member.SignIn("eq-member-23", "/bills?q=rulemaking+parks");
        await member.Page.GetByRole(AriaRole.Link, new() { Name = "Small engines" }).ClickAsync();
        await member.Page.GetByRole(AriaRole.Button, new() { Name = "Follow Rulemaking 1" }).ClickAsync();
        await Assertions.Expect(member.Page.GetByRole(AriaRole.Button, new() { Name = "Following Rulemaking 1" })).ToBeVisibleAsync();

        var address = staff.Page.Url;
        await staff.Page.GotoAsync($"{address}?do=renumber");
        await staff.Page.Locator("#live #renumber-kind").SelectOptionAsync("BudgetItem");
        await OnPage.Press(staff, "Change the number");
        await staff.Page.GetByRole(AriaRole.Link, new() { Name = "Open Budget item 1" }).ClickAsync();
        await Assertions.Expect(staff.Page.GetByText("Formerly Rulemaking 1")).ToBeVisibleAsync();
        await staff.Page.GotoAsync($"{staff.Page.Url}?tab=positions&do=advise");
        await staff.Page.Locator("#live #say-kind").SelectOptionAsync("UnderPolicy");
        await staff.Page.GetByLabel("The existing policy that settles it").FillAsync("Clean air");
        await OnPage.Press(staff, "Take the position");

        await member.Page.GetByRole(AriaRole.Link, new() { Name = "Open Budget item 1" }).ClickAsync();
        await Assertions.Expect(member.Page.GetByRole(AriaRole.Button, new() { Name = "Following Budget item 1" })).ToBeVisibleAsync();
        await OnPage.Press(member, "Write our city’s letter");
        await Assertions.Expect(member.Page.Locator("h1")).ToHaveTextAsync("Letter to CARB");
        await Assertions.Expect(member.Page.Locator(".sheet-of-paper")).ToContainTextAsync("1001 I Street");
        await staff.Leave();
        await member.Leave();
    }
}
