using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>One posts, and the other's bell counts it wherever they are.</summary>
[Collection(nameof(SecondLane))]
public sealed class InboxTests(SmallDemo hub, Chromium chromium)
{
    [Fact]
    public async Task A_post_in_a_thread_that_one_follows_rings_their_bell_and_one_press_leads_to_it()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "A thread to follow");
        await using var follower = await chromium.VisitThread(hub.Address, "eq-member-21", thread);
        await using var writer = await chromium.VisitThread(hub.Address, "eq-member-22", thread);
        await writer.WritingBox().FillAsync("What do haulers need?");
        await writer.Page.GetByRole(AriaRole.Button, new() { Name = "Post", Exact = true }).ClickAsync();
        await Assertions.Expect(writer.WritingBox()).ToHaveValueAsync("");
        await follower.Page.GetByRole(AriaRole.Button, new() { Name = "Follow A thread to follow" }).ClickAsync();
        await Assertions.Expect(follower.Page.GetByRole(AriaRole.Button, new() { Name = "Following A thread to follow" })).ToBeVisibleAsync();
        // What was there before is read.
        await hub.CaughtUp();
        await follower.Page.GetByRole(AriaRole.Link, new() { Name = "Inbox" }).ClickAsync();
        await OnPage.InInbox(follower, follower.Page.Locator($"[aria-label=Notifications] a[href^='/threads/{thread}#']"));
        await NoRowMovesWhenTheFirstIsDismissed(follower);
        await Assertions.Expect(follower.Page.Locator(".places a[href='/threads'] .count")).ToContainTextAsync("unread");
        await follower.Page.GetByRole(AriaRole.Button, new() { Name = "Mark all read" }).ClickAsync();
        await Assertions.Expect(follower.Page.GetByRole(AriaRole.Heading, new() { Name = "All read" })).ToBeVisibleAsync();
        await Assertions.Expect(follower.Page.Locator(".places a[href='/threads'] .count")).ToBeEmptyAsync();
        await follower.Page.GotoAsync("/bills");
        await Assertions.Expect(follower.Page.Locator("a.bell")).ToHaveAccessibleNameAsync("Inbox");

        await writer.WritingBox().FillAsync("Haulers need a rule.");
        await writer.Page.GetByRole(AriaRole.Button, new() { Name = "Post", Exact = true }).ClickAsync();

        await Assertions.Expect(follower.Page.Locator("a.bell")).ToHaveAccessibleNameAsync("Inbox, 1 new");
        await Assertions.Expect(writer.WritingBox()).ToHaveValueAsync("");

        await follower.Page.Locator("a.bell").ClickAsync();
        await Assertions.Expect(follower.Page.GetByRole(AriaRole.Heading, new() { Name = "1 unread" })).ToBeVisibleAsync();
        await follower.Loaded();
        await writer.WritingBox().FillAsync("By January.");
        await writer.Page.GetByRole(AriaRole.Button, new() { Name = "Post", Exact = true }).ClickAsync();

        await OnPage.Press(follower, "Show 1 new");
        Assert.Empty(await follower.SeriousBarriers());
        await follower.Page.GetByRole(AriaRole.Link, new() { Name = "2 new posts in “A thread to follow”" }).ClickAsync();
        await Assertions.Expect(follower.Page).ToHaveURLAsync(new System.Text.RegularExpressions.Regex($"/threads/{thread}#post-"));
        await Assertions.Expect(follower.Page.Locator("a.bell")).ToHaveAccessibleNameAsync("Inbox");

        await follower.Leave();
        await writer.Leave();
    }

    [Fact]
    public async Task Email_settings_open_with_three_choices_and_the_rest_unfolds()
    {
        await using var member = await chromium.Visit(hub.Address);
        await member.SignIn("eq-member-21", "/me/notices");
        await Assertions.Expect(member.Page.GetByRole(AriaRole.Main).GetByRole(AriaRole.Radio)).ToHaveCountAsync(3);
        await Assertions.Expect(member.Page.GetByLabel("What matters")).ToBeCheckedAsync();

        await member.Page.GetByText("More settings").ClickAsync();

        await Assertions.Expect(member.Page.GetByLabel("Your assistant’s email address")).ToBeVisibleAsync();
        Assert.Empty(await member.SeriousBarriers());
        await member.Leave();
    }

    private static async Task NoRowMovesWhenTheFirstIsDismissed(Visitor member)
    {
        await member.See(new(390, 844));
        var rows = member.Page.Locator(".queue li");
        var before = await Tops();

        await rows.First.GetByRole(AriaRole.Button).ClickAsync();

        await Assertions.Expect(rows.First.GetByRole(AriaRole.Button, new() { Name = "Undo" })).ToBeFocusedAsync();
        Assert.Equal(before, await Tops());
        await member.See(new(1400));

        Task<int[]> Tops() => rows.EvaluateAllAsync<int[]>("rows => rows.slice(0, 8).map(row => row.offsetTop)");
    }
}
