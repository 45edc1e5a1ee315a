using System.Text;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using CalCities.Collab.Accounts;
using CalCities.Collab.Briefings.Attendees;
using CalCities.Collab.Front;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Spreadsheets;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Briefings;

/// <summary>Staff register a partner's list for a briefing with three places, in a browser without scripts.</summary>
public sealed class PartnerListTests(SmallLeague league) : IClassFixture<SmallLeague>, IAsyncLifetime
{
    private const string Clerk = "Clerk, Yolo, clerk@example.org", Headings = "Name,Organization,Email\n";
    private const string ClerkRow = "Clerk,Yolo,clerk@example.org\n";

    private readonly BriefingId id = new($"{Guid.NewGuid():N}");

    public async ValueTask InitializeAsync() =>
        await league.ByStaff(id, new BriefingCommand.Announce(SomeBriefings.At(TestClock.Now.AddDays(30), places: 3), 0));

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Theory]
    [InlineData("utf-8", "Name,Organization,Email\nCity Clerk,La Cañada,clerk@example.org")]
    [InlineData("latin1", "Our list;;\r\n\r\nE-mail Address;Last Name;First Name;City\r\nclerk@example.org ;Clerk;City;La Cañada\r\n;;;")]
    [InlineData("utf-16", "Attendee\tPhone\tAgency\tE-Mail\r\nClerk, City\t\tLa Cañada\tmailto:clerk@example.org\r\n")]
    [InlineData("utf-8", "name,notes,city,email\r\"Clerk, City\",\"Two\n\"\"lines\"\"\",La Cañada,Clerk <clerk@example.org>")]
    [InlineData("utf-8", "Timestamp,Email Address,Your name,Your organization\n12/1/2026 10:02,clerk@example.org,City Clerk,La Cañada")]
    [InlineData("utf-8", "County,City,Name,Email\nLos Angeles,La Cañada,City Clerk,clerk@example.org")]
    public async Task A_list_is_read_as_spreadsheets_and_forms_save_it(string saved, string text)
    {
        var encoding = Encoding.GetEncoding(saved);
        var page = await Upload([.. encoding.Preamble, .. encoding.GetBytes(text)]);

        Assert.Equal(["City Clerk, La Cañada, clerk@example.org"], Taken(page));
        Assert.Equal(["City Clerk"], await Register(page, 1));
    }

    [Fact]
    public async Task The_canceled_and_the_denied_are_skipped_and_a_status_that_says_neither_is_asked_about()
    {
        var page = await Paste("Name,Organization,Email,Approval Status\nClerk,Yolo,clerk@example.org,approved\n"
            + "Mayor,Lodi,m@example.org,cancelled by self\nVendor,Acme,v@example.org,denied\nPlanner,Yolo,p@example.org,pending");
        Assert.Equal(["Line 5: The status is “pending”. Should these people be registered?"], page.Says(".ask p"));
        Assert.DoesNotContain("Register 1", page.Says("button"));

        page = await league.Staff.Press(page, "Register them");

        Assert.Equal(
            [
                "Line 3, column Approval Status: Mayor is marked “cancelled by self”.",
                "Line 4, column Approval Status: Vendor is marked “denied”.",
            ],
            Skipped(page));
        Assert.Equal(["4 rows: 2 taken, 2 skipped. Columns taken: Name, Organization, Email, Approval Status."], page.Says("p.summary"));
        Assert.Equal(["Clerk", "Planner"], await Register(page, 2));
    }

    [Fact]
    public async Task The_button_counts_only_those_whom_it_registers_and_every_other_row_is_named()
    {
        await Register(await Paste($"{Headings}{ClerkRow}Gone,Yolo,gone@example.org"), 2);
        await league.ByStaff(id, new BriefingCommand.Cancel(AttendeeId.OfGuest(id, "gone@example.org")));
        const string Namesake = "If this is another person, add a middle name or initial.";

        var page = await Paste($"{Headings}{ClerkRow}Gone,Yolo,gone@example.org\nClerk,Yolo,other@example.org\nMayor,Lodi,m@example.org\n"
            + "The Mayor,Lodi,M@EXAMPLE.org\nMayor,City of Lodi,m2@example.org\nDots,Lodi,a..b@example.org\n,Lodi,x@example.org\n"
            + "Planner,Lodi,p@example.org\nAnalyst,Lodi,a@example.org");

        Assert.Equal(
            [
                "Line 2: Clerk is registered already.",
                "Line 3: Gone canceled an earlier registration, and can register again on the briefing’s page.",
                $"Line 4: Clerk has the name and organization of someone who is registered under another address. {Namesake}",
                "Line 6: The Mayor repeats the email address of line 5.",
                $"Line 7: Mayor repeats the name and organization of line 5. {Namesake}",
                "Line 8, column Email: “a..b@example.org” isn’t one email address. Write it like clerk@city.example.",
                "Line 9, column Name: x@example.org has no name. Add one, or match the column that holds it.",
            ],
            Skipped(page));
        Assert.Equal(
            ["Mayor, Lodi, m@example.org", "Planner, Lodi, p@example.org", "Analyst, Lodi, a@example.org (waiting list)"], Taken(page));
        Assert.Equal(["Analyst", "Clerk", "Gone", "Mayor", "Planner"], await Register(page, 3));
    }

    [Fact]
    public async Task A_suspended_member_is_skipped()
    {
        var member = await league.Host.Join("former", "Mayor", "Davis");
        await league.Host.Services.GetRequiredService<IAccountBook>().Save([(member, "former@example.org")]);
        await league.ByStaff(member, new MemberCommand.Suspend("Left office."));

        var page = await Paste($"{Headings}{ClerkRow}Mayor,Davis,former@example.org");

        Assert.Equal(["Line 3: Mayor has a suspended account. Reinstate it first."], Skipped(page));
        Assert.Equal(["Clerk"], await Register(page, 1));
    }

    [Fact]
    public async Task A_need_is_kept_and_columns_that_are_not_are_named()
    {
        var page = await Paste("Name,Email,Phone,Do you need accommodations?,Fax\n"
            + "Clerk,clerk@example.org,555,ASL interpreter,\nMayor,m@example.org,555,None,");

        Assert.Equal(
            ["The column “Phone” is not kept.", "The column “Do you need accommodations?” is read as Accommodations."], Notes(page));
        Assert.EndsWith("Empty columns: Fax.", page.Says("p.summary").Single(), StringComparison.Ordinal);
        await Register(page, 2);
        Assert.Equal(["ASL interpreter", ""], (await People()).Select(who => who.OtherNeeds));
    }

    [Fact]
    public async Task Several_sheets_are_asked_about_and_each_has_its_own_columns()
    {
        var page = await Upload(SomeWorkbook.Of(
        [
            ("Counties", SomeWorkbook.Rows("Name|Organization|Email", "Clerk|Yolo|clerk@example.org")),
            ("Water districts", SomeWorkbook.Rows("Write to|Who", "m@example.org|Manager")),
            (".Old", SomeWorkbook.Rows("Name|Email", "Former|f@example.org")),
        ]));
        Assert.Equal(["Counties", "Water districts", "All sheets"], page.Says(".ask button"));
        Assert.Equal(["The hidden sheet “.Old” is skipped."], Notes(page));
        Assert.Equal([Clerk], Taken(await league.Staff.Press(page, "Counties")));

        page = await league.Staff.Press(page, "All sheets");
        var second = page.QuerySelectorAll("form:has([name=column])")[1];
        second.QuerySelectorAll<IHtmlSelectElement>("select").Last().Value = "name";
        page = await league.Staff.Press(second, "Save the columns");

        Assert.Equal([Clerk, "Manager, Not given, m@example.org"], Taken(page));
        Assert.Equal(["Clerk", "Manager"], await Register(page, 2));
    }

    [Fact]
    public async Task Hidden_rows_are_asked_about()
    {
        var rows = SomeWorkbook.Rows("Name|Organization|Email", "Clerk|Yolo|clerk@example.org", "Mayor|Lodi|m@example.org");
        rows = rows.Insert(rows.LastIndexOf("<row", StringComparison.Ordinal) + 4, " hidden='1'");
        var page = await Upload(SomeWorkbook.Of([("All", rows)]));
        Assert.Equal(["Line 3: The workbook hides these rows. Should they be read?"], page.Says(".ask p"));

        Assert.Equal(2, Taken(await league.Staff.Press(page, "Read them too")).Length);
        Assert.Equal(["Clerk"], await Register(await league.Staff.Press(page, "Skip hidden rows"), 1));
    }

    [Fact]
    public async Task Rows_that_were_corrected_after_their_preview_get_another()
    {
        var page = await Paste(Headings + ClerkRow);

        page = await league.Staff.Press(page, "Register 1", ("rows", $"{Headings}Mayor,Lodi,m@example.org"));

        Assert.Equal(["Mayor, Lodi, m@example.org"], Taken(page));
        Assert.Empty(await People());
    }

    [Fact]
    public async Task Nobody_is_registered_where_the_preview_no_longer_holds()
    {
        var page = await Paste($"{Headings}{ClerkRow}Mayor,Lodi,m@example.org");
        await Register(await Paste(Headings + ClerkRow), 1);

        page = await league.Staff.Press(page, "Register 2");

        Assert.StartsWith("Registrations have changed", page.Says("main p.refusal").Single(), StringComparison.Ordinal);
        Assert.Equal(["Clerk"], (await People()).Select(who => who.Name));
        Assert.Equal(["Clerk", "Mayor"], await Register(page, 1));
    }

    [Fact]
    public async Task A_file_that_is_no_spreadsheet_is_refused() =>
        Assert.Equal([$"file: {RosterFileRefusals.Unreadable.Sentence}"], (await Upload("%PDF-1.7"u8.ToArray())).Errors());

    [Theory]
    [InlineData("l-zoom.csv", null, 1, 2)]
    [InlineData("l-two-sheets.xlsx", "All sheets", 3, 0)]
    [InlineData("l-agency.csv", null, 2, 2)]
    [InlineData("l-gform.csv", null, 1, 0)]
    public async Task Exports_of_other_programs_are_read(string file, string? answer, int taken, int skipped)
    {
        var path = Repository.Shared("lists", file);
        Assert.SkipWhen(path is null, $"../shared/lists/{file} is absent.");

        var page = await Upload(await File.ReadAllBytesAsync(path, TestContext.Current.CancellationToken));
        page = answer is null ? page : await league.Staff.Press(page, answer);

        Assert.Equal(skipped, Skipped(page).Length);
        Assert.Equal(taken, (await Register(page, taken)).Length);
    }

    private static string[] Taken(IDocument page) => page.Says("[aria-label='To be registered'] li");

    private static string[] Skipped(IDocument page) => page.Says("[aria-label=Skipped] li");

    private static string[] Notes(IDocument page) => page.Says("[aria-label^=Assumed] li");

    private Task<IDocument> Paste(string rows) => Preview("rows", rows);

    private Task<IDocument> Upload(byte[] file) => Preview("file", file);

    private async Task<IDocument> Preview(string field, object value) =>
        await league.Staff.Press(await league.Staff.Read($"/admin/briefings/{id}/list"), "Preview", (field, value));

    /// <summary>Presses the button that promises this many; gives the names of all whom the briefing has then.</summary>
    private async Task<string[]> Register(IDocument page, int promised)
    {
        await league.Staff.Press(page, $"Register {promised}");
        return [.. (await People()).Select(who => who.Name)];
    }

    private async Task<IEnumerable<Particulars>> People()
    {
        var staff = new Actor.Person(SmallLeague.StaffMember, new Profile("Staff", null, Duty.Staff, []));
        var briefing = await league.Host.Services.GetRequiredService<Reception>().Look(id, staff);
        return briefing.People.Values.Select(one => one.Particulars).OrderBy(who => who.Name, StringComparer.Ordinal);
    }
}
