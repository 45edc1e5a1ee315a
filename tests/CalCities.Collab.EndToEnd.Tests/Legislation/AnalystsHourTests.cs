using System.Globalization;
using System.IO.Compression;
using CalCities.Collab.Bills;
using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>It has a hub of its own, since 80 more bills would change the pages that other tests measure.</summary>
public sealed class AnalystsHourTests(Chromium chromium)
{
    private const string Note = "Ask Public Works what this would cost.", Change = "Now also adds Penal Code Section 337o.";

    private static readonly int[] Numbers = [.. Enumerable.Range(7001, 80)];

    private readonly DateOnly today = California.Day(TestClock.Now);

    [Fact]
    public async Task An_analyst_pastes_80_numbers_to_a_shared_list_with_notes_and_an_amendment_arrives_and_the_report_names_it()
    {
        await using var database = await HubDatabase.ForDemonstration();
        await using var host = await WholeHost.StartDemo(database);
        await using var admin = await Enter("admin", "/admin/imports");
        await Import(admin, isAmended: false, "80 new, 0 changed");

        await using var analyst = await Enter("eq-member-05", "/bills/desk");
        await Press(analyst, "New list");
        await analyst.Page.GetByLabel("Name", new() { Exact = true }).FillAsync("Council priorities");
        await analyst.Page.GetByLabel("Shared with").SelectOptionAsync(new SelectOptionValue { Label = "Environmental Quality" });
        await Press(analyst, "Create the list");
        await analyst.Page.GetByLabel("Bill numbers").FillAsync(string.Join(", ", Numbers.Select(number => $"AB {number}")));
        await Press(analyst, "Check the numbers");
        await Press(analyst, "Add 80 bills");
        // The rows move when the preview goes and their subjects come.
        await Expect(Button(analyst, "Add 80 bills")).ToHaveCountAsync(0);
        await Expect(Part(analyst, "Council priorities").Locator("tbody tr").First).ToContainTextAsync("Street trees");
        foreach (var (bill, note) in new[] { ("AB 7001", "Nothing for us yet."), ("AB 7002", Note) })
        {
            await Press(analyst, $"Edit {bill}");
            await analyst.Page.GetByLabel("Note", new() { Exact = true }).FillAsync(note);
            await Press(analyst, "Save");
            await Expect(analyst.Page.GetByRole(AriaRole.Dialog)).ToHaveCountAsync(0);
            await Expect(Part(analyst, "Council priorities")).ToContainTextAsync(note);
        }

        await using var colleague = await Enter("eq-member-02", new Uri(analyst.Page.Url).PathAndQuery);
        await Expect(Part(colleague, "Council priorities")).ToContainTextAsync(Note);

        await Import(admin, isAmended: true, "0 new, 1 changed");

        await colleague.Page.GotoAsync("/inbox?show=bills");
        var news = colleague.Page.Locator(".queue li").Filter(new() { HasText = "1 bill on “Council priorities” changed" });
        await Expect(await OnPage.InInbox(colleague, news)).ToContainTextAsync("AB 7002: Amended");
        Assert.Empty(await colleague.SeriousBarriers());
        await analyst.Page.GetByRole(AriaRole.Link, new() { Name = "Report to the council" }).ClickAsync();
        await analyst.Page.GetByLabel("Include the notes").CheckAsync();
        await Press(analyst, "Show the report");
        await Expect(Part(analyst, "Report")).ToContainTextAsync(Note);
        Assert.Empty(await analyst.SeriousBarriers());
        var download = await analyst.Page.RunAndWaitForDownloadAsync(() => analyst.Page.GetByText("Download as Word").ClickAsync());
        var word = await TextOf(await download.PathAsync());
        Assert.All(["1 of 80 bills changed.", Change, Note, "AB 7080"], said => Assert.Contains(said, word, StringComparison.Ordinal));
        await analyst.Page.GetByLabel("Include the notes").UncheckAsync();
        download = await analyst.Page.RunAndWaitForDownloadAsync(() => Press(analyst, "Download as Word"));
        Assert.DoesNotContain(Note, await TextOf(await download.PathAsync()), StringComparison.Ordinal);
        await analyst.Leave();
        await colleague.Leave();

        async Task<Visitor> Enter(string persona, string at)
        {
            var visitor = await chromium.Visit(host.Address);
            await visitor.SignIn(persona, at);
            return visitor;
        }
    }

    private static async Task<string> TextOf(string wordFile)
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var zip = await ZipFile.OpenReadAsync(wordFile, cancel);
        using var document = new StreamReader(await zip.GetEntry("word/document.xml")!.OpenAsync(cancel));
        return await document.ReadToEndAsync(cancel);
    }

    private static string Xml(params string[] leads) => "<?xml version=\"1.0\"?><a><Bill>"
        + string.Concat(leads.Select(lead => $"<BillSection><ActionLine>{lead}</ActionLine><p>Words.</p></BillSection>")) + "</Bill></a>";

    /// <summary>AB 9001 of the tests' extract becomes 80 bills of the session that is under way. AB 7002 is amended today.</summary>
    private async Task Import(Visitor admin, bool isAmended, string result)
    {
        const string amends = "Section 1 of the Government Code is amended to read:";
        var (year, day) = (California.FirstYearOfSessionOn(today), today.ToString("O", CultureInfo.InvariantCulture));
        using var extract = new ExtractFolder();
        foreach (var table in Directory.GetFiles(extract.Path, "BILL_*.dat"))
        {
            var rows = (await File.ReadAllLinesAsync(table)).Where(row => row.Contains("AB9001", StringComparison.Ordinal)).ToList();
            await File.WriteAllLinesAsync(table, Numbers.SelectMany(number => rows.Select(row => Swap(row, "9001", $"{number}"))));
        }

        await File.WriteAllTextAsync(Path.Combine(extract.Path, "BILL_VERSION_TBL_1.lob"), Xml(amends));
        if (isAmended)
        {
            await File.WriteAllTextAsync(
                Path.Combine(extract.Path, "BILL_VERSION_TBL_2.lob"), Xml(amends, "Section 337o is added to the Penal Code, to read:"));
            extract.With("BILL_TBL", text => Swap(text, "AB700299INT", "AB700298AMD")).With("BILL_VERSION_TBL", text => text
                + $"`20250AB700298AMD`\t`202520260AB7002`\t98\t{day} 00:00:00\t`Amended Assembly`\tNULL\t`Street trees: grants.`\t"
                + $"`Majority`\t`No`\t`Yes`\t`No`\tNULL\t`No`\t`No`\tBILL_VERSION_TBL_2.lob\t`Y`\t`LEG_ESI`\t{day} 00:00:00\n");
        }

        await admin.Page.GetByLabel("The Legislature’s zip").SetInputFilesAsync(extract.InSession($"{year}{year + 1}").Zip());
        await Press(admin, "Upload it");
        await Expect(admin.Page.Locator("#imports")).ToContainTextAsync($"80 bills: {result}");

        static string Swap(string text, string old, string now) => text.Replace(old, now, StringComparison.Ordinal);
    }
}
