using System.Text;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>Seats, delegates and groups as the league's staff keep them in a real browser.</summary>
[Collection(nameof(FirstLane))]
public sealed class SeatsTests(SmallDemo hub, Chromium chromium)
{
    [Fact]
    public async Task A_seat_is_filled_and_vacated_with_the_keyboard_alone_which_is_never_lost()
    {
        await using var visitor = await chromium.Visit(hub.Address);
        await visitor.SignIn("staff", "/groups/cs?tab=people");
        await WhenComplete(visitor);

        await visitor.TabTo(".keep summary");
        await visitor.Page.Keyboard.PressAsync("Enter");
        await visitor.TabTo("#seat-by");
        await visitor.Page.Keyboard.PressAsync("T");   // one key: a list takes letters that come slowly for new words
        await Assertions.Expect(visitor.Page.Locator("#seat-by option:checked")).ToContainTextAsync("The President");
        await visitor.TabTo(FillForm + " button");
        await visitor.Page.Keyboard.PressAsync("Enter");   // too early: the keyboard goes back to what is missing
        await Assertions.Expect(visitor.Page.Locator("#seat-person")).ToBeFocusedAsync();
        await Look(visitor, "seat-refused");
        await visitor.Page.Keyboard.TypeAsync("Council Member, Adelanto");
        await Assertions.Expect(visitor.Page.GetByRole(AriaRole.Radio, new() { Name = "Council Member, Adelanto" })).ToBeVisibleAsync();
        await visitor.TabTo(".people input");
        await visitor.Page.Keyboard.PressAsync("Space");
        await visitor.TabTo(FillForm + " button");
        await visitor.Page.Keyboard.PressAsync("Enter");

        await Assertions.Expect(visitor.Page.Locator(FillForm)).ToContainTextAsync("Council Member, Adelanto has the seat.");
        await Assertions.Expect(visitor.Page.Locator(FillForm + " button")).ToBeFocusedAsync();
        await Assertions.Expect(visitor.Page.Locator($".roster a[href='{Adelanto}']")).ToBeVisibleAsync();
        await Look(visitor, "seat-filled");

        await visitor.TabTo($"tr:has(a[href='{Adelanto}']) .vacate");
        await visitor.Page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(Asked(visitor)).ToBeVisibleAsync();
        await Look(visitor, "seat-vacating");
        await visitor.TabTo(".ask .btn.quiet");
        await visitor.Page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(visitor.Page.Locator($"tr:has(a[href='{Adelanto}']) .vacate")).ToBeFocusedAsync();
        await visitor.Page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(Asked(visitor)).ToBeVisibleAsync();
        await visitor.TabTo(".ask .btn.red");
        await visitor.Page.Keyboard.PressAsync("Enter");

        await Assertions.Expect(visitor.Page.GetByText("The seat of Council Member, Adelanto is vacant.")).ToBeFocusedAsync();
        await Assertions.Expect(visitor.Page.Locator($".roster a[href='{Adelanto}']")).ToHaveCountAsync(0);
        await Look(visitor, "seat-vacant");
        await visitor.Leave();
    }

    [Fact]
    public async Task A_roster_brings_three_officials_of_a_city_in_and_they_become_its_delegate_and_two_alternates()
    {
        await using var visitor = await chromium.Visit(hub.Address);
        await visitor.SignIn("staff", "/admin/rosters");
        await visitor.Page.GetByLabel("CSV file").SetInputFilesAsync(new FilePayload
        {
            Name = "officials.csv",
            MimeType = "text/csv",
            Buffer = Encoding.UTF8.GetBytes("email,office,city\nmayor@yreka.example,Mayor,Yreka\nvice-mayor@yreka.example,Vice Mayor,Yreka\nmanager@yreka.example,City Manager,Yreka\n"),
        });
        await visitor.Page.GetByRole(AriaRole.Button, new() { Name = "See what would change" }).First.ClickAsync();
        await Assertions.Expect(visitor.Page.GetByRole(AriaRole.Heading, new() { Name = "What this file would change" })).ToBeFocusedAsync();
        await Look(visitor, "roster-preview");
        await visitor.Page.GetByRole(AriaRole.Button, new() { Name = "Apply these changes" }).ClickAsync();
        await Assertions.Expect(visitor.Page.GetByText("The import has started")).ToBeFocusedAsync();
        await WaitUntilBroughtIn(visitor);

        await visitor.Page.GotoAsync("/cities/yreka");
        await WhenComplete(visitor);
        await visitor.Page.GetByText("Change the delegates").ClickAsync();
        await Enter(visitor);
        await Assertions.Expect(visitor.Page.GetByText("Choose the voting delegate, and enter the date the council acted.")).ToBeVisibleAsync();
        await visitor.Page.GetByLabel("Voting delegate").SelectOptionAsync("Mayor");
        await visitor.Page.GetByLabel("First alternate").SelectOptionAsync("Vice Mayor");
        await visitor.Page.GetByLabel("Second alternate").SelectOptionAsync("City Manager");
        await visitor.Page.GetByLabel("Date of the council’s action").FillAsync("2025-06-03");
        await Enter(visitor);

        await Assertions.Expect(visitor.Page.GetByText("Delegates saved.")).ToBeVisibleAsync();
        await Assertions.Expect(visitor.Page.Locator("[aria-labelledby=delegation] dd")).ToHaveTextAsync(["Mayor", "Vice Mayor", "City Manager", "Jun 3, 2025"]);
        await Look(visitor, "delegates");
        await visitor.Leave();
    }

    [Fact]
    public async Task A_group_is_founded_and_renamed_and_its_history_tells_both()
    {
        await using var visitor = await chromium.Visit(hub.Address);
        await visitor.SignIn("staff", "/groups");
        await WhenComplete(visitor);
        await visitor.Page.GetByText("Create a group").ClickAsync();
        await visitor.Page.GetByRole(AriaRole.Textbox, new() { Name = "Name", Exact = true }).FillAsync("Drought Task Force");
        await visitor.Page.GetByLabel("Purpose, in a sentence").FillAsync("Water in dry years.");
        await Look(visitor, "group-founding");
        await visitor.Page.GetByRole(AriaRole.Button, new() { Name = "Create the group" }).ClickAsync();

        await Assertions.Expect(visitor.Page).ToHaveURLAsync(new Uri(hub.Address, "/groups/drought-task-force").ToString());
        await Assertions.Expect(visitor.Page.GetByRole(AriaRole.Heading, new() { Level = 1, Name = "Drought Task Force" })).ToBeVisibleAsync();
        await WhenComplete(visitor);
        await OnPage.OpenTab(visitor, "Settings");
        await visitor.Page.GetByText("Name and purpose").ClickAsync();
        await visitor.Page.GetByRole(AriaRole.Textbox, new() { Name = "Name", Exact = true }).FillAsync("Water Task Force");
        await OnPage.Press(visitor, "Save");

        await Assertions.Expect(visitor.Page.GetByRole(AriaRole.Heading, new() { Level = 1, Name = "Water Task Force" })).ToBeVisibleAsync();
        await OnPage.OpenTab(visitor, "People");
        await visitor.Page.GetByText("Group history").ClickAsync();
        await Assertions.Expect(visitor.Page.GetByRole(AriaRole.Listitem).Filter(new() { HasText = "Drought Task Force" })).ToBeVisibleAsync();
        await Look(visitor, "group-renamed");
        await visitor.Leave();
    }

    private const string FillForm = "form[aria-label='Fill a seat']";
    private const string Adelanto = "/people/gtlr-member-09";

    private static ILocator Asked(Visitor visitor) => visitor.Page.GetByRole(AriaRole.Group, new() { Name = "Vacate the seat of Council Member, Adelanto" });

    private static Task Enter(Visitor visitor) => visitor.Page.GetByRole(AriaRole.Button, new() { Name = "Enter the delegates" }).ClickAsync();

    /// <summary>Loads the page again until the list of imports, which follows the log, tells that it is done.</summary>
    private static async Task WaitUntilBroughtIn(Visitor visitor)
    {
        await Polling.Until("the roster is imported", async () =>
        {
            await visitor.Page.ReloadAsync();
            return await visitor.Page.GetByText("Imported.").CountAsync() > 0;
        });

        await Assertions.Expect(visitor.Page.GetByText("Imported.")).ToBeVisibleAsync();
    }

    /// <summary>The page is live and nothing is looked up any more.</summary>
    private static async Task WhenComplete(Visitor visitor)
    {
        await visitor.Page.WaitForLoadStateAsync(LoadState.NetworkIdle);
        await Assertions.Expect(visitor.Page.Locator("main [role=status]", new() { HasText = "…" })).ToHaveCountAsync(0);
    }

    private static async Task Look(Visitor visitor, string name)
    {
        await visitor.Picture(name);
        var barriers = await visitor.SeriousBarriers();
        Assert.True(barriers.Count == 0, $"{name}:\n{string.Join('\n', barriers)}");
    }
}
