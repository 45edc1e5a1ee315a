using CalCities.Collab.Meetings;
using CalCities.Collab.Voting;
using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static CalCities.Collab.SmallCommittee;

namespace CalCities.Collab;

/// <summary>A press takes its time, and so does a phone that sleeps: neither may cost a ballot.</summary>
[Collection(nameof(SecondLane))]
public sealed class SlowHandsTests(SmallDemo hub, Chromium chromium)
{
    /// <summary>Blazor draws no further while so many renderings are unanswered.</summary>
    private const int MostUnanswered = 10;

    private const string Changed = "The page changed just as you pressed";

    private static readonly string Member = SmallCommittee.Members[0].Value;

    [Theory]
    [InlineData("")]
    [InlineData("/screen")]
    public async Task A_page_whose_line_stalled_shows_the_present_vote_when_it_is_back(string part)
    {
        await using var committee = await Found(hub.Address);
        await committee.Meet(Moment.Speaking);
        await using var asleep = await Enter(Member, $"/meetings/{committee.Meeting}{part}");
        await using var awake = await Enter(Clerk, $"/meetings/{committee.Meeting}");
        await Assertions.Expect(asleep.Page.Locator("main")).ToContainTextAsync("A farmer");
        await asleep.Page.EvaluateAsync("window.held = []");

        for (var speaker = 0; speaker < MostUnanswered + 2; speaker++)
        {
            await committee.Do(new MeetingCommand.AddSpeaker($"Speaker {speaker} of the public", ""));
            await Assertions.Expect(awake.Page.Locator("main")).ToContainTextAsync($"Speaker {speaker} of the public");
        }

        await committee.Do(new MeetingCommand.MakeMotion(SmallCommittee.Members[1], MotionKind.Main, new(null, "", "Keep the rates")));
        await committee.Do(new MeetingCommand.SecondMotion(1, SmallCommittee.Members[2]));
        await committee.Do(new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        await Assertions.Expect(Part(awake, "Call the roll")).ToBeVisibleAsync();
        await Finger.FreeTheLine(asleep.Page);

        await Assertions.Expect(part is "" ? Button(asleep, "Yes") : asleep.Page.GetByText("Vote now")).ToBeVisibleAsync();
        await asleep.Leave();
        await awake.Leave();
        await committee.VoidFirstVote();
    }

    [Fact]
    public async Task The_first_press_after_coming_back_casts_its_ballot_however_long_it_lasts()
    {
        await using var committee = await Found(hub.Address);
        await committee.Meet(Moment.RollCall);
        await committee.Do(new MeetingCommand.StepOut(SmallCommittee.Members[0]));
        await using var member = await Enter(Member, $"/meetings/{committee.Meeting}");
        await Press(member, "I am back");
        await Assertions.Expect(member.Page.GetByText("You are back.")).ToBeFocusedAsync();

        await HoldDown(Button(member, "Yes"));
        await committee.Do(new MeetingCommand.AddItem(new(ItemKind.Informational, "Ranch roads", null, null, [])));
        await Assertions.Expect(member.Page.Locator("main")).ToContainTextAsync("Ranch roads");
        await Assertions.Expect(member.Page.GetByText("You are back.")).ToBeVisibleAsync();
        await member.Page.Mouse.UpAsync();

        await Assertions.Expect(member.Page.Locator("main")).ToContainTextAsync("Recorded: Yes.");
        await committee.Do(new MeetingCommand.StepOut(SmallCommittee.Members[0]));
        await Assertions.Expect(member.Page.GetByText("You are back.")).ToHaveCountAsync(0);
        await member.Leave();
        await committee.VoidFirstVote();
    }

    [Theory]
    [InlineData("trial.style.paddingTop = '200px'", "First")]
    [InlineData("trial.style.marginTop = '-200px'", "First")]
    [InlineData("trial.style.paddingTop = '200px'; trial.firstChild.firstChild.data = 'Third'", "")]
    [InlineData("trial.firstChild.replaceWith(trial.firstChild.cloneNode(true))", "")]
    public async Task A_press_counts_if_its_button_only_slid_away_and_otherwise_says_that_it_did_not(string change, string pressed)
    {
        await using var member = await BeforeTwoButtons();

        await HoldDown(Button(member, "First"));
        await member.Page.EvaluateAsync($"() => {{ {change}; }}");
        await member.Page.Mouse.UpAsync();

        Assert.Equal(pressed, await member.Page.EvaluateAsync<string>("taken.join()"));
        await Assertions.Expect(member.Page.GetByText(Changed)).ToHaveCountAsync(pressed is "" ? 1 : 0);
    }

    [Fact]
    public async Task A_double_click_whose_button_goes_during_its_second_half_says_that_the_first_counted()
    {
        await using var member = await BeforeTwoButtons();
        await Settle(member.Page);
        await member.Page.EvaluateAsync("() => { performance.now = () => pressedAt; }");
        await member.Page.Mouse.ClickAsync(400, 100);

        await member.Page.Mouse.DownAsync();
        await member.Page.EvaluateAsync("() => { trial.firstChild.remove(); }");
        await member.Page.Mouse.UpAsync();

        Assert.Equal("First", await member.Page.EvaluateAsync<string>("taken.join()"));
        await Assertions.Expect(member.Page.Locator(".stopped")).ToContainTextAsync("You pressed twice");
    }

    [Fact]
    public async Task A_press_that_is_dragged_off_a_button_that_slid_is_taken_back()
    {
        await using var member = await BeforeTwoButtons();

        await HoldDown(Button(member, "First"));
        await member.Page.EvaluateAsync("trial.style.paddingTop = '20px'");
        await member.Page.Mouse.MoveAsync(100, 600);
        await member.Page.Mouse.UpAsync();

        Assert.Empty(await member.Page.EvaluateAsync<string[]>("taken"));
    }

    [Fact]
    public async Task At_one_press_every_600_ms_every_other_one_counts_and_the_rest_say_why_not()
    {
        await using var member = await BeforeTwoButtons();
        await Settle(member.Page);
        await member.Page.EvaluateAsync("() => { performance.now = () => pressedAt; }");
        List<int> counted = [];

        for (var press = 0; press < 10; press++)
        {
            await member.Page.EvaluateAsync("pressedAt += 600");
            await member.Page.Mouse.ClickAsync(400, 100);
            counted.Add(await member.Page.EvaluateAsync<int>("taken.length"));
        }

        Assert.Equal([1, 1, 2, 2, 3, 3, 4, 4, 5, 5], counted);
        await Assertions.Expect(member.Page.Locator(".stopped")).ToContainTextAsync("You pressed twice");
    }

    [Theory]
    [InlineData("aria-expanded", 250, 1)]
    [InlineData("aria-expanded", 500, 2)]
    [InlineData("title", 500, 1)]
    public async Task Only_a_harmless_press_can_be_repeated_as_soon_as_a_double_click_is_over(string attribute, int after, int counted)
    {
        await using var member = await BeforeTwoButtons();
        await member.Page.EvaluateAsync("name => trial.firstChild.setAttribute(name, 'false')", attribute);
        await Settle(member.Page);
        await member.Page.EvaluateAsync("() => { performance.now = () => pressedAt; }");

        await member.Page.Mouse.ClickAsync(400, 100);
        await member.Page.EvaluateAsync("after => pressedAt += after", after);
        await member.Page.Mouse.ClickAsync(400, 100);

        Assert.Equal(counted, await member.Page.EvaluateAsync<int>("taken.length"));
    }

    [Fact]
    public async Task A_press_right_after_scrolling_counts()
    {
        await using var member = await BeforeTwoButtons();
        await Settle(member.Page);
        await member.Page.EvaluateAsync("window.requestAnimationFrame = () => 0; scrollBy({ top: 200, behavior: 'instant' })");
        await member.Page.Mouse.ClickAsync(400, 100);
        Assert.Equal(1, await member.Page.EvaluateAsync<int>("presses"));
    }

    /// <summary>Two tall buttons at the top of a page, which note each press that they get.</summary>
    private async Task<Visitor> BeforeTwoButtons()
    {
        var member = await Enter(Member, "/meetings/none");
        await member.Page.EvaluateAsync("""
            () => {
              document.body.insertAdjacentHTML('afterbegin', '<div id="trial"><button>First</button><button>Second</button></div>');
              Object.assign(trial.style, { display: 'grid', grid: '200px 200px 2000px / 300px' });
              [window.pressedAt, window.taken] = [performance.now(), []];
              trial.addEventListener('click', ({ target }) => { if (target.matches('button')) taken.push(target.textContent); });
            }
            """);
        return member;
    }

    private static async Task HoldDown(ILocator button)
    {
        await button.HoverAsync();
        await Settle(button.Page);
        await button.Page.Mouse.DownAsync();
    }

    /// <summary>As if the person had had time to see the page as it is now.</summary>
    private static async Task Settle(IPage page) => await page.EvaluateAsync(
        "async () => { for (const _ of [1, 2]) await new Promise(requestAnimationFrame); dispatchEvent(new Event('wheel')); }");

    private async Task<Visitor> Enter(string persona, string path)
    {
        var visitor = await chromium.Visit(hub.Address);
        await visitor.Page.AddInitScriptAsync(Finger.Script);
        await visitor.SignIn(persona, path);
        await visitor.Page.Locator("main[data-live]").WaitForAsync();
        return visitor;
    }
}
