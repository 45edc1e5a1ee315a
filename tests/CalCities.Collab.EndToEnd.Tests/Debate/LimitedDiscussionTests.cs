using CalCities.Collab.Api;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.Playwright;

namespace CalCities.Collab;

[Collection(nameof(SecondLane))]
public sealed class LimitedDiscussionTests(SmallDemo hub, Chromium chromium)
{
    [Fact]
    public async Task A_discussion_that_is_limited_while_its_script_loads_tells_an_outsider_so_and_works_once_it_is_opened_again()
    {
        var thread = new ThreadId(Guid.NewGuid().ToString("N"));
        await using var chair = await (await HubSession.SignIn(hub.Address, "eq-chair")).Connect(CancellationToken.None);
        await Send("open", new ThreadCommand.Open(new("eq"), null, "Open for a moment", Readers.AllMembers));
        await using var outsider = await chromium.Visit(hub.Address);
        var (page, limited) = (outsider.Page, new TaskCompletionSource());
        await page.RouteAsync("**/posts.*js", async script =>
        {
            await limited.Task;
            await script.ContinueAsync();
        });
        await outsider.SignIn("ps-member-05", "/more");
        await page.GotoAsync($"/threads/{thread}", new() { WaitUntil = WaitUntilState.Commit });
        await Assertions.Expect(page.Locator("main[data-live] ol.posts")).ToBeAttachedAsync();

        await Send("limit", new ThreadCommand.SetReaders(Readers.GroupOnly));
        var told = page.GetByRole(AriaRole.Heading, new() { Name = "Discussion not found" });
        await Assertions.Expect(told).ToBeVisibleAsync();
        limited.SetResult();
        await page.EvaluateAsync("async () => { await import('./posts.js'); }");
        await Assertions.Expect(told).ToBeVisibleAsync();

        await Send("open-again", new ThreadCommand.SetReaders(Readers.AllMembers));
        await outsider.SendsPresses();
        await outsider.Leave();

        async Task Send(string id, ThreadCommand command) =>
            Assert.Equal(ExecuteAnswer.Recorded, (await chair.Execute(thread.Stream, id, command, CancellationToken.None)).Outcome);
    }
}
