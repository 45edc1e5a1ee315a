using CalCities.Collab.Api;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Microsoft.Playwright;
using static CalCities.Collab.OnPage;

namespace CalCities.Collab;

/// <summary>A page is read before its circuit is there, and becomes live under the reader's eyes and hands.</summary>
[Collection(nameof(SecondLane))]
public sealed class FirstLookTests(SmallDemo hub, Chromium chromium)
{
    private const string Bill = "202520260AB306";

    /// <summary>Each run of text that can be seen, and its box. A clock differs from one moment to the next.</summary>
    private const string Seen = """
        window.seen = () => [...document.querySelectorAll('main *')]
          .filter(part => part.checkVisibility() && !part.closest('.vh, count-down'))
          .map(part => [part, [...part.childNodes].filter(node => node.nodeType === Node.TEXT_NODE).map(node => node.data).join('').trim()])
          .filter(([, text]) => text)
          .map(([part, text]) => `${text} at ${['x', 'y'].map(edge => Math.round(part.getBoundingClientRect()[edge]))}`);
        addEventListener('live', () => { window.seenWhenLive = seen(); });
        """;

    private static readonly (string Persona, string[] Pages)[] Visits =
    [
        ("eq-chair", ["/", $"/bills/{Bill}", "/threads/sb594-landfills", "/meetings/eq-next"]),
        .. Effort.Of<(string, string[])[]>(gate: [], full:
        [
            ("eq-chair",
            [
                "/bills", "/bills/202520260SB594", "/hearings", "/hearings/letters", "/meetings",
                "/meetings/eq-next/screen", "/groups", "/groups/eq", "/directory", "/cities/davis", "/people/eq-chair", "/threads/new",
                "/threads/there-is-none",
            ]),
            ("eq-member-01", ["/", "/inbox", "/letters", $"/letters/{Bill}", $"/letters/{Bill} → /letters/{Bill}/", "/meetings/eq-next"]),
            ("staff", ["/", "/bills/new", $"/bills/{Bill}", $"/alerts/{Bill}", $"/letters/{Bill}/sample", "/groups/general-assembly"]),
            ("clerk", ["/meetings/new", "/meetings/eq-next"]),
            ("admin", ["/"]),
        ]),
    ];

    [Fact]
    public async Task A_page_stands_complete_without_its_circuit_and_the_same_at_the_moment_when_it_is_live()
    {
        await using var phone = await Phone();
        List<string> faults = [];
        foreach (var (persona, pages) in Visits)
        {
            await phone.SignIn(persona, "/health/live");
            foreach (var steps in pages.Select(page => page.Split(" → ")))
            {
                await Open(phone, steps[0]);
                foreach (var link in steps[1..])
                    await Open(phone, (await phone.Page.Locator($"main a[href^='{link}']").First.GetAttributeAsync("href"))!);
                await phone.Picture($"first-look-{persona}{string.Concat(steps).Replace('/', '-')}");
                faults.AddRange((await LastingChanges(phone)).Select(change => $"{persona} on {steps[^1]} {change}"));
            }
        }

        Assert.True(faults.Count == 0, string.Join('\n', faults));
        await phone.Leave();
    }

    [Fact]
    public async Task What_was_typed_unfolded_marked_and_scrolled_to_stays_and_links_work_at_once()
    {
        await using var phone = await Phone();
        await phone.SignIn("eq-member-01", "/health/live");
        await Open(phone, $"/bills/{Bill}");
        await Press(phone, "Your legislators");
        await Part(phone, "Your legislators").Locator("h2").SelectTextAsync();
        const string Place = "`${scrollY > 0} ${Math.round(document.activeElement.getBoundingClientRect().y)} ${getSelection()}`";
        var place = await phone.Page.EvaluateAsync<string>(Place);

        await GoLive(phone);

        Assert.Matches(@"^true \d+ Your legislators", place);
        Assert.Equal(place, await phone.Page.EvaluateAsync<string>(Place));
        await Assertions.Expect(Button(phone, "Your legislators")).ToBeFocusedAsync();
        await Assertions.Expect(Part(phone, "Your legislators").Locator("li").First).ToBeVisibleAsync();

        await Open(phone, "/people/eq-chair");
        await phone.Page.Locator("#first-look a[href='/directory']").First.DispatchEventAsync("click");
        await phone.Page.Locator("#q").FillAsync("daviss");
        await phone.Page.Keyboard.PressAsync("ArrowLeft");
        await GoLive(phone);
        await phone.Page.Keyboard.PressAsync("Backspace");

        await Assertions.Expect(phone.Page.Locator("#q")).ToHaveValueAsync("davis");
        await Assertions.Expect(phone.Page.Locator(".directory > li").First).ToContainTextAsync("Davis");
        await phone.Leave();
    }

    [Fact]
    public async Task A_ballot_pressed_before_the_page_is_live_is_pending_until_it_is_cast()
    {
        var member = SmallCommittee.Members[0];
        await using var committee = await SmallCommittee.Found(hub.Address);
        await committee.Meet(SmallCommittee.Moment.RollCall);
        await using var phone = await Phone();
        await phone.SignIn(member.Value, "/health/live");
        await Open(phone, $"/meetings/{committee.Meeting}");

        await Press(phone, "Yes");
        await Assertions.Expect(Part(phone, "Vote").Locator(".unanswered")).ToContainTextAsync("Yes is");
        await Assertions.Expect(Button(phone, "Yes")).ToHaveAttributeAsync("aria-pressed", "false");
        await phone.Picture("first-look-ballot");
        Assert.Empty(await committee.News());
        await GoLive(phone);

        await Assertions.Expect(Part(phone, "Vote").Locator(".receipt")).ToContainTextAsync("Recorded: Yes.");
        Assert.Equal([new MeetingEvent.Voted(1, member, Choice.Yes) { HasBlindReceipt = true }], await committee.News());
        await phone.Leave();
        await committee.VoidFirstVote();
    }

    [Fact]
    public async Task Without_a_circuit_a_ballot_and_its_change_are_recorded_by_HTTP()
    {
        var member = SmallCommittee.Members[0];
        await using var committee = await SmallCommittee.Found(hub.Address);
        await committee.Meet(SmallCommittee.Moment.RollCall);
        await using var phone = await Phone(reachesHub: true);
        await phone.SignIn(member.Value, "/health/live");
        await Open(phone, $"/meetings/{committee.Meeting}");

        await Press(phone, "Yes");
        await Assertions.Expect(phone.Page.Locator(".stopped")).ToHaveTextAsync("Your vote of Yes is recorded.");
        await Press(phone, "No");

        await Assertions.Expect(Button(phone, "No")).ToHaveAttributeAsync("aria-pressed", "true");
        await Assertions.Expect(Part(phone, "Vote").Locator(".receipt")).ToBeHiddenAsync();
        Assert.Equal([Choice.Yes, Choice.No], (await committee.News()).Cast<MeetingEvent.Voted>().Select(voted => voted.Choice));
        await phone.Page.GotoAsync("about:blank");
        await committee.VoidFirstVote();
    }

    [Fact]
    public async Task Without_a_circuit_a_stance_is_recorded_by_HTTP_but_not_for_whoever_signed_in_since()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "A slow line");
        await using var phone = await Phone(reachesHub: true);
        await phone.SignIn("eq-chair", "/health/live");
        await Open(phone, $"/threads/{thread}");

        await Press(phone, "Oppose");
        await Assertions.Expect(phone.Page.Locator(".stopped")).ToHaveTextAsync("“Oppose” is recorded.");
        await phone.Page.EvaluateAsync("document.documentElement.dataset.member = 'eq-member-02'");
        var another = await phone.Page.RunAndWaitForResponseAsync(() => Press(phone, "Support"), "**/presses");

        Assert.False(another.Ok);
        await Open(phone, $"/threads/{thread}");
        await Assertions.Expect(Button(phone, "Oppose")).ToHaveAttributeAsync("aria-pressed", "true");
    }

    [Fact]
    public async Task After_a_press_is_recorded_by_HTTP_each_button_shows_the_record_and_its_next_press_acts_on_that()
    {
        var (thread, cancel) = (await SmallDemo.OpenThread(hub.Address, "Second thoughts"), TestContext.Current.CancellationToken);
        await using var chair = await (await HubSession.SignIn(hub.Address, "eq-chair")).Connect(cancel);
        await using var member = await (await HubSession.SignIn(hub.Address, "eq-member-02")).Connect(cancel);
        await Send(chair, new ThreadCommand.Post(new("p1"), null, null, Stance.None, "Rates rise.", []));
        await Send(chair, new ThreadCommand.Propose(null, new(null, "", "Ask the county to pay")));
        await Send(chair, new ThreadCommand.OpenPoll("Which?", PollKind.SeveralChoices, ["Glass", "Paper"]));
        await Send(chair, new ThreadCommand.OpenPoll("When?", PollKind.OneChoice, ["Spring", "Fall"]));
        await Send(member, new ThreadCommand.Sound(1, 1, ProposalAnswer.Can));
        await Send(member, new ThreadCommand.AnswerPoll(2, [0]));
        await using var phone = await Phone(reachesHub: true);
        await phone.SignIn("eq-member-02", "/health/live");
        await Open(phone, $"/threads/{thread}", cards: 3);
        var (buttons, chosen) = (phone.Posts().Locator("[aria-pressed]"), phone.Posts().Locator("[aria-pressed=true]"));

        foreach (var name in new[] { "Agree", "No", "Yes", "Agree", "Glass", "Paper", "Fall", "Spring" })
        {
            var button = buttons.Filter(new() { HasText = name });
            var wasChosen = await button.GetAttributeAsync("aria-pressed") == "true";
            await button.ClickAsync();
            await Assertions.Expect(button).ToHaveAttributeAsync("aria-pressed", wasChosen ? "false" : "true");
        }

        string[] expected = ["Yes", "Glass", "Paper", "Spring"];
        await Assertions.Expect(chosen.Locator("span")).ToHaveTextAsync(expected);
        await Open(phone, $"/threads/{thread}", cards: 3);
        await Assertions.Expect(chosen.Locator("span")).ToHaveTextAsync(expected);

        async Task Send(HubClient by, ThreadCommand command) =>
            Assert.Equal(ExecuteAnswer.Recorded, (await by.Execute(thread.Stream, Guid.NewGuid().ToString("N"), command, cancel)).Outcome);
    }

    [Fact]
    public async Task A_post_goes_out_though_the_line_was_cut_while_the_circuit_started()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "A false start");
        await using var phone = await chromium.Visit(hub.Address, new(390, 844, ReadsWhilePrerendering: true));
        await phone.Page.AddInitScriptAsync("""
            if (!sessionStorage.wasCut) WebSocket.prototype.send = function () { sessionStorage.wasCut = true; this.close(); };
            """);
        await phone.SignIn("eq-chair", $"/threads/{thread}");

        await phone.WritingBox().FillAsync("Still here.");
        await Press(phone, "Post");

        await Assertions.Expect(phone.Posts().Locator(".words")).ToHaveTextAsync(["Still here."]);
    }

    [Fact]
    public async Task A_page_that_is_left_before_its_router_listens_leads_to_a_live_page()
    {
        await using var phone = await chromium.Visit(hub.Address, new(390, 844, ReadsWhilePrerendering: true));
        await phone.Page.AddInitScriptAsync("""
            addEventListener('live', () => { if (location.pathname === '/meetings/none') Blazor.navigateTo('/directory'); });
            """);

        await phone.SignIn("eq-chair", "/meetings/none");

        await Assertions.Expect(phone.Page.Locator("main[data-live] h1")).ToHaveTextAsync("Directory");
        await Assertions.Expect(phone.Page.Locator("#first-look")).ToHaveCountAsync(0);
        await phone.Leave();
    }

    [Fact]
    public async Task A_discussion_takes_an_agreement_and_a_reply_before_it_is_live_and_says_what_still_waits_on_another_page()
    {
        var (thread, cancel) = (await SmallDemo.OpenThread(hub.Address, "Quick fingers"), TestContext.Current.CancellationToken);
        await using var author = await (await HubSession.SignIn(hub.Address, "eq-member-02")).Connect(cancel);
        await author.Execute(thread.Stream, "p1", new ThreadCommand.Post(new("p1"), null, null, Stance.None, "Rates rise.", []), cancel);
        await using var phone = await Phone();
        await phone.SignIn("eq-chair", "/health/live");
        await Open(phone, $"/threads/{thread}");

        await Press(phone, "Agree");
        await phone.Page.GotoAsync("/help");
        await phone.Page.GetByRole(AriaRole.Link, new() { Name = "Open its page to send it" }).ClickAsync();
        await Assertions.Expect(Button(phone, "Agree")).ToHaveAttributeAsync("aria-busy", "true");
        await Press(phone, "Reply");
        await phone.WritingBox().FillAsync("Do they?");
        await Press(phone, "Oppose");
        await Press(phone, "Post");
        await Press(phone, "More for post 1");
        await SwitchTo(phone, "overview");
        await Unfold(phone, "Proposed motions");
        await Press(phone, "Start a poll");
        await GoLive(phone);

        await Assertions.Expect(phone.Page.Locator(".stopped")).ToContainTextAsync("“Start a poll” did not go through.");
        await Assertions.Expect(phone.Page.Locator(".posts > li")).ToHaveCountAsync(2);
        await Assertions.Expect(phone.Posts()).ToBeHiddenAsync();
        await SwitchTo(phone, "posts");
        await Assertions.Expect(Button(phone, "Agree 1")).ToHaveAttributeAsync("aria-pressed", "true");
        await Assertions.Expect(Button(phone, "Quote")).ToBeVisibleAsync();
        await Assertions.Expect(phone.Page.Locator("[data-row='2'] :is(.chip, .cited p, .words)"))
            .ToHaveTextAsync(["Chair", "▼ Oppose", "Rates rise.", "Do they?"]);
        await Assertions.Expect(phone.WritingBox()).ToHaveValueAsync("");
        await phone.Leave();
    }

    /// <summary>On each of its pages the circuit is held back until <see cref="GoLive"/>.</summary>
    /// <param name="reachesHub">Presses by HTTP get through meanwhile.</param>
    private async Task<Visitor> Phone(bool reachesHub = false)
    {
        var phone = await chromium.Visit(hub.Address, new(390, 844, ReadsWhilePrerendering: true));
        await phone.Page.AddInitScriptAsync($$"""
            const passes = address => {{(reachesHub ? "address === '/presses'" : "false")}};
            const held = new Promise(go => { window.letGo = go; }), { fetch } = window;
            // A press that took a busy machine too long would be left to the circuit, so it has no time limit here.
            window.fetch = (to, how) => passes(to) ? fetch(to, { ...how, signal: null }) : held.then(() => fetch(to, how));
            addEventListener('live', () => { window.liveAt = performance.now(); });
            """);
        await phone.Page.AddInitScriptAsync(Seen);
        return phone;
    }

    /// <summary>A host that is cold and busy sends a page without the parts that it has not read within three seconds.</summary>
    /// <param name="cards">Of motions and polls. They have no skeleton, since most discussions have none.</param>
    private static Task Open(Visitor visitor, string page, int cards = 0) => Polling.Until($"{page} comes with its content", async () =>
    {
        await visitor.Page.GotoAsync(page);
        return await visitor.Page.Locator(".skeleton").CountAsync() == 0
            && await visitor.Page.Locator(".question-card").CountAsync() >= cards;
    });

    /// <summary>What another test began may reach a page between its two drawings, but not twice.</summary>
    private static async Task<string[]> LastingChanges(Visitor visitor)
    {
        if (await GoLive(visitor) is [])
            return [];
        await Open(visitor, visitor.Page.Url);
        return await GoLive(visitor);
    }

    /// <summary>Lets the circuit come, and says what the reader sees change.</summary>
    private static async Task<string[]> GoLive(Visitor visitor)
    {
        var first = await visitor.Page.EvaluateAsync<string[]>("document.fonts.ready.then(seen)");
        await visitor.Page.EvaluateAsync("letGo()");
        await visitor.Page.WaitForFunctionAsync("() => !!window.liveAt");
        var live = await visitor.Page.EvaluateAsync<string[]>("seenWhenLive");
        return
        [
            .. first.Except(live).Take(3).Select(text => $"loses {text}"),
            .. live.Except(first).Take(3).Select(text => $"gains {text}"),
        ];
    }
}
