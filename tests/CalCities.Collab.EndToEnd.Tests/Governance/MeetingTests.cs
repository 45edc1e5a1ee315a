using System.Globalization;
using System.Text.RegularExpressions;
using CalCities.Collab.Api;
using CalCities.Collab.Cities;
using CalCities.Collab.Demo;
using CalCities.Collab.Groups;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Playwright;
using static CalCities.Collab.MeetingSteps;
using static CalCities.Collab.OnPage;

namespace CalCities.Collab;

/// <summary>The committee's next meeting from its roll to its record, each of its people at a browser of their own.</summary>
/// <remarks>It measures pages that grow with what other tests add, so it has a demonstration of its own.</remarks>
public sealed class MeetingTests(SmallDemo hub, Chromium chromium) : IClassFixture<SmallDemo>
{
    private const string Meeting = "/meetings/eq-next";
    private const string Landfills = "SB 594: public hearings on new landfills";

    /// <summary>Moves with the keyboard alone, from a desk.</summary>
    private const string AtKeyboard = "eq-member-01";
    /// <summary>Takes part on a phone.</summary>
    private const string OnPhone = "eq-member-02";
    private const string Recused = "eq-member-03";
    /// <summary>In the room without a device: the clerk enters what this member says.</summary>
    private const string WithoutDevice = "eq-member-04";

    [Fact]
    public async Task A_committee_meets_from_the_roll_to_the_record_and_every_vote_counts_once()
    {
        await ThreeMakeAQuorum();
        await using var clerk = await Enter("clerk");
        await using var chair = await Enter("eq-chair");
        await using var keyboard = await Enter(AtKeyboard);
        await using var recused = await Enter(Recused);
        await using var phone = await Enter(OnPhone, new(390, 844));
        await Look("planned", chair, keyboard, phone);

        // An item gets its paper after the posting: the public agenda is a revision that shows what is new.
        await Open(clerk, "Change, order and remove items");
        await Press(clerk, $"Change {Landfills} …");
        await clerk.Page.GetByRole(AriaRole.Form, new() { Name = $"Change “{Landfills}" }).GetByLabel("Link, starting with https://").FillAsync("https://example.org/sb594.pdf");
        await Look("item-form", clerk);
        await Press(clerk, "Save the item");
        await Press(clerk, "Post the changed agenda");
        await Assertions.Expect(clerk.Page.GetByText("The agenda is posted.")).ToBeVisibleAsync();
        await phone.Page.GotoAsync("/agendas/eq-next");
        await Assertions.Expect(phone.Page.GetByRole(AriaRole.Link, new() { Name = "Packet", Exact = true })).ToBeVisibleAsync();
        await Assertions.Expect(phone.Page.GetByText("What changed in revision 2")).ToBeVisibleAsync();
        await Assertions.Expect(phone.Page.GetByText("hours before the start (72 needed)")).ToBeVisibleAsync();
        await Look("agenda", phone);
        await phone.Page.GotoAsync(Meeting);

        // The roll.
        await Press(clerk, "Open the roll");
        await Press(clerk, "Yes, open the roll now");
        await Use(keyboard, Button(keyboard, "I am in the room"));
        await Press(phone, "I am in the room");
        await Press(recused, "I am in the room");
        await Press(chair, "I am in the room");
        await CheckInByTheClerk(clerk, WithoutDevice);
        await Assertions.Expect(chair.Page.GetByText("Quorum: 5 of 63 present, 3 needed (21 vacant)")).ToBeVisibleAsync();
        await Look("roll", chair, clerk, phone);
        await Press(chair, "Call to order");
        await Press(chair, "Yes, call to order now");
        await Assertions.Expect(phone.Page.GetByText("Live", new() { Exact = true })).ToBeVisibleAsync();

        // The consent calendar, less the item that a member pulls.
        await CallItem(chair, 3).ClickAsync();
        await Use(keyboard, Button(keyboard, "Pull an item"));
        await keyboard.Page.GetByLabel("Which item").SelectOptionAsync(new SelectOptionValue { Label = "4. AB 306: building standards" });
        await Use(keyboard, Button(keyboard, "Pull the item"));
        await Finds(phone, "Agenda and papers", "pulled from the consent calendar");
        await Choose(phone, "More", "Vote No or abstain");
        await phone.Page.GetByLabel("Vote on that item").SelectOptionAsync("Abstain");
        await Submit(phone, "Record it");
        await Finds(keyboard, "Agenda and papers", $"{Name(OnPhone)}: recorded Abstain on this item");
        await Choose(phone, "Move", "Adopt the consent calendar");
        await Use(keyboard, Button(keyboard, "Second"));
        await Look("motion", chair, keyboard, phone);
        await Assertions.Expect(Part(chair, "Next step")).ToContainTextAsync("Public comment on this item has not been heard yet.");
        await Look("warned", chair);
        await Press(chair, "Ask for unanimous consent");
        await Assertions.Expect(Part(phone, "Vote")).ToContainTextAsync("The item on the consent calendar is adopted.");
        await Press(chair, "Close the vote");
        await Outcome(keyboard, "adopted");
        await Press(chair, "Finish the item");

        // The pulled item, by a show of hands.
        await Press(chair, "Next: 4. AB 306: building standards");
        await Move(clerk, Name(WithoutDevice), Name(OnPhone));
        await Press(chair, "Show of hands");
        await Press(clerk, "Enter the count");
        await Dialog(clerk).GetByLabel("Yes", new() { Exact = true }).FillAsync("5");
        await Dialog(clerk).GetByLabel("No", new() { Exact = true }).FillAsync("0");
        await Submit(clerk, "Save the count");
        await Press(chair, "Close the vote: 5 yes, 0 no, 0 abstaining");
        await Outcome(keyboard, "adopted");
        await Press(chair, "Finish the item");
        // The bill: who has an interest goes out of it, the others speak.
        await CallItem(chair, 5).ClickAsync();
        await Press(recused, "I have a conflict of interest");
        await recused.Page.GetByLabel("Describe the interest for the record").FillAsync("My family owns land beside a landfill.");
        await Look("interests", chair, keyboard, phone, recused);
        await Submit(recused, "Record the recusal");
        await Assertions.Expect(recused.Page.GetByText("You are recused", new() { Exact = true })).ToBeVisibleAsync();
        await OnTheRoll(keyboard, Recused, "recused");
        await Press(chair, "Open public comment");
        await Assertions.Expect(Button(phone, "I have a conflict of interest")).ToHaveCountAsync(0);
        await Press(clerk, "Add a speaker");
        await Dialog(clerk).GetByLabel("Name", new() { Exact = true }).FillAsync("A resident of Arcata");
        await Submit(clerk, "Add to the list");
        await Press(chair, "Next speaker: A resident of Arcata");
        await Use(keyboard, Button(keyboard, "Ask to speak"));
        await Use(keyboard, Button(keyboard, "For"));
        await Assertions.Expect(Part(phone, "Speakers")).ToContainTextAsync("A resident of Arcata has the floor");
        await Look("speaker", keyboard, phone);
        await Assertions.Expect(Part(phone, "Speakers").GetByRole(AriaRole.Timer)).ToContainTextAsync(" left");
        await Press(chair, "Done speaking");
        await Assertions.Expect(Button(chair, "Done speaking")).ToHaveCountAsync(0);
        await Press(chair, $"Next speaker: {Name(AtKeyboard)}");
        await Assertions.Expect(Part(phone, "Speakers")).ToContainTextAsync($"{Name(AtKeyboard)} has the floor");
        await EndSpeech(chair, clerk);
        await Press(clerk, $"Recognize {Name(WithoutDevice)}");
        await Assertions.Expect(Part(phone, "Speakers")).ToContainTextAsync($"{Name(WithoutDevice)} has the floor");
        await Press(chair, "Done speaking");

        // A basic motion, an amendment and a substitute; a fourth has to wait and says why.
        await Use(keyboard, Button(keyboard, "Move"));
        await Use(keyboard, keyboard.Page.GetByRole(AriaRole.Button, new() { Name = "Move the staff recommendation: Support if amended" }));
        await Press(phone, "Second");
        await Assertions.Expect(Button(phone, "Second")).ToHaveCountAsync(0);
        await Choose(phone, "Move", "Motion to amend");
        await phone.Page.GetByLabel("Words to add").FillAsync("and asks for hearings in the evening");
        await Look("amending", phone);
        await Submit(phone, "Move it");
        await Use(keyboard, Button(keyboard, "Second"));
        await Assertions.Expect(Button(chair, "Amend")).ToBeVisibleAsync();
        await Choose(chair, "Other actions", "Substitute motion");
        await chair.Page.GetByLabel("What it does").SelectOptionAsync("Watch");
        await chair.Page.GetByLabel("Exact words").FillAsync("and asks the author for two more hearings");
        await Submit(chair, "Next: who moves it");
        await Press(chair, $"{Name("eq-chair")} moves");
        await Press(phone, "Second");
        await Assertions.Expect(Part(keyboard, "On the floor").Locator(".motion")).ToHaveCountAsync(3);
        await Use(keyboard, Button(keyboard, "Move"));
        await Use(keyboard, Button(keyboard, "Show what is not in order now"));
        await Assertions.Expect(Dialog(keyboard).Locator("[aria-disabled]", new() { HasText = "Substitute motion" }))
            .ToContainTextAsync("3 motions are on the floor");
        await keyboard.Page.Keyboard.PressAsync("Escape");
        await Look("three-motions", chair, keyboard, phone);

        // A point of order halts the floor until the chair rules.
        await Choose(phone, "Move", "Point of order");
        await phone.Page.GetByLabel("What is not in order?").FillAsync("Staff has not reported yet.");
        await Press(phone, "Raise it");
        await Assertions.Expect(keyboard.Page.GetByText("Business pauses until the chair rules.")).ToBeVisibleAsync();
        await Look("point-of-order", chair, phone);
        await Press(chair, "Not well taken");
        await chair.Page.GetByLabel("Reason for the ruling").FillAsync("The report is in the packet.");
        await Submit(chair, "Enter the ruling");
        await Assertions.Expect(keyboard.Page.GetByText("Business pauses until the chair rules.")).ToHaveCountAsync(0);

        // The substitute: opened, voided and taken again.
        await Press(chair, "Open the roll call");
        await VoteByKeyboard(keyboard, "No", "ArrowDown");
        await Press(phone, "No");
        await Assertions.Expect(Receipt(phone)).ToContainTextAsync("Recorded: No.");
        await Assertions.Expect(Part(recused, "Vote")).ToContainTextAsync("You are recused from this item and have no ballot.");
        await using var wall = await chromium.Visit(hub.Address, new(1920, 1080));
        await wall.SignIn("follower", $"{Meeting}/screen");
        await Assertions.Expect(wall.Page.Locator(".figure")).ToHaveTextAsync("0–2");
        await Look("vote-open", chair, clerk, keyboard, phone, recused, wall);
        await Choose(chair, "Other actions", "Void vote 3");
        await chair.Page.GetByLabel("Why?").FillAsync("The wording was read wrongly.");
        await Press(chair, "Void the vote");
        await Outcome(phone, "void");
        await Assertions.Expect(wall.Page.Locator(".stage")).ToContainTextAsync("Vote 3 was voided and will be taken again.");
        await Press(chair, "Open the roll call");

        // Taken again: a vote changed, an abstention spoken to the clerk, and a phone that sleeps.
        await VoteByKeyboard(keyboard, "Yes", "ArrowLeft");
        await VoteByKeyboard(keyboard, "No", "ArrowDown");
        await Assertions.Expect(Receipt(keyboard)).ToContainTextAsync("You can change it until the chair closes the vote.");
        await phone.Page.GotoAsync("about:blank");
        await Part(chair, "Vote").GetByRole(AriaRole.Button, new() { Name = "No", Exact = true }).ClickAsync();
        await EnterVote(clerk, Name(WithoutDevice), "Abstain");
        await OnTheRoll(keyboard, OnPhone, "not connected");
        await Button(chair, "Close the vote").ClickAsync(new() { Force = true });   // told to be out of order, and pressed all the same
        await Assertions.Expect(Part(chair, "Next step").GetByRole(AriaRole.Alert))
            .ToContainTextAsync($"Not yet accounted for: {Name(OnPhone)}.");
        await ChangeOnTheRoll(chair, OnPhone, "Unreachable");
        await Press(chair, "Close the vote");
        await Outcome(keyboard, "failed");
        await Assertions.Expect(Part(keyboard, "Vote")).ToContainTextAsync("The motion before it, “");
        await Assertions.Expect(wall.Page.Locator(".outcome")).ToContainTextAsync("Failed");
        await Look("result", chair, keyboard, wall);
        await Press(keyboard, "Results");
        var roll = keyboard.Page.GetByRole(AriaRole.Table, new() { Name = "Roll of vote 4" });
        await Assertions.Expect(roll.GetByRole(AriaRole.Row, new() { Name = Name(AtKeyboard) })).ToContainTextAsync("No, in place of Yes");
        await Assertions.Expect(roll.GetByRole(AriaRole.Row, new() { Name = Name(WithoutDevice) })).ToContainTextAsync("Abstain, entered by the clerk");
        await Press(keyboard, "Close");

        // The amendment and the motion; the phone is awake again and lands on the open ballot.
        await Press(chair, "Open the roll call");
        await phone.Page.GotoAsync(Meeting);
        await Assertions.Expect(Receipt(phone)).ToHaveTextAsync("Your vote isn’t recorded yet.");
        await AllSayYes(chair, clerk, keyboard, phone, closing => closing.DblClickAsync());
        await Outcome(phone, "adopted");
        await Assertions.Expect(Button(chair, "Open the roll call")).ToBeVisibleAsync();   // a second press has opened nothing
        await Assertions.Expect(Part(phone, "On the floor").Locator(".motion")).ToContainTextAsync("hearings in the evening");
        await Press(chair, "Open the roll call");
        await AllSayYes(chair, clerk, keyboard, phone, closing => closing.ClickAsync());
        await Outcome(recused, "adopted");
        await Press(chair, "Finish the item");

        // A phone whose line is cut, its page kept for when it is back: it shows, and changes nothing else.
        phone.Forgive("Failed to");
        await phone.Page.RouteAsync("**/_blazor/**", route => route.AbortAsync());
        await phone.DropConnection();
        await Press(keyboard, "Who is here");
        await Assertions.Expect(Row(keyboard, OnPhone)).ToContainTextAsync("in the room, not connected");
        await Assertions.Expect(chair.Page.GetByText("Quorum: 5 of 63 present, 3 needed")).ToBeVisibleAsync();
        await phone.Page.UnrouteAsync("**/_blazor/**");
        await Assertions.Expect(Row(keyboard, OnPhone)).Not.ToContainTextAsync("not connected");
        await Press(keyboard, "Close");

        // Without a quorum the page says what is left to do.
        await Choose(phone, "More", "Leave the meeting");
        await Choose(recused, "More", "Leave the meeting");
        await ChangeOnTheRoll(clerk, WithoutDevice, "Left");
        await Assertions.Expect(keyboard.Page.GetByText("No quorum: 2 of 63 present, 3 needed")).ToBeVisibleAsync();
        await Assertions.Expect(Part(keyboard, "On the floor")).ToContainTextAsync("adjourn, recess, set a time to meet again, or call absentees");
        await Look("no-quorum", chair, keyboard, phone);
        await Press(chair, "Adjourn");
        await Press(chair, "Yes, adjourn");

        await Assertions.Expect(keyboard.Page.GetByText("Ended", new() { Exact = true })).ToBeVisibleAsync();
        var record = keyboard.Page.Locator("section[aria-labelledby=record]");
        foreach (var line in new[]
        {
            "Called to order by", "pulled from the consent calendar by " + Name(AtKeyboard), $"{Name(OnPhone)} is recorded Abstain on item 3 of the consent calendar", $"{Name(Recused)} recused from item 5", "The chair ruled the point not well taken",
            "Vote 3 voided by", $"{Name(WithoutDevice)}: Abstain (entered by the clerk)", $"{Name(OnPhone)}: could not be reached", "Adjourned",
        })
        {
            await Assertions.Expect(record).ToContainTextAsync(line);
        }

        await Look("ended", chair, keyboard, phone);
        await recused.Page.GotoAsync($"{Meeting}/log");
        await Assertions.Expect(recused.Page.GetByRole(AriaRole.Heading, new() { Name = "Vote 6: adopted" })).ToBeVisibleAsync();
        await Assertions.Expect(recused.Page.GetByText("The committee recommends “Support if amended").First).ToBeVisibleAsync();
        await Assertions.Expect(recused.Page.GetByText($"by {Name(WithoutDevice)} (entered by the clerk), seconded by {Name(OnPhone)} (entered by the clerk)").First).ToBeVisibleAsync();
        await recused.Page.GotoAsync($"{Meeting}/record");
        await Assertions.Expect(Part(recused, "Minutes")).ToContainTextAsync("Recommended to the Board of Directors");
        await Look("minutes", recused);

        // What was adopted is the committee's word on the bill, nobody's position yet, and waits for the Board's next agenda.
        await keyboard.Page.GotoAsync("/bills/202520260SB594#positions");
        await Assertions.Expect(Part(keyboard, "Positions").GetByRole(AriaRole.Row).Filter(new() { HasText = "Environmental Quality" })).ToContainTextAsync("Support if amended");
        await Assertions.Expect(Part(keyboard, "Positions")).ToContainTextAsync("The league has no position yet.");
        await phone.Page.GotoAsync("/groups/board#docket");
        await Assertions.Expect(Part(phone, "Waiting for an agenda")).ToContainTextAsync("SB 594: recommendation of Environmental Quality");
        await Look("recommended", keyboard, phone);
        foreach (var visitor in new[] { clerk, chair, keyboard, recused, phone, wall })
        {
            await visitor.Leave();
        }
    }

    [Fact]
    public async Task The_General_Assembly_votes_by_city_under_the_leagues_president_who_has_no_vote()
    {
        const string Assembly = "/meetings/assembly-next";
        await AQuorumOf(2, GroupId.Assembly);
        await using var clerk = await Enter("clerk", at: Assembly);
        await using var president = await Enter("board-president", at: Assembly);
        await using var one = await Enter("delegate-001", new(390, 844), Assembly);
        await using var other = await Enter("delegate-476", at: Assembly);
        var (first, last) = (Personas.Find("delegate-001")!.City!, Personas.Find("delegate-476")!.City!);

        await Press(clerk, "Open the roll");
        await Press(clerk, "Yes, open the roll now");
        await Task.WhenAll(Press(one, "I am in the room"), Press(other, "I am in the room"));
        Assert.InRange(await president.LayoutsToFind("Call to order"), 0, 100);   // one for each of the 477 seats would freeze the page
        await Press(president, "Call to order");
        await Press(president, "Yes, call to order now");
        await QuorumAndDelegateReadTheSameEverywhere(one, first);
        await CallItem(president, 3).ClickAsync();
        await Move(clerk, $"{first} (Voting Delegate)", $"{last} (Voting Delegate)");
        await Press(president, "Open the roll call");
        await NothingCoversTheBallot(one);
        await Press(one, "Yes");
        await Assertions.Expect(Receipt(one)).ToContainTextAsync("Recorded: Yes.");
        await Assertions.Expect(Button(president, "Yes")).ToHaveCountAsync(0);
        await Assertions.Expect(president.Page.Locator("[data-seat]:visible")).ToContainTextAsync([last]);
        await Look("assembly", president, clerk, one);
        await one.Page.GotoAsync("/");
        await Assertions.Expect(one.Page.Locator(".duty").First).ToContainTextAsync("You voted Yes");
        await one.Page.Locator(".duty").GetByRole(AriaRole.Link, new() { Name = "Change" }).ClickAsync();
        await EnterVote(clerk, $"{last} (Voting Delegate)", "Yes");
        await Press(president, "Close the vote");

        await Outcome(one, "adopted");
        await Press(one, "Results");
        await Assertions.Expect(one.Page.Locator(".result").First).ToContainTextAsync(
            "The General Assembly adopts the motion: “The cities ask the Legislature for a lasting fund for local roads and bridges”.");
        await Assertions.Expect(one.Page.Locator(".result tr.mine")).ToContainTextAsync(first);
        await Press(one, "Close");
        await Look("assembly-result", president, one);
        foreach (var visitor in new[] { clerk, president, one, other })
        {
            await visitor.Leave();
        }
    }

    private static async Task QuorumAndDelegateReadTheSameEverywhere(Visitor seated, string city)
    {
        var (room, counts) = (seated.Page.Url, $"of {CityList.All.Count(known => known.IsMember)} present, 2 needed");
        await seated.Page.GotoAsync($"/cities/{CityId.OfName(city)}");
        await Names("[aria-labelledby=delegation]");
        await seated.Page.GotoAsync("/groups/general-assembly?tab=people");
        await Names(".roster .mine");
        await seated.Page.GotoAsync($"/directory?q={city}");
        await Names(".directory");
        Assert.Contains(counts, await (await seated.Page.APIRequest.GetAsync($"{room}/sheets")).TextAsync(), StringComparison.Ordinal);
        foreach (var page in new[] { $"{room}/screen", room })
        {
            await seated.Page.GotoAsync(page);
            await Assertions.Expect(seated.Page.GetByText(new Regex(@"of \d+ present"))).ToHaveTextAsync([$"Quorum: 2 {counts}"]);
        }

        await seated.Loaded();
        await LookAt(seated, "Who is here",
            roll => Assertions.Expect(roll.Locator(".mine")).ToContainTextAsync($"{city} (Voting Delegate)"));

        Task Names(string where) =>
            Assertions.Expect(seated.Page.Locator($"{where} a[href='/people/delegate-001']")).ToHaveTextAsync("Voting Delegate");
    }

    /// <summary>Buttons and receipt stay whole at a short phone's lower edge, so the header needs no link to them.</summary>
    private static async Task NothingCoversTheBallot(Visitor phone)
    {
        var voteNow = phone.Page.Locator(".to-ballot");
        await Assertions.Expect(Receipt(phone)).ToBeVisibleAsync();
        await phone.See(new(390, 660));
        await Assertions.Expect(voteNow).ToBeHiddenAsync();
        await Assertions.Expect(phone.Page.Locator("#ballot .ballots")).ToBeInViewportAsync(new() { Ratio = 1 });
        await Assertions.Expect(Receipt(phone)).ToBeInViewportAsync(new() { Ratio = 1 });
        await phone.See(new(390, 844));
    }

    private Task ThreeMakeAQuorum() => AQuorumOf(3, new("eq"));

    private async Task AQuorumOf(int present, GroupId group)
    {
        var staff = await HubSession.SignIn(hub.Address, "staff");
        await using var program = await staff.Connect(TestContext.Current.CancellationToken);
        var answer = await program.Execute(group.Stream, $"quorum-{group}", new GroupCommand.SetRules(BodyRules.OfTheLeague with { Quorum = QuorumRule.Fixed(present), ObjectionSeconds = 0 }), TestContext.Current.CancellationToken);
        Assert.True(answer.Outcome is ExecuteAnswer.Recorded, answer.ToString());
    }

    private async Task<Visitor> Enter(string persona, VisitorSettings? settings = null, string at = Meeting)
    {
        var visitor = await chromium.Visit(hub.Address, settings);
        await visitor.SignIn(persona, at);
        await visitor.Page.Locator("main[data-live]").WaitForAsync();
        await Assertions.Expect(Part(visitor, "Agenda")).ToContainTextAsync(at == Meeting ? Landfills : "Resolution: ");
        return visitor;
    }

    private static string Name(string persona) => Personas.Find(persona)!.DisplayName;

    private static ILocator Row(Visitor visitor, string persona) => Part(visitor, "Roll").GetByRole(AriaRole.Row).Filter(new() { HasText = Name(persona) });

    private static ILocator Receipt(Visitor visitor) => Part(visitor, "Vote").Locator(".receipt");

    private static Task Outcome(Visitor visitor, string words) =>
        Assertions.Expect(Part(visitor, "Vote").Locator(".outcome")).ToContainTextAsync(words, new() { IgnoreCase = true });

    private static Task Finds(Visitor member, string part, string words) =>
        LookAt(member, part, shown => Assertions.Expect(shown).ToContainTextAsync(words));

    private static Task OnTheRoll(Visitor member, string persona, string words) =>
        LookAt(member, "Who is here", _ => Assertions.Expect(Row(member, persona)).ToContainTextAsync(words));

    /// <summary>Goes to a control with the Tab key and presses it with Enter.</summary>
    private static async Task Use(Visitor visitor, ILocator control)
    {
        await Assertions.Expect(control).ToBeVisibleAsync();
        for (var presses = 0; presses < 100 && !await control.EvaluateAsync<bool>("control => control === document.activeElement"); presses++)
        {
            await visitor.Page.Keyboard.PressAsync("Tab");
        }

        await Assertions.Expect(control).ToBeFocusedAsync();
        await visitor.Page.Keyboard.PressAsync("Enter");
    }

    /// <summary>From the top of the page: the first Tab stop leads to the ballot, and from there it is one key to the choice and one to cast it.</summary>
    private static async Task VoteByKeyboard(Visitor visitor, string choice, string key)
    {
        await Assertions.Expect(Part(visitor, "Vote").GetByRole(AriaRole.Button, new() { Name = choice, Exact = true })).ToBeVisibleAsync();
        await visitor.Page.EvaluateAsync("() => { document.activeElement.blur(); getSelection().removeAllRanges(); document.body.tabIndex = -1; document.body.focus(); document.body.removeAttribute('tabindex'); }");
        await visitor.Page.Keyboard.PressAsync("Tab");
        await Assertions.Expect(visitor.Page.GetByRole(AriaRole.Link, new() { Name = "Go to the ballot" })).ToBeFocusedAsync();
        await visitor.Page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(visitor.Page.Locator("#ballot")).ToBeFocusedAsync();
        await visitor.Page.Keyboard.PressAsync(key);
        await visitor.Page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(Receipt(visitor)).ToContainTextAsync($"Recorded: {choice}.");
    }

    private static async Task AllSayYes(Visitor chair, Visitor clerk, Visitor keyboard, Visitor phone, Func<ILocator, Task> close)
    {
        await VoteByKeyboard(keyboard, "Yes", "Tab");
        await Press(phone, "Yes");
        await Press(chair, "Yes");
        await EnterVote(clerk, Name(WithoutDevice), "Yes");
        await Assertions.Expect(Part(chair, "Vote")).ToContainTextAsync("4 yes, 0 no, 0 abstaining, 0 to vote.");
        await close(Button(chair, "Close the vote"));
    }

    /// <summary>The clerk enters the item's own motion before the chair asks for one, with a tap on each name.</summary>
    private static async Task Move(Visitor clerk, string mover, string seconder)
    {
        await Press(clerk, "Enter a motion");
        await Press(clerk, $"{mover} moves");
        await Press(clerk, $"{seconder} seconds");
        await Assertions.Expect(Part(clerk, "On the floor"))
            .ToContainTextAsync($"{mover} (entered by the clerk) · seconded by {seconder} (entered by the clerk)");
    }

    private static Task CheckInByTheClerk(Visitor clerk, string persona) => Press(clerk, $"Check in {Name(persona)}");

    private static Task ChangeOnTheRoll(Visitor clerk, string persona, string to) =>
        Choose(clerk, "Other actions", "Change a member’s attendance", $"{Name(persona)}$", to);

    /// <summary>No page has a serious barrier, or breaks a rule of the layout.</summary>
    private static async Task Look(string step, params Visitor[] visitors)
    {
        foreach (var (number, visitor) in visitors.Index())
        {
            var look = string.Create(CultureInfo.InvariantCulture, $"meeting-{step}-{number}");
            await visitor.Picture(look);
            List<string> barriers = [.. await visitor.SeriousBarriers(), .. await visitor.LayoutFaults()];
            Assert.True(barriers.Count == 0, $"{look}:\n{string.Join('\n', barriers)}");
        }
    }
}
