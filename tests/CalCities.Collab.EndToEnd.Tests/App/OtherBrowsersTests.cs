using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;

namespace CalCities.Collab;

[Long]
public sealed class OtherBrowsersTests(Chromium chromium)
{
    [Theory]
    [InlineData("WebKit")]
    [InlineData("Firefox")]
    public async Task A_member_signs_in_posts_votes_and_follows_a_hearing(string name)
    {
        await using var browser = await OtherBrowser.Start(name);
        await using var database = await HubDatabase.ForDemonstration();
        await using var host = await WholeHost.StartDemo(database);

        await browser.Go(new(host.Address, "/signin?q=eq-member-01"));
        await browser.Press("button[value='eq-member-01']");
        await browser.Sees("h1", "Today");

        await browser.Go(new(host.Address, $"/threads/{await SmallDemo.OpenThread(host.Address, "Bins")}"));
        await browser.Press(".composer textarea:enabled");
        await browser.Press("[data-format='bold']");
        await browser.Type("green bins");
        await browser.Press("[data-part='post']");
        await browser.Sees(".posts strong", "green bins");

        await using var committee = await SmallCommittee.Found(host.Address);
        await committee.Meet(SmallCommittee.Moment.RollCall);
        await browser.Sees(".live-strip a");
        // Not by that link, which scrolls to the ballot: a press here aims once, at a place on the screen.
        await browser.Go(new(host.Address, $"/meetings/{committee.Meeting}"));
        await browser.Press(".ballots button");
        await browser.Sees(".ballots button[aria-pressed='true']", "Yes");
        await Polling.Until("the ballot is in the log",
            async () => (await committee.News()).Exists(happened => happened is MeetingEvent.Voted { Choice: Choice.Yes }));

        await using var desk = await chromium.Visit(host.Address);
        await desk.SignIn("staff", "/hearings");
        var hearing = await desk.Page.Locator(".urgent h2 a").Last.GetAttributeAsync("href");
        await browser.Go(new(host.Address, hearing));
        await browser.Sees("body[data-listening]");
        await desk.Page.GotoAsync($"{hearing}/report");
        await OnPage.Press(desk, "Report on AB 306");
        await OnPage.Press(desk, "Item is up");
        await browser.Sees("#said", "AB 306: Item is up");
        await desk.Leave();
    }
}
