using CalCities.Collab.Api;
using CalCities.Collab.Demo;
using CalCities.Collab.Library;
using CalCities.Collab.Members;
using CalCities.Collab.Testing;
using Microsoft.Playwright;

namespace CalCities.Collab;

using static OnPage;

/// <summary>A first visit. It holds the demonstration's meeting and changes its rosters, so it has a demonstration of its own.</summary>
public sealed class FrontDoorTests(DemonstrationHub hub, Chromium chromium) : IClassFixture<DemonstrationHub>
{
    [Fact]
    public async Task The_icon_that_browsers_ask_for_by_themselves_is_there_for_anyone()
    {
        await using var visitor = await chromium.Visit(hub.Address);
        await visitor.Page.GotoAsync("/signin");

        Assert.Equal(32, await visitor.Page.EvaluateAsync<int>(
            "async () => { const icon = new Image(); icon.src = '/favicon.ico'; await icon.decode(); return icon.naturalWidth; }"));
        await visitor.Leave();
    }

    [Fact]
    public async Task An_official_applies_from_the_front_door_on_a_phone_and_the_president_fills_a_seat_from_it()
    {
        await using var phone = await chromium.Visit(hub.Address, new(390, 844));
        await phone.Page.GotoAsync("/");
        await Follow(phone, "Apply for a seat");
        await Follow(phone, "Sign in and apply");
        await phone.Page.ClickAsync("button[value='eq-member-01']");
        await phone.Page.GetByLabel("Your first choice").SelectOptionAsync("Public Safety");
        await phone.Page.GetByLabel("What would you bring?").FillAsync("Ten years as a volunteer firefighter.");
        await phone.Page.GetByLabel("Your department").SelectOptionAsync("None");
        await Press(phone, "Send my application");
        await Shows(phone, ".notice", "Your application is sent.");

        var applicant = Personas.Find("eq-member-01")!;
        await Decide(Personas.All.Single(one => one.Seats.Contains(applicant.Seats[1] with { Role = Role.Chair })).Slug, "Pass on");
        await Decide("board-president", "Appoint to Public Safety");

        await phone.Page.GotoAsync("/inbox");
        await Shows(phone, "main", "You are appointed to Public Safety.");
        await phone.Leave();

        async Task Decide(string persona, string decision)
        {
            await using var officer = await chromium.Visit(hub.Address);
            await officer.SignIn(persona);
            await Follow(officer, "Review");
            await Part(officer, applicant.DisplayName).GetByLabel(decision).CheckAsync();
            await Part(officer, applicant.DisplayName).GetByRole(AriaRole.Button).ClickAsync();
            await Shows(officer, ".notice", applicant.DisplayName);
            await officer.Leave();
        }
    }

    [Fact]
    public async Task A_guest_registers_from_the_front_door_on_a_phone_and_gets_an_answer_in_the_room()
    {
        await using var phone = await chromium.Visit(hub.Address, new(390, 844));
        await phone.Page.GotoAsync("/");
        await phone.Page.ClickAsync("main a[href='/briefings/water-targets']");
        await phone.Page.GetByLabel("Your email address").FillAsync("clerk@county.example");
        await Press(phone, "Email me my link");
        await Follow(phone, "Open the link that the email would hold");
        await phone.Page.GetByLabel("Your name").FillAsync("County Clerk");
        await phone.Page.GetByLabel("City or organization").FillAsync("Yolo County");
        await Press(phone, "Accept and register");
        await Shows(phone, "main", "You have a place");

        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff");
        await staff.Page.GotoAsync("/briefings/water-targets/live");
        await Follow(phone, "Ask a question");
        await phone.Page.Locator("body[data-listening] #words").FillAsync("Who pays <b>first</b>?");
        await Press(phone, "Ask");
        await Shows(staff, "#question-3", "County Clerk");
        await staff.Page.ClickAsync("#question-3 summary");
        await staff.Page.FillAsync("#answer-3", "The state.");
        await staff.Page.PressAsync("button[value='show 3']", "Enter");

        await Shows(phone, "#question-3", "The state.");
        await Shows(phone, "#question-3", "Who pays <b>first</b>?");
        await Assertions.Expect(phone.Page.Locator("main")).Not.ToContainTextAsync("County Clerk");
        await phone.Leave();
        await staff.Leave();
    }

    [Fact]
    public async Task The_guide_leads_a_chair_to_a_vote_whose_motion_keeps_the_cited_words_after_a_new_edition()
    {
        const string Old = "Neighbors should be heard in public";
        await using var chair = await chromium.Visit(hub.Address);
        await chair.Page.GotoAsync("/");
        foreach (var button in new[] { Tour.Chair.Title, "Open the roll", "Yes, open the roll now", "Let everyone arrive" })
            await Press(chair, button);
        await Shows(chair, ".guide", "step 3 of 8");
        foreach (var button in new[] { "Call to order", "Yes, call to order now", "Call item 5", "Let a member move it" })
            await Press(chair, button);
        await Shows(chair, ".motion .passage", Old);

        await using var staff = await (await HubSession.SignIn(hub.Address, "staff")).Connect(TestContext.Current.CancellationToken);
        var (policy, last) = DemoLibrary.All[^1];
        var next = new DocumentCommand.AddEdition(last.Head with { Number = 3 }, "# One\nNew words.\n# Two\nNew words.");
        Assert.Equal(ExecuteAnswer.Recorded, (await staff.Execute(policy.Stream, "next", next, default)).Outcome);

        foreach (var button in new[] { "Open the roll call", "Let the members vote", "Yes", "Close the vote" })
            await Press(chair, button);
        await Shows(chair, ".result .passage", Old);
        await Follow(chair, "Go there");
        await Shows(chair, "section.record", Old);
        await chair.Page.GotoAsync("/roadmap");
        await Shows(chair, "li:has-text('Watch a committee meeting')", "Done");
        await chair.Leave();
    }

    private static Task Follow(Visitor visitor, string link) =>
        visitor.Page.GetByRole(AriaRole.Link, new() { Name = link }).First.ClickAsync();

    private static Task Shows(Visitor visitor, string selector, string text) =>
        Assertions.Expect(visitor.Page.Locator(selector)).ToContainTextAsync(text);
}
