using CalCities.Collab.Demo;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using Microsoft.Playwright;
using static CalCities.Collab.MeetingSteps;
using static CalCities.Collab.OnPage;
using static CalCities.Collab.SmallCommittee;

namespace CalCities.Collab;

/// <summary>The chair's stage on a tablet and beside a video call, and a member's phone.</summary>
[Collection(nameof(SecondLane))]
public sealed class StageTests(SmallDemo hub, Chromium chromium)
{
    /// <summary>Whole within the window and not covered, while nothing is scrolled.</summary>
    private const string IsInView = """
        control => {
          const { left, top, right, bottom } = control.getBoundingClientRect(), x = (left + right) / 2;
          return [...document.querySelectorAll('html, main *')].every(box => box.scrollTop === 0)
            && [top + 2, bottom - 2].every(y => control.contains(document.elementFromPoint(x, y)));
        }
        """;

    /// <summary>What Chrome does to each text when it translates a page.</summary>
    private const string Translate = """
        () => {
          const walk = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT), texts = [];
          while (walk.nextNode()) if (walk.currentNode.data.trim()) texts.push(walk.currentNode);
          for (const text of texts) text.replaceWith(Object.assign(document.createElement('font'), { textContent: `${text.data}¡` }));
        }
        """;

    private static readonly MemberId[] Members = SmallCommittee.Members;

    [Fact]
    public async Task A_spoken_motion_with_an_amendment_takes_few_presses_and_no_name_or_main_button_moves()
    {
        await using var committee = await Found(hub.Address);
        await using var chair = await chromium.Visit(hub.Address, new(1180, 820));
        await chair.Page.AddInitScriptAsync(Finger.Script);
        await chair.SignIn(Chair, "/meetings/none");
        await committee.Meet(Moment.Calendar);
        await committee.Do(new MeetingCommand.FinishItem());
        await chair.Page.GotoAsync($"/meetings/{committee.Meeting}");
        await chair.Page.Locator(".chair-stage[data-ready]").WaitForAsync();
        var (bar, lastName) = (Part(chair, "Next step"), chair.Page.Locator(".seats > button").Last);
        HashSet<(float X, float Y)> buttonPlaces = [], namePlaces = [];
        await chair.Page.EvaluateAsync("window.presses = 0");

        await PressInView(CallItem(chair, 3));
        await Steps("Open public comment", "Close public comment");
        await PressInView(Button(chair, $"{Name(Members[0])} moves"), Button(chair, $"{Name(Members[1])} seconds"));
        await Assertions.Expect(bar).ToContainTextAsync("Is there any discussion on the motion?");
        Assert.InRange(await ControlsBesideNames(chair), 1, 15);
        await PressInView(Button(chair, "Amend"));
        await chair.Page.GetByLabel("Words to add").FillAsync("for one year");
        await Assertions.Expect(Dialog(chair).Locator("ins")).ToContainTextAsync("for one year");
        Assert.Empty(await chair.SeriousBarriers());
        await Submit(chair, "Next: who moves it");
        await PressInView(Button(chair, $"{Name(Members[2])} moves"), Button(chair, $"{Name(Members[3])} seconds"));
        await Assertions.Expect(bar).ToContainTextAsync("Is there any discussion on the amendment?");
        foreach (var vote in new[] { 1, 2 })
        {
            await Steps("Open the roll call");
            await PressInView(Button(chair, "Yes"));
            foreach (var member in Members)
                await committee.Do(new MeetingCommand.Cast(vote, member, Choice.Yes, Wording: vote), Clerk);
            await Assertions.Expect(bar).ToContainTextAsync("Everyone is accounted for.");
            await Steps("Close the vote");
            await Assertions.Expect(bar).ToContainTextAsync($"The {(vote == 1 ? "amendment" : "motion as amended")} is adopted, 5 to 0.");
        }

        // The call and public comment 3, the motion 2, the amendment 4, and each vote 3 with her own ballot.
        Assert.Equal(15, await chair.Page.EvaluateAsync<int>("presses"));
        Assert.Equal((1, 1), (buttonPlaces.Count, namePlaces.Count));
        Assert.Empty(await chair.LayoutFaults());
        Assert.Empty(await chair.SeriousBarriers());

        await Open(chair, "Notes for the minutes");
        await chair.Page.GetByLabel("Your notes for the minutes").FillAsync("A grocer thanked the committee.");
        await Steps("Finish the item");
        await Assertions.Expect(chair.Page.GetByText("Saved.")).ToBeVisibleAsync();
        await chair.Page.GotoAsync($"/meetings/{committee.Meeting}/record");
        await Assertions.Expect(Part(chair, "Minutes")).ToContainTextAsync("Approve ‘Rates’ as presented for one year");
        await Assertions.Expect(Part(chair, "Minutes")).ToContainTextAsync("A grocer thanked the committee.");
        await chair.Leave();

        async Task Steps(params string[] labels)
        {
            foreach (var label in labels)
            {
                var button = bar.Locator(".primary").And(Button(chair, label));
                var (box, name) = (await button.BoundingBoxAsync(), await lastName.BoundingBoxAsync());
                buttonPlaces.Add((box!.X, box.Y));
                namePlaces.Add((name!.X, name.Y));
                await PressInView(button);
            }
        }
    }

    [Fact]
    public async Task Beside_a_video_call_the_clerk_finds_a_rare_action_by_keyboard_and_calls_the_roll()
    {
        await using var committee = await Found(hub.Address);
        await using var clerk = await chromium.Visit(hub.Address, new(700, 800));
        await clerk.SignIn(Clerk, "/meetings/none");
        await committee.Meet(Moment.Seconded, clerk);
        var (bar, keys) = (Part(clerk, "Next step"), clerk.Page.Keyboard);

        await Button(clerk, "Other actions").PressAsync("Enter");
        await Assertions.Expect(Dialog(clerk)).ToBeFocusedAsync();
        Assert.Empty(await clerk.SeriousBarriers());
        await keys.PressAsync("Tab");
        await keys.TypeAsync("recuse");
        await Assertions.Expect(Dialog(clerk).Locator("li")).ToHaveCountAsync(1);
        await keys.PressAsync("Tab");
        await keys.PressAsync("Enter");
        await clerk.Page.GetByLabel("Which member").PressSequentiallyAsync(Personas.Find(Members[0].Value)!.City!);
        await clerk.Page.GetByRole(AriaRole.Option, new() { Name = Name(Members[0]) }).WaitForAsync();
        await keys.PressAsync("Enter");
        await Assertions.Expect(clerk.Page.GetByLabel("Which member")).ToHaveValueAsync(Name(Members[0]));
        Assert.Empty(await clerk.SeriousBarriers());
        await clerk.Page.GetByLabel("Describe the interest").FillAsync("Owns a well");
        await keys.PressAsync("Enter");
        await Assertions.Expect(clerk.Page.GetByText("The recusal is recorded.")).ToBeVisibleAsync();
        Assert.Contains(await committee.News(), happened => happened is MeetingEvent.Recused recused && recused.Seat == Members[0]);

        await PressInView(Button(clerk, "Open the roll call"));
        await Assertions.Expect(clerk.Page.Locator("[data-seat][aria-current]")).ToBeFocusedAsync();
        await keys.TypeAsync("yyn");
        await PressInView(Button(clerk, "Yes for this member"));
        await Assertions.Expect(bar).ToContainTextAsync("Everyone is accounted for.");
        Assert.Empty(await clerk.LayoutFaults());
        Assert.Empty(await clerk.SeriousBarriers());
        await PressInView(Button(clerk, "Close the vote"));
        await Assertions.Expect(bar).ToContainTextAsync("The motion is adopted, 3 to 1.");
        await clerk.Leave();
    }

    [Fact]
    public async Task A_phone_has_the_meeting_on_its_first_screen_without_MudBlazor_and_follows_it_when_translated()
    {
        await using var committee = await Found(hub.Address);
        await committee.Meet(Moment.Seconded);
        await using var phone = await chromium.Visit(hub.Address, new(390, 844));
        await using var guest = await chromium.Visit(hub.Address);
        await phone.SignIn(Members[0].Value, $"/meetings/{committee.Meeting}");
        await guest.SignIn("follower", $"/meetings/{committee.Meeting}/watch");
        await Assertions.Expect(guest.Page.GetByRole(AriaRole.Timer)).ToContainTextAsync(" left");
        await phone.Loaded();

        foreach (var part in new[] { Part(phone, "On the floor"), phone.Page.GetByRole(AriaRole.Timer), Part(phone, "Your actions") })
            await Assertions.Expect(part).ToBeInViewportAsync(new() { Ratio = 1 });
        await Press(phone, "Ask to speak");
        await Dialog(phone).WaitForAsync();
        Assert.Empty(await phone.SeriousBarriers());
        await phone.Page.Keyboard.PressAsync("Escape");
        await Assertions.Expect(Button(phone, "Ask to speak")).ToBeFocusedAsync();
        Assert.False(await phone.Page.EvaluateAsync<bool>("performance.getEntries().some(file => file.name.includes('MudBlazor'))"));

        await committee.Do(new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        await PressInView(Button(phone, "Yes"));
        await Assertions.Expect(phone.Page.Locator(".receipt")).ToContainTextAsync("Recorded: Yes.");
        await phone.Page.EvaluateAsync(Translate);
        await phone.Page.Locator(".ballots .red").ClickAsync();
        await Assertions.Expect(phone.Page.Locator(".receipt b")).ToHaveTextAsync("Recorded: No.");
        await committee.VoidFirstVote();
        await Assertions.Expect(Part(phone, "Vote")).ToContainTextAsync("Void");
        await Task.WhenAll(phone.Leave(), guest.Leave());
    }

    private static async Task PressInView(params ILocator[] controls)
    {
        foreach (var control in controls)
        {
            await control.WaitForAsync();
            Assert.True(await control.EvaluateAsync<bool>(IsInView), $"{control} needs scrolling.");
            await control.ClickAsync();
        }
    }

    private static string Name(MemberId member) => Personas.Find(member.Value)!.DisplayName;
}
