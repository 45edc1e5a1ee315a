using CalCities.Collab.Api;
using CalCities.Collab.Demo;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Testing;
using Microsoft.Playwright;

namespace CalCities.Collab;

public sealed partial class ManualWalkTests
{
    private static readonly MeetingId Meeting = new("eq-next");

    /// <summary>With the chair and one member at their browsers, two more than the quorum of 32.</summary>
    private static readonly MemberId[] Others = [.. Enumerable.Range(2, 32).Select(number => new MemberId($"eq-member-{number:00}"))];

    [Fact]
    public async Task Chair_clerk_and_member_hold_a_meeting_and_mend_what_goes_wrong()
    {
        await using var chair = await Reader("eq-chair", "/", new(1400, 900));
        await using var clerk = await Reader("clerk", $"/meetings/{Meeting}");
        await using var member = await Reader("eq-member-01", $"/meetings/{Meeting}", new(1400, 900));
        await Open(chair, clerk, member);
        await TakeUpAnItem(chair, member);
        await TakeAVote(chair, clerk, member);
        await VoteAgainOnPaper(chair, clerk);

        await chair.Press("Finish the item");
        await chair.Sees("Next:");
        await chair.Press("Other actions", "Recess", "Resume");
        await chair.Sees("Next:");
        await chair.Press("Other actions", "Adjourn", "Yes, adjourn");
        await clerk.Finds("Ended");
        await clerk.Press("Read the minutes", "Edit the minutes");
        await clerk.Page.GetByRole(AriaRole.Link, new() { Name = "Add below “Adjournment”" }).ClickAsync();
        await clerk.Page.GetByLabel("New paragraph").FillAsync("The committee next meets in March.");
        await clerk.Press("Add the paragraph");
        await clerk.Finds("Changes by the clerk");
        await clerk.Press("Done editing");
        await clerk.Sees("Every vote as CSV");
    }

    [Fact]
    public async Task A_clerk_schedules_a_meeting_and_downloads_records()
    {
        await using var clerk = await Reader("clerk");
        await clerk.Press("Meetings", "Schedule a meeting");
        await clerk.Choose("Group", "Public Safety");
        await clerk.Fill("Title", "June meeting");
        await clerk.Fill("Date", Day(40));
        await clerk.Fill("Time (Pacific)", "10:00");
        await clerk.Page.GetByLabel("Address").FillAsync("1400 K Street, Sacramento");
        await clerk.Press("Schedule the meeting");
        await clerk.Unfold("Add an item");
        await clerk.Choose("Kind", "Action");
        await clerk.Fill("Title", "Work program");
        await clerk.Press("Add the item");
        await clerk.Finds("Change, order and remove items");
        await clerk.Press("Post the agenda", "Public agenda");
        await clerk.Finds("Work program");

        await clerk.PressRoundButton();
        await clerk.Press("Your account", "Download your record");
        await clerk.Finds("What is in it");
        await clerk.Page.RunAndWaitForDownloadAsync(() => clerk.Press("Download your record"));
        await clerk.Page.GotoAsync("/cities/davis");
        await clerk.Press("Record of our officials");
        await clerk.Page.RunAndWaitForDownloadAsync(() => clerk.Press("Download the record"));
    }

    private async Task Open(ManualReader chair, ManualReader clerk, ManualReader member)
    {
        await chair.Press("Meetings");
        await chair.Page.Locator($"main:has(#coming) a[href='/meetings/{Meeting}']").ClickAsync();
        await chair.Press("Open the roll", "Yes, open the roll now", "I am in the room");
        await chair.Finds("1 of 63 present");
        await chair.Press("Other actions", "Close the roll again", "Yes, close the roll");
        await clerk.Press("Open the roll", "Yes, open the roll now");
        await chair.Press("I am in the room");
        await member.Press("I am in the room");
        await clerk.Tap($"Check in {Personas.Find(Others[0].Value)!.DisplayName}");
        foreach (var other in Others[1..])
            await Send(other.Value, Meeting.Stream, new MeetingCommand.CheckIn(other, other, false));
        await chair.Sees("There is a quorum.");
        await chair.Press("Call to order", "Yes, call to order now");
        await chair.Pick("Undo the call to order");
        await chair.Press("Call to order", "Yes, call to order now");
    }

    private static async Task TakeUpAnItem(ManualReader chair, ManualReader member)
    {
        await chair.Press("Next:", "Finish the item");
        await chair.Sees("Next:");
        await chair.Pick("5. SB 594");
        await member.Sees("I have a conflict of interest");
        await chair.Press("Continue to the report", "Open public comment");
        await member.Press("Ask to speak", "For");
        await chair.Press("Next speaker:", "Done speaking", "Close public comment");
        await member.Press("Move");
        await member.Pick("Move the staff recommendation");
        await chair.Tap("Mayor, Davis seconds");
    }

    private async Task TakeAVote(ManualReader chair, ManualReader clerk, ManualReader member)
    {
        await chair.Press("Open the roll call", "Yes");
        foreach (var (place, other) in Others[4..].Index())
            await Send(other.Value, Meeting.Stream, new MeetingCommand.Cast(1, other, place % 4 == 3 ? Choice.No : Choice.Yes, 1));
        await member.Press("Yes");
        await member.Sees("Recorded");
        await member.Picture("meeting");

        await clerk.Finds("4 to vote");
        await clerk.Page.Keyboard.PressAsync("Home");
        await clerk.Page.Keyboard.PressAsync("n");
        await clerk.Finds("3 to vote");
        await clerk.Press("Undo last entry");
        await clerk.Finds("4 to vote");
        await clerk.Page.Keyboard.PressAsync("y");
        await clerk.Finds("3 to vote");
        await chair.Sees("Record 3 members as not voting");
        await chair.Picture("chairing");

        foreach (var other in Others[4..7])
            await ChangeOnTheRoll(clerk, other, "Stepped out");
        await member.Sees("Quorum lost");
        await chair.Sees("Void the vote and recess");
        foreach (var other in Others[4..7])
            await ChangeOnTheRoll(clerk, other, "Is back");
        await Send("staff", new GroupId("eq").Stream, new GroupCommand.VacateSeat(Others[^1]));
        await member.Press("Who is here");
        await member.Sees("No longer seated:");
        await member.Tap("Close");
        await chair.Finds("33 of 63 present");
        await chair.Press("Record 3 members as not voting", "Close the vote");
        await member.Finds("Vote 1: adopted");
    }

    private static async Task VoteAgainOnPaper(ManualReader chair, ManualReader clerk)
    {
        await chair.Press("Other actions", "Void vote 1");
        await chair.Fill("Why?", "The wording was read wrongly.");
        await chair.Press("Void the vote");
        await clerk.Finds("The motion is pending again.");
        await clerk.Press("Other actions", "Enter a vote that was taken on paper", "Open it from paper");
        await clerk.Finds("Taken on paper (");
        await Assertions.Expect(clerk.Page.Locator("[data-seat][aria-current]")).ToBeFocusedAsync();
        await clerk.Page.Keyboard.TypeAsync(new('y', Others.Length + 1));
        await clerk.Finds("Everyone is accounted for.");
        await clerk.Press("Close the vote");
        await chair.Finds("The motion is adopted");
    }

    private static async Task ChangeOnTheRoll(ManualReader clerk, MemberId member, string to)
    {
        await clerk.Press("Other actions", "Change a member’s attendance or vote");
        await clerk.Pick(Personas.Find(member.Value)!.DisplayName);
        await clerk.Press(to);
        await Assertions.Expect(clerk.Page.Locator(".action-dialog")).ToHaveCountAsync(0);
    }

    private async Task Send(string persona, StreamId to, ICommand command)
    {
        await using var client = await (await HubSession.SignIn(hub.Address, persona)).Connect();
        var answer = await client.Execute(to, Guid.NewGuid().ToString("N"), command);
        Assert.True(answer.Outcome is ExecuteAnswer.Recorded, $"{command}: {answer}");
    }
}
