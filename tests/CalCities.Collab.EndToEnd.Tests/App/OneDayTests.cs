using System.Globalization;
using CalCities.Collab.Bills;
using Microsoft.Playwright;
using static CalCities.Collab.MeetingSteps;
using static CalCities.Collab.OnPage;

namespace CalCities.Collab;

/// <summary>One bill's way through the league in a day: notice, packet, committee, Board, letter, hearing and outcome, each a click from the one before.</summary>
/// <remarks>Its import changes the current session for the whole hub, so it has a demonstration of its own.</remarks>
public sealed class OneDayTests(SmallDemo hub, Chromium chromium) : IClassFixture<SmallDemo>
{
    /// <summary>The extract's bills are moved to a session that has not ended, whenever this runs.</summary>
    private const string Years = "20972098", Session = "2097–98", Bill = "AB 9001", Page = $"/bills/{Years}0AB9001";

    [Fact, Everyday]
    public async Task A_bill_goes_from_the_notice_of_a_meeting_to_the_notice_of_its_outcome()
    {
        await TwoMakeAQuorum(hub.Address, new("hced"));
        await TwoMakeAQuorum(hub.Address, new("board"));
        await using var admin = await Enter("admin", "/admin/imports");
        await BringIn(admin, extract => extract, "4 new, 0 changed");
        await using var reader = await Enter("eq-member-23", $"/bills/{Years}0SB9002/compare/99/98");
        await Assertions.Expect(Part(reader, "Which versions")).ToContainTextAsync("added words are underlined");
        await PagesTests.Look(reader, "compare");

        // Notice and packet.
        await using var chair = await Enter("hced-chair", "/groups/hced?tab=meetings");
        await using var member = await Enter("hced-member-01", "/");
        await Schedule(chair, "Trees meeting");
        await Open(chair, "Add an item");
        await chair.Page.GetByRole(AriaRole.Form, new() { Name = "New item" }).GetByLabel("Title").FillAsync("Street trees");
        await chair.Page.GetByLabel("Bill number (optional)").FillAsync(Bill);
        await chair.Page.GetByLabel("Staff recommends").SelectOptionAsync("Support");
        await chair.Page.GetByLabel("Link, starting with https://").FillAsync("https://example.org/trees.pdf");
        await Press(chair, "Add the item");
        await Assertions.Expect(Part(chair, "Agenda")).ToContainTextAsync("Street trees");
        await Press(chair, "Post the agenda");
        await Notified(member, "The agenda for “Trees meeting” is posted");
        await Assertions.Expect(Part(member, "Agenda").GetByRole(AriaRole.Link, new() { Name = "Packet" })).ToHaveAttributeAsync("href", "https://example.org/trees.pdf");

        // The committee recommends, and the Board finds it on its next agenda.
        await Decide(chair, member, item: 1);
        await Part(member, "Agenda").GetByText("Street trees").ClickAsync();
        await member.Page.GetByRole(AriaRole.Link, new() { Name = $"{Bill} ({Session})" }).First.ClickAsync();
        await OpenTab(member, "Discussion");
        await Assertions.Expect(Part(member, "Positions")).ToContainTextAsync("The league has no position yet.");
        await using var president = await Enter("board-president", "/groups/board?tab=meetings");
        await using var director = await Enter("board-member-01", "/");
        await Assertions.Expect(Part(president, "Waiting for an agenda")).ToContainTextAsync(Bill);
        await Schedule(president, "Board meeting");
        await Assertions.Expect(Part(president, "Agenda")).ToContainTextAsync($"{Bill}: recommendation of Housing, Community, and Economic Development");
        var place = await PlaceOf(president, Bill);
        await Press(president, "Post the agenda");
        await Notified(director, "The agenda for “Board meeting” is posted");
        await Decide(president, director, place);

        // The position is in force where the member looked, and a letter is a click away.
        await Assertions.Expect(Part(member, "Positions")).Not.ToContainTextAsync("The league has no position yet.");
        await using var staff = await Enter("staff", Page);
        await staff.Page.GetByRole(AriaRole.Link, new() { Name = $"Letters on {Bill}" }).ClickAsync();
        await staff.Page.GetByRole(AriaRole.Link, new() { Name = "Sample letter" }).ClickAsync();
        await staff.Page.GetByLabel("The text, between the subject line and the signature").FillAsync("The {city} supports {bill}.\n\n{How many trees did you plant?}");
        await Press(staff, "Offer it to cities");
        await Assertions.Expect(staff.Page.GetByText("Cities can use it now.")).ToBeVisibleAsync();
        await Part(chair, "Agenda").GetByText("Street trees").ClickAsync();
        await chair.Page.GetByRole(AriaRole.Link, new() { Name = $"{Bill} ({Session})" }).First.ClickAsync();
        await Press(chair, "Write our city’s letter");
        await chair.Page.GetByLabel("How many trees did you plant?").FillAsync("We planted 400.");
        await chair.Page.GetByLabel("Authority for this position").SelectOptionAsync("Council");
        await chair.Page.GetByLabel("Date of the council’s action").FillAsync("2025-03-04");
        await chair.Page.GetByLabel("Signer’s name and title").FillAsync("Mayor");
        await Press(chair, "Finish the letter");
        await Press(chair, "Mark as sent");
        await OpenTab(member, "Overview");
        await Assertions.Expect(Part(member, "Letters")).ToContainTextAsync("1 city has sent its letter");

        // The hearing, told by staff who sit there, on the bill's page that the member has open.
        await staff.Page.GetByRole(AriaRole.Navigation, new() { Name = "Places" }).GetByRole(AriaRole.Link, new() { Name = "Hearings" }).ClickAsync();
        await Assertions.Expect(staff.Page.Locator("h1")).ToHaveTextAsync("Hearings");
        await FromStaffMenu(staff, "Enter a hearing that isn’t listed", menu: "More");
        await OpenTab(member, "History");
        await staff.Page.GetByLabel("Committee", new() { Exact = true }).SelectOptionAsync(new SelectOptionValue { Value = "CX15" });
        await staff.Page.GetByLabel("Date", new() { Exact = true }).FillAsync(Kernel.California.Day(TestClock.Now).ToString("O", CultureInfo.InvariantCulture));
        await Press(staff, "Continue");
        await Open(staff, "Add or update a bill");
        await staff.Page.GetByLabel("Bill", new() { Exact = true }).FillAsync(Bill);
        await staff.Page.GetByRole(AriaRole.Form, new() { Name = "A bill of this hearing" }).GetByRole(AriaRole.Button, new() { Name = "Save" }).ClickAsync();
        await Press(staff, $"Report on {Bill}");
        await Press(staff, "Item is up");
        await Assertions.Expect(Part(member, "Hearings")).ToContainTextAsync("Item is up");
        await Press(staff, "Roll opened");
        await Press(staff, "Passed");
        await Press(staff, "Yes, report it");
        await Assertions.Expect(Part(member, "Hearings")).ToContainTextAsync("Passed");

        // Months later, the Legislature's next extract.
        await BringIn(admin, Chaptered, "0 new, 1 changed");
        await Notified(member, $"{Bill}, which you worked on, was chaptered");
        await Assertions.Expect(member.Page.GetByRole(AriaRole.Heading, new() { Level = 1 })).ToContainTextAsync(Bill);
        foreach (var visitor in new[] { admin, chair, member, president, director, staff })
        {
            Assert.Empty(await visitor.SeriousBarriers());
            await visitor.Leave();
        }
    }

    private static async Task BringIn(Visitor admin, Func<ExtractFolder, ExtractFolder> change, string came)
    {
        using var extract = new ExtractFolder();
        await admin.Page.GetByLabel("The Legislature’s zip").SetInputFilesAsync(change(extract.WithTexts()).InSession(Years).Zip());
        await Press(admin, "Upload it");
        await Assertions.Expect(admin.Page.Locator("#imports")).ToContainTextAsync(came);
    }

    private static ExtractFolder Chaptered(ExtractFolder extract) => extract
        .With("BILL_TBL", text => text
            .Replace("9001\t`Introduced`\tNULL\tNULL\tNULL\tNULL", "9001\t`Chaptered`\t`2025`\t`CHP`\t`0`\t`700`", StringComparison.Ordinal)
            .Replace("2025-03-03 14:05:22\t`CX15`\t`Committee`\t`Assembly`\t`In Committee Process`", "2025-10-12 14:05:22\tNULL\tNULL\t`Secretary of State`\t`Chaptered`", StringComparison.Ordinal))
        .With("BILL_HISTORY_TBL", text => text + "`202520260AB9001`\t790\t2025-10-12 00:00:00\t`Chaptered by Secretary of State - Chapter 700, Statutes of 2025.`\t`LEG_ESI`\t2025-10-12 16:06:50\t4\t`94`\t`Applied`\t`Secretary of State`\tNULL\tNULL\t`Chaptered`\n");

    private async Task<Visitor> Enter(string persona, string at)
    {
        var visitor = await chromium.Visit(hub.Address);
        await visitor.SignIn(persona, at);
        return visitor;
    }
}
