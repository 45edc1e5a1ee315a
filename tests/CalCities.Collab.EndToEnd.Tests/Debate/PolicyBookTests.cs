using CalCities.Collab.Api;
using CalCities.Collab.Demo;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

using static OnPage;

/// <summary>It changes the demonstration's policy book, so it has a demonstration of its own.</summary>
public sealed class PolicyBookTests(SmallDemo hub, Chromium chromium) : IClassFixture<SmallDemo>
{
    private const string Old = "Neighbors should be heard in public before a landfill is permitted.";
    private const string New = "Neighbors should be heard in public twice before a landfill is permitted.";

    [Fact]
    public async Task The_Board_amends_a_policy_and_the_position_that_rests_on_it_keeps_its_wording()
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff", "/bills/202520260SB594");
        await FromStaffMenu(staff, "Recommend, or take a position");
        await staff.Page.GetByLabel("What is it?").SelectOptionAsync("UnderPolicy");
        await Press(staff, "Cite Summary of Existing Policy and Guiding Principles 2.1");
        await Expect(staff.Page.Locator("#say-note")).ToHaveValueAsync("See /library/policy/2/2.1.");
        await Press(staff, "Take the position");
        await Expect(Part(staff, "The league’s position")).ToContainTextAsync(Old);

        var (meeting, sent) = (new MeetingId("board-on-policy"), 0);
        await using var chair =
            await (await HubSession.SignIn(hub.Address, "board-president")).Connect(TestContext.Current.CancellationToken);
        var seated = Cast.Of(GroupId.Board);
        await Do(new MeetingCommand.Schedule(GroupId.Board, "Policy", false, TestClock.Now.AddDays(4), new("Hall", "", "", "", false)),
            new MeetingCommand.AddItem(new(ItemKind.Action, "Landfills", null, null, [])), new MeetingCommand.PostAgenda());
        await Do([new MeetingCommand.OpenRoll(GroupId.Board), .. seated.Select(seat => new MeetingCommand.CheckIn(seat, seat, false))]);
        await Do(new MeetingCommand.CallToOrder(), new MeetingCommand.CallItem(1));

        await using var mover = await chromium.Visit(hub.Address);
        await mover.SignIn("board-member-01", $"/meetings/{meeting}");
        await MeetingSteps.Choose(mover, "Move", "Motion in other words");
        await mover.Page.GetByLabel("Policy book").SelectOptionAsync("Amend");
        await mover.Page.GetByLabel("Find a policy by its words").FillAsync("landfill");
        await Press(mover, "Choose Summary of Existing Policy and Guiding Principles 2.1");
        await Expect(mover.Page.GetByLabel("The policy as it should read")).ToHaveValueAsync(Old);
        await mover.Page.GetByLabel("The policy as it should read").FillAsync(New);
        await Press(mover, "Move it");
        await Expect(mover.Page.Locator(".motion.now .redline ins")).ToContainTextAsync("twice");
        await Do(new MeetingCommand.SecondMotion(1, new MemberId("board-member-02")), new MeetingCommand.OpenVote(1, VoteMethod.HandCount),
            new MeetingCommand.EnterHands(1, 40, 2, 0), new MeetingCommand.CloseVote(1));

        await Notified(staff, "The policy book has new wording");
        await Expect(staff.Page.Locator(".prose")).ToHaveTextAsync(New);
        await Expect(Part(staff, "Votes")).ToContainTextAsync("voted 40–2 to amend it");
        await Expect(Part(staff, "Positions that rest on it").GetByRole(AriaRole.Blockquote)).ToHaveTextAsync(Old);
        await mover.Leave();
        await staff.Leave();

        async Task Do(params MeetingCommand[] all)
        {
            foreach (var command in all)
                Assert.Equal(ExecuteAnswer.Recorded, (await chair.Execute(meeting.Stream, $"act-{++sent}", command, default)).Outcome);
        }
    }
}
