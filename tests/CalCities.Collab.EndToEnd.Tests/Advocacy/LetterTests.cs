using System.Text.RegularExpressions;
using Microsoft.Playwright;
using UglyToad.PdfPig;
using UglyToad.PdfPig.DocumentLayoutAnalysis.TextExtractor;

namespace CalCities.Collab;

/// <summary>A city's official writes a letter from the league's sample while staff watch the count.</summary>
[Collection(nameof(FirstLane))]
public sealed partial class LetterTests(SmallDemo hub, Chromium chromium)
{
    private const string Bill = "202520260AB306", Fact = "What would your city lose? Give a fact or a number", Reasons = "Your reasons, in your own words";

    [Fact, Everyday]
    public async Task An_official_fills_finishes_downloads_and_sends_a_letter_and_staff_see_the_count_rise()
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff", $"/letters/{Bill}");
        var sum = staff.Page.Locator(".sum b");
        var before = int.Parse(await sum.InnerTextAsync(), System.Globalization.CultureInfo.InvariantCulture);
        Assert.Empty(await staff.SeriousBarriers());

        await using var official = await chromium.Visit(hub.Address);
        await official.SignIn("eq-chair", $"/bills/{Bill}");
        var region = official.Page.GetByRole(AriaRole.Region, new() { Name = "Letters" });
        await region.GetByRole(AriaRole.Button, new() { Name = "Write our city’s letter" }).ClickAsync();
        await Assertions.Expect(official.Page).ToHaveURLAsync(DraftPage());

        // By keyboard alone, field by field.
        await Assertions.Expect(official.Page.GetByLabel(Fact)).ToBeEnabledAsync();
        await official.TabTo("[data-field='city']");
        await official.Page.Keyboard.PressAsync("Tab");
        await official.Page.Keyboard.TypeAsync("We lose 120 homes.");
        await Assertions.Expect(official.Page.Locator(".sheet-of-paper")).ToContainTextAsync("We lose 120 homes.");
        await official.Page.Keyboard.PressAsync("Tab");
        await official.Page.Keyboard.TypeAsync("Fire does not wait.");
        await official.Page.Keyboard.PressAsync("Tab");
        await Assertions.Expect(official.Page.GetByText("Saved.", new() { Exact = true })).ToBeVisibleAsync();
        await official.Page.GetByLabel("Authority for this position").SelectOptionAsync("Council");
        await official.Page.GetByLabel("Date of the council’s action").FillAsync("2025-03-04");
        await Assertions.Expect(official.Page.GetByLabel("Signer’s name and title")).ToHaveValueAsync("Mayor");
        await Assertions.Expect(official.Page.Locator("#missing")).ToHaveCountAsync(0);
        Assert.Empty(await official.SeriousBarriers());
        // What was saved before the preview heard of it stands there all the same.
        await Assertions.Expect(official.Page.Locator(".sheet-of-paper")).ToContainTextAsync("Mayor");
        Assert.Contains("Fire does not wait.", await official.Page.Locator(".sheet-of-paper").InnerTextAsync(), StringComparison.Ordinal);
        await official.Picture("letter-draft");
        // A slip of the finger that is taken back leaves nothing unsaved, and an authority that is chosen again has its day.
        await Assertions.Expect(official.Page.GetByText("Saved.", new() { Exact = true })).ToBeVisibleAsync();
        var city = official.Page.Locator("[data-field='city']");
        await city.PressAsync("End");
        await city.PressAsync("x");
        await Assertions.Expect(official.Page.Locator(".sheet-of-paper")).ToContainTextAsync("City of Davisx");
        await city.PressAsync("Backspace");
        foreach (var authority in new[] { "Platform", "Council" })
            await official.Page.GetByLabel("Authority for this position").SelectOptionAsync(authority);
        await Assertions.Expect(official.Page.GetByLabel("Date of the council’s action")).ToHaveValueAsync("2025-03-04");
        // Pressed without the last field losing the focus, as a tap on some phones does.
        await official.Page.GetByLabel("Signer’s name and title").FillAsync("Mayor of Davis");
        await official.Page.GetByRole(AriaRole.Button, new() { Name = "Finish the letter" }).DispatchEventAsync("click");

        await Assertions.Expect(official.Page.GetByRole(AriaRole.Button, new() { Name = "Mark as sent" })).ToBeVisibleAsync();
        var download = await official.Page.RunAndWaitForDownloadAsync(() => official.Page.GetByRole(AriaRole.Link, new() { Name = "PDF" }).ClickAsync());
        using (var pdf = PdfDocument.Open(await download.PathAsync()))
        {
            var words = string.Join(' ', pdf.GetPages().SelectMany(page => ContentOrderTextExtractor.GetText(page).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)));
            Assert.Contains("We lose 120 homes.", words, StringComparison.Ordinal);
            Assert.Contains("Mayor of Davis", words, StringComparison.Ordinal);
            Assert.Contains("as amended in the Assembly on March 5, 2025", words, StringComparison.Ordinal);
        }

        await official.Page.GetByRole(AriaRole.Button, new() { Name = "Mark as sent" }).ClickAsync();
        await Assertions.Expect(sum).ToHaveTextAsync((before + 1).ToString(System.Globalization.CultureInfo.InvariantCulture));
        await staff.Picture("letters-counted");

        await official.Leave();
        await staff.Leave();
    }

    [Fact]
    public async Task What_is_typed_into_a_letter_survives_a_dropped_line_and_a_page_that_is_loaded_again()
    {
        await using var official = await chromium.Visit(hub.Address);
        official.Forgive("console:");   // Blazor tells the console that its line was cut
        await official.SignIn("hced-chair", $"/bills/{Bill}");
        await official.Page.GetByRole(AriaRole.Button, new() { Name = "Write our city’s letter" }).ClickAsync();
        await Assertions.Expect(official.Page.GetByLabel(Fact)).ToBeEnabledAsync();

        await official.Page.GetByLabel(Fact).FillAsync("Before");
        await official.DropConnection();
        await official.Page.GetByLabel(Fact).FillAsync("While the line was down");
        await official.Page.GetByLabel(Reasons).FillAsync("Ñ, “quotes” and 🌲");
        await official.Page.ReloadAsync();

        await Assertions.Expect(official.Page.GetByLabel(Fact)).ToHaveValueAsync("While the line was down");
        await Assertions.Expect(official.Page.GetByText("Saved.", new() { Exact = true })).ToBeVisibleAsync();

        // It is the city's by now: a browser that knows nothing of it has it too.
        await using var elsewhere = await chromium.Visit(hub.Address);
        await elsewhere.SignIn("hced-chair", new Uri(official.Page.Url).PathAndQuery);
        await Assertions.Expect(elsewhere.Page.GetByLabel(Fact)).ToHaveValueAsync("While the line was down");
        await Assertions.Expect(elsewhere.Page.GetByLabel(Reasons)).ToHaveValueAsync("Ñ, “quotes” and 🌲");
        await official.Leave();
        await elsewhere.Leave();
    }

    [Fact]
    public async Task Two_who_write_in_one_letter_lose_no_word_of_each_other()
    {
        await using var one = await chromium.Visit(hub.Address);
        await one.SignIn("eq-vice-chair", $"/bills/{Bill}");
        await one.Page.GetByRole(AriaRole.Button, new() { Name = "Write our city’s letter" }).ClickAsync();
        await Assertions.Expect(one.Page.GetByLabel(Fact)).ToBeEnabledAsync();
        await using var other = await chromium.Visit(hub.Address);
        await other.SignIn("eq-vice-chair", new Uri(one.Page.Url).PathAndQuery);
        await Assertions.Expect(other.Page.GetByLabel(Fact)).ToBeEnabledAsync();

        // A field that has the focus takes over what came meanwhile as soon as it loses it.
        await other.Page.GetByLabel(Fact).FocusAsync();
        await Write(one, "We lose 120 homes.");
        await Assertions.Expect(other.Page.Locator(".sheet-of-paper")).ToContainTextAsync("We lose 120 homes.");
        await Assertions.Expect(other.Page.GetByLabel(Fact)).ToHaveValueAsync("");
        await other.Page.GetByLabel(Reasons).FocusAsync();
        await Assertions.Expect(other.Page.GetByLabel(Fact)).ToHaveValueAsync("We lose 120 homes.");

        // Written over, it is not lost: who wrote later sees both.
        await other.Page.GetByLabel(Fact).FocusAsync();
        await Write(one, "We lose 130 homes.");
        await Assertions.Expect(other.Page.Locator(".sheet-of-paper")).ToContainTextAsync("We lose 130 homes.");
        await other.Page.GetByLabel(Fact).PressSequentiallyAsync(" And a school.");
        await other.Page.GetByLabel(Reasons).FocusAsync();
        var both = other.Page.Locator(".stale[role=alert]");
        await Assertions.Expect(both).ToContainTextAsync("We lose 130 homes.");
        Assert.Contains("And a school.", await other.Page.GetByLabel(Fact).InputValueAsync(), StringComparison.Ordinal);
        Assert.Empty(await other.SeriousBarriers());
        await other.Picture("letter-both");
        await other.Page.GetByLabel(Fact).FillAsync("We lose 130 homes. And a school.");
        await both.GetByRole(AriaRole.Button, new() { Name = "Keep mine" }).ClickAsync();
        await Assertions.Expect(other.Page.Locator("body")).Not.ToContainTextAsync("It now reads", new() { UseInnerText = true });
        await Assertions.Expect(one.Page.GetByLabel(Fact)).ToHaveValueAsync("We lose 130 homes. And a school.");

        await one.Page.GetByLabel(Fact).FocusAsync();
        await Write(other, "We lose 140 homes.");
        await Assertions.Expect(one.Page.Locator(".sheet-of-paper")).ToContainTextAsync("We lose 140 homes.");
        await one.Page.GetByLabel(Fact).FillAsync("Nothing.");
        await one.Page.GetByLabel(Reasons).FocusAsync();
        await one.Page.GetByRole(AriaRole.Button, new() { Name = "Use theirs" }).ClickAsync();
        await Assertions.Expect(one.Page.GetByLabel(Fact)).ToHaveValueAsync("We lose 140 homes.");
        await Assertions.Expect(one.Page.GetByText("Saved.", new() { Exact = true })).ToBeVisibleAsync();

        // The day of one authority is not the day of another.
        var day = one.Page.GetByLabel("Date of the council’s action");
        await one.Page.GetByLabel("Authority for this position").SelectOptionAsync("Platform");
        await day.FillAsync("2025-01-14");
        await one.Page.GetByLabel(Reasons).FocusAsync();
        await Assertions.Expect(one.Page.Locator(".sheet-of-paper")).ToContainTextAsync("adopted on January 14, 2025");
        await one.Page.GetByLabel("Authority for this position").SelectOptionAsync("Council");
        await Assertions.Expect(day).ToHaveValueAsync("");
        await Assertions.Expect(one.Page.Locator("#missing")).ToContainTextAsync("your city’s authority, with its date");
        await one.Leave();
        await other.Leave();

        static async Task Write(Visitor by, string text)
        {
            await by.Page.GetByLabel(Fact).FillAsync(text);
            await by.Page.GetByLabel(Reasons).FocusAsync();
            await Assertions.Expect(by.Page.GetByText("Saved.", new() { Exact = true })).ToBeVisibleAsync();
        }
    }

    [GeneratedRegex($"/letters/{Bill}/[a-z-]+/1$")]
    private static partial Regex DraftPage();
}
