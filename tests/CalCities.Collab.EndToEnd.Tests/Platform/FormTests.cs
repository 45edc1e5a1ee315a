using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>What every live form does under real keys and presses. Each test has a city of its own.</summary>
[Collection(nameof(FirstLane))]
public sealed class FormTests(SmallDemo hub, Chromium chromium)
{
    private const string Save = "Enter the delegates", Date = "Date of the council’s action";

    private const string HoldsTheCircuit = """
        const held = new Promise(go => { window.letGo = go; }), { fetch } = window;
        window.fetch = (to, how) => held.then(() => fetch(to, how));
        """;

    [Fact]
    public async Task A_choice_and_a_date_that_is_being_typed_as_the_page_goes_live_are_what_is_recorded()
    {
        await using var staff = await BeforeLive("arcata");
        var first = staff.Page.Locator("#first-look");
        await first.GetByLabel("Voting delegate").SelectOptionAsync(new SelectOptionValue { Index = 1 });
        var chosen = await first.Locator("#delegate-0 :checked").TextContentAsync();
        // However slow this machine is, the typist doesn't pause.
        await staff.Page.EvaluateAsync(
            "() => { const { setTimeout: set } = window; window.setTimeout = (act, time) => time === 4000 ? -1 : set(act, time); }");
        await first.GetByLabel(Date).PressSequentiallyAsync("030420");

        await staff.Page.EvaluateAsync("letGo()");
        await staff.Page.Locator("#live > [data-complete]").WaitForAsync(new() { State = WaitForSelectorState.Attached });
        await staff.Page.Keyboard.TypeAsync("25");
        await staff.Page.Keyboard.PressAsync("Enter");
        await Expect(staff.Page.Locator(".stopped"))
            .ToHaveTextAsync($"“{Save}” did not go through. The page is ready now: please try again.");
        await Press(staff, Save);

        await Expect(Recorded(staff).First).ToHaveTextAsync(chosen!);
        await Expect(Recorded(staff).Last).ToHaveTextAsync("Mar 4, 2025");
        await staff.Leave();
    }

    [Fact]
    public async Task What_is_typed_early_stays_although_the_choice_before_it_fills_in_that_field()
    {
        await using var staff = await chromium.Visit(hub.Address, new(ReadsWhilePrerendering: true));
        await staff.Page.AddInitScriptAsync(HoldsTheCircuit);
        await staff.SignIn("staff", "/health/live");
        await Polling.Until("the group comes with its form", async () =>
        {
            await staff.Page.GotoAsync("/groups/eq?tab=settings");
            return await staff.Page.Locator("#appointer option:has-text('East Bay')").CountAsync() > 0;
        });
        await Open(staff, "Seats per appointer");
        var division = await staff.Page.Locator("#appointer option:has-text('East Bay')").GetAttributeAsync("value");
        await staff.Page.Locator("#appointer").SelectOptionAsync(division!);
        await staff.Page.Locator("#allotted").FillAsync("7");

        await staff.Page.EvaluateAsync("letGo()");

        await Expect(staff.Page.Locator("[data-echoes='1']")).ToBeAttachedAsync();
        await Expect(staff.Page.Locator("#allotted")).ToHaveValueAsync("7");
        await staff.Leave();
    }

    [Fact]
    public async Task An_early_choice_that_the_live_page_no_longer_offers_is_named()
    {
        await using var staff = await BeforeLive("biggs");
        var alternate = staff.Page.Locator("#first-look").GetByLabel("First alternate");
        await alternate.EvaluateAsync("list => list.add(new Option('An official who has just left', 'left'))");
        await alternate.SelectOptionAsync("left");

        await staff.Page.EvaluateAsync("letGo()");

        await Expect(staff.Page.Locator(".stopped"))
            .ToHaveTextAsync("Your entry for “First alternate” was lost as the page connected. Please enter it again.");
        await staff.Leave();
    }

    [Fact]
    public async Task A_press_counts_right_after_typing_in_a_field_that_was_scrolled_into_view()
    {
        await using var staff = await Live("chico");
        await Open(staff, "the delegates");
        var button = await Button(staff, Save).ElementHandleAsync();

        // The field's scroll brings the button to where the fold's summary was.
        var at = await button.EvaluateAsync<float[]>("""
            async button => {
              const summary = button.closest('details').firstElementChild, field = document.getElementById('delegate-day');
              summary.scrollIntoView({ block: 'end', behavior: 'instant' });
              for (const _ of [1, 2]) await new Promise(requestAnimationFrame);
              const { y } = summary.getBoundingClientRect();
              field.focus({ preventScroll: true });
              scrollBy({ top: button.getBoundingClientRect().y - y, behavior: 'instant' });
              field.dispatchEvent(new Event('input', { bubbles: true }));
              for (const _ of [1, 2]) await new Promise(requestAnimationFrame);
              window.pressedAt = performance.now();
              return [button.getBoundingClientRect().x + 20, y + 10];
            }
            """);
        await staff.Page.Mouse.ClickAsync(at[0], at[1]);

        await Expect(Form(staff).Locator(".refusal")).ToContainTextAsync("enter the date the council acted");
        await staff.Leave();
    }

    [Fact]
    public async Task A_press_that_a_stalled_or_lost_connection_takes_says_so_and_the_answers_stay()
    {
        await using var staff = await Live("colusa");
        await Open(staff, "the delegates");
        await staff.Page.GetByLabel("Voting delegate").SelectOptionAsync(new SelectOptionValue { Index = 1 });
        await staff.Page.GetByLabel(Date).FillAsync("2025-03-04");
        await staff.Page.EvaluateAsync($$"""() => { lastSocket.send = () => { }; {{HoldsTheCircuit}} }""");

        await Press(staff, Save);
        await Expect(Form(staff)).ToContainTextAsync("Still sending.");
        await staff.DropConnection();
        await Expect(staff.Page.Locator("#components-reconnect-modal")).ToBeVisibleAsync();
        await Button(staff, Save).PressAsync("Enter");
        await Expect(Form(staff).Locator(".refusal")).ToContainTextAsync("This wasn’t sent, because the connection is lost.");
        await staff.Page.EvaluateAsync("letGo()");
        await Expect(Form(staff).Locator(".refusal")).ToContainTextAsync("The connection is back");
        await Press(staff, Save);

        await Expect(Recorded(staff).Last).ToHaveTextAsync("Mar 4, 2025");
        await Expect(Form(staff).Locator(".refusal")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task What_was_typed_last_before_Escape_is_there_when_its_dialog_opens_again()
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff", "/admin/positions?q=306");
        await staff.Loaded();
        var (cell, note) = (staff.Page.GetByRole(AriaRole.Button, new() { Name = "Position on AB 306" }), staff.Page.Locator("#set-note"));
        await cell.ClickAsync();
        await staff.Page.WaitForFunctionAsync("() => !!document.activeElement.closest('.mud-dialog')");
        await note.FillAsync("Page 4");

        await note.PressAsync("Escape");
        await Expect(note).ToHaveCountAsync(0);
        await cell.ClickAsync();

        await Expect(note).ToHaveValueAsync("Page 4");
        await staff.Leave();
    }

    private static ILocator Form(Visitor visitor) => visitor.Page.GetByRole(AriaRole.Form, new() { Name = "Delegates" });

    private static ILocator Recorded(Visitor visitor) => visitor.Page.Locator("[aria-labelledby=delegation] dd");

    private async Task<Visitor> Live(string city)
    {
        var staff = await chromium.Visit(hub.Address, new(390, 600));
        await staff.SignIn("staff", $"/cities/{city}");
        await staff.Loaded();
        return staff;
    }

    private async Task<Visitor> BeforeLive(string city)
    {
        var staff = await chromium.Visit(hub.Address, new(ReadsWhilePrerendering: true));
        await staff.Page.AddInitScriptAsync(HoldsTheCircuit);
        await staff.SignIn("staff", "/health/live");
        await Polling.Until("the city comes with its form", async () =>
        {
            await staff.Page.GotoAsync($"/cities/{city}");
            return await staff.Page.Locator("#delegate-0 option").CountAsync() > 1;
        });
        await Open(staff, "the delegates");
        return staff;
    }
}
