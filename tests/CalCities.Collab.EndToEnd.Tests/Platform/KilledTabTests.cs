using CalCities.Collab.Meetings;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>A phone ends a tab without telling its page. On a hub of its own, since it changes the demonstration's records.</summary>
public sealed class KilledTabTests(Chromium chromium)
{
    private const string HearsNoEnd = """
        for (const type of ['beforeunload', 'pagehide', 'unload', 'visibilitychange']) {
            addEventListener(type, event => event.stopImmediatePropagation(), true);
        }
        """;

    private const string Clauses = "Whereas and resolved clauses", Notes = "Your notes for the minutes";
    private const string Drains = "WHEREAS, storm drains are old; and\n\nRESOLVED, that the league asks for a fund.";

    [Fact]
    public async Task What_was_typed_outlasts_a_killed_tab_is_gone_once_saved_and_never_replaces_a_newer_text_unasked()
    {
        await using var database = await HubDatabase.ForDemonstration();
        await using var host = await WholeHost.StartDemo(database);
        await using var phone = await chromium.Visit(host.Address, new(390, 844));
        await using var laptop = await chromium.Visit(host.Address);
        await phone.Page.Context.AddInitScriptAsync(HearsNoEnd);

        await Resolution(phone, laptop);
        await Application(phone);
        await using var committee = await SmallCommittee.Found(host.Address);
        await NotesAndMinutes(phone, committee);
        await StandingNotices(phone, laptop);
        await SummaryOnTheDesk(laptop);
        await laptop.Leave();
        await phone.Leave();
    }

    private static async Task Resolution(Visitor phone, Visitor laptop)
    {
        const string New = "/conferences/annual/draft", Edit = $"{New}?edit=3";
        await phone.SignIn("eq-member-01", "/help");
        var tab = await Open(phone, New);
        await tab.GetByLabel("Title").FillAsync("Storm drains");
        await tab.GetByLabel("It amends the bylaws").CheckAsync();
        await tab.GetByLabel(Clauses).FillAsync("Storm drains are old.");
        tab = await KillAndOpen(tab, "Storm drains are old");
        await Expect(tab.GetByLabel("Title")).ToHaveValueAsync("Storm drains");
        await Expect(tab.GetByLabel("It amends the bylaws")).ToBeCheckedAsync();
        await Expect(tab.GetByText("Your draft is restored.")).ToBeVisibleAsync();

        // A form that is refused still has its draft.
        await Press(tab, "Save the draft");
        await Expect(tab.Locator(".refusal")).ToBeVisibleAsync();
        tab = await KillAndOpen(tab, "Storm drains are old");
        await Expect(tab.GetByLabel(Clauses)).ToHaveValueAsync("Storm drains are old.");
        await tab.GetByLabel(Clauses).FillAsync(Drains);
        await Press(tab, "Save the draft");
        await tab.ArrivesAt("/conferences/annual/3$");
        await HasNoDraft(tab);

        await tab.GotoAsync(Edit);
        await tab.GetByLabel(Clauses).FillAsync($"{Drains} From the phone.");
        await laptop.SignIn("eq-member-01", Edit);
        await laptop.Page.GetByLabel(Clauses).FillAsync($"{Drains} From the laptop.");
        await Press(laptop.Page, "Save the draft");
        await laptop.Page.ArrivesAt("/conferences/annual/3$");
        tab = await KillAndOpen(tab, "From the phone", New);
        await Expect(tab.GetByLabel(Clauses)).ToHaveValueAsync("");
        await tab.GotoAsync(Edit);
        await Expect(tab.GetByLabel("Your draft")).ToHaveValueAsync($"{Drains} From the phone.");
        await Expect(tab.GetByLabel(Clauses)).ToHaveValueAsync($"{Drains} From the laptop.");
        Assert.Empty(await Axe.SeriousBarriers(tab));
        await Press(tab, "Use my draft");
        await Expect(tab.GetByLabel(Clauses)).ToHaveValueAsync($"{Drains} From the phone.");
        await Press(tab, "Discard my draft");
        await Expect(tab.GetByLabel(Clauses)).ToHaveValueAsync($"{Drains} From the laptop.");
        await HasNoDraft(tab);
        await tab.CloseAsync();
    }

    private static async Task Application(Visitor phone)
    {
        await phone.SignIn("board-president", "/help");
        var tab = await Open(phone, "/apply/policy-committees");
        var choice = await tab.GetByLabel("Your first choice").SelectOptionAsync(new SelectOptionValue { Index = 1 });
        await tab.GetByLabel("What would you bring?").FillAsync("Ten years of budgets.");
        tab = await KillAndOpen(tab, "Ten years");
        await Expect(tab.GetByLabel("Your first choice")).ToHaveValueAsync(choice[0]);
        await Expect(tab.GetByLabel("What would you bring?")).ToHaveValueAsync("Ten years of budgets.");

        await tab.Locator("button.me").ClickAsync();
        await Press(tab, "Sign out");
        await Expect(tab.Locator("#unsent")).ToContainTextAsync("You haven’t saved “Application”.");
        await Press(tab, "Sign out anyway");
        await tab.ArrivesAt("/signin$");
        await HasNoDraft(tab);
        await tab.CloseAsync();
    }

    private static async Task NotesAndMinutes(Visitor phone, SmallCommittee committee)
    {
        await committee.Meet(SmallCommittee.Moment.InSession);
        await phone.SignIn(SmallCommittee.Clerk, "/help");
        var (meeting, record) = ($"/meetings/{committee.Meeting}", $"/meetings/{committee.Meeting}/record");
        var tab = await Open(phone, meeting);
        await tab.Locator("#live:not([hidden]) .stage-notes").EvaluateAsync("notes => notes.open = true");
        await tab.Locator("#live:not([hidden])").GetByLabel(Notes).FillAsync("The vice chair led the pledge.");
        await Kill(tab, "the pledge");

        // The meeting goes on without the clerk.
        await committee.Do(new MeetingCommand.CallItem(1));
        tab = await Open(phone, meeting);
        await Expect(tab.Locator("#live").GetByLabel(Notes)).ToHaveValueAsync("The vice chair led the pledge.");
        await HasNoDraft(tab);
        await tab.Locator("#live #notes-on").SelectOptionAsync("1");
        await tab.Locator("#live #notes-1-text").FillAsync("A grocer thanked the committee.");
        await Kill(tab, "A grocer");
        await committee.Do(new MeetingCommand.Adjourn());
        tab = await Open(phone, meeting);
        await Expect(tab.Locator("#live").GetByLabel(Notes)).ToHaveValueAsync("A grocer thanked the committee.");
        await HasNoDraft(tab);

        await tab.GotoAsync($"{record}?edit=on");
        await Expect(tab.Locator("main")).ToContainTextAsync("The vice chair led the pledge.");
        await tab.GetByRole(AriaRole.Link, new() { Name = "Edit “A grocer" }).ClickAsync();
        await tab.GetByLabel("It should read").FillAsync("Two grocers thanked the committee.");
        tab = await KillAndOpen(tab, "Two grocers");
        await Expect(tab.GetByLabel("It should read")).ToHaveValueAsync("Two grocers thanked the committee.");
        await tab.GetByRole(AriaRole.Link, new() { Name = "Cancel", Exact = true }).ClickAsync();
        await tab.ArrivesAt("edit=on");
        await HasNoDraft(tab);
        await tab.CloseAsync();
    }

    private static async Task StandingNotices(Visitor phone, Visitor laptop)
    {
        await phone.SignIn(SmallCommittee.Staff, "/admin/notices");
        await laptop.SignIn(SmallCommittee.Staff, "/admin/notices");
        await laptop.Page.GetByLabel("How to comment").FillAsync("Write to the clerk.");
        await Press(laptop.Page, "Save the notices");
        await laptop.Page.ArrivesAt("done=saved");

        await phone.Page.GetByLabel("How to comment").FillAsync("Call the clerk.");
        await Press(phone.Page, "Save the notices");
        await Expect(phone.Page.Locator(".saved-version")).ToHaveTextAsync("Saved now: Write to the clerk.");
        await Press(phone.Page, "Save the notices");
        await phone.Page.ArrivesAt("done=saved");
        await HasNoDraft(phone.Page);
        await Expect(phone.Page.GetByLabel("How to comment")).ToHaveValueAsync("Call the clerk.");
    }

    /// <summary>Closing a desk's dialog is no reason to lose its text, nor to give it to the next bill.</summary>
    private static async Task SummaryOnTheDesk(Visitor laptop)
    {
        await laptop.SignIn("staff", "/admin/positions");
        var (tab, summary) = (laptop.Page, laptop.Page.GetByLabel("What does it do?"));
        await OpenSummary(0);
        await summary.FillAsync("Half a summary");
        await tab.WaitForFunctionAsync("() => JSON.stringify(localStorage).includes('Half a summary')");

        await Close();
        await OpenSummary(1);
        await Expect(summary).Not.ToHaveValueAsync("Half a summary");
        await Close();
        await OpenSummary(0);
        await Expect(summary).ToHaveValueAsync("Half a summary");

        async Task OpenSummary(int row)
        {
            await tab.GetByRole(AriaRole.Button, new() { Name = "Edit SB " }).Nth(row).ClickAsync();
            await tab.GetByRole(AriaRole.Dialog).GetByText("Write the plain summary").ClickAsync();
        }

        async Task Close()
        {
            await Press(tab, "Close");
            await Expect(summary).ToHaveCountAsync(0);
        }
    }

    private static Task Press(IPage tab, string button) =>
        tab.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();

    private static async Task HasNoDraft(IPage tab) =>
        await tab.WaitForFunctionAsync("() => !Object.keys({ ...localStorage, ...sessionStorage }).some(key => key.includes('field '))");

    private static async Task<IPage> Open(Visitor phone, string address)
    {
        var tab = await phone.Page.Context.NewPageAsync();
        await tab.GotoAsync(address);
        return tab;
    }

    private static async Task Kill(IPage tab, string typed)
    {
        await tab.WaitForFunctionAsync("typed => JSON.stringify(localStorage).includes(typed)", typed);
        await tab.CloseAsync();
    }

    private static async Task<IPage> KillAndOpen(IPage tab, string typed, string? address = null)
    {
        address ??= tab.Url;
        await Kill(tab, typed);
        var next = await tab.Context.NewPageAsync();
        await next.GotoAsync(address);
        return next;
    }
}
