using System.Text.RegularExpressions;
using CalCities.Collab.Demo;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static CalCities.Collab.SmallCommittee;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>A remote member takes part by typing, and nobody leaves the meeting's page.</summary>
[Collection(nameof(SecondLane))]
public sealed class RoomDebateTests(SmallDemo hub, Chromium chromium)
{
    private const string Question = "My audio is down. Does this reach existing wells?", Unsent = "Thank you, then we";

    private static readonly MemberId Remote = SmallCommittee.Members[0];

    [Fact]
    public async Task The_chair_reads_her_question_gives_her_the_floor_sees_her_stance_and_calls_a_vote_that_keeps_her_draft()
    {
        await using var committee = await Found(hub.Address);
        await using var chair = await chromium.Visit(hub.Address, new(1180, 820));
        await using var phone = await chromium.Visit(hub.Address, new(390, 844));
        await chair.SignIn(Chair, "/meetings/none");
        await phone.SignIn(Remote.Value, "/meetings/none");
        await committee.Meet(Moment.Seconded, chair, phone);
        await committee.Do(new MeetingCommand.CheckIn(Remote, Remote, IsRemote: true), Remote.Value);
        var (name, discussion) = (Personas.Find(Remote.Value)!.DisplayName, Part(chair, "Discussion"));

        await Press(phone, "I can’t be heard");
        await Expect(discussion).ToContainTextAsync($"Can’t be heard: {name}.");
        await phone.WritingBox().FillAsync(Question);
        await phone.PostButton().ClickAsync();
        await Expect(chair.Posts()).ToContainTextAsync(Question);
        await Press(chair, $"Recognize {name}");
        await Expect(Part(phone, "Speakers")).ToContainTextAsync("You have the floor");
        await Expect(phone.Page.Locator(".your-turn")).ToBeInViewportAsync(new() { Ratio = 1 });
        await Expect(phone.Page).ToHaveTitleAsync(new Regex("^● You have the floor"));
        await chair.WritingBox().FillAsync("No, only new wells.");
        await chair.PostButton().ClickAsync();
        await Expect(phone.Posts()).ToContainTextAsync("No, only new wells.");
        await phone.Page.GetByRole(AriaRole.Group, new() { Name = "Your stance" }).GetByText("Support").ClickAsync();
        await Expect(Part(chair, "Speakers").Locator(".standing")).ToContainTextAsync("1 Support");
        Assert.Empty(await chair.SeriousBarriers());

        await Expect(discussion).ToContainTextAsync("All posts");
        await phone.WritingBox().FillAsync(Unsent);
        await committee.Do(new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        await phone.Page.Locator(".ballots").WaitForAsync();
        await phone.Page.EvaluateAsync("scrollTo(0, 9999)");
        await Expect(phone.Page.Locator(".to-ballot")).ToBeVisibleAsync();
        // Playwright would scroll to the link, although its header stays in sight.
        var toBallot = (await phone.Page.GetByRole(AriaRole.Link, new() { Name = "Vote now" }).BoundingBoxAsync())!;
        await phone.Page.Mouse.ClickAsync(toBallot.X + toBallot.Width / 2, toBallot.Y + toBallot.Height / 2);
        await Expect(phone.Page.Locator(".ballots")).ToBeInViewportAsync(new() { Ratio = 1 });
        await Press(phone, "Yes");
        await Expect(Part(phone, "Vote").Locator(".key")).ToContainTextAsync("1 Yes");
        await Expect(phone.WritingBox()).ToHaveValueAsync(Unsent);
        Assert.Empty(await phone.SeriousBarriers());
        foreach (var voter in SmallCommittee.Members[1..].Append(new(Chair)))
            await committee.Do(new MeetingCommand.Cast(1, voter, voter.Value == Chair ? Choice.No : Choice.Yes, Wording: 1), Clerk);
        await committee.Do(new MeetingCommand.CloseVote(1));
        foreach (var visitor in new[] { chair, phone })
            await Expect(Part(visitor, "Vote").Locator(".outcome, .standing")).ToContainTextAsync(["Adopted", "4 yes, 1 no"]);

        await Expect(phone.Posts().Locator(".meeting-event")).ToContainTextAsync(["The vote opened", "Adopted"]);
        var thread = await chair.Page.Locator(".in-meeting").GetAttributeAsync("data-stream");
        await chair.Page.GotoAsync($"/meetings/{committee.Meeting}/screen");
        await Expect(chair.Page.Locator("#wall").Locator(".outcome, .figure")).ToHaveTextAsync(["Adopted", "4–1"]);
        await Expect(chair.Page.Locator("body")).Not.ToContainTextAsync("wells?");
        await chair.Page.GotoAsync($"/threads/{thread!.Split('/')[1]}");
        await Expect(chair.Posts().GetByText("during the meeting")).ToHaveCountAsync(2);

        await committee.Do(new MeetingCommand.CallItem(1));
        await Expect(Part(phone, "Discussion")).ToContainTextAsync("This box is still for item 3.");
        await Expect(phone.WritingBox()).ToHaveValueAsync(Unsent);
        await Press(phone, "Save my text for later");
        await Expect(phone.WritingBox()).ToHaveValueAsync("");
        await phone.Page.GetByRole(AriaRole.Button, new() { Name = "Finish it" }).ClickAsync();
        await Expect(phone.WritingBox()).ToHaveValueAsync(Unsent);
        await Task.WhenAll(chair.Leave(), phone.Leave());
    }
}
