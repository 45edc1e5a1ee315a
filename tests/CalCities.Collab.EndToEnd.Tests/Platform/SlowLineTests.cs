using static CalCities.Collab.OnPage;
using static CalCities.Collab.SmallCommittee;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>Someone is quicker than the line to the hub: no key and no press is lost without a word.</summary>
[Collection(nameof(SecondLane))]
public sealed class SlowLineTests(SmallDemo hub, Chromium chromium)
{
    private const string HoldOnceADialogIsDrawn = """
        () => new MutationObserver((_, watching) => {
          if (!document.querySelector('.mud-dialog form')) return;
          window.held = [];
          watching.disconnect();
        }).observe(document.body, { childList: true, subtree: true })
        """;

    [Fact]
    public async Task A_dialog_leaves_the_keyboard_on_the_button_that_it_has_reached_already()
    {
        await using var admin = await Enter("admin", "/admin/accounts?q=delegate&page=3");
        await admin.Loaded();
        await admin.Page.EvaluateAsync(HoldOnceADialogIsDrawn);
        await admin.Page.Locator(".mud-table-body .btn").First.PressAsync("Enter");
        await Button(admin, "End all sessions").FocusAsync();

        await Finger.FreeTheLineAndWaitForFocus(admin.Page);

        Assert.Equal("End all sessions", await admin.Page.EvaluateAsync<string>("document.activeElement.textContent"));
        await admin.Page.Keyboard.PressAsync("Enter");
        await Expect(admin.Page.GetByText("is signed out everywhere")).ToBeVisibleAsync();
        await admin.Leave();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_late_answer_moves_the_keyboard_only_if_it_has_not_gone_on_to_a_field(bool goesOn)
    {
        await using var committee = await Found(hub.Address);
        await committee.Meet(Moment.Posted);
        await using var chair = await Enter(Chair, $"/meetings/{committee.Meeting}");
        await Press(chair, "Open the roll");
        var finger = await Finger.Over(Button(chair, "No, go back"));

        await finger.HoldTheLine();
        await Press(chair, "No, go back");
        if (goesOn)
            await chair.Page.Locator("#find").ClickAsync();
        await finger.FreeTheLine();
        await finger.Answered();

        var expected = goesOn ? chair.Page.Locator("#find") : Button(chair, "Open the roll");
        Assert.True(await expected.EvaluateAsync<bool>("control => control === document.activeElement"));
        await chair.Leave();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_new_page_s_heading_takes_the_focus_only_if_nothing_on_the_page_has_it(bool opensMenu)
    {
        await using var staff = await Enter("staff", "/meetings");
        await staff.Loaded();
        await staff.Page.EvaluateAsync("""
            () => new MutationObserver((_, watching) => {
              if (!document.querySelector('.hearings-page')) return;
              window.held = [];
              watching.disconnect();
            }).observe(document.body, { childList: true, subtree: true })
            """);
        await staff.Page.Locator(".places a[href='/hearings']").ClickAsync();
        var menu = staff.Page.Locator(".hearings-page .menu > summary").First;
        await menu.WaitForAsync();
        if (opensMenu)
            await menu.ClickAsync();

        await Finger.FreeTheLineAndWaitForFocus(staff.Page);

        await Expect(opensMenu ? menu : staff.Page.Locator("h1")).ToBeFocusedAsync();
        await Expect(staff.Page.Locator(".menu[open]")).ToHaveCountAsync(opensMenu ? 1 : 0);
        await staff.Leave();
    }

    [Fact]
    public async Task A_page_keeps_working_when_the_control_that_should_get_the_focus_is_gone()
    {
        await using var committee = await Found(hub.Address);
        await committee.Meet(Moment.Speaking);
        await using var chair = await Enter(Chair, $"/meetings/{committee.Meeting}");
        await chair.Page.Locator(".chair-stage[data-ready]").WaitForAsync();
        var finger = await Finger.Over(Button(chair, "Next speaker: A resident"));

        await finger.HoldTheLine();
        await Press(chair, "Next speaker: A resident");
        await finger.HeldBack("A grocer, you have");
        await chair.Page.Locator(".next-step .script").EvaluateAsync("words => words.remove()");
        await Finger.FreeTheLineAndWaitForFocus(chair.Page);

        await Press(chair, "Next speaker: A grocer");
        await Expect(Part(chair, "Speakers")).ToContainTextAsync("A grocer has the floor");
        await chair.Leave();
    }

    [Fact]
    public async Task The_hub_still_moves_the_focus_where_Blazor_has_no_function_to_wrap()
    {
        await using var committee = await Found(hub.Address);
        await committee.Meet(Moment.Posted);
        await using var chair = await chromium.Visit(hub.Address);
        await chair.Page.AddInitScriptAsync("""
            addEventListener('DOMContentLoaded', () => {
              const whole = Blazor;
              window.Blazor = { start: options => (window.Blazor = whole).start(options) };
            });
            """);
        await chair.SignIn(Chair, $"/meetings/{committee.Meeting}");

        await Press(chair, "Open the roll");
        await Press(chair, "No, go back");

        await Expect(Button(chair, "Open the roll")).ToBeFocusedAsync();
        await chair.Leave();
    }

    [Fact]
    public async Task A_desk_that_is_pressed_before_it_is_live_says_so()
    {
        await using var admin = await chromium.Visit(hub.Address);
        await admin.Page.AddInitScriptAsync($"{Finger.Script} window.held = [];");
        await admin.SignIn("admin", "/admin/accounts");

        var finger = await Finger.Over(admin.Page.Locator("[inert] .btn.primary"));
        await finger.Press();

        await Expect(admin.Page.Locator(".stopped")).ToContainTextAsync("This page is still connecting, so nothing was done.");
    }

    private async Task<Visitor> Enter(string persona, string path)
    {
        var visitor = await chromium.Visit(hub.Address);
        await visitor.Page.AddInitScriptAsync(Finger.Script);
        await visitor.SignIn(persona, path);
        return visitor;
    }
}
