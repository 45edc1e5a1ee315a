using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>What she writes and presses on a phone without a connection.</summary>
[Collection(nameof(SecondLane))]
public sealed class WaitingPostsTests(SmallDemo hub, Chromium chromium)
{
    [Fact]
    public async Task A_post_that_is_typed_over_before_the_hub_answers_is_posted_or_waits_above_the_box()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "Quick to the next post");
        await using var writer = await chromium.VisitThread(hub.Address, "eq-member-37", thread, new(390, 844));
        var (page, posts) = (writer.Page, writer.Posts().Locator(".words"));
        await writer.WritingBox().FillAsync("Good morning.");
        await writer.PostButton().ClickAsync();
        await Expect(writer.WritingBox()).ToHaveValueAsync("");

        await writer.WritingBox().FillAsync("Here is our draft.");
        await PostAndTypeOver("Ask @Nobody Here.");
        await Expect(posts).ToHaveTextAsync(["Good morning.", "Here is our draft."]);
        await Expect(page.Locator(".waiting li")).ToHaveCountAsync(0);
        await PostAndTypeOver("The last word.");

        await Expect(page.Locator(".waiting .refusal")).ToContainTextAsync("“@Nobody Here” won’t be told");
        await Expect(writer.WritingBox()).ToHaveValueAsync("The last word.");
        await Press(writer, "Post again");
        await writer.PostButton().ClickAsync();
        await Expect(posts).ToHaveTextAsync(["Good morning.", "Here is our draft.", "Ask @Nobody Here.", "The last word."]);
        await writer.Leave();

        // One turn of the browser does both, so the hub's answer always comes after them.
        Task PostAndTypeOver(string next) => writer.WritingBox().EvaluateAsync(
            """
            async (box, next) => {
                const { boxAround } = await import('./composer.js');
                boxAround(box).post();
                box.value = next;
                box.dispatchEvent(new Event('input', { bubbles: true }));
            }
            """, next);
    }

    [Fact]
    public async Task A_file_that_is_attached_while_a_posts_answer_gets_lost_stays_for_the_next_post()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "A file after the press");
        await using var writer = await chromium.VisitThread(hub.Address, "eq-member-37", thread, new(390, 844));
        var page = writer.Page;
        await writer.SendsPresses();
        await writer.WritingBox().EvaluateAsync("""
            async field => {
                const { boxAround } = await import('./composer.js');
                const { composer } = boxAround(field);
                const invoke = composer.invokeMethodAsync.bind(composer);
                const lost = new Promise((_, reject) => { window.loseAnswer = () => reject(new Error('The answer was lost.')); });
                composer.invokeMethodAsync = (name, ...values) => {
                    const answer = invoke(name, ...values);
                    return name === 'Post' ? lost : answer;
                };
            }
            """);
        await writer.WritingBox().FillAsync("Good morning.");
        await writer.PostButton().ClickAsync();
        await Expect(writer.Posts().Locator(".words")).ToHaveTextAsync("Good morning.");
        await page.Locator(".composer [type=file]").SetInputFilesAsync(
            new FilePayload { Name = "Costs.pdf", MimeType = "application/pdf", Buffer = "%PDF-1.7"u8.ToArray() });
        await Expect(page.GetByLabel("Files to post")).ToContainTextAsync("Costs.pdf");

        await page.EvaluateAsync("() => loseAnswer()");

        await Expect(writer.WritingBox()).ToHaveValueAsync("");
        await Expect(page.GetByLabel("Files to post")).ToContainTextAsync("Costs.pdf");
        await writer.Leave();
    }

    [Fact]
    public async Task Posts_that_an_earlier_release_left_above_the_box_wait_behind_the_refused_one_and_are_then_sent()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "Waiting through an upgrade");
        await using var writer = await chromium.VisitThread(hub.Address, "staff", thread);
        await writer.Page.EvaluateAsync(
            """
            place => {
                const { audience } = document.querySelector('.composer').dataset;
                const press = (key, text, refusal) => {
                    const draft = { key, revision: 1, text, stance: 'None', known: [], citation: null, files: [] };
                    return { at: Date.now(), name: 'Your post', command: { key, revision: 1, text, audience, draft, refusal } };
                };
                sessionStorage[`unanswered staff ${place}`] = JSON.stringify([press('k1', 'First.', 'Not now.'), press('k2', 'Second.')]);
            }
            """, $"staff:{thread}");

        await writer.Page.ReloadAsync();

        await writer.SendsPresses();
        await Expect(writer.Page.Locator(".waiting .refusal")).ToHaveTextAsync("Not now.");
        await Expect(writer.Page.Locator(".waiting li")).ToHaveCountAsync(2);
        await Press(writer, "Post again");
        await Expect(writer.Posts().Locator(".words")).ToHaveTextAsync(["First.", "Second."]);
        await writer.Leave();
    }

    [Fact]
    public async Task A_post_behind_a_stance_goes_out_although_an_earlier_post_stalled_and_was_taken_back()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "After a post was taken back");
        await using var writer = await chromium.VisitThread(hub.Address, "eq-member-37", thread, new(390, 844));
        await writer.SendsPresses();
        await SetConnection(writer, "show");
        await writer.WritingBox().FillAsync("It helps small cities.");
        await writer.PostButton().ClickAsync();
        await Press(writer, "Take back");
        await SetConnection(writer, "hide");

        // Both happen in one turn of the browser, so the post has to wait for the stance.
        await Button(writer, "Support").EvaluateAsync(
            """
            async button => {
                const { boxAround } = await import('./composer.js');
                const box = boxAround(document.querySelector('.dock .composer'));
                clearTimeout(box.waiting.queue.retryTimer);
                button.click();
                for (const pressedAt = Date.now(); Date.now() === pressedAt;);
                box.post();
            }
            """);

        await Expect(writer.Posts().Locator(".words")).ToHaveTextAsync("It helps small cities.");
        await writer.Leave();
    }

    [Fact]
    public async Task A_post_that_waits_between_two_stances_is_marked_with_the_first()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "A change of mind without a connection");
        await using var writer = await chromium.VisitThread(hub.Address, "eq-member-37", thread, new(390, 844));
        await writer.SendsPresses();
        await SetConnection(writer, "show");
        await Press(writer, "Support");
        await writer.WritingBox().FillAsync("It helps small cities.");
        await writer.PostButton().ClickAsync();
        await Press(writer, "Oppose");

        await SetConnection(writer, "hide");

        await Expect(Button(writer, "Oppose")).ToHaveAttributeAsync("aria-pressed", "true");
        await Expect(writer.Posts().Locator(".by")).ToContainTextAsync("Support");
        await writer.Leave();
    }

    [Fact]
    public async Task A_second_press_on_a_condition_undoes_the_first_although_another_came_between()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "Two conditions without a connection");
        await using var writer = await chromium.VisitThread(hub.Address, "eq-member-37", thread, new(1400, 900));
        var conditions = writer.Page.Locator(".own-conditions .option");
        await Press(writer, "If amended");
        foreach (var (place, condition) in ((string[])["Exempt small cities", "Pay the costs"]).Index())
        {
            await writer.Page.Locator(".own-conditions input").FillAsync(condition);
            await Press(writer, "Add");
            await Expect(conditions.Nth(place)).ToHaveAttributeAsync("aria-pressed", "true");
            await conditions.Nth(place).EvaluateAsync("button => button.click()");
            await Expect(conditions.Nth(place)).ToHaveAttributeAsync("aria-pressed", "false");
        }

        await SetConnection(writer, "show");
        await conditions.EvaluateAllAsync("([first, second]) => { for (const button of [first, second, first]) button.click(); }");
        await SetConnection(writer, "hide");

        await writer.Page.WaitForFunctionAsync("() => !Object.keys(sessionStorage).some(name => name.startsWith('unanswered'))");
        await Expect(writer.Page.Locator(".own-conditions .option[aria-pressed=true]")).ToContainTextAsync("Pay the costs");
        await Expect(conditions.First).ToHaveAttributeAsync("aria-pressed", "false");
        await writer.Leave();
    }

    [Fact]
    public async Task A_waiting_post_keeps_its_own_file_and_one_that_is_refused_holds_those_after_it()
    {
        await using var debate = await FastDebate.Start(hub.Address, posts: 1);
        await using var writer = await chromium.VisitThread(hub.Address, "eq-member-37", debate.Thread, new(390, 844));
        var page = writer.Page;
        var (agree, mine) = (page.Locator("#post-p1 [data-key=agree]"), writer.Posts().Locator("> li:not(#post-p1)"));
        await writer.SendsPresses();
        await page.Locator(".composer [type=file]").SetInputFilesAsync(
            new FilePayload { Name = "Costs.pdf", MimeType = "application/pdf", Buffer = "%PDF-1.7"u8.ToArray() });
        await Expect(page.GetByLabel("Files to post")).ToContainTextAsync("Costs.pdf");
        await SetConnection(writer, "show");

        await agree.ClickAsync();
        await Expect(agree).ToHaveAttributeAsync("aria-busy", "true");
        await agree.EvaluateAsync("button => button.click()");
        await Expect(agree).Not.ToHaveAttributeAsync("aria-busy", "true");
        await Write("With a file.");
        await Write("Ask @Nobody Here.");
        await Write("The last word.");
        await Expect(page.GetByText("Connection lost")).ToBeVisibleAsync();
        await Expect(page.Locator("#post-p1 .words")).ToBeInViewportAsync();
        await writer.Picture("waiting-posts");
        await Button(writer, "Take back").First.ClickAsync();
        await SetConnection(writer, "hide");

        await Expect(page.Locator(".waiting .refusal")).ToContainTextAsync("“@Nobody Here” won’t be told");
        await Expect(page.Locator(".waiting li")).ToHaveCountAsync(2);
        await Expect(mine).ToHaveCountAsync(0);
        await writer.Picture("waiting-post-refused");
        Assert.Empty(await writer.SeriousBarriers());
        await Button(writer, "Post again").EvaluateAsync("button => { button.click(); button.click(); }");
        await Expect(mine.Locator(".words")).ToHaveTextAsync(["Ask @Nobody Here.", "The last word."]);
        await Expect(writer.Posts()).Not.ToContainTextAsync("Costs.pdf");
        await Expect(agree).ToHaveAttributeAsync("aria-pressed", "false");
        await writer.PostButton().ClickAsync();
        await Expect(mine.Nth(2)).ToContainTextAsync("Costs.pdf");
        await Expect(page.GetByLabel("Files to post")).ToBeHiddenAsync();
        await writer.Leave();

        async Task Write(string words)
        {
            await writer.WritingBox().FillAsync(words);
            await writer.PostButton().ClickAsync();
            await Expect(writer.WritingBox()).ToHaveValueAsync("");
        }
    }

    private static async Task SetConnection(Visitor visitor, string state) =>
        await visitor.Page.Locator("#components-reconnect-modal").EvaluateAsync(
            "(panel, state) => { panel.dispatchEvent(new CustomEvent('components-reconnect-state-changed', { detail: { state } })); }",
            state);
}
