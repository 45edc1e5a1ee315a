using CalCities.Collab.Meetings;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Posts;
using CalCities.Collab.Voting;
using Microsoft.Playwright;
using UglyToad.PdfPig;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>While others write, nothing that a reader can press moves, and what she presses counts.</summary>
[Collection(nameof(SecondLane))]
public sealed class SteadyDebateTests(SmallDemo hub, Chromium chromium)
{
    private const string Reader = "eq-member-05";

    /// <summary>
    /// Aims at controls that can be seen, and notes where each tap arrives after the guard. Agreements, stances and answers then act. Other
    /// taps, "If amended" among them, end there, since they would open something and so rightly change the page.
    /// </summary>
    private const string Taps = """
        const nameOf = control => {
          const part = control.closest('.question-card, li.post, .own-stance, .motion[id], .card, .thread-bar, .dock');
          // An edit that she can see changes the revision that Agree names, but it is still the same button.
          const action = control.dataset.press?.replace(/,"revision":\d+/, '');
          return `${part?.id || part?.className}: ${action ?? control.dataset.local ?? control.textContent.trim().replace(/\d/g, '')}`;
        };
        const targets = ':is(.debate, .in-meeting) :is(button, summary):not(.arrivals)';
        window.aim = () => [...document.querySelectorAll(targets)].flatMap(control => {
          const { left, top, width, height } = control.getBoundingClientRect(), [x, y] = [left + width / 2, top + height / 2];
          return height > 8 && control.contains(document.elementFromPoint(x, y)) ? [`${x}|${y}|${nameOf(control)}`] : [];
        });
        addEventListener('DOMContentLoaded', () => addEventListener('click', event => {
          if (!window.isTapping) return;
          const control = event.target.closest('button, summary, a');
          const isOnCutEdit = control?.matches('.words[data-held=cut] ~ .actions [data-key=agree]');
          if (!isOnCutEdit) window.arrived = control ? nameOf(control) : 'nothing';
          if (control?.matches('[data-press][aria-pressed]:not([data-stance=IfAmended])') && !isOnCutEdit) return;
          event.preventDefault();
          event.stopImmediatePropagation();
        }, true));
        """;

    [Theory]
    [InlineData(390, 844)]
    [InlineData(1400, 900)]
    public async Task Taps_land_on_what_they_were_aimed_at_while_posts_edits_and_cards_arrive(int width, int height)
    {
        await using var debate = await FastDebate.Start(hub.Address, posts: 2);
        await using var reader = await chromium.Visit(hub.Address, new(width, height));
        await reader.Page.AddInitScriptAsync(Taps);
        await reader.SignIn(Reader, $"/threads/{debate.Thread}");
        await Tap(reader, random => Arrive(debate, random, withCards: true));
    }

    [Theory]
    [InlineData(390, 844)]
    [InlineData(1400, 900)]
    public async Task Taps_land_in_a_meetings_discussion_too_while_posts_arrive_and_votes_open(int width, int height)
    {
        await using var committee = await SmallCommittee.Found(hub.Address);
        await using var reader = await chromium.Visit(hub.Address, new(width, height));
        await reader.Page.AddInitScriptAsync(Taps);
        await using var debate = await DebateInMeeting(committee, reader);
        var (vote, isOpen) = (0, false);

        await Tap(reader, random => random.Next(6) == 0 ? OpenOrVoid() : Arrive(debate, random, withCards: false));
        if (isOpen)
            await OpenOrVoid();

        async Task<string> OpenOrVoid()
        {
            isOpen = !isOpen;
            vote += isOpen ? 1 : 0;
            await committee.Do(isOpen ? new MeetingCommand.OpenVote(1, VoteMethod.RollCall) : new MeetingCommand.VoidVote(vote, "Again"));
            return isOpen ? "#ballot" : ".closed-vote";
        }
    }

    [Fact]
    public async Task A_post_that_gets_shorter_moves_nothing_at_the_end_of_a_meetings_discussion()
    {
        await using var committee = await SmallCommittee.Found(hub.Address);
        await using var reader = await chromium.Visit(hub.Address, new(1400, 900));
        await using var debate = await DebateInMeeting(committee, reader);
        var page = reader.Page;
        await page.Locator(await debate.Post()).WaitForAsync(new() { State = WaitForSelectorState.Attached });
        await page.Locator(await debate.Post(sentences: 2)).WaitForAsync(new() { State = WaitForSelectorState.Attached });
        await page.Locator(".thread-posts").EvaluateAsync("posts => posts.scrollTo({ top: 1e6, behavior: 'instant' })");
        await Settle(page);
        var reply = page.Locator("#post-p3 [data-local=reply]");
        var before = await reply.BoundingBoxAsync();

        await page.Locator(await debate.Edit(4, sentences: 0)).WaitForAsync();

        await Settle(page);
        Assert.Equivalent(before, await reply.BoundingBoxAsync());
        await reader.Leave();
    }

    [Fact]
    public async Task An_earlier_post_that_gets_longer_moves_nothing_at_the_end_of_a_discussion()
    {
        await using var debate = await FastDebate.Start(hub.Address, posts: 2);
        await using var reader = await chromium.VisitThread(hub.Address, Reader, debate.Thread, new(1400, 900));

        await AssertEndStaysWhenFirstPostGrows(reader, debate, scroller: "html");
    }

    [Fact]
    public async Task An_earlier_post_that_gets_longer_moves_nothing_at_the_end_of_a_meetings_discussion()
    {
        await using var committee = await SmallCommittee.Found(hub.Address);
        await using var reader = await chromium.Visit(hub.Address, new(1400, 900));
        await using var debate = await DebateInMeeting(committee, reader);

        await AssertEndStaysWhenFirstPostGrows(reader, debate, scroller: ".thread-posts");
    }

    private static async Task AssertEndStaysWhenFirstPostGrows(Visitor reader, FastDebate debate, string scroller)
    {
        var page = reader.Page;
        while (debate.Posts < 9)
            await debate.Post(sentences: 2);
        await page.Locator("#post-p9").WaitForAsync(new() { State = WaitForSelectorState.Attached });
        await ScrollBy(1_000_000);

        // The last post gets shorter, which leaves empty room below it once the reader scrolls.
        await page.Locator(await debate.Edit(9, sentences: 0)).WaitForAsync();
        await Settle(page);
        await ScrollBy(-1);
        await Expect(page.Locator("#post-p1")).Not.ToBeInViewportAsync();
        var before = await Tops();

        await page.Locator(await debate.Edit(1, sentences: 6)).WaitForAsync();

        await Settle(page);
        var after = await Tops();
        Assert.Equal(before, after, (one, other) => Math.Abs(one - other) < 1);
        await reader.Leave();

        async Task ScrollBy(int distance)
        {
            await page.Locator(scroller).EvaluateAsync("(box, top) => box.scrollBy({ top, behavior: 'instant' })", distance);
            await Settle(page);
        }

        Task<double[]> Tops() => page.Locator("#post-p9 [data-local=reply], .about > *")
            .EvaluateAllAsync<double[]>("parts => parts.map(part => part.getBoundingClientRect().top)");
    }

    /// <summary>The reader is in the meeting, with its discussion in sight. It has her post and two others.</summary>
    private async Task<FastDebate> DebateInMeeting(SmallCommittee committee, Visitor reader)
    {
        await reader.SignIn(SmallCommittee.Members[3].Value, "/meetings/none");
        await committee.Meet(SmallCommittee.Moment.Seconded, reader);
        await reader.WritingBox().FillAsync("Who pays for the bins?");
        await reader.PostButton().ClickAsync();
        var discussion = reader.Page.Locator(".in-meeting");
        var thread = new ThreadId((await discussion.GetAttributeAsync("data-stream"))!.Split('/')[1]);
        var debate = await FastDebate.Start(hub.Address, posts: 2, thread);
        await discussion.EvaluateAsync("part => part.scrollIntoView({ block: 'center', behavior: 'instant' })");
        return debate;
    }

    /// <param name="arrive">Makes something happen, and returns a selector that matches once the page has it.</param>
    private static async Task Tap(Visitor reader, Func<Random, Task<string>> arrive)
    {
        await reader.SendsPresses();
        var (page, random, wanted) = (reader.Page, new Random(reader.Page.ViewportSize!.Width), Effort.Of(gate: 100, full: 500));
        var taps = 0;
        List<string> refused = [];

        for (var round = 0; taps < wanted; round++)
        {
            if (round % 2 == 1 && await page.Locator(".arrivals").IsVisibleAsync())
                await ShowArrivals(page);
            await Settle(page);
            var aimed = await page.EvaluateAsync<string[]>("aim()");
            random.Shuffle(aimed);
            List<string> arrivals = [];
            foreach (var (x, y, name) in aimed.Take(5).Select(Parse))
            {
                // Each tap was aimed before all that has arrived in its round, and comes right after the last of that.
                if (random.Next(5) < 2)
                {
                    // An edit that overtook her Agree would have it refused, and a refusal rightly moves the page.
                    await Expect(page.Locator("[data-press][aria-busy]")).ToHaveCountAsync(0);
                    arrivals.Add(await arrive(random));
                    await page.Locator(arrivals[^1]).WaitForAsync(new() { State = WaitForSelectorState.Attached });
                }
                await page.EvaluateAsync("[isTapping, arrived, pressedAt] = [true, null, performance.now()]");
                await page.Mouse.ClickAsync(x, y);
                var arrived = await page.EvaluateAsync<string?>("[arrived, isTapping = false, pressedAt = null][0]");
                Assert.Equal((taps, name), (taps, arrived ?? name));
                taps++;

                // Agree is rightly refused on words that were edited since she aimed.
                var isEdited = arrivals.Exists(arrival => arrival.StartsWith($"#{name.Split(':')[0]} .words", StringComparison.Ordinal));
                if (arrived is null && !isEdited)
                    refused.Add($"Tap {taps} on {name}, after {string.Join(", ", arrivals)}");
            }
        }

        TestContext.Current.TestOutputHelper!.WriteLine($"{refused.Count} of {taps} taps were refused. {string.Join("; ", refused)}");
        Assert.InRange(refused.Count, 0, taps / 100);
        await reader.Leave();

        static (float X, float Y, string Name) Parse(string aim) => aim.Split('|', 3) is [var x, var y, var name]
            ? (float.Parse(x, provider: null), float.Parse(y, provider: null), name)
            : throw new FormatException(aim);
    }

    [Fact]
    public async Task Ten_different_controls_that_are_pressed_150_ms_apart_all_act()
    {
        await using var debate = await FastDebate.Start(hub.Address, posts: 9);
        await using var reader = await chromium.VisitThread(hub.Address, Reader, debate.Thread, new(Height: 1_800));
        var controls = reader.Page.Locator("[data-key=agree], .own-stance [data-stance=Against]");
        await Expect(controls).ToHaveCountAsync(10);
        await Settle(reader.Page);
        var places = await Task.WhenAll((await controls.AllAsync()).Select(control => control.BoundingBoxAsync()));
        await reader.Page.EvaluateAsync("() => { window.pressedAt = performance.now(); performance.now = () => pressedAt; }");

        foreach (var place in places)
        {
            await reader.Page.EvaluateAsync("pressedAt += 150");
            await reader.Page.Mouse.ClickAsync(place!.X + 20, place.Y + 20);
        }

        await Expect(controls.And(reader.Page.Locator("[aria-pressed=true]"))).ToHaveCountAsync(10);
        await reader.Leave();
    }

    [Fact]
    public async Task New_posts_fill_the_room_below_and_a_button_counts_the_rest_as_does_a_hidden_tab()
    {
        await using var debate = await FastDebate.Start(hub.Address, posts: 1);
        await using var reader = await chromium.VisitThread(hub.Address, Reader, debate.Thread, new(390, 844));
        var (page, arrivals) = (reader.Page, reader.Page.Locator(".arrivals"));
        var post = await reader.PostButton().BoundingBoxAsync();
        await Expect(page.Locator(".foot")).ToBeHiddenAsync();

        await Expect(page.Locator(await debate.Post())).ToBeInViewportAsync();
        await debate.Post(sentences: 20);
        await debate.Post();
        await Expect(arrivals).ToContainTextAsync("new post");
        await ShowArrivals(page);
        await reader.WritingBox().FillAsync("One line\nand another");
        Assert.Equivalent(post, await reader.PostButton().BoundingBoxAsync());

        await page.EvaluateAsync("scrollTo(0, 1e6)");
        await Expect(arrivals).ToBeHiddenAsync();
        await SetHidden(page, isHidden: true);
        await debate.Post(sentences: 20);
        await debate.Post(sentences: 20);
        await Expect(page).ToHaveTitleAsync("● 2 new posts · Who pays for the bins? · CalCities Collab");
        await SetHidden(page, isHidden: false);
        await Expect(page.Locator("#post-p5 .by")).ToBeInViewportAsync();
        await Expect(page).ToHaveTitleAsync("Who pays for the bins? · CalCities Collab");

        // A keyboard covers the lowest 300 pixels.
        await page.EvaluateAsync(
            "Object.defineProperty(visualViewport, 'height', { value: 544 }); visualViewport.dispatchEvent(new Event('resize'))");
        var above = (await reader.PostButton().BoundingBoxAsync())!;
        Assert.InRange(above.Y + above.Height, 500, 544);
        await reader.Leave();
    }

    [Fact]
    public async Task A_longer_edit_waits_for_a_press_and_nobody_agrees_with_the_part_that_is_not_shown()
    {
        await using var debate = await FastDebate.Start(hub.Address, posts: 2);
        await using var reader = await chromium.VisitThread(hub.Address, Reader, debate.Thread);
        var (page, agree) = (reader.Page, reader.Page.Locator("#post-p1 [data-key=agree]"));
        await Settle(page);
        var before = (await agree.BoundingBoxAsync())!.Y;

        await page.Locator(await debate.Edit(1, sentences: 6)).WaitForAsync();

        await Expect(page.Locator(".arrivals")).ToHaveTextAsync("Show changes");
        Assert.Equal(before, (await agree.BoundingBoxAsync())!.Y);
        await agree.ClickAsync();
        await Expect(page.GetByText("This post was just edited.")).ToBeVisibleAsync();
        await Expect(page.Locator("[data-held], [aria-busy]")).ToHaveCountAsync(0);
        await Expect(agree).ToHaveAttributeAsync("aria-pressed", "false");
        await agree.ClickAsync();
        await Expect(agree).ToHaveAttributeAsync("aria-pressed", "true");
        await reader.Leave();
    }

    [Fact]
    public async Task Several_posts_wait_offline_and_each_keeps_its_reply_and_the_stance_it_was_written_under()
    {
        await using var debate = await FastDebate.Start(hub.Address, posts: 1);
        await using var writer = await chromium.VisitThread(hub.Address, Reader, debate.Thread);
        var page = writer.Page;
        await writer.SendsPresses();
        await page.EvaluateAsync("async () => { (await import('./circuit.js')).connection.isDown = true; }");

        await Press(writer, "Support");
        await Write("For it.");
        await Write("Never mind.");
        await Press(writer, "Oppose");
        await Press(writer, "Reply");
        await Write("Now against it.");
        await Expect(page.Locator(".waiting li")).ToHaveCountAsync(3);
        await Button(writer, "Take back").Nth(1).ClickAsync();
        await page.EvaluateAsync("""
            async () => {
                const { connection } = await import('./circuit.js');
                connection.isDown = false;
                for (const act of connection.onReconnect) act();
            }
            """);

        var mine = writer.Posts().Locator("> li:not(#post-p1)");
        await Expect(mine.Locator(".words")).ToHaveTextAsync(["For it.", "Now against it."]);
        await Expect(mine.Locator(".chip")).ToHaveTextAsync(["▲ Support", "▼ Oppose"]);
        await Expect(mine.Last.Locator(".cited")).ToContainTextAsync("Replying to");
        await Expect(writer.WritingBox()).ToHaveValueAsync("Never mind.");
        await writer.Leave();

        async Task Write(string words)
        {
            await writer.WritingBox().FillAsync(words);
            await writer.PostButton().ClickAsync();
            await Expect(writer.WritingBox()).ToHaveValueAsync("");
        }
    }

    [Fact]
    public async Task A_paragraph_is_quoted_after_a_triple_click_and_its_draft_leaves_a_second_tab_when_it_is_posted()
    {
        await using var debate = await FastDebate.Start(hub.Address, posts: 1);
        await using var writer = await chromium.VisitThread(hub.Address, Reader, debate.Thread);
        await writer.Page.Locator("#post-p1 .words p").ClickAsync(new() { ClickCount = 3 });
        await writer.Page.Locator(".quote-selection").ClickAsync();
        await Expect(writer.Page.Locator(".composer .cited p")).ToContainTextAsync("follow their costs.");
        await writer.WritingBox().FillAsync("Ours don’t");
        var second = await writer.Page.Context.NewPageAsync();
        await Polling.Until("the second tab has the draft", async () =>
        {
            await second.GotoAsync($"/threads/{debate.Thread}");
            return await second.Locator(".composer textarea").InputValueAsync() == "Ours don’t";
        });

        await writer.WritingBox().FillAsync("Ours don’t, and never did.");
        await writer.PostButton().ClickAsync();

        await Expect(second.Locator(".posts .words").Last).ToHaveTextAsync("Ours don’t, and never did.");
        await Expect(second.Locator(".composer textarea")).ToHaveValueAsync("");
        await writer.Leave();
    }

    [Fact]
    public async Task A_file_attached_on_one_device_stays_there_when_another_posts_the_draft()
    {
        await using var debate = await FastDebate.Start(hub.Address, posts: 1);
        await using var phone = await chromium.VisitThread(hub.Address, Reader, debate.Thread);
        await phone.WritingBox().FillAsync("Our costs are attached.");
        await Polling.Until("the hub has the draft", async () =>
        {
            var page = await phone.Page.APIRequest.GetAsync(phone.Page.Url);
            return (await page.TextAsync()).Contains("Our costs are attached.", StringComparison.Ordinal);
        });
        await using var laptop = await chromium.VisitThread(hub.Address, Reader, debate.Thread);
        await laptop.WritingBox().ClickAsync();
        await laptop.Page.Locator(".composer [type=file]").SetInputFilesAsync(
            new FilePayload { Name = "Costs.pdf", MimeType = "application/pdf", Buffer = "%PDF-1.7"u8.ToArray() });
        await Expect(laptop.Page.GetByLabel("Files to post")).ToContainTextAsync("Costs.pdf");

        await phone.PostButton().ClickAsync();

        await Expect(laptop.WritingBox()).ToHaveValueAsync("");
        await Expect(laptop.Page.GetByLabel("Files to post").GetByText("Costs.pdf").First).ToBeVisibleAsync();
        await Expect(laptop.Page.Locator(".composer")).ToContainTextAsync("What you attached here is still in this box.");
        await phone.Leave();
        await laptop.Leave();
    }

    [Fact]
    public async Task A_text_that_another_device_has_written_over_is_offered_after_a_reload()
    {
        await using var debate = await FastDebate.Start(hub.Address, posts: 1);
        await using var phone = await chromium.VisitThread(hub.Address, Reader, debate.Thread);
        await using var laptop = await chromium.VisitThread(hub.Address, Reader, debate.Thread);
        await phone.WritingBox().FillAsync("From the phone.");
        await HubHas("From the phone.");
        await laptop.WritingBox().FillAsync("From the laptop.");
        await HubHas("From the laptop.");

        await phone.Page.ReloadAsync();
        await phone.Page.GetByRole(AriaRole.Button, new() { Name = "Add it to the draft" }).ClickAsync();

        await Expect(phone.WritingBox()).ToHaveValueAsync("From the laptop.\n\nFrom the phone.");
        await phone.Leave();
        await laptop.Leave();

        Task HubHas(string draft) => Polling.Until("the hub has the draft", async () =>
        {
            var page = await phone.Page.APIRequest.GetAsync(phone.Page.Url);
            return (await page.TextAsync()).Contains(draft, StringComparison.Ordinal);
        });
    }

    [Fact]
    public async Task A_draft_that_is_posted_while_a_second_tab_starts_leaves_that_tab()
    {
        await using var debate = await FastDebate.Start(hub.Address, posts: 1);
        await using var writer = await chromium.VisitThread(hub.Address, Reader, debate.Thread);
        await writer.WritingBox().FillAsync("Ours don’t.");
        await Polling.Until("the hub has the draft", async () =>
            (await (await writer.Page.APIRequest.GetAsync(writer.Page.Url)).TextAsync()).Contains("Ours don", StringComparison.Ordinal));
        var (second, isPosted) = (await writer.Page.Context.NewPageAsync(), new TaskCompletionSource());
        await second.RouteAsync("**/composer.*js", async script =>
        {
            await isPosted.Task;
            await script.ContinueAsync();
        });
        await second.GotoAsync($"/threads/{debate.Thread}", new() { WaitUntil = WaitUntilState.Commit });
        await Expect(second.Locator("#live .composer textarea")).ToHaveValueAsync("Ours don’t.");

        await writer.PostButton().ClickAsync();
        await Expect(second.Locator("#live .posts .words").Last).ToHaveTextAsync("Ours don’t.");
        isPosted.SetResult();

        await Expect(second.Locator("#live .composer textarea")).ToHaveValueAsync("");
        await writer.Leave();
    }

    [Fact]
    public async Task A_long_discussion_prints_every_post_from_the_first_page_on()
    {
        await using var debate = await FastDebate.Start(hub.Address, PostWindow.MaxInitialPosts + 5);
        await using var reader = await chromium.VisitThread(hub.Address, Reader, debate.Thread);
        await Expect(reader.Page.Locator("#post-p1")).ToHaveCountAsync(0);

        using var printed = PdfDocument.Open(await reader.Page.PdfAsync());

        var pages = printed.GetPages().Select(page => $"{string.Join(' ', page.GetWords())} ").ToList();
        Assert.Contains("#1 ", pages[0], StringComparison.Ordinal);
        Assert.All(Enumerable.Range(1, debate.Posts), one => Assert.Contains($"#{one} ", string.Concat(pages), StringComparison.Ordinal));
        await Expect(reader.Page.Locator(".all-posts")).ToHaveCountAsync(0);
        await reader.Leave();
    }

    private static Task<string> Arrive(FastDebate debate, Random random, bool withCards)
    {
        var recent = Math.Max(1, debate.Posts - random.Next(8));
        return random.Next(16) switch
        {
            0 or 1 => debate.Edit(recent, sentences: random.Next(6)),
            2 when withCards => debate.Ask(),
            3 or 4 or 5 => debate.Agree(recent),
            6 => debate.Reply(1),
            _ => debate.Post(1 + random.Next(3), CommonGround.Sides[random.Next(3)]),
        };
    }

    /// <summary>The button goes once nothing waits, which an answer to an earlier tap can bring about.</summary>
    private static async Task ShowArrivals(IPage page) => await page.EvaluateAsync("document.querySelector('.arrivals').click()");

    private static async Task SetHidden(IPage page, bool isHidden) => await page.EvaluateAsync(
        """
        hidden => {
            Object.defineProperty(document, 'hidden', { value: hidden, configurable: true });
            document.dispatchEvent(new Event('visibilitychange'));
        }
        """, isHidden);

    /// <summary>As if the reader had had time to see the page as it is now.</summary>
    private static async Task Settle(IPage page)
    {
        await Expect(page.Locator("[data-press][aria-busy]")).ToHaveCountAsync(0);
        await page.EvaluateAsync(
            "async () => { for (const _ of [1, 2, 3]) await new Promise(requestAnimationFrame); dispatchEvent(new Event('wheel')); }");
    }
}
