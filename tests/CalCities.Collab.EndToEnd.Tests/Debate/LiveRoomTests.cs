using CalCities.Collab.Demo;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>Two officials of one committee, each at a browser of their own.</summary>
[Collection(nameof(FirstLane))]
public sealed class LiveRoomTests(SmallDemo hub, Chromium chromium)
{
    private const string One = "eq-member-01";
    private const string Other = "eq-member-02";
    private const int Posts = 5;

    [Fact, Everyday]
    public Task What_one_posts_stands_in_the_others_page_and_leaves_a_half_written_draft_alone() =>
        Debate(hub.Address, hub.Address);

    [Fact]
    public async Task The_same_holds_when_each_is_on_a_host_of_their_own_on_one_PostgreSQL()
    {
        await using var database = await HubDatabase.ForDemonstration("PostgreSQL");
        await using var first = await WholeHost.StartDemo(database);
        await using var second = await WholeHost.StartDemo(database);

        await Debate(first.Address, second.Address);
    }

    private async Task Debate(Uri hostOfOne, Uri hostOfOther)
    {
        var thread = await SmallDemo.OpenThread(hostOfOne, "Costs of the new organics rule");
        await using var one = await chromium.VisitThread(hostOfOne, One, thread);
        await using var other = await chromium.VisitThread(hostOfOther, Other, thread);
        await Assertions.Expect(one.Page.GetByText("2 here now")).ToBeVisibleAsync();

        const string draft = "We would support it if";
        // The note goes soon after the last key, so it is looked for meanwhile.
        await Task.WhenAll(
            Assertions.Expect(one.Page.GetByText(Personas.Find(Other)!.DisplayName + " is writing")).ToBeVisibleAsync(),
            other.WritingBox().PressSequentiallyAsync(draft, new() { Delay = 120 }));   // as fast as people type: told more than once

        for (var number = 1; number <= Posts; number++)
        {
            await one.WritingBox().FillAsync($"Our haulers ask for **{number} more** years.");
            await one.PostButton().ClickAsync();
            await Assertions.Expect(other.Posts().GetByRole(AriaRole.Listitem)).ToHaveCountAsync(number);
            await Assertions.Expect(other.Posts()).ToContainTextAsync($"Our haulers ask for {number} more years.");
            Assert.Equal(draft, await other.WritingBox().InputValueAsync());
            await Assertions.Expect(other.WritingBox()).ToBeFocusedAsync();
            await Assertions.Expect(one.WritingBox()).ToHaveValueAsync("");
        }

        await other.WritingBox().PressSequentiallyAsync(" the state pays.");
        await other.PostButton().ClickAsync();
        await Assertions.Expect(one.Posts()).ToContainTextAsync(draft + " the state pays.");
        await Assertions.Expect(one.Posts().GetByRole(AriaRole.Listitem)).ToHaveCountAsync(Posts + 1);
        await one.Leave();
        await other.Leave();
    }
}
