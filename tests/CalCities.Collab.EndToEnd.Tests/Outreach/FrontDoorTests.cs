using CalCities.Collab.Api;
using CalCities.Collab.Demo;
using CalCities.Collab.Library;
using CalCities.Collab.Meetings;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Playwright;

namespace CalCities.Collab;

using static OnPage;

/// <summary>A first visit. It holds the demonstration's meeting and changes its rosters, so it has a demonstration of its own.</summary>
public sealed class FrontDoorTests(SmallDemo hub, Chromium chromium) : IClassFixture<SmallDemo>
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
        await InInbox(phone, phone.Page.GetByText("You are appointed to Public Safety."));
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
        await Follow(phone, "Open the link we would have emailed");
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
    public async Task A_newcomer_gets_through_a_practice_meeting_by_the_bar_alone()
    {
        await using var chair = await chromium.Visit(hub.Address);
        await chair.SignIn("eq-chair", "/meetings");
        await Press(chair, "Start a practice meeting");

        await Steps("I am in the room", "Call to order", "Next: 1.", "Next speaker:");
        await Shows(chair, ".practice", "our new library");
        await Steps("Finish the item", "Next:", "Continue to the calendar", "Open public comment", "Close public comment");
        await Steps("Open the roll call");
        await Vote();
        await Steps("Finish the item", "Next: 4.", "Next speaker:");
        await Steps("Open public comment", "Close public comment");
        await Steps("Next speaker:");
        await Follow(chair, "The wall");
        await Shows(chair, ".wall", "three");
        await Follow(chair, "Your page");
        await Steps("Done speaking", "Open the roll call");
        await Follow(chair, "A member’s phone");
        await Shows(chair, ".phone", "Recorded");
        await Follow(chair, "Your page");
        await Vote();
        await Steps("Open the roll call");
        await Vote();
        await Steps("Finish the item", "Adjourn");
        await Press(chair, "Yes, adjourn");
        await Follow(chair, "The minutes");

        await Shows(chair, "main", "three workshops");
        await chair.Leave();

        async Task Steps(params string[] buttons)
        {
            foreach (var button in buttons)
                await Part(chair, "Next step").Locator(".btn.primary:not([aria-disabled=true])", new() { HasText = button }).ClickAsync();
        }

        async Task Vote()
        {
            // The member's phone has a Yes too, so first her own page has to be back.
            await Assertions.Expect(Part(chair, "Next step")).ToContainTextAsync("Close the vote");
            await Press(chair, "Yes");
            await Steps("Close the vote");
        }
    }

    [Fact]
    public async Task A_motion_keeps_the_cited_words_after_a_new_edition()
    {
        const string Old = "Neighbors should be heard in public";
        var (meeting, sent) = (new MeetingId("eq-next"), 0);
        await using var commands = await (await HubSession.SignIn(hub.Address, "eq-chair")).Connect(TestContext.Current.CancellationToken);
        var seated = Personas.All.Where(one => one.Seats.Any(seat => seat is { Group.Value: "eq", Role: Role.Member or Role.Chair }))
            .Select(one => new MemberId(one.Slug)).ToList();
        var words = new MotionWords(Voting.Position.Support, "", "Neighbors should be heard (see /library/policy/2/2.1)");
        await Do([new MeetingCommand.OpenRoll(new("eq")), .. seated.Select(seat => new MeetingCommand.CheckIn(seat, seat, false))]);
        await Do(new MeetingCommand.CallToOrder(), new MeetingCommand.CallItem(5));
        await Do(new MeetingCommand.MakeMotion(seated[1], MotionKind.Main, words) { SecondedBy = seated[2] });
        await using var chair = await chromium.Visit(hub.Address);
        await chair.SignIn("eq-chair");
        await chair.Page.GotoAsync($"/meetings/{meeting}");
        await Shows(chair, ".motion .passage", Old);

        await using var staff = await (await HubSession.SignIn(hub.Address, "staff")).Connect(TestContext.Current.CancellationToken);
        var head = new EditionHead(3, Shelf.StandingPolicies, "Summary of Existing Policy and Guiding Principles", new(2024, 5, 10));
        var next = new DocumentCommand.AddEdition(head, "# One\nNew words.\n# Two\nNew words.");
        Assert.Equal(ExecuteAnswer.Recorded, (await staff.Execute(new DocumentId("policy").Stream, "next", next, default)).Outcome);

        await Do(new MeetingCommand.OpenVote(1, VoteMethod.HandCount), new MeetingCommand.EnterHands(1, seated.Count, 0, 0));
        await Do(new MeetingCommand.CloseVote(1));
        await MeetingSteps.Choose(chair, "Other actions", "Results");
        await Shows(chair, ".result .passage", Old);
        await chair.Page.GotoAsync($"/meetings/{meeting}/record");
        await Shows(chair, "section.record", Old);
        await chair.Page.GotoAsync("/roadmap");
        await Shows(chair, "li:has-text('Watch a committee meeting')", "Done");
        await chair.Leave();

        async Task Do(params MeetingCommand[] all)
        {
            foreach (var command in all)
                Assert.Equal(ExecuteAnswer.Recorded, (await commands.Execute(meeting.Stream, $"act-{++sent}", command, default)).Outcome);
        }
    }

    private static Task Follow(Visitor visitor, string link) =>
        visitor.Page.GetByRole(AriaRole.Link, new() { Name = link }).First.ClickAsync();

    private static Task Shows(Visitor visitor, string selector, string text) =>
        Assertions.Expect(visitor.Page.Locator(selector)).ToContainTextAsync(text);
}
