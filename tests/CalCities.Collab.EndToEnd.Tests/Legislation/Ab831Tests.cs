using System.Text.RegularExpressions;
using CalCities.Collab.Bills;
using Microsoft.Playwright;
using static CalCities.Collab.OnPage;

namespace CalCities.Collab;

/// <summary>The real case of a gut-and-amend: AB 831 began with gaming compacts and came back about sweepstakes. Where ../shared/data is absent, a made extract of the same shape stands in.</summary>
[Collection(nameof(FirstLane))]
public sealed partial class Ab831Tests(SmallDemo hub, Chromium chromium)
{
    private const string Before = "Gaming: Tribal-state gaming compacts.", After = "Gambling: operation of a contest or sweepstakes.";

    [Fact]
    public async Task A_position_on_the_introduced_text_is_left_behind_by_the_later_extract_and_the_comparison_says_why()
    {
        await using var admin = await Enter("admin", "/admin/imports");
        using (var early = Extract("pubinfo_20250310", Made))
            await BringIn(admin, early, "1 new, 0 changed");
        await using var staff = await Enter("staff", "/bills/202520260AB831");
        await FromStaffMenu(staff, "Recommend, or take a position");
        var form = staff.Page.GetByRole(AriaRole.Form, new() { Name = "Staff position on this bill" });
        await form.GetByLabel("What is it?").SelectOptionAsync("UnderPolicy");
        await form.GetByLabel("Position", new() { Exact = true }).SelectOptionAsync("Watch");
        await form.GetByLabel("The existing policy that settles it").FillAsync("Existing policy on gaming compacts");
        await Press(staff, "Take the position");
        await Assertions.Expect(Part(staff, "The league’s position")).ToContainTextAsync("Watch");
        await Assertions.Expect(Part(staff, "Positions").Locator(".stale")).ToHaveCountAsync(0);

        using (var later = Extract("pubinfo_later_two_bills", MadeLater))
            await BringIn(admin, later, "0 new, 1 changed");

        // On the page that staff have open, and on the import's own.
        await Assertions.Expect(Part(staff, "Positions").Locator(".stale")).ToContainTextAsync("The bill’s subject was replaced after this position was taken. Staff alone can’t confirm it.");
        await Assertions.Expect(admin.Page.Locator("#stale li").Filter(new() { HasText = "AB 831" })).ToContainTextAsync("gut and amend");
        Assert.Empty(await staff.SeriousBarriers());
        Assert.Empty(await admin.SeriousBarriers());
        await admin.Picture("positions-stale");

        await staff.Page.GetByRole(AriaRole.Link, new() { Name = "See what changed" }).ClickAsync();
        await Assertions.Expect(staff.Page.GetByRole(AriaRole.Region, new() { Name = "A different bill" })).ToContainTextAsync("This is a different bill now (a “gut and amend”).");
        await Assertions.Expect(staff.Page.GetByText($"Its subject was “{Before}” and is now “{After}”")).ToBeVisibleAsync();
        await Assertions.Expect(staff.Page.GetByText("− Removed").First).ToBeVisibleAsync();
        await Assertions.Expect(staff.Page.GetByText("+ Added").First).ToBeVisibleAsync();
        Assert.Empty(await staff.SeriousBarriers());
        await staff.Picture("ab831-compared");
        await staff.Leave();
        await admin.Leave();
    }

    /// <summary>AB 831 alone, of the real extract: the demonstration's other bills stay as they are.</summary>
    private static ExtractFolder Extract(string real, Func<ExtractFolder, ExtractFolder> made)
    {
        var extract = new ExtractFolder();
        if (Repository.Shared("data", real) is not { } folder)
        {
            made(extract);
        }
        else
        {
            foreach (var file in Directory.EnumerateFiles(extract.Path))
                File.Delete(file);
            foreach (var file in Directory.EnumerateFiles(folder))
                File.WriteAllBytes(Path.Combine(extract.Path, Path.GetFileName(file)), File.ReadAllBytes(file));
        }

        foreach (var table in Directory.EnumerateFiles(extract.Path, "BILL_*.dat"))
            File.WriteAllLines(table, File.ReadAllLines(table).Where(row => OfTheBill().IsMatch(row)));
        return extract;
    }

    private static ExtractFolder Made(ExtractFolder extract)
    {
        foreach (var table in new[] { "BILL_TBL", "BILL_VERSION_TBL", "BILL_VERSION_AUTHORS_TBL", "BILL_HISTORY_TBL" })
            extract.With(table, text => text.Replace("9001", "831", StringComparison.Ordinal).Replace("Street trees: grants.", Before, StringComparison.Ordinal));
        return Worded(extract, 1, "Section 12012.25 of the Government Code is amended to read:", "The Governor may agree to compacts, which name their games.");
    }

    private static ExtractFolder MadeLater(ExtractFolder extract)
    {
        var printed = $"`20250AB83198AMD`\t`202520260AB831`\t98\t2025-06-23 00:00:00\t`Amended Senate`\tNULL\t`{After}`\t`Majority`\t`No`\t`Yes`\t`No`\tNULL\t`No`\t`No`\tBILL_VERSION_TBL_2.lob\t`Y`\t`LEG_ESI`\t2025-06-23 00:00:00\n";
        return Worded(Made(extract), 2, "Section 17539.1 of the Business and Professions Code is amended to read:", "Nobody runs sweepstakes that pay in coins.").With("BILL_VERSION_TBL", text => text + printed)
            .With("BILL_TBL", text => text.Replace("`20250AB83199INT`", "`20250AB83198AMD`", StringComparison.Ordinal).Replace("2025-03-03 14:05:22", "2025-06-23 22:04:35", StringComparison.Ordinal));
    }

    private static ExtractFolder Worded(ExtractFolder extract, int number, string section, string words)
    {
        File.WriteAllText(Path.Combine(extract.Path, $"BILL_VERSION_TBL_{number}.lob"), $"<?xml version=\"1.0\"?><a><Bill><BillSection><ActionLine>{section}</ActionLine><p>{words}</p></BillSection></Bill></a>");
        return extract;
    }

    private static async Task BringIn(Visitor admin, ExtractFolder extract, string came)
    {
        await admin.Page.GetByLabel("The Legislature’s zip").SetInputFilesAsync(extract.Zip());
        await Press(admin, "Upload it");
        await Assertions.Expect(admin.Page.Locator("#imports")).ToContainTextAsync($"1 bill: {came}");
    }

    private async Task<Visitor> Enter(string persona, string at)
    {
        var visitor = await chromium.Visit(hub.Address);
        await visitor.SignIn(persona, at);
        return visitor;
    }

    [GeneratedRegex("AB831(`|[0-9]{2}[A-Z]{3}`)", RegexOptions.CultureInvariant)]
    private static partial Regex OfTheBill();
}
