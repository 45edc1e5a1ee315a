using CalCities.Collab.Hearings;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>A hearing of the Legislature, told by one who sits there and followed by others.</summary>
[Collection(nameof(SecondLane))]
public sealed class HearingTests(SmallDemo hub, Chromium chromium)
{
    private const string Bill = "202520260AB306";

    [Fact]
    public async Task Three_follow_a_hearing_live_while_a_fourth_works_the_desk_on_a_phone()
    {
        var hearing = LiveHearing;
        await using var onBill = await Enter("eq-member-11", $"/bills/{Bill}?tab=hearings", new());
        await using var onBoard = await Enter("follower", "/hearings", new());
        await using var desk = await Enter("eq-member-12", $"{hearing}/report", new(390, 600));
        await using var watching = await Enter("eq-member-15", hearing, new(390, 844));
        var stream = watching.Page.GetByRole(AriaRole.Link, new() { Name = "Assembly video" });
        await stream.FocusAsync();
        var hearings = onBill.Page.GetByRole(AriaRole.Region, new() { Name = "Hearings" });
        // After midnight, last evening's hearing is still live too.
        var board = onBoard.Page.GetByRole(AriaRole.Region, new() { Name = "Live: Assembly Natural Resources" })
            .Filter(new() { Has = onBoard.Page.Locator($"a[href^='{hearing}']") });
        await Assertions.Expect(hearings).ToContainTextAsync("Live hearing");
        await Assertions.Expect(board).ToBeVisibleAsync();

        // Two taps: the bill, and what happens.
        await desk.Page.GetByRole(AriaRole.Button, new() { Name = "Report on AB 306" }).ClickAsync();
        var report = desk.Page.GetByRole(AriaRole.Region, new() { Name = "Report on AB 306" });
        await Assertions.Expect(report).ToBeFocusedAsync();
        await Tap("Item is up");
        await Assertions.Expect(hearings).ToContainTextAsync("Item is up");
        await Assertions.Expect(board.GetByRole(AriaRole.Heading, new() { Name = "AB 306" })).ToBeVisibleAsync();

        await Assertions.Expect(OnPage.Part(watching, "Now")).ToContainTextAsync("Up now: AB 306");
        await Assertions.Expect(watching.Page.Locator("#said")).ToContainTextAsync("AB 306: Item is up");
        await Assertions.Expect(stream).ToBeFocusedAsync();

        // Fourteen presses: the roll, twelve members and the result. The connection is lost after the fifth member.
        await report.GetByText("Enter the roll call by name").ClickAsync();
        await Vote("Aye", 15, 17, 2, 23);
        // By keyboard, where Tab has to scroll the page.
        await OnPage.Button(desk, "District 23: None").EvaluateAsync(
            """
            async button => {
                button.focus();
                scrollBy(0, button.getBoundingClientRect().bottom - innerHeight);
                for (const _ of [1, 2]) await new Promise(requestAnimationFrame);
            }
            """);
        await desk.Page.Keyboard.PressAsync("Tab");
        await desk.Page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(OnPage.Part(watching, "Now")).ToContainTextAsync("2 more ayes pass it.");
        await Assertions.Expect(watching.Page.Locator("li.of-23")).ToHaveTextAsync("District 23 Aye");
        Assert.Empty(await desk.SeriousBarriers());
        var isBack = new TaskCompletionSource();
        await desk.Page.RouteAsync("**/_blazor/negotiate*", async route =>
        {
            await isBack.Task.WaitAsync(Effort.Patience);
            await route.ContinueAsync();
        });
        await desk.DropConnection();
        await Vote("Aye", 30, 4, 41, 43);
        await Vote("No", 54, 56, 69);
        await Assertions.Expect(report.Locator(".count")).ToHaveTextAsync("9–3");
        await OnPage.Press(desk, "It passed");
        await Assertions.Expect(desk.Page.Locator(".unsent")).ToContainTextAsync("8 presses are waiting");
        await desk.Picture("hearing-roll-390");
        isBack.SetResult();

        foreach (var told in new[] { hearings, board, OnPage.Part(watching, "Bills in file order") })
        {
            await Assertions.Expect(told).ToContainTextAsync("Passed 9–3");
        }

        await Assertions.Expect(hearings).ToContainTextAsync("Reported, not confirmed");
        await Assertions.Expect(report).ToContainTextAsync("The result is in: Passed 9–3 (reported, not confirmed).");
        await Assertions.Expect(report).ToBeFocusedAsync();
        await onBill.Picture("hearing-bill");
        await onBoard.Picture("hearing-board");
        await desk.Picture("hearing-desk-390");
        foreach (var visitor in new[] { onBill, onBoard, desk, watching })
        {
            Assert.Empty(await visitor.SeriousBarriers());
            await visitor.Leave();
        }

        async Task Vote(string answer, params int[] districts)
        {
            foreach (var district in districts)
                await OnPage.Press(desk, FormattableString.Invariant($"District {district}: {answer}"));
        }

        async Task Tap(string what)
        {
            await report.GetByRole(AriaRole.Button, new() { Name = what, Exact = true }).ClickAsync();
            await Assertions.Expect(report.GetByRole(AriaRole.Status)).ToContainTextAsync($"Reported: {what.ToLowerInvariant()}.");
        }
    }

    [Fact]
    public async Task A_link_with_a_fragment_leads_from_a_live_page_to_the_hearings_static_page()
    {
        await using var staff = await Enter("staff", $"{LiveHearing}/report", new());
        await staff.Page.Locator("main[data-live]").WaitForAsync();
        // A result's notice has such an address.
        await staff.Page.EvaluateAsync("href => Object.assign(document.body.appendChild(document.createElement('a')), { href }).click()",
            $"{LiveHearing}#bill-{Bill}");

        await Assertions.Expect(staff.Page.Locator($"main .page-head a[href='{LiveHearing}/report']")).ToBeVisibleAsync();
        await Assertions.Expect(staff.Page.Locator("main[data-live]")).ToHaveCountAsync(0);
        await staff.Leave();
    }

    [Fact]
    public async Task A_moment_of_a_hearing_waits_in_the_writing_box_of_the_bills_discussion()
    {
        await using var member = await Enter("eq-member-13", $"{LiveHearing}/report", new());
        var heard = member.Page.Locator("ol.agenda > li").Filter(new() { Has = member.Page.GetByRole(AriaRole.Link, new() { Name = "SB 594" }) });
        await member.Page.Locator("main[data-live]").WaitForAsync();
        await heard.Locator("details").EvaluateAsync("details => details.open = true");   // open already while the bill is up
        await heard.GetByRole(AriaRole.Button, new() { Name = "Discuss SB 594: Item is up" }).ClickAsync();

        await Assertions.Expect(member.WritingBox()).ToHaveValueAsync(new System.Text.RegularExpressions.Regex("SB 594: Item is up\\."));
        await Assertions.Expect(member.Posts()).Not.ToContainTextAsync("SB 594: Item is up.");
        await member.Leave();
    }

    [Fact]
    public async Task A_note_that_is_being_typed_is_there_again_when_the_page_had_to_be_loaded_again()
    {
        await using var member = await Enter("eq-member-14", $"{LiveHearing}/report", new());
        var heard = member.Page.Locator("ol.agenda > li").Filter(new() { Has = member.Page.GetByRole(AriaRole.Link, new() { Name = "SB 594" }) });
        await Open();
        await heard.GetByLabel("Only you see this").FillAsync("Ask about haulers.");

        await member.Page.ReloadAsync();

        await Open();
        await Assertions.Expect(heard.GetByLabel("Only you see this")).ToHaveValueAsync("Ask about haulers.");
        await heard.GetByRole(AriaRole.Button, new() { Name = "Save" }).ClickAsync();
        await Assertions.Expect(heard).ToContainTextAsync("Your note: Ask about haulers.");
        await Assertions.Expect(heard.GetByRole(AriaRole.Button, new() { Name = "Change your note on SB 594: Item is up" })).ToBeFocusedAsync();
        await member.Leave();

        async Task Open()
        {
            await member.Page.Locator("main[data-live]").WaitForAsync();
            await heard.Locator("details").EvaluateAsync("details => details.open = true");
            await heard.GetByRole(AriaRole.Button, new() { Name = "Note on SB 594: Item is up" }).ClickAsync();
            await Assertions.Expect(heard.GetByLabel("Only you see this")).ToBeFocusedAsync();
        }
    }

    private static string LiveHearing => $"/hearings/{HearingId.Of("CX16", Kernel.California.Day(TestClock.Now))}";

    private async Task<Visitor> Enter(string persona, string path, VisitorSettings settings)
    {
        var visitor = await chromium.Visit(hub.Address, settings);
        await visitor.SignIn(persona, path);
        return visitor;
    }
}
