using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static CalCities.Collab.SmallCommittee;

namespace CalCities.Collab;

/// <summary>The chair enters a deciding Yes for a member, who sees it at once and has it corrected by the league's clerk.</summary>
[Collection(nameof(SecondLane))]
public sealed class StatementTests(SmallDemo hub, Chromium chromium)
{
    [Fact]
    public async Task A_member_disputes_a_ballot_that_the_chair_entered_and_the_leagues_clerk_corrects_the_result()
    {
        var members = SmallCommittee.Members;
        await using var committee = await Found(hub.Address);
        await committee.Meet(Moment.RollCall);
        await using var member = await chromium.Visit(hub.Address, new(390, 844));
        await using var clerk = await chromium.Visit(hub.Address);
        await member.SignIn(members[0].Value, $"/meetings/{committee.Meeting}");
        await Assertions.Expect(Part(member, "Recorded in your name")).ToContainTextAsync("Checked in at");

        foreach (var (place, seat) in members.Append(new MemberId(Chair)).Index())
            await committee.Do(new MeetingCommand.EnterBallot(1, seat, place % 2 == 0 ? Choice.Yes : Choice.No, 1, false));
        await committee.Do(new MeetingCommand.CloseVote(1));
        await Assertions.Expect(Part(member, "Recorded in your name")).ToContainTextAsync("Voted Yes in vote 1: motion “Keep the rates”");
        await member.Picture("statement-room");
        await committee.Do(new MeetingCommand.Adjourn());

        await member.Page.GotoAsync($"/meetings/{committee.Meeting}/statement");
        await member.Picture("statement-list");
        await Link(member, "Voted Yes in vote 1").ClickAsync();
        await member.Page.GetByLabel("What is true").SelectOptionAsync(nameof(MemberSays.VotedNo));
        Assert.Empty(await member.SeriousBarriers());
        await member.Picture("statement-dispute");
        await Press(member, "Ask for a correction");
        await Assertions.Expect(Link(member, "You disputed this. No answer yet.")).ToBeVisibleAsync();

        await clerk.SignIn(Clerk, $"/meetings/{committee.Meeting}/correct");
        await Assertions.Expect(clerk.Page.Locator(".changed-result")).ToContainTextAsync("voted down “Keep the rates”");
        Assert.Empty(await clerk.SeriousBarriers());
        await clerk.Picture("statement-answer");
        await Press(clerk, "Confirm the correction");
        await Link(clerk, "open the minutes").ClickAsync();
        await Assertions.Expect(Part(clerk, "Minutes")).ToContainTextAsync("Failed 2–3");
        await member.Leave();
        await clerk.Leave();
    }

    private static ILocator Link(Visitor visitor, string name) => visitor.Page.GetByRole(AriaRole.Link, new() { Name = name });
}
