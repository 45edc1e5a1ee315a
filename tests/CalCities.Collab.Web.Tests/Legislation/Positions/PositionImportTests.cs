using System.Text;
using AngleSharp.Dom;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Changes;
using CalCities.Collab.Feeds;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.PolicyAreas;
using CalCities.Collab.Positions.StaffDesk;
using CalCities.Collab.Records;
using CalCities.Collab.Spreadsheets;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Positions;

/// <summary>A spreadsheet of positions, from its upload to the public list. Each test has bills of its own.</summary>
public sealed class PositionImportTests(PositionImportTests.SmallLeague league) : IClassFixture<PositionImportTests.SmallLeague>
{
    private const string Apply = "Apply these changes", ByStaff = "Staff, under existing policy", Nothing = "Nothing would change.";

    private const string HubHas = "The hub has AB 8 (2025–26, Primero): Street trees: grants. Is it the same bill?";

    private static readonly Viewer Staff = new(new("staff"), new Profile("Lobbyist", null, Duty.Staff, []));

    [Fact]
    public async Task Each_unknown_word_is_asked_about_once_and_the_file_is_imported_once_without_news_and_undone()
    {
        const string Sheet = """
            Measure,Topic,Position,Priority,Primary Lobbyist,Policy Committee,Position Taken,Notes 1
            AB 1,Trees,Co-Sponsor,Hot,LL,HCED,3/4/2025,private
            AB 2,Trees,CO-SPONSOR,,LL,"Housing, Community, and Economic Development",3/4/2025,
            AB 3,Trees,Oppose Unless Amended,,LL,Homes,3/5/2025,
            AB 999,Trees,Watch,,,,,
            """;
        string[] answers = ["Sponsor (proposed)", "Lobbyist", "Skip the area"];
        var page = await Press(await Upload(Sheet), [.. answers, ByStaff]);
        Assert.Equal(["Line 5: AB 999"], page.Says("[aria-label='Not found'] li"));

        await Press(page, Apply);
        var done = await Press(page, Apply);

        var bills = await Read(1, 2, 3);
        Assert.Equal(
            [
                "Sponsor|Staff, imported|Mar 4, 2025|Hot|staff|Housing", "Sponsor|Staff, imported|Mar 4, 2025||staff|Housing",
                "Oppose unless amended|Staff, imported|Mar 5, 2025||staff|",
            ], bills.Select(InWords));
        var (bill, said) = bills[0].Now;
        Assert.Empty(BillFeed.Of(bill, [], new([]), said));
        Assert.DoesNotContain(new WatchedBill(bill, said, []).Changes(new(2025, 3, 5)), news => news.Kind == BillNewsKind.PositionTaken);
        using var anyone = await league.Host.Browser(null);
        Assert.Equal(["AB 1", "AB 2"], (await anyone.Read("/positions?position=Sponsor&q=trees")).Says(".item b"));
        Assert.Equal([Nothing], (await Press(await Upload(Sheet), answers)).Says(".empty"));

        await Press(done, "Undo");

        Assert.All(await Read(1, 2, 3), row => Assert.True(row.Now.IsBlank));
        var hearings = league.Host.Services.GetRequiredService<Hearings.HearingQueries>();
        Assert.DoesNotContain(Bill(1).Id, await hearings.TrackedByLeague(TestContext.Current.CancellationToken));
        Assert.Empty((await anyone.Read("/positions?q=ab1")).Says(".item b"));
    }

    [Fact]
    public async Task An_export_changes_nothing_and_brings_everything_back_after_an_undo()
    {
        var done = await Press(await Upload("""
            Bill,Position,Condition,Date,Who decided,Priority,Lead,Area,Policy cited
            AB 4,Support if amended,"=Fund it, fully",2025-03-04,Board,Priority,Lobbyist,Housing; Public Safety,Minutes
            AB 5,Oppose,,,Staff,,,,p. 4
            AB 6,,,,,Watch,,,
            """), Apply);
        var exported = await Export(4, 5, 6);
        var workbook = WorkbookWriter.Table("Sheet1", exported);
        var (texts, demo) = (exported.Select(row => row.Select(cell => cell.Text)), new Settings.Demonstration(IsOn: true));

        byte[][] files = [workbook, Spreadsheet.Csv(texts), WorkbookWriter.Table("Sheet1", exported, demo), Spreadsheet.Csv(texts, demo)];
        foreach (var file in files)
            Assert.Equal([Nothing], (await Upload(file)).Says(".empty, [aria-label^='Positions that'] li"));
        await Press(done, "Undo");
        await Press(await Upload(workbook), Apply);

        Assert.Equal(exported, await Export(4, 5, 6));
    }

    [Fact]
    public async Task A_position_that_was_taken_since_the_preview_stays_and_the_new_preview_says_so()
    {
        var page = await Upload("Bill,Position,Taken by\nAB 7,Oppose,Staff");
        await league.Host.Dispatcher.Execute(Caller.InProcess(Staff.Member), PositionId.Of(Bill(7).Id), new("take"),
            new PositionCommand.TakeUnderPolicy(new(Position.Watch, "", ""), "p. 4"), TestContext.Current.CancellationToken);

        page = await Press(page, Apply);

        Assert.EndsWith(PositionImportRefusals.DecidedHere.Sentence, page.Says("[aria-label^='Positions that'] li").Single(),
            StringComparison.Ordinal);
        Assert.Equal("Watch", (await Read(7))[0].Position);
    }

    [Theory]
    [InlineData("AB 8,Do not support,,Staff", "Line 2: Which position is “Do not support”?")]
    [InlineData("AB 8,Oppose,,HCED", "Line 2: Who took the positions marked “HCED”? A committee only recommends.")]
    [InlineData("AB 8,Oppose,,Staff\nAB 8,Neutral,,Staff", "Lines 2, 3: AB 8 has rows that differ. Which counts?")]
    [InlineData("AB 8 (see AB 7),Oppose,,Staff", "Line 2: A cell names more than one bill. Which is its row about?")]
    [InlineData("AB 8 (Pacheco),Oppose,,Staff", $"Line 2: You have AB 8 as “Pacheco”. {HubHas}")]
    [InlineData("AB 8,Oppose,spring,Staff", "Line 2, column Date: “spring” is not a date. Write it like 3/15/2026.")]
    [InlineData("AB 8,Oppose,,Board", "Line 2: AB 8 of 2025–26. Enter the date on which the body decided.")]
    [InlineData("AB 8,Oppose,18/3/2025,", "Line 1: The date 18/3/2025 has the day first. Write dates month first, or as 2026-12-18.")]
    public async Task Nothing_is_guessed(string rows, string finding)
    {
        var page = await Upload($"Bill,Position,Date,Decided by\n{rows}");

        Assert.Equal([finding], page.Says(".ask > p, [aria-label=Problems] .grow"));
        Assert.DoesNotContain(page.Says("button"), button => button == Apply || button.EndsWith("(proposed)", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("Pacheco,Open meetings", $"Line 2: You have AB 8 as “Pacheco, Open meetings”. {HubHas}")]
    [InlineData(",Open meetings", $"Line 2: You have AB 8 as “Open meetings”. {HubHas}")]
    [InlineData("Asm. Primero (D),Canopy money")]
    [InlineData(",Grants for trees")]
    public async Task A_row_with_another_bill_s_author_or_title_draws_a_question(string cells, params string[] questions) => Assert.Equal(
        questions, (await Upload($"Bill,Author,Title,Position,Taken by\nAB 8,{cells},Support,Staff")).Says(".ask > p"));

    [Fact]
    public async Task A_position_on_a_bill_of_an_earlier_session_is_not_given_to_the_present_one() => Assert.Equal(
        ["Line 2: AB 8 of 2019–20", "Line 3: AB 7 of 2021–22"],
        (await Upload("Bill,Position\nAB 8 (2019),Support\n\"AB 7 (Primero, 2021)\",Oppose")).Says("[aria-label='Not found'] li"));

    [Fact]
    public async Task Several_sheets_are_imported_together_and_a_bill_on_two_of_them_is_named()
    {
        var workbook = SomeWorkbook.Of(
        [
            ("Housing", SomeWorkbook.Rows("Bill|Position|Taken by", "AB 9|Support|Staff")),
            ("Water", SomeWorkbook.Rows("Position|Measure|Taken by", "Oppose|AB 10|Staff", "Watch|AB 9|Staff")),
        ]);

        var page = await Press(await Upload(workbook), "All sheets");
        Assert.Equal(["Line 3: AB 9 is also on the sheet “Housing”. Leave one of the rows out."], page.Says("[aria-label=Problems] .grow"));
        await Press(page, "Leave line 3 out", Apply);

        Assert.Equal(["Support", "Oppose"], (await Read(9, 10)).Select(row => row.Position));
    }

    [Fact]
    public async Task A_staff_note_reaches_no_member_and_no_visitor()
    {
        const string Secret = "Swayable over lunch";
        await league.Host.Dispatcher.Execute(Caller.InProcess(Staff.Member), new BillReviewId(Bill(11).Years), new("note"),
            new BillReviewCommand.Note(Bill(11).Id, Secret, ""), TestContext.Current.CancellationToken);
        await Press(await Upload($"Bill,Position,Taken by,{PositionColumns.Note}\nAB 11,Oppose,Staff,{Secret}"), Apply);
        using var mayor = await league.Host.Browser(await league.Host.Join("mayor", "Mayor", "Davis"));
        using var admin = await league.Host.Browser(await league.Host.Join("admin", "Admin", null, Duty.Admin));
        using var visitor = await league.Host.Browser(null);
        string[] pages =
        [
            "/", "/admin/positions", "/positions", "/search?q=lunch", "/bills?position=any", "/bills/desk/report?view=%3Fposition%3Dany",
            $"/bills/{Bill(11).Id}", $"/bills/{Bill(11).Id}?tab=discussion",
        ];

        Assert.Equal(Secret, (await Read(11))[0].Note);
        foreach (var (reader, page) in new[] { mayor, admin, visitor }.SelectMany(reader => pages.Select(page => (reader, page))))
        {
            using var answer = await reader.GetAsync(page, TestContext.Current.CancellationToken);
            var text = await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
            Assert.DoesNotContain(Secret, text, StringComparison.Ordinal);
        }
    }

    private static BillNumber Bill(int number) => SomeBills.Number with { Number = number };

    private static string InWords(PositionRow row) => $"{row.Position}|{PositionWords.Who(row.InForce!)}|{California.Date(row.InForce!.At)}"
        + $"|{row.Now.Said.Tier}|{row.Now.Lead?.Member}|{string.Concat(row.Areas)}";

    private async Task<List<PositionRow>> Read(params int[] numbers) => (await league.Host.Services.GetRequiredService<LeagueBills>()
        .Read(numbers.Select(number => Bill(number).Id), Staff, CancellationToken.None)).ConvertAll(bill => new PositionRow(bill));

    private async Task<SheetCell[][]> Export(params int[] numbers) =>
    [
        [.. PositionColumns.All.SelectMany(column => column.ExportedTitles)],
        .. (await Read(numbers)).Select(row => PositionColumns.All.SelectMany(column => column.Exported(row)).ToArray()),
    ];

    private Task<IDocument> Upload(string text) => Upload(Encoding.UTF8.GetBytes(text));

    private async Task<IDocument> Upload(byte[] file) =>
        await league.Browser.Press(await league.Browser.Read("/admin/positions/import"), "See what would change", ("file", file));

    private async Task<IDocument> Press(IDocument page, params string[] buttons)
    {
        foreach (var button in buttons)
            page = await league.Browser.Press(page, button);
        await league.CaughtUp();
        return page;
    }

    public sealed class SmallLeague : IAsyncLifetime
    {
        public WholeHost Host { get; private set; } = null!;
        public HttpClient Browser { get; private set; } = null!;

        public async ValueTask InitializeAsync()
        {
            Host = await WholeHost.Start();
            foreach (var one in League.Groups.Where(one => one.Group.Value is "hced" or "ps" or "board"))
                await Host.Do(one.Group, new GroupCommand.Found(one.Name, one.Kind, one.Scope));
            foreach (var number in Enumerable.Range(1, 11).Select(Bill))
                await Host.Do(number.Id, new BillCommand.Observe(SomeBills.Observed with { Number = number }));
            Browser = await Host.Browser(await Host.Join("staff", "Lobbyist", null, Duty.Staff));
            await CaughtUp();
        }

        /// <summary>Once for an import to reach its bills, and again for the lists to show them.</summary>
        public async Task CaughtUp()
        {
            var records = Host.Services.GetRequiredService<RecordQueries>();
            await Host.CaughtUp(await records.Head());
            await Host.CaughtUp(await records.Head());
        }

        public ValueTask DisposeAsync()
        {
            Browser.Dispose();
            return Host.DisposeAsync();
        }
    }
}
