using System.IO.Compression;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>From staff's count to a mayor's call and the result. It has a hub of its own, since it imports an extract.</summary>
public sealed class CountTests(Chromium chromium)
{
    private const string Bill = "202520260AB306";

    private static readonly int[] Decided = [36, 30, 47, 74, 2, 12, 21, 41, 1, 32];

    [Fact]
    public async Task Staff_ask_the_cities_of_two_undecided_members_and_a_mayor_calls_and_hears_the_result()
    {
        await using var database = await HubDatabase.ForDemonstration();
        await using var host = await WholeHost.StartDemo(database);
        await using var staff = await chromium.Visit(host.Address);
        await staff.SignIn("staff", $"/bills/{Bill}");
        await OnPage.FromStaffMenu(staff, "Count the votes");
        foreach (var (place, district) in Decided.Index())
            await Lean(staff, district).SelectOptionAsync(place < 5 ? "Yes" : "No");
        await Expect(staff.Page.GetByRole(AriaRole.Heading, new() { Name = "5 likely ayes. It needs 7." })).ToBeVisibleAsync();
        await Expect(staff.Page.GetByText("districts of 2 members")).ToBeVisibleAsync();
        await staff.Page.GetByText("Ask these cities").ClickAsync();
        await staff.Page.GetByLabel("Talking points").FillAsync("Cities need their own fire standards.");
        await staff.Page.GetByRole(AriaRole.Button, new() { Name = "Send to" }).DblClickAsync();
        await Expect(staff.Page.GetByText("is left to ask")).ToBeVisibleAsync();
        Assert.Empty(await staff.SeriousBarriers());

        // Three presses: the notice, the number, and "I called".
        await using var mayor = await chromium.Visit(host.Address, new(390, 844));
        await mayor.SignIn("eq-chair", "/inbox");
        await (await OnPage.InInbox(mayor, mayor.Page.Locator($".queue a.btn[href^='/alerts/{Bill}']"))).ClickAsync();
        await Expect(mayor.Page.GetByRole(AriaRole.Link, new() { Name = "Call the Capitol" }))
            .ToHaveAttributeAsync("href", "tel:+19165550104");
        await mayor.Page.GetByRole(AriaRole.Button, new() { Name = "I called" }).ClickAsync();
        await Expect(staff.Page.GetByText("Called: Davis")).ToBeVisibleAsync();
        await mayor.Page.GetByLabel("What did you hear?").SelectOptionAsync("WillVoteNo");
        await mayor.Page.GetByRole(AriaRole.Button, new() { Name = "Tell staff" }).ClickAsync();
        await Expect(staff.Page.GetByText("Mayor, Davis heard: Will vote no.")).ToBeVisibleAsync();
        await Expect(mayor.Page.GetByText("District 27")).ToHaveCountAsync(0);
        Assert.Empty(await mayor.SeriousBarriers());
        await Lean(staff, 4).SelectOptionAsync("LeaningNo");
        await Expect(staff.Page.GetByText("1 leaning no")).ToBeVisibleAsync();

        await NoteAReasonAndAMeeting(staff.Page);
        Assert.Empty(await staff.SeriousBarriers());

        await using var admin = await chromium.Visit(host.Address);
        await admin.SignIn("admin", "/admin/imports");
        await admin.Page.GetByLabel("The Legislature’s zip").SetInputFilesAsync(
            new FilePayload { Name = "pubinfo_Mon.zip", MimeType = "application/zip", Buffer = ExtractWithTheVote() });
        await admin.Page.GetByRole(AriaRole.Button, new() { Name = "Upload it" }).ClickAsync();
        await Expect(staff.Page.GetByRole(AriaRole.Heading, new() { Name = "Failed 6 to 6." })).ToBeVisibleAsync();
        await Expect(staff.Page.GetByText("Counted as: Leaning no")).ToBeVisibleAsync();
        await Expect(mayor.Page.GetByLabel("A thank-you note to send")).ToBeVisibleAsync();
        await mayor.Page.GotoAsync("/inbox");
        await OnPage.InInbox(mayor, mayor.Page.GetByText("Assemblymember for District 4 voted no on AB 306."));
        await staff.Page.GetByRole(AriaRole.Link, new() { Name = "Count it again" }).ClickAsync();
        await Expect(Lean(staff, 4)).ToHaveValueAsync("LeaningNo");
        await staff.Leave();
        await mayor.Leave();
    }

    private static async Task NoteAReasonAndAMeeting(IPage page)
    {
        await page.GetByRole(AriaRole.Button, new() { Name = "Notes on District 4", Exact = true }).ClickAsync();
        await page.GetByLabel("Why “Leaning no”?").FillAsync("Told the mayor so.");
        await page.GetByRole(AriaRole.Button, new() { Name = "Save the reason" }).ClickAsync();
        await Expect(page.GetByText("Why: Told the mayor so.")).ToBeVisibleAsync();
        await page.GetByLabel("Who was there, and what was said?").FillAsync("Wants a sunset.");
        await page.GetByRole(AriaRole.Button, new() { Name = "Save the meeting" }).ClickAsync();
        await Expect(page.Locator(".meeting .note")).ToHaveTextAsync("Wants a sunset.");
    }

    private static ILocator Lean(Visitor staff, int district) =>
        staff.Page.GetByLabel(FormattableString.Invariant($"Lean of District {district}"), new() { Exact = true });

    private static byte[] ExtractWithTheVote()
    {
        var now = FormattableString.Invariant($"{California.Local(TestClock.Now):yyyy-MM-dd HH:mm:ss}");
        var votes = Decided.Prepend(27).Append(4).Select((district, place) => FormattableString.Invariant(
            $"`{Bill}`|`CX10`|`District {district}`|{now}|1|`{(place < 6 ? "AYE" : "NOE")}`|7|NULL|NULL|{place}|NULL|NULL"));
        (string Table, string Rows)[] tables =
        [
            ("BILL_TBL", $"`{Bill}`|`20252026`|`0`|`AB`|306|`Amended Assembly`|NULL|NULL|NULL|NULL|NULL|`Y`|NULL|{now}|`CX10`|`Committee`"
                + "|`Assembly`|`In Committee Process`|NULL"),
            ("BILL_HISTORY_TBL", $"`{Bill}`|1|{now}|`Heard in committee.`|NULL|NULL|1|NULL|NULL|`Assembly`|`Committee`|`CX10`|NULL"),
            ("BILL_MOTION_TBL", "7|`Do pass.`|NULL|NULL"),
            ("BILL_SUMMARY_VOTE_TBL", $"`{Bill}`|`CX10`|{now}|1|7|6|6|0|`(FAIL)`|NULL|NULL|NULL|NULL|NULL|NULL"),
            ("BILL_DETAIL_VOTE_TBL", string.Join('\n', votes)),
        ];
        using var bytes = new MemoryStream();
        using (var zip = new ZipArchive(bytes, ZipArchiveMode.Create))
        {
            foreach (var (table, rows) in tables)
            {
                using var writer = new StreamWriter(zip.CreateEntry($"{table}.dat").Open());
                writer.Write($"{rows.Replace('|', '\t')}\n");
            }
        }

        return bytes.ToArray();
    }
}
