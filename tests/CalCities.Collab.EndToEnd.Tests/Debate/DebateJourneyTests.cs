using CalCities.Collab.Demo;
using CalCities.Collab.Groups;
using CalCities.Collab.Referrals;
using Microsoft.Playwright;
using static CalCities.Collab.MeetingSteps;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>Five people take a bill from a caucus's view, through the committee's debate and vote, to the Board and back.</summary>
[Collection(nameof(SecondLane))]
public sealed class DebateJourneyTests(SmallDemo hub, Chromium chromium)
{
    private const string Bill = "202520260SB569", Thread = "/threads/sb569-caltrans";
    private const string Typed = "a city may leave the agreement within 90 days";
    private const string Motion = "Support if amended: a city may leave the agreement within 30 days";

    private static readonly GroupId Committee = new("cs"), Caucus = new("lgbtq");

    [Fact]
    public async Task A_caucus_hears_what_came_of_its_view_and_nobody_types_the_motion_twice()
    {
        await TwoMakeAQuorum(hub.Address, Committee);
        await TwoMakeAQuorum(hub.Address, GroupId.Board);
        await AsStaff(hub.Address, new ReferralId(Bill).Stream, new ReferralCommand.Refer(Committee));

        // The caucus's view reaches the debate, and the chair answers it.
        await using var chair = await Enter("cs-chair", Thread);
        await using var officer =
            await Enter(Personas.All.First(one => one.Seats.Contains(new Seat(Caucus, Role.Chair))).Slug, $"/bills/{Bill}#our-groups");
        await Open(officer, "Send the view of the");
        await Part(officer, "What our groups say").GetByRole(AriaRole.Radio, new() { Name = "If amended" }).First.CheckAsync();
        await Part(officer, "What our groups say").GetByLabel("Reasons").First.FillAsync("Outreach must come first.");
        await Button(officer, "Send the view").First.ClickAsync();
        await Unfold(chair, "What our groups say");
        await Part(chair, "What our groups say").Locator("summary", new() { HasText = "LGBTQ" }).First.ClickAsync();
        await Expect(Part(chair, "What our groups say")).ToContainTextAsync("Outreach must come first.");
        await chair.Page.Locator("summary", new() { HasText = "Answer this view" }).ClickAsync();
        await chair.Page.GetByLabel("Your answer").FillAsync("We will raise it with the author.");
        await Press(chair, "Send the answer");

        // A member's post becomes wording, which the chair improves.
        await using var member = await Enter("cs-member-01", $"{Thread}?tab=posts", new(Width: 390, Height: 844));
        await member.WritingBox().FillAsync(Typed);
        await Press(member, "If amended");
        await Press(member, "Skip");
        await member.PostButton().ClickAsync();
        await Expect(Part(chair, "Where we stand")).ToContainTextAsync("3 If amended");
        var post = member.Posts().GetByRole(AriaRole.Article).Filter(new() { HasText = Typed });
        await post.GetByRole(AriaRole.Button, new() { Name = "More" }).ClickAsync();
        await post.GetByRole(AriaRole.Button, new() { Name = "Propose a motion" }).ClickAsync();
        await Press(member, "Propose this motion");
        await Unfold(chair, "Proposed motions");
        await Press(chair, "Suggest a change");
        await chair.Page.GetByLabel("Conditions").FillAsync(Typed.Replace("90", "30", StringComparison.Ordinal));
        await Press(chair, "Send the suggestion");
        await Expect(Motions(member).Locator("ins")).ToContainTextAsync("30");
        await Motions(member).GetByRole(AriaRole.Button, new() { Name = "Accept" }).ClickAsync();
        await Expect(Motions(chair)).ToContainTextAsync("version 2", new() { IgnoreCase = true });
        await Press(chair, "Yes 0");

        // It goes on the agenda with its brief, and is moved with one press.
        await Press(chair, "Send to the agenda");
        await Press(chair, "Approve and send");
        await Expect(Motions(member)).ToContainTextAsync("so it waits for");
        Assert.Empty(await chair.SeriousBarriers());
        Assert.Empty(await member.SeriousBarriers());
        await chair.Page.Locator("main").GetByRole(AriaRole.Link, new() { Name = "Community Services", Exact = true }).First.ClickAsync();
        await OpenTab(chair, "Meetings");
        await Schedule(chair, "Outreach meeting");
        await Expect(Part(chair, "Agenda")).ToContainTextAsync("Outreach must come first.");
        await Press(chair, "Post the agenda");
        await Motions(member).GetByRole(AriaRole.Link, new() { Name = "On the agenda of" }).ClickAsync();
        await Decide(chair, member, await PlaceOf(chair, "SB 569"));
        await member.Page.GotoAsync(Thread);
        await Expect(member.Posts().Locator(".happened")).ToContainTextAsync(["was accepted", "recommended"]);
        await member.Loaded();
        await member.Page.Locator(".state a", new() { HasText = "Community Services recommended" }).ClickAsync();
        await Expect(Part(member, "What happened")).ToContainTextAsync($"Community Services recommended “{Motion}”");

        // The Board has the view beside the recommendation, and its decision comes back by itself.
        await using var president = await Enter("board-president", "/groups/board?tab=meetings");
        await using var director = await Enter("board-member-01", "/");
        await Schedule(president, "Board on outreach");
        var place = await PlaceOf(president, "SB 569");
        await Press(president, "Post the agenda");
        await Notified(director, "The agenda for “Board on outreach” is posted");
        await Expect(Part(director, "What our groups say")).ToContainTextAsync("LGBTQ");
        await Decide(president, director, place);
        await Expect(Part(member, "What happened")).ToContainTextAsync($"took the position “{Motion}”");
        await Notified(officer, "Compare that with the view of the");
        await Expect(Part(officer, "Views on bills")).ToContainTextAsync("We will raise it with the author.");
        await Expect(Part(officer, "Views on bills")).ToContainTextAsync("Board");
        Assert.Empty(await officer.SeriousBarriers());
        foreach (var visitor in new[] { officer, chair, member, president, director })
            await visitor.Leave();
    }

    /// <summary>Its name ends in their number.</summary>
    private static ILocator Motions(Visitor visitor) => visitor.Page.GetByRole(AriaRole.Region, new() { Name = "Proposed motions" });

    private async Task<Visitor> Enter(string persona, string at, VisitorSettings? settings = null)
    {
        var visitor = await chromium.Visit(hub.Address, settings);
        await visitor.SignIn(persona, at);
        return visitor;
    }
}
