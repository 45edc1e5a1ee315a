using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.Playwright;

namespace CalCities.Collab;

// Rows come as shared HTML, beside Blazor's renderings.
public sealed partial class ThreadPageTests
{
    [Fact]
    public async Task Another_s_agreement_leaves_the_focus_and_the_selection_and_a_form_opens_in_its_row_s_place()
    {
        var thread = await LongThread(3);
        await using var chair = await chromium.VisitThread(hub.Address, "eq-chair", thread);
        await using var other = await Client("eq-member-04");
        var (row, more) = (chair.Page.Locator("#post-n2"), chair.Page.GetByRole(AriaRole.Button, new() { Name = "More for post 2" }));
        await more.FocusAsync();
        await row.Locator(".words p").EvaluateAsync("words => getSelection().setBaseAndExtent(words.firstChild, 0, words.firstChild, 3)");

        await Send(other, thread, "agree", new ThreadCommand.Agree(new("n2")));

        await Assertions.Expect(row).ToContainTextAsync("Agree 1");
        await Assertions.Expect(more).ToBeFocusedAsync();
        Assert.Equal("Has", await chair.Page.EvaluateAsync<string>("getSelection().toString()"));

        await more.ClickAsync();
        await row.GetByRole(AriaRole.Button, new() { Name = "Hide", Exact = true }).ClickAsync();
        await row.GetByLabel("Why are you hiding it?").FillAsync("Off topic");
        await Post(other, thread, "n4", "A later post.");
        await Assertions.Expect(chair.Posts().Locator("> li .when")).ToContainTextAsync(["#1", "#2", "#3", "#4"]);
        await Assertions.Expect(row.GetByLabel("Why are you hiding it?")).ToBeFocusedAsync();
        await row.GetByRole(AriaRole.Button, new() { Name = "Hide this post" }).ClickAsync();
        await Assertions.Expect(row.Locator(".removed")).ToContainTextAsync("Off topic");
        await Assertions.Expect(more).ToBeFocusedAsync();
        await Assertions.Expect(chair.Posts().Locator("> li")).ToHaveCountAsync(4);
        await chair.Leave();
    }

    [Fact]
    public async Task A_row_that_was_lost_with_the_connection_comes_when_that_is_back()
    {
        var thread = await LongThread(3);
        await using var reader = await chromium.VisitThread(hub.Address, "eq-member-05", thread);
        await using var chair = await Client("eq-chair");
        reader.Forgive("console:");   // Blazor tells the console that its line was cut
        await reader.Page.AddInitScriptAsync(
            """
            let patch;
            const lose = new Proxy({}, {
              has: () => true,
              get: (_, feed) => rows => window.loses ? window.lost = true : patch[feed](rows),
            });
            Object.defineProperty(window, 'patchRows', { get: () => lose, set: own => { patch = own; } });
            """);
        await reader.Page.ReloadAsync();
        await Assertions.Expect(reader.WritingBox()).ToBeEnabledAsync();
        await reader.Page.EvaluateAsync("window.loses = true");

        await Send(chair, thread, "hide", new ThreadCommand.Hide(new("n2"), "Off topic"));
        await reader.Page.WaitForFunctionAsync("() => window.lost");
        await reader.Page.EvaluateAsync("window.loses = false");
        await reader.DropConnection();

        await Assertions.Expect(reader.Posts()).ToContainTextAsync("Off topic");
        await Assertions.Expect(reader.Posts()).Not.ToContainTextAsync("Has anyone heard");
        await reader.Leave();
    }

    [Fact]
    public async Task In_a_crowd_the_counts_follow_a_post_and_a_hidden_post_leaves_the_overview()
    {
        var thread = await LongThread(8);
        await using var reader = await chromium.VisitThread(hub.Address, "eq-member-05", thread);
        await using var chair = await Client("eq-chair");
        await hub.Grains.GetGrain<IThreadGrain>(thread.Value)
            .Signal([.. Enumerable.Range(0, Discussion.CrowdSize).Select(i => new PresenceSignal(new($"here-{i}"), PresenceSignal.Here))]);
        await reader.Page.WaitForFunctionAsync($"() => Number(document.querySelector('.room').dataset.here) > {Discussion.CrowdSize}");

        await Post(chair, thread, "n9", "Said to a full hall.");

        await Assertions.Expect(reader.Posts()).ToContainTextAsync("Said to a full hall.");
        Assert.Matches("^New post by .+, ", await reader.Page.Locator(".room > [role=status]").TextContentAsync());
        await Assertions.Expect(reader.Page.Locator(".room")).ToHaveAttributeAsync("data-count", "9");
        await Assertions.Expect(reader.Page.Locator(".about [data-post=n2]")).ToHaveCountAsync(1);
        await Send(chair, thread, "hide", new ThreadCommand.Hide(new("n2"), "Off topic"));
        await Assertions.Expect(reader.Page.Locator(".about [data-post=n2]")).ToHaveCountAsync(0);
        await reader.Leave();
    }

    private async Task<HubClient> Client(string persona) =>
        await (await HubSession.SignIn(hub.Address, persona)).Connect(TestContext.Current.CancellationToken);
}
