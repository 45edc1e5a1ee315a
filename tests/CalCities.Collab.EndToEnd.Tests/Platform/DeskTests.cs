using CalCities.Collab.Alerts;
using CalCities.Collab.Api;
using CalCities.Collab.Testing;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>The desks of staff and admins, worked with the keyboard alone.</summary>
[Collection(nameof(SecondLane))]
public sealed class DeskTests(SmallDemo hub, Chromium chromium)
{
    private const string Bill = "202520260AB306";

    private static readonly string[] ColumnMenu = ["Unsort", "Filter", "Hide", "Group"];

    [Fact]
    public async Task Letters_by_city_are_filtered_sorted_selected_and_exported_and_a_link_out_leaves_MudBlazor_behind()
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff", $"/letters/{Bill}");
        await staff.Page.GetByText("Letters by city").PressAsync("Enter");
        await Filter(staff, "yolo", 4);

        await staff.TabTo(".sort-direction-icon");
        await Expect(staff.Page.Locator(":focus")).ToHaveCSSAsync("opacity", "1");
        await staff.Page.Keyboard.PressAsync("Enter");
        await staff.Page.Keyboard.PressAsync("Enter");
        await Expect(Rows(staff)).ToContainTextAsync(["Woodland", "Winters", "West Sacramento", "Davis"]);
        await staff.TabTo(".mud-table-body tr:nth-child(2) input");
        await staff.Page.Keyboard.PressAsync("Space");
        var file = await staff.Page.RunAndWaitForDownloadAsync(() => staff.Page.GetByText("Export 1 selected").PressAsync("Enter"));

        Assert.Equal("demo-Letters by city.csv", file.SuggestedFilename);
        Assert.Equal(
            ["Made up for a demonstration,,,,,", "City,County,Division,Letter,Date,Position", "Winters,Yolo,Sacramento Valley,None,,"],
            await File.ReadAllLinesAsync(await file.PathAsync(), TestContext.Current.CancellationToken));
        await Judge(staff, "letters");
        await Use(staff, "a[href='/cities/winters']");
        await Expect(staff.Page.Locator("h1")).ToHaveTextAsync("Winters");
        Assert.False(await PagesTests.HasMudBlazor(staff));
        await staff.Leave();
    }

    [Fact]
    public async Task The_clerk_reads_a_years_results_exports_a_city_that_did_nothing_and_downloads_the_year()
    {
        await using var clerk = await chromium.Visit(hub.Address);
        await clerk.SignIn("clerk", "/admin/year?year=2025");
        await Filter(clerk, "adelanto", 1);
        await Expect(clerk.Page.Locator("#results")).ToHaveTextAsync("2 wins, 2 losses");
        await Judge(clerk, "year");

        var book = await clerk.Page.RunAndWaitForDownloadAsync(() => OnPage.Button(clerk, "Export Excel").PressAsync("Enter"));
        var archive = await clerk.Page.RunAndWaitForDownloadAsync(() => OnPage.Button(clerk, "Download the year").PressAsync("Enter"));

        var content = await File.ReadAllBytesAsync(await book.PathAsync(), TestContext.Current.CancellationToken);
        var rows = Spreadsheets.Sheets.Of(content)[0].Rows;
        Assert.Equal("Adelanto,San Bernardino,Desert-Mountain,0,0,0,0,0,0,0,No activity", string.Join(',', rows[^1].Cells));
        Assert.StartsWith("demo-league-2025-as-of-", archive.SuggestedFilename, StringComparison.Ordinal);
        await clerk.Leave();
    }

    [Fact]
    public async Task An_account_is_suspended_in_a_dialog_and_the_audit_finds_it_by_person_and_day()
    {
        await using var admin = await chromium.Visit(hub.Address);
        await admin.SignIn("admin", "/admin/accounts");
        await Filter(admin, "yountville delegate", 1);
        await Judge(admin, "accounts");
        await Edit(admin);
        await admin.Page.Keyboard.PressAsync("Escape");
        await Expect(Rows(admin).Locator(".btn")).ToBeFocusedAsync();
        await Edit(admin);
        await Type(admin, "#reason", "Left office\n");
        await Expect(admin.Page.GetByText("Voting Delegate, Yountville is suspended")).ToBeVisibleAsync();
        await Expect(admin.Page.Locator("#filter")).ToHaveValueAsync("yountville delegate");

        await admin.Page.GotoAsync("/admin/audit?show=standing");
        await admin.Loaded();
        await Type(admin, "#person", "yountville del");
        await Expect(admin.Page.GetByRole(AriaRole.Option)).ToHaveTextAsync(["Voting Delegate, Yountville"]);
        await admin.Page.Keyboard.PressAsync("Enter");
        await Expect(Rows(admin)).ToContainTextAsync(["Suspended", "Appointed", "Joined as Voting Delegate, Yountville"]);
        await Judge(admin, "audit");
        await Type(admin, "#until", "1/2/2020");
        await admin.Page.Keyboard.PressAsync("Tab");
        await Expect(Rows(admin)).ToHaveCountAsync(0);
        await admin.Page.Locator(".mud-picker .mud-input-adornment button").PressAsync("Enter");
        var days = admin.Page.Locator(".mud-day:visible");
        await Expect(days).ToHaveCountAsync(31);
        Assert.Equal(7, await days.EvaluateAllAsync<int>("days => new Set(days.map(day => day.offsetLeft)).size"));
        await admin.Leave();
    }

    [Fact]
    public async Task One_seat_is_edited_in_a_dialog_and_its_preview_vacates_no_other()
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff", "/admin/rosters?group=ps");
        await Filter(staff, "vice chair", 1);
        await Judge(staff, "rosters");
        await Edit(staff);
        await Type(staff, "#office", "Mayor Pro Tem\n");

        await Expect(staff.Page.Locator("[aria-label=Changes] li"))
            .ToHaveTextAsync(["1 person with a changed name, office, city, duty or council"]);
        await staff.Page.GetByRole(AriaRole.Link, new() { Name = "Cancel" }).PressAsync("Enter");
        await Expect(Rows(staff)).ToHaveCountAsync(1);
        await Expect(staff.Page.GetByRole(AriaRole.Button, new() { Name = "Group: Public Safety" })).ToBeVisibleAsync();
        await staff.Leave();
    }

    [Fact]
    public async Task After_an_action_the_accounts_desk_shows_the_same_rows_in_the_same_order()
    {
        await using var admin = await chromium.Visit(hub.Address);
        await admin.SignIn("admin", "/admin/accounts");
        await Filter(admin, "delegate", 15);
        await Use(admin, ".sort-direction-icon");
        await admin.Page.Keyboard.PressAsync("Enter");
        await Expect(admin.Page.Locator(".mud-direction-desc")).ToHaveCountAsync(1);
        await admin.Page.GetByLabel("Next page").PressAsync("Enter");
        await Expect(admin.Page.Locator(".mud-table-pagination")).ToContainTextAsync("16-30");
        var people = await Rows(admin).Locator("a").AllTextContentsAsync();
        await Expect(admin.Page.Locator("[form=invite-waiting][name=sort]")).ToHaveValueAsync("Person");

        await Rows(admin).Locator(".btn").First.PressAsync("Enter");
        await admin.Page.GetByText("End all sessions").PressAsync("Enter");

        await Expect(admin.Page.GetByText($"{people[0]} is signed out everywhere")).ToBeVisibleAsync();
        Assert.EndsWith("&q=delegate&sort=Person&descending=true&page=2", admin.Page.Url, StringComparison.Ordinal);
        await Expect(admin.Page.Locator(".mud-table:not([inert] *) .mud-table-body a")).ToHaveTextAsync(people);
        await Expect(admin.Page.Locator(".mud-direction-desc")).ToHaveCountAsync(1);
        await admin.Leave();
    }

    [Fact]
    public async Task A_bills_priority_is_set_in_its_cell_and_the_positions_desk_is_filtered_and_grouped()
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff", "/admin/positions");
        await Filter(staff, "ab306 (2025)", 1);
        await Expect(Rows(staff).Locator(".chip")).ToHaveTextAsync("▼Oppose");
        await Judge(staff, "positions");
        await Edit(staff);
        await staff.Page.Keyboard.PressAsync("Escape");
        await Expect(Rows(staff).Locator(".btn")).ToBeFocusedAsync();
        await staff.Page.GetByLabel("Priority of AB 306").PressAsync("Enter");
        foreach (var (item, key) in new[] { ("Hot priority", "ArrowDown"), ("Priority", "ArrowDown"), ("Low priority", "Enter") })
        {
            await Expect(staff.Page.GetByRole(AriaRole.Menuitem, new() { Name = item, Exact = true })).ToBeFocusedAsync();
            await staff.Page.Keyboard.PressAsync(key);
        }

        await Expect(staff.Page.GetByText("Saved the priority of AB 306.")).ToBeVisibleAsync();
        await Expect(staff.Page.GetByLabel("Priority of AB 306")).ToBeFocusedAsync();

        var note = staff.Page.GetByLabel("Only league staff can read this");
        await OnPage.Button(staff, "Staff note on AB 306: Add a note").PressAsync("Enter");
        await Expect(note).ToBeFocusedAsync();
        await staff.Page.Keyboard.TypeAsync("Call the author");
        await staff.Page.Keyboard.PressAsync("Escape");
        await Expect(note).ToHaveCountAsync(0);
        await OnPage.Button(staff, "Staff note on AB 306: Add a note").PressAsync("Enter");
        await Expect(note).ToHaveValueAsync("Call the author");
        await OnPage.Press(staff, "Close");
        await Expect(OnPage.Button(staff, "Staff note on AB 306: Add a note")).ToBeFocusedAsync();

        await ChooseInMenu(staff, "Priority", "Filter");
        await Expect(staff.Page.Locator(".column-filter[data-placed] input").First).ToBeFocusedAsync();
        Assert.Empty(await staff.SeriousBarriers());
        await staff.Page.GetByRole(AriaRole.Checkbox, new() { Name = "Low priority" }).PressAsync("Space");
        await Expect(OnPage.Button(staff, "Remove the filter Priority: Low priority")).ToBeVisibleAsync();
        await staff.Page.Keyboard.PressAsync("Escape");
        await Expect(MenuOf(staff, "Priority")).ToBeFocusedAsync();
        await ChooseInMenu(staff, "Position", "Group");
        await Expect(Rows(staff)).ToHaveTextAsync(["Oppose (1)"]);
        await staff.Page.GetByRole(AriaRole.Button, new() { Name = "Undo" }).PressAsync("Enter");
        await Expect(staff.Page.GetByText("Restored the priority of AB 306.")).ToBeVisibleAsync();
        await Expect(Rows(staff)).ToHaveTextAsync(["Oppose (1)"]);
        await OnPage.Button(staff, "Sort and filter again").PressAsync("Enter");
        await Expect(staff.Page.GetByText("Nothing found. Remove a filter.")).ToBeVisibleAsync();
        await staff.Leave();
    }

    [Fact]
    public async Task The_positions_desk_has_room_for_twelve_bills_and_remembers_its_order()
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.Page.SetViewportSizeAsync(1400, 900);
        await staff.SignIn("staff", "/admin/positions");
        await Expect(staff.Page.Locator(".mud-table:not([inert] *)")).ToBeVisibleAsync();

        // The small demonstration has fewer bills, so twelve of its tallest row must fit.
        var bottom = await Rows(staff).EvaluateAllAsync<double>(
            "rows => rows[0].getBoundingClientRect().top + 12 * Math.max(...rows.map(row => row.offsetHeight))");
        Assert.InRange(bottom, 12 * 44, 900);
        await Use(staff, ".sort-direction-icon");
        await Expect(staff.Page.Locator("th[aria-sort=ascending]")).ToContainTextAsync("Bill");
        await staff.Page.Keyboard.PressAsync("Enter");
        await staff.Page.WaitForFunctionAsync("() => JSON.stringify(localStorage).includes('Descending bill')");
        var bills = await Rows(staff).Locator(".measure a").AllTextContentsAsync();

        await staff.Page.GotoAsync("/admin/positions");

        await Expect(staff.Page.Locator("th[aria-sort=descending]")).ToContainTextAsync("Bill");
        await Expect(Rows(staff).Locator(".measure a")).ToHaveTextAsync(bills);
        await staff.Leave();
    }

    [Fact]
    public async Task A_response_to_an_alert_reaches_its_desk_while_it_is_open()
    {
        var due = TestClock.Now.AddDays(3);
        await Send("staff", new AlertCommand.Call("Call", due, ["Two"], [new(new("ps-chair"), "North"), new(new("cs-chair"), "South")]));
        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff", $"/alerts/{Bill}/answers");
        await Filter(staff, "no response", 2);

        await Send("ps-chair", new AlertCommand.Answer(1, AlertAnswer.Called));

        await Expect(Rows(staff).Locator("[data-label=Division]")).ToHaveTextAsync(["South"]);
        await Expect(staff.Page.Locator(".totals td")).ToHaveTextAsync(["0", "1", "0", "0", "1"]);
        await Judge(staff, "responses");
        await staff.Leave();
    }

    private async Task Send(string persona, AlertCommand command)
    {
        await using var program = await (await HubSession.SignIn(hub.Address, persona)).Connect(TestContext.Current.CancellationToken);
        var answer = await program.Execute(AlertId.Of(new(Bill)).Stream, persona, command, TestContext.Current.CancellationToken);
        Assert.True(answer.Outcome is ExecuteAnswer.Recorded, answer.ToString());
    }

    private static ILocator Rows(Visitor visitor) => visitor.Page.Locator(".mud-table-body tr:has(td)");

    private static ILocator MenuOf(Visitor visitor, string column) =>
        visitor.Page.Locator($"th:has(.sortable-column-header:text-is('{column}')) .mud-menu button");

    private static async Task ChooseInMenu(Visitor visitor, string column, string item)
    {
        await MenuOf(visitor, column).PressAsync("Enter");
        foreach (var name in ColumnMenu)
        {
            await Expect(visitor.Page.GetByRole(AriaRole.Menuitem, new() { Name = name, Exact = true })).ToBeFocusedAsync();
            await visitor.Page.Keyboard.PressAsync(name == item ? "Enter" : "ArrowDown");
            if (name == item)
                return;
        }
    }

    private static async Task Filter(Visitor visitor, string words, int left)
    {
        await Expect(visitor.Page.Locator(".mud-table:not([inert] *)")).ToBeVisibleAsync();
        await visitor.TabTo("#filter");
        await visitor.Page.Keyboard.InsertTextAsync(words);
        await Expect(Rows(visitor)).ToHaveCountAsync(left);
    }

    private static async Task Type(Visitor visitor, string field, string text)
    {
        await visitor.Page.Locator(field).WaitForAsync();
        await visitor.TabTo(field);
        await visitor.Page.Keyboard.TypeAsync(text);
    }

    private static async Task Use(Visitor visitor, string control)
    {
        await visitor.TabTo(control);
        await visitor.Page.Keyboard.PressAsync("Enter");
    }

    private static async Task Edit(Visitor visitor)
    {
        await Use(visitor, ".mud-table-body .btn");
        await Expect(visitor.Page.Locator(".mud-dialog:focus-within")).ToHaveCSSAsync("opacity", "1");
        await visitor.Loaded();
        Assert.Empty(await visitor.SeriousBarriers());
    }

    private static async Task Judge(Visitor visitor, string desk)
    {
        var faults = await PagesTests.Faults(visitor, $"desk-{desk}");
        Assert.True(faults.Count == 0, string.Join('\n', faults));
        Assert.True(await PagesTests.HasMudBlazor(visitor));
    }
}
