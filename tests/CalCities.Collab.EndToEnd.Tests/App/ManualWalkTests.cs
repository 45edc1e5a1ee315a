using System.Globalization;
using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>The steps of docs/use, followed in a demonstration of their own. On the way they take the manual's pictures.</summary>
[Long]
public sealed partial class ManualWalkTests(SmallDemo hub, Chromium chromium) : IClassFixture<SmallDemo>
{
    private const string Opposed = "/bills/202520260AB306";

    private static readonly VisitorSettings Laptop = new(1200, 860);

    [Fact]
    public async Task A_member_follows_a_bill_and_chooses_emails_and_feeds()
    {
        await using var member = await Reader("eq-member-40");
        await member.Sees("Discussions");
        await member.Picture("today");
        await member.Press("Bills");
        await member.Fill("Search bills", "AB 306");
        await member.Press("Search");
        await member.Pick("AB 306");
        await member.Sees("In the league");
        await member.Picture("bill");
        await member.Press("Follow");
        await member.Sees("Following");

        await member.Page.Locator("a.bell").ClickAsync();
        await member.Press("Email settings");
        await member.Check("As little as possible");
        await member.Press("Save my choice");
        await member.Finds("Your settings are saved.");
        await member.PressRoundButton();
        await member.Press("Your account", "Calendar and feeds");
        await member.Sees("Add to my calendar");
        await member.Press("Create new links");
        await member.Finds("You have new links.");
    }

    [Fact]
    public async Task Staff_send_an_alert_and_enter_a_rulemaking_and_an_admin_finds_the_imports()
    {
        await using var staff = await Reader("staff", Opposed);
        await staff.Press("Staff", "Ask cities to act");
        await staff.Fill("What should they do?", "Tell the committee what it would cost.");
        await staff.Page.GetByLabel("Cities, separated by commas").FillAsync(Demo.Personas.Find("eq-member-39")!.City!);
        await staff.Press("Send the alert");
        await staff.Sees("Responses by person");
        await using var member = await Reader("eq-member-39");
        await member.Press("Write letter", "We sent our own letter, or can’t send one");
        await member.Finds("Or tell staff");
        await member.Press("We sent our own letter");
        // The letter answers for both of the city's officials.
        await staff.Finds("Responses by division: 2 of 2");
        await staff.Press("Withdraw", "Bills");
        await staff.PressUnderMore("Enter a rulemaking or other measure");
        await staff.Fill("What is it about?", "Small engines of parks departments");
        await staff.Page.GetByLabel("Which agency makes the rule?").FillAsync("Air Resources Board");
        await staff.Press("Enter it");
        await staff.Finds("Air Resources Board");
        await staff.Press("Staff", "Say what happened");

        await using var admin = await Reader("admin");
        await admin.Press("Administration");
        await admin.Page.GetByText("Import the Legislature’s extract").ClickAsync();
        await admin.Sees("Upload it");
    }

    [Fact]
    public async Task A_member_opens_a_thread_and_posts_and_the_chair_keeps_order()
    {
        await using var phone = await Reader("eq-member-38", "/threads/sb594-landfills?tab=posts", new(390, 844, Dark: true));
        await phone.Sees("Agree");
        await phone.Picture("thread-phone");

        await using var member = await Reader("eq-member-38", "/groups/eq");
        await member.Press("Start a discussion");
        await member.Fill("What is it about?", "Work program for the year");
        await member.Check("Everyone with an account");
        await member.Page.GetByLabel("First post").FillAsync("Water first.");
        await member.Press("Start the discussion", "Edit");
        await member.Page.GetByLabel("New text of your post").FillAsync("Water first, then waste.");
        await member.Press("Save");
        await member.Sees("edited");
        await member.Press("Support");

        await using var chair = await Reader("eq-chair", member.Page.Url);
        await chair.Press("Agree", "More", "Pin", "More", "Hide");
        await chair.Page.GetByLabel("Why are you hiding it?").FillAsync("Off the subject.");
        await chair.Press("Hide this post");
        await chair.Finds("Hidden by");
        await chair.Press("More", "Show again", "Options", "Close discussion", "Close this discussion", "Reopen discussion");
        await member.Press("More", "Withdraw", "Yes, withdraw it");
        await chair.Finds("Withdrawn by its author");
    }

    [Fact]
    public async Task An_official_writes_and_sends_a_letter_and_records_the_citys_own_position()
    {
        await using var official = await Reader("eq-member-01", Opposed);
        await official.Press("Write our city’s letter");
        await official.Choose("Authority for this position", "Our legislative platform");
        await official.Page.GetByLabel("What would your city lose?").FillAsync("Two thirds of our homes face high fire hazard.");
        await official.Page.GetByLabel("Your reasons").FillAsync("Standards that fit our streets are made where people know them.");
        await official.Fill("Date of the council’s action", "2025-01-21");
        await official.Fill("Signer’s name and title", "Mayor");
        await official.Page.Keyboard.PressAsync("Tab");
        await official.Finds("Saved.");
        await official.Picture("letter");
        await official.Press("Finish the letter", "Edit the letter", "Finish the letter");
        await official.Page.RunAndWaitForDownloadAsync(() => official.Press("Word"));
        await official.Press("Mark as sent", "It was not sent");

        await official.Page.GotoAsync(Opposed);
        await official.Page.GetByText("cities have sent their letters").ClickAsync();
        await official.Press("Our city has a different position");
        await official.Choose("Position", "Support");
        await official.Fill("Date of the council’s action", "2025-03-04");
        await official.Press("Record our position");
        await official.Finds("Your letters and call scripts use this position");

        await using var staff = await Reader("staff", official.Page.Url);
        await staff.Page.RunAndWaitForDownloadAsync(() => staff.Press("Download what was sent"));
        await staff.Press("Sample letter");
        await staff.Sees("Offer it to cities");
    }

    [Fact]
    public async Task A_member_reports_from_a_hearing_and_staff_confirm()
    {
        await using var member = await Reader("eq-member-37");
        await member.Press("Hearings");
        await member.Sees("Next week");
        await member.Pick("Assembly Natural Resources");
        await member.Finds("Bills in file order");
        await member.Picture("hearing");
        await member.Press("Report from the room");
        await member.Sees("Something else");
        await member.PressBeside("AB 306", "Report");
        await member.Finds("Report on AB 306");
        await member.Press("Item is up");
        await member.Finds("Reported: item is up.");
        await member.Press("Something else", "Passed");
        await member.Fill("Ayes", "7");
        await member.Fill("Noes", "1");
        await member.Press("Yes, report it", "Undo this result");
        await member.Finds("taken back by");

        await using var staff = await Reader("staff", member.Page.Url);
        await staff.Press("Confirm");
        await staff.Finds("Confirmed.");
        await staff.Press("Hearings");
        await staff.PressUnderMore("Letter deadlines");
        await staff.Finds("Each committee sets its own deadline.");
        await staff.Pick("Assembly Appropriations");
        await staff.Sees("Confirm or correct it");
    }

    [Fact]
    public async Task Staff_filter_and_export_at_a_desk()
    {
        await using var staff = await Reader("staff", "/letters/202520260AB306");
        await staff.Press("Letters by city");
        await staff.Fill("Filter", "Yolo");
        await Assertions.Expect(staff.Page.Locator(".mud-table-body tr")).ToHaveCountAsync(4);
        await staff.Picture("desk");
        await staff.Page.RunAndWaitForDownloadAsync(() => staff.Press("Export"));
    }

    [Fact]
    public async Task Staff_invite_someone_who_then_signs_in_with_the_clerks_code()
    {
        const string email = "treasurer@example.org";
        await using var staff = await Reader("staff", "/me");
        await staff.Press("Administration");
        await staff.Pick("Accounts");
        await staff.Press("Invite someone");
        await staff.Page.GetByLabel("Email address").FillAsync(email);
        await staff.Page.GetByLabel("Office").FillAsync("City Treasurer");
        await staff.Page.GetByLabel("City (leave blank").FillAsync("Davis");
        await staff.Press("Send the invitation");
        await staff.Finds("is on its way");
        await staff.Press("Edit");
        await staff.Sees("End all sessions");
        await staff.Press("Close");

        await using var clerk = await Reader("clerk");
        await clerk.PressRoundButton();
        await clerk.Press("Your account", "Give a member a code");
        await clerk.Page.GetByLabel("Name, office, city or email address").FillAsync("Treasurer");
        await clerk.Press("Find");
        await clerk.Choose("For which meeting?", "no meeting: 12 hours");
        await clerk.Press("Give a code");
        var code = await clerk.Page.GetByText(new Regex("^[A-Z]{4} [A-Z]{4}$")).InnerTextAsync();

        await using var member = new ManualReader(await chromium.Visit(hub.Address));
        await member.Page.GotoAsync("/");
        await member.Press("Sign in", "Type it here");
        await member.Page.GetByLabel("Code").FillAsync(code);
        await member.Fill("Your email address", email);
        await member.Press("Sign in");
        await member.PressRoundButton();
        await member.Finds("City Treasurer");
    }

    [Fact]
    public async Task The_public_finds_the_front_door_a_briefing_and_help_that_fits_every_window()
    {
        var visitor = await chromium.Visit(hub.Address, Laptop);
        await using var reader = new ManualReader(visitor);
        await reader.Page.GotoAsync("/");
        await reader.Picture("front-door");
        await reader.Page.GotoAsync("/briefings/water-targets");
        await reader.Picture("briefing");

        foreach (var page in new[] { "/help", "/help/chair-a-meeting", "/help/following-bills", "/help/positions", "/help/rosters" })
        {
            await reader.Page.GotoAsync(page);
            var faults = await PagesTests.Faults(visitor, $"page{page.Replace('/', '-')}");
            Assert.DoesNotContain(faults, fault => !fault.EndsWith("px high", StringComparison.Ordinal));
        }
    }

    private static string Day(int ahead) =>
        TestClock.Now.AddDays(ahead).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    private async Task<ManualReader> Reader(string persona, string page = "/", VisitorSettings? settings = null)
    {
        var visitor = await chromium.Visit(hub.Address, settings ?? Laptop);
        await visitor.SignIn(persona, page);
        return new(visitor);
    }
}
