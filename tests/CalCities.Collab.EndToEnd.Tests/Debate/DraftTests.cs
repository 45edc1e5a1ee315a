using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>What one has begun to write is never lost.</summary>
[Collection(nameof(SecondLane))]
public sealed class DraftTests(SmallDemo hub, Chromium chromium)
{
    private const string Draft = "Our council has not voted yet; I expect “watch” — ¿quién más?";

    [Fact]
    public async Task A_draft_survives_a_dropped_connection_and_what_is_written_meanwhile()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "A line that drops");
        await using var visitor = await chromium.VisitThread(hub.Address, "eq-member-03", thread);
        visitor.Forgive("console:");   // Blazor tells the console that its line was cut

        await visitor.WritingBox().FillAsync("Our council");
        await visitor.DropConnection();
        await visitor.WritingBox().FillAsync(Draft);
        await Post(visitor);

        await visitor.Leave();
    }

    [Fact]
    public async Task A_draft_survives_a_reload_and_is_there_in_another_browser()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "A page loaded again");
        await using var visitor = await chromium.VisitThread(hub.Address, "eq-member-04", thread);

        await visitor.WritingBox().FillAsync(Draft);
        await visitor.Page.ReloadAsync();
        await Assertions.Expect(visitor.WritingBox()).ToHaveValueAsync(Draft);

        await using var elsewhere = await chromium.Visit(hub.Address);
        await elsewhere.SignIn("eq-member-04");
        await WaitUntilKept(elsewhere, thread.Value);
        await Post(elsewhere);
        await visitor.Page.ReloadAsync();
        await Assertions.Expect(visitor.WritingBox()).ToHaveValueAsync("");

        await visitor.Leave();
        await elsewhere.Leave();
    }

    [Fact]
    public async Task A_text_whose_press_is_too_old_stays_though_another_was_posted_under_its_key()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "One key on two devices");
        await using var staff = await chromium.VisitThread(hub.Address, "staff", thread);
        await staff.WritingBox().FillAsync(Draft);
        await Post(staff);
        await staff.Page.EvaluateAsync(
            """
            place => {
                const draft = { key: document.querySelector('li.post').id.slice(5), revision: 1, text: 'Another', stance: 'None' };
                sessionStorage[`draft ${place}`] = JSON.stringify(draft);
                sessionStorage[`unanswered staff ${place}`] = JSON.stringify({ command: draft, at: 1 });
            }
            """, $"staff:{thread}");

        await staff.Page.ReloadAsync();

        await Assertions.Expect(staff.Page.GetByText("This text was not posted. An earlier version was.")).ToBeVisibleAsync();
        await staff.PostButton().ClickAsync();
        await Assertions.Expect(staff.Posts().Locator(".words")).ToHaveTextAsync([Draft, "Another"]);
        await staff.Leave();
    }

    [Fact]
    public async Task Drafts_that_an_earlier_release_left_in_a_tab_come_back()
    {
        const string Bill = "202520260AB306";
        var thread = await SmallDemo.OpenThread(hub.Address, "Begun before the upgrade");
        await using var staff = await chromium.VisitThread(hub.Address, "staff", thread);
        await staff.Page.AddInitScriptAsync(
            $$"""
            sessionStorage.setItem('draft staff:{{thread}}',
                '{"key":"0123456789abcdef0123","revision":1790000000000,"said":null,"text":"A post","stance":"None","known":[]}');
            sessionStorage.setItem('letter staff:sample.{{Bill}}', '{"text":"A sample"}');
            sessionStorage.setItem('typed', '[["/threads/new null title","A title"]]');
            """);

        await staff.Page.ReloadAsync();
        await Assertions.Expect(staff.WritingBox()).ToHaveValueAsync("A post");
        await staff.Page.GotoAsync($"/letters/{Bill}/sample");
        await Assertions.Expect(staff.Page.Locator("#live #sample")).ToHaveValueAsync("A sample");
        await staff.Page.GotoAsync("/threads/new");
        await Assertions.Expect(staff.Page.Locator("#live #title")).ToHaveValueAsync("A title");
        await staff.Leave();
    }

    [Fact]
    public async Task A_paste_of_many_lines_is_kept_once_a_frame_and_what_came_last_when_the_page_goes()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "A long paste");
        await using var visitor = await chromium.VisitThread(hub.Address, "eq-member-12", thread);
        // Blazor hears the same pagehide and tells the host to end the circuit; here the page stays a moment longer than a real one would,
        // and what it had under way (that a rendering is done) reaches the host after that.
        visitor.Forgive("Circuit has been shut down");
        await visitor.WritingBox().FillAsync("Begun");
        await visitor.Page.WaitForFunctionAsync("() => JSON.stringify(sessionStorage).includes('Begun')");

        // Chromium tells of each line that is pasted; the page is left before the frame ends.
        var copies = await visitor.Page.EvaluateAsync<int>(
            """
            draft => {
                const box = document.querySelector('.composer textarea');
                const set = Storage.prototype.setItem;
                let copies = 0;
                Storage.prototype.setItem = function (...given) { copies += this === sessionStorage; return set.apply(this, given); };
                for (let i = 0; i < 500; i++) {
                    box.value += 'line\n';
                    box.dispatchEvent(new InputEvent('input'));
                }
                box.value = draft;
                box.dispatchEvent(new InputEvent('input'));
                dispatchEvent(new PageTransitionEvent('pagehide'));
                return copies;
            }
            """, Draft);
        Assert.Equal(1, copies);
        await visitor.Page.ReloadAsync();
        await Post(visitor);
        await visitor.Leave();
    }

    [Fact]
    public async Task A_post_that_got_no_answer_goes_again_by_itself_though_the_line_never_dropped_and_leaves_the_box_to_the_next()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "No answer");
        await using var visitor = await chromium.VisitThread(hub.Address, "eq-member-07", thread);

        await PostWithoutAnswer();
        await Assertions.Expect(visitor.Posts().Locator(".words")).ToHaveTextAsync([Draft]);
        await Assertions.Expect(visitor.WritingBox()).ToHaveValueAsync("");

        await PostWithoutAnswer("On second thought");
        await Assertions.Expect(visitor.Posts().Locator(".words")).ToHaveTextAsync([Draft, Draft]);
        await Assertions.Expect(visitor.WritingBox()).ToHaveValueAsync("On second thought");
        await visitor.Leave();

        // The call fails and the circuit stands, as when the database is away: no reconnection will come to send it again.
        async Task PostWithoutAnswer(string? thenTyped = null)
        {
            await visitor.WritingBox().FillAsync(Draft);
            await visitor.Page.EvaluateAsync("async () => { (await import('./circuit.js')).connection.isDown = true; }");
            await visitor.PostButton().ClickAsync();
            await Assertions.Expect(visitor.Page.GetByText("Not posted yet")).ToBeVisibleAsync();
            if (thenTyped is not null)
                await visitor.WritingBox().FillAsync(thenTyped);
            await visitor.Page.EvaluateAsync("async () => { (await import('./circuit.js')).connection.isDown = false; }");
        }
    }

    [Theory]
    [MemberData(nameof(HubDatabase.KindsForKills), MemberType = typeof(HubDatabase))]
    public async Task A_draft_survives_a_kill_of_the_server_and_what_was_sent_meanwhile_is_posted_by_itself(string database)
    {
        await using var own = await HubDatabase.ForDemonstration(database);
        await using var host = await HostProcess.Start(own, SmallDemo.Settings);
        var thread = await SmallDemo.OpenThread(host.Address, "A server that dies");
        await using var visitor = await chromium.VisitThread(host.Address, "eq-member-05", thread);
        visitor.Forgive("console:");   // Blazor tells the console that its line was cut

        await visitor.WritingBox().FillAsync("Our council");
        var other = await SmallDemo.OpenThread(host.Address, "A post on its way");
        await using var sender = await chromium.VisitThread(host.Address, "eq-member-06", other);
        sender.Forgive("console:");
        await host.Kill();
        await visitor.WritingBox().FillAsync(Draft);
        await Assertions.Expect(visitor.Page.GetByText("Connection lost")).ToBeVisibleAsync();
        await sender.WritingBox().FillAsync("Sent while it was down.");
        await sender.PostButton().ClickAsync();
        await Assertions.Expect(sender.Page.GetByText("Not posted yet")).ToBeVisibleAsync();
        await host.Start();

        await Assertions.Expect(sender.Posts().Locator(".words")).ToHaveTextAsync(["Sent while it was down."]);
        await Assertions.Expect(sender.WritingBox()).ToHaveValueAsync("");
        await Assertions.Expect(visitor.Page.GetByText("Connection lost")).Not.ToBeVisibleAsync();
        await Assertions.Expect(visitor.WritingBox()).ToHaveValueAsync(Draft);
        await Post(visitor);

        await visitor.Leave();
    }

    /// <summary>Posts what stands in the box, once, and finds it among the posts.</summary>
    private static async Task Post(Visitor visitor)
    {
        await Assertions.Expect(visitor.WritingBox()).ToHaveValueAsync(Draft);
        await visitor.PostButton().ClickAsync();
        await Assertions.Expect(visitor.WritingBox()).ToHaveValueAsync("");
        await Assertions.Expect(visitor.Posts().GetByRole(AriaRole.Listitem)).ToHaveCountAsync(1);
        await Assertions.Expect(visitor.Posts()).ToContainTextAsync(Draft);
    }

    /// <summary>Opens the thread until the draft that another browser handed over a moment ago is there.</summary>
    private static Task WaitUntilKept(Visitor visitor, string thread) => Polling.Until("the draft is kept", async () =>
    {
        await visitor.Page.GotoAsync($"/threads/{thread}");
        await Assertions.Expect(visitor.WritingBox()).ToBeEnabledAsync();
        return await visitor.WritingBox().InputValueAsync() == Draft;
    });
}
