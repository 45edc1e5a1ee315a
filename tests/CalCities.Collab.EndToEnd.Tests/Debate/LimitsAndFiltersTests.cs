using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>What only a browser shows of forms and desks: nothing typed, chosen or checked is lost.</summary>
[Collection(nameof(SecondLane))]
public sealed class LimitsAndFiltersTests(SmallDemo hub, Chromium chromium)
{
    [Fact]
    public async Task Too_large_a_file_or_text_is_refused_on_its_form_before_it_is_sent()
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff", "/admin/front/write?kind=News");
        var (page, note) = (staff.Page, staff.Page.Locator(".field [role=alert]"));
        await page.Locator("#title").FillAsync("Dues");

        await page.Locator("#picture").SetInputFilesAsync(
            new FilePayload { Name = "hall.png", MimeType = "image/png", Buffer = new byte[21 * 1024 * 1024] });
        await Expect(note).ToHaveTextAsync("“hall.png” has 21 MB, and the limit is 20 MB. Choose a smaller file.");
        await Expect(page.Locator("#picture")).ToHaveValueAsync("");

        await page.Locator("#body").EvaluateAsync("field => { field.hidden = true; field.value = '字'.repeat(1_200_000); }");
        await page.Locator("#title").PressAsync("Enter");
        await Expect(note).ToContainTextAsync("a form takes up to 10 MB");
        await Expect(page.Locator("#title")).ToHaveValueAsync("Dues");
        await staff.Leave();
    }

    [Fact]
    public async Task A_field_says_when_it_cuts_what_is_put_into_it()
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff", "/library");

        await staff.Page.Locator("#q").FocusAsync();
        await staff.Page.Keyboard.InsertTextAsync(new string('x', 130));

        await Expect(staff.Page.Locator(".field [role=alert]"))
            .ToHaveTextAsync("This field takes up to 100 characters. The last 30 were left out.");
        await staff.Leave();
    }

    [Fact]
    public async Task A_desk_keeps_checked_rows_over_its_filters_and_its_filter_and_order_over_a_reload()
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff", "/letters/202520260AB306/cities");
        var page = staff.Page;
        var cities = page.Locator(".mud-table:not([inert] *) [data-label=City] a");
        await Expect(cities).ToHaveCountAsync(15);

        await page.Locator("#filter").FillAsync("ojai");
        await Expect(cities).ToHaveTextAsync(["Ojai"]);
        await page.GetByLabel("Select Ojai").PressAsync("Space");
        await page.Locator("#filter").FillAsync("yolo");
        await Expect(cities).ToHaveCountAsync(4);
        await page.GetByLabel("Select Davis").PressAsync("Space");
        await Expect(page.GetByText("2 selected (1 hidden by the filter)")).ToBeVisibleAsync();
        var file = await page.RunAndWaitForDownloadAsync(() => page.GetByText("Export 2 selected").PressAsync("Enter"));
        var lines = await File.ReadAllLinesAsync(await file.PathAsync(), TestContext.Current.CancellationToken);
        Assert.Equal([Settings.Demonstration.Label, "City", "Davis", "Ojai"], lines.Select(line => line.Split(',')[0]));

        await page.Locator(".sort-direction-icon").First.PressAsync("Enter");
        await Expect(page).ToHaveURLAsync("/letters/202520260AB306/cities?q=yolo&sort=City");
        await page.ReloadAsync();

        await Expect(cities).ToHaveTextAsync(["Davis", "West Sacramento", "Winters", "Woodland"]);
        await Expect(page.Locator("#filter")).ToHaveValueAsync("yolo");
        await Expect(page.Locator(".mud-direction-asc")).ToHaveCountAsync(1);
        await staff.Leave();
    }
}
