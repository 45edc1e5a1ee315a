using CalCities.Collab.Demo;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;
using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static CalCities.Collab.SmallCommittee;

namespace CalCities.Collab;

/// <summary>The console, at a laptop, on a tablet and beside a video call.</summary>
[Collection(nameof(SecondLane))]
public sealed class ConsoleTests(DemonstrationHub hub, Chromium chromium)
{
    /// <summary>Whole within the window and not covered, while nothing is scrolled but the agenda, which follows the item.</summary>
    private const string IsInView = """
        control => {
          const { left, top, right, bottom } = control.getBoundingClientRect(), x = (left + right) / 2;
          return [...document.querySelectorAll('html, main *:not(aside:has(.agenda))')].every(box => box.scrollTop === 0)
            && [top + 2, bottom - 2].every(y => control.contains(document.elementFromPoint(x, y)));
        }
        """;

    [Fact]
    public async Task An_item_with_a_speaker_a_motion_and_an_amendment_takes_few_presses_and_no_scrolling()
    {
        var members = SmallCommittee.Members;
        await using var committee = await Found(hub.Address);
        await using var chair = await chromium.Visit(hub.Address, new(1400, 900));
        await chair.Page.AddInitScriptAsync(Finger.Script);
        await chair.SignIn(Chair, "/meetings/none");
        await committee.Meet(Moment.InSession, chair);
        var (bar, floor) = (Part(chair, "Next step"), Part(chair, "On the floor"));
        HashSet<(float X, float Y)> places = [];
        await chair.Page.EvaluateAsync("window.presses = 0");

        await PressInView(Button(chair, "Call item 3"));
        await Steps("Continue to the report", "Open public comment", "Close public comment");

        await PressInView(Part(chair, "Roll").GetByRole(AriaRole.Button, new() { Name = $"Recognize {Name(members[0])}" }));
        await Assertions.Expect(Part(chair, "Speakers")).ToContainTextAsync($"{Name(members[0])} has the floor");
        await PressInView(Button(chair, "Done"));

        await PressInView(Offered(floor, "Choose the mover", 0), Offered(floor, "Choose the seconder", 1));
        await PressInView(Button(chair, "Approve it as presented"));
        await PressInView(Button(chair, "Motion to amend"));
        await floor.GetByLabel("Exact words").FillAsync("Approve it for one year");
        await PressInView(Offered(floor, "Choose the mover", 1), Offered(floor, "Choose the seconder", 0), Button(chair, "Move it"));
        await Assertions.Expect(bar).ToContainTextAsync("Is there any discussion on the amendment?");

        foreach (var vote in new[] { 1, 2 })
        {
            await Steps("Open the roll call");
            await PressInView(Part(chair, "Vote").GetByRole(AriaRole.Button, new() { Name = "Yes", Exact = true }));
            foreach (var member in members)
                await committee.Do(new MeetingCommand.Cast(vote, member, Choice.Yes, Wording: vote), Clerk);
            await Assertions.Expect(bar).ToContainTextAsync("Everyone is accounted for.");
            await Steps("Close the vote");
            await Assertions.Expect(bar).ToContainTextAsync($"The {(vote == 1 ? "amendment" : "motion as amended")} is adopted, 5 to 0.");
        }

        Assert.Empty(await chair.LayoutFaults());
        Assert.Empty(await chair.SeriousBarriers());
        await Steps("Finish the item");
        await Assertions.Expect(Button(chair, "Next: 1. Comment")).ToBeVisibleAsync();
        await Assertions.Expect(bar).Not.ToContainTextAsync("adopted");
        Assert.Single(places);
        // Call, interests and comment 4; a raised hand 1, and its end 1; the motion 3; the amendment 4; each vote 3; the finish 1.
        Assert.Equal(20, await chair.Page.EvaluateAsync<int>("presses"));
        await chair.Leave();

        async Task Steps(params string[] labels)
        {
            foreach (var label in labels)
            {
                var button = bar.Locator(".primary").And(Button(chair, label));
                var box = await button.BoundingBoxAsync();
                places.Add((box!.X, box.Y));
                await PressInView(button);
            }
        }
    }

    [Theory]
    [InlineData(1180, 820, true)]
    [InlineData(700, 800, false)]
    public async Task An_ordinary_item_needs_no_scrolling_and_one_person_enters_all_of_it(int width, int height, bool isClerk)
    {
        await using var committee = await Found(hub.Address);
        await using var one = await chromium.Visit(hub.Address, new(width, height));
        await one.SignIn(isClerk ? Clerk : Chair, "/meetings/none");
        await committee.Meet(Moment.InSession, one);
        var (bar, floor, speaker) = (Part(one, "Next step"), Part(one, "On the floor"), Name(SmallCommittee.Members[0]));
        await committee.Do(new MeetingCommand.CallItem(3), Chair);

        await PressInView(Button(one, "Continue to the report"), Button(one, "Open public comment"), Button(one, "Close public comment"));
        await PressInView(Part(one, "Roll").GetByRole(AriaRole.Button, new() { Name = $"Recognize {speaker}" }), Button(one, "Done"));
        await PressInView(Offered(floor, "Choose the mover", 0), Offered(floor, "Choose the seconder", 1));
        await PressInView(Button(one, "Approve it as presented"));
        await Assertions.Expect(bar).ToContainTextAsync("Is there any discussion");
        Assert.Empty(await one.LayoutFaults());
        Assert.Empty(await one.SeriousBarriers());
        await PressInView(Button(one, "Open the roll call"));
        if (!isClerk)
            await PressInView(Button(one, "Enter spoken votes"));
        await Assertions.Expect(one.Page.Locator(".calling-roll li[aria-current]")).ToBeFocusedAsync();
        await one.Page.Keyboard.PressAsync("y");
        foreach (var row in (await Rows()).Skip(1))
            await PressInView(row);
        await Assertions.Expect(bar).ToContainTextAsync("Everyone is accounted for.");
        await PressInView(Button(one, "Close the vote"));
        await Assertions.Expect(bar).ToContainTextAsync("The motion is adopted, 5 to 0.");
        await PressInView(Button(one, "Finish the item"));
        await one.Leave();

        async Task<IReadOnlyList<ILocator>> Rows()
        {
            var ayes = one.Page.Locator(".calling-roll").GetByRole(AriaRole.Button, new() { NameRegex = new("^Yes") });
            await Assertions.Expect(ayes).ToHaveCountAsync(5);
            return await ayes.AllAsync();
        }
    }

    private static ILocator Offered(ILocator floor, string picker, int place) =>
        floor.GetByRole(AriaRole.Group, new() { Name = picker }).Locator(".seat").Nth(place);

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
