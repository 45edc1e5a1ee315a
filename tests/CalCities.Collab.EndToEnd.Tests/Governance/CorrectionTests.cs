using CalCities.Collab.Demo;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using Microsoft.Playwright;
using static CalCities.Collab.MeetingSteps;
using static CalCities.Collab.OnPage;
using static CalCities.Collab.SmallCommittee;

namespace CalCities.Collab;

/// <summary>The clerk undoes one slip at once, and finds another only after the adjournment.</summary>
[Collection(nameof(SecondLane))]
public sealed class CorrectionTests(SmallDemo hub, Chromium chromium)
{
    [Fact]
    public async Task The_clerk_undoes_a_step_and_corrects_the_roll_and_the_result_follows_when_the_chair_confirms()
    {
        var (members, ghost) = (SmallCommittee.Members, Personas.Find(SmallCommittee.Members[3].Value)!.DisplayName);
        await using var committee = await Found(hub.Address);
        await committee.Meet(Moment.Speaking);
        await using var clerk = await chromium.Visit(hub.Address);
        await using var chair = await chromium.Visit(hub.Address, new(390, 844));
        await clerk.SignIn(Clerk, $"/meetings/{committee.Meeting}");

        await Choose(clerk, "Other actions", "End the item without a vote", "Withdrawn");
        await clerk.Page.GetByRole(AriaRole.Button, new() { NameRegex = new("^Undo the end of item") }).ClickAsync();
        await Assertions.Expect(Part(clerk, "On the floor")).ToContainTextAsync("Rates");

        var words = new MotionWords(null, "", "Raise the rates");
        await committee.Do(new MeetingCommand.MakeMotion(members[0], MotionKind.Main, words) { SecondedBy = members[1] }, Clerk);
        var motion = (await committee.News()).OfType<MeetingEvent.Moved>().Last().Motion;
        await committee.Do(new MeetingCommand.OpenVote(motion, VoteMethod.RollCall), Clerk);
        var vote = (await committee.News()).OfType<MeetingEvent.VoteOpened>().Last().Vote;
        foreach (var (place, seat) in members.Prepend(new MemberId(Chair)).Index())
            await committee.Do(new MeetingCommand.EnterBallot(vote, seat, place % 2 == 0 ? Choice.Yes : Choice.No, 1, false), Clerk);
        await committee.Do(new MeetingCommand.CloseVote(vote), Clerk);
        await committee.Do(new MeetingCommand.Adjourn());

        await Link(clerk, "Correct the record").ClickAsync();
        await clerk.Picture("correction-minutes");
        await Link(clerk, "Correct “Present").ClickAsync();
        await Open(clerk, "Someone is marked present who was absent");
        await clerk.Page.GetByLabel("Who was absent", new() { Exact = true }).SelectOptionAsync(new SelectOptionValue { Label = ghost });
        Assert.Empty(await clerk.SeriousBarriers());
        await clerk.Picture("correction-forms");
        await Press(clerk, "See what this changes");
        await Assertions.Expect(clerk.Page.Locator(".changed-result")).ToContainTextAsync("voted down “Raise the rates”");
        await clerk.Page.GetByLabel("What went wrong").FillAsync("Checked in from the line above");
        Assert.Empty(await clerk.SeriousBarriers());
        await clerk.Picture("correction-preview");
        await Press(clerk, "Ask the chair to confirm");
        await Assertions.Expect(Button(clerk, "Withdraw it")).ToBeVisibleAsync();

        await chair.SignIn(Chair, "/");
        await chair.Page.Locator($"main a[href='/meetings/{committee.Meeting}/correct']").First.ClickAsync();
        await Assertions.Expect(Button(chair, "Confirm the correction")).ToBeVisibleAsync();
        await chair.Picture("correction-confirm");
        await Press(chair, "Confirm the correction");
        await Link(chair, "open the minutes").ClickAsync();
        await Assertions.Expect(Part(chair, "Minutes")).ToContainTextAsync("Corrected results");
        await Assertions.Expect(Part(chair, "Minutes")).ToContainTextAsync("Failed on a tie, 2–2");
        await chair.Leave();
        await clerk.Leave();
    }

    private static ILocator Link(Visitor visitor, string name) => visitor.Page.GetByRole(AriaRole.Link, new() { Name = name });
}
