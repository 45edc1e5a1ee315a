using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>On a hub of its own, since other tests leave meetings under way.</summary>
public sealed class HiddenTabTests(SmallDemo hub, Chromium chromium) : IClassFixture<SmallDemo>
{
    /// <summary>A browser without a screen hides no tab. "wait" moves the page's date and runs its half-minute timers.</summary>
    private const string Controls = """
        const timers = [], { setInterval: repeat } = window, { now } = Date;
        let isHidden = false, ahead = 0;
        Object.defineProperty(document, 'hidden', { get: () => isHidden });
        Date.now = () => now() + ahead;
        window.setInterval = (act, delay) => delay === 30000 ? -timers.push(act) : repeat(act, delay);
        window.hide = hidden => { isHidden = hidden; document.dispatchEvent(new Event('visibilitychange')); };
        window.wait = minutes => { ahead += minutes * 60000; timers.forEach(act => act()); };
        """;

    private const string CountsPausesAndResumes = """
        () => {
          const { pauseCircuit, resumeCircuit } = Blazor;
          Object.assign(window, { states: [], pauses: 0, resumes: 0 });
          Blazor.pauseCircuit = () => pauseCircuit().finally(() => window.pauses++);
          Blazor.resumeCircuit = () => { window.resumes++; return resumeCircuit(); };
          document.getElementById('components-reconnect-modal')
            .addEventListener('components-reconnect-state-changed', ({ detail }) => window.states.push(detail.state));
        }
        """;

    [Fact]
    public async Task A_hidden_tab_pauses_and_comes_back_with_its_draft_and_place_or_for_a_vote()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "A hidden tab");
        await using var chair = await (await HubSession.SignIn(hub.Address, SmallCommittee.Chair)).Connect();
        foreach (var number in Enumerable.Range(1, 20))
            await Post(number);
        await using var member = await chromium.Visit(hub.Address);
        var (page, tenth) = (member.Page, member.Page.Locator("#post-p10"));
        await page.AddInitScriptAsync(Controls);
        await member.SignIn(SmallCommittee.Members[0].Value, $"/threads/{thread}");
        await member.SendsPresses();
        await member.WritingBox().FillAsync("Half a thought");
        await tenth.EvaluateAsync("post => { post.scrollIntoView({ behavior: 'instant' }); window.isSamePage = true; }");
        var top = (await tenth.BoundingBoxAsync())!.Y;

        await Pause(page);
        await Post(21);
        await page.EvaluateAsync("hide(false)");

        await Expect(member.Posts()).ToContainTextAsync("Point 21");
        await member.SendsPresses();
        await Polling.Until("the place is back", async () => Math.Abs((await tenth.BoundingBoxAsync())!.Y - top) < 2);
        await Expect(member.WritingBox()).ToHaveValueAsync("Half a thought");
        await Expect(member.WritingBox()).ToBeFocusedAsync();
        await page.Keyboard.PressAsync("Control+Enter");
        await Expect(member.Posts()).ToContainTextAsync("Half a thought");
        await Expect(member.WritingBox()).ToHaveValueAsync("");

        await ComesBackForAVote(page);
        Assert.True(await page.EvaluateAsync<bool>("!!window.isSamePage"));
        await member.Leave();

        Task Post(int number) => chair.Execute(
            thread.Stream, $"p{number}", new ThreadCommand.Post(new($"p{number}"), null, null, Stance.None, $"Point {number}", []));
    }

    [Fact]
    public async Task A_paused_tab_never_shows_a_post_that_was_withheld_since_even_without_a_connection()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "A withheld memo");
        await using var chair = await (await HubSession.SignIn(hub.Address, SmallCommittee.Chair)).Connect();
        await chair.Execute(thread.Stream, "memo", new ThreadCommand.Post(new("memo"), null, null, Stance.None, "Counsel advises", []));
        await using var member = await chromium.Visit(hub.Address);
        var (page, words) = (member.Page, member.Page.GetByText("Counsel advises").Filter(new() { Visible = true }));
        await page.AddInitScriptAsync(Controls);
        await member.SignIn("eq-member-10", $"/threads/{thread}");
        await member.SendsPresses();
        await member.WritingBox().FillAsync("Half a thought");
        await Expect(words).ToHaveCountAsync(1);
        await Pause(page);
        await chair.Execute(thread.Stream, "ask", new ThreadCommand.RequestWithholding(new("memo"), TextAction.Withhold, [], "Privileged"));

        await page.RouteAsync("**/me/tab-status", route => route.AbortAsync());
        await page.EvaluateAsync("hide(false)");
        await Expect(words).ToHaveCountAsync(0);
        await Expect(member.WritingBox()).ToHaveValueAsync("Half a thought");
        await member.Picture("paused-without-a-connection");

        await page.UnrouteAsync("**/me/tab-status");
        await page.EvaluateAsync("dispatchEvent(new Event('online'))");
        await Expect(page.Locator("#post-memo .removed")).ToBeVisibleAsync();
        await Expect(words).ToHaveCountAsync(0);
    }

    [Theory]
    [InlineData("/groups", 4, null)]
    [InlineData("/meetings/eq-next", 5, null)]
    [InlineData("/groups/eq?do=announce", 5, "#live #announce-title")]
    public async Task A_tab_stays_connected_for_five_minutes_and_on_a_meeting_or_a_form_with_text(string path, int minutes, string? field)
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.Page.AddInitScriptAsync(Controls);
        await staff.SignIn(SmallCommittee.Staff, path);
        await Expect(staff.Page.Locator("main[data-live]")).ToBeVisibleAsync();
        if (field is not null)
            await staff.Page.Locator(field).FillAsync("Unsent");

        await staff.Page.EvaluateAsync("minutes => { hide(true); wait(minutes); }", minutes);

        await Polling.Throughout(TimeSpan.FromSeconds(1), async () => Assert.False(await PausedNote(staff.Page).IsVisibleAsync()));
        await staff.Leave();
    }

    [Fact]
    public async Task A_paused_tab_keeps_text_typed_before_it_resumes_and_leaves_its_page_when_signed_out()
    {
        await using var staff = await chromium.Visit(hub.Address);
        var (page, title) = (staff.Page, staff.Page.Locator("#live #announce-title"));
        await page.AddInitScriptAsync(Controls);
        await staff.SignIn(SmallCommittee.Staff, "/groups/eq?do=announce");
        await Expect(title).ToBeVisibleAsync();
        await Pause(page);

        await title.FillAsync("Typed early");
        await title.EvaluateAsync("field => { field.dataset.old = ''; hide(false); }");
        await Expect(page.Locator("#live #announce-title:not([data-old])")).ToHaveValueAsync("Typed early");

        await page.GotoAsync("/threads");
        await Expect(page.Locator("main[data-live]")).ToBeVisibleAsync();
        await Pause(page);
        await page.Context.ClearCookiesAsync();
        await page.EvaluateAsync("wait(1)");
        await page.ArrivesAt("/signin");
        await staff.Leave();
    }

    [Fact]
    public async Task A_tab_still_posts_after_a_pause_of_two_hours_and_after_being_hidden_once_it_had_reconnected()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "A long pause");
        await using var member = await chromium.Visit(hub.Address);
        var page = member.Page;
        await page.AddInitScriptAsync(Controls);
        await member.SignIn("eq-member-09", $"/threads/{thread}");
        await member.SendsPresses();
        await member.WritingBox().FillAsync("After two hours");

        await Pause(page);
        await page.RunAndWaitForResponseAsync(
            () => page.EvaluateAsync("wait(120); hide(false)"), response => response.Request.IsNavigationRequest);
        await Expect(member.WritingBox()).ToHaveValueAsync("After two hours");
        await Post("After two hours");

        await page.EvaluateAsync(CountsPausesAndResumes);
        await member.DropConnection();
        await page.WaitForFunctionAsync("() => window.states.includes('hide')");
        await page.EvaluateAsync("hide(true); wait(5)");
        await page.WaitForFunctionAsync("() => window.pauses > 0");
        await page.EvaluateAsync("hide(false)");
        await member.WritingBox().FillAsync("After a reconnect");
        await Post("After a reconnect");

        // Whether Blazor pauses here depends on its version. The tab resumes only if it did.
        Assert.True(await page.EvaluateAsync<bool>("window.resumes === window.states.filter(state => state === 'paused').length"));
        await member.Leave();

        async Task Post(string words)
        {
            await member.SendsPresses();
            await member.PostButton().ClickAsync();
            await Expect(member.Posts()).ToContainTextAsync(words);
        }
    }

    private static ILocator PausedNote(IPage page) => page.GetByText("This page was paused");

    private static async Task Pause(IPage page)
    {
        await page.EvaluateAsync("hide(true); wait(5)");
        await Expect(PausedNote(page)).ToBeVisibleAsync();
    }

    private async Task ComesBackForAVote(IPage page)
    {
        await Pause(page);
        await using var committee = await SmallCommittee.Found(hub.Address);
        await committee.Meet(SmallCommittee.Moment.RollCall);
        await Polling.Until("the tab calls to vote", () => page.EvaluateAsync<bool>("wait(1); document.title.startsWith('● Vote now')"));
    }
}
