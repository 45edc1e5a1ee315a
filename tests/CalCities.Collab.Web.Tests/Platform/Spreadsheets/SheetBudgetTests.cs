using System.IO.Compression;
using System.Text;
using CalCities.Collab.Legislators.Importing;
using CalCities.Collab.Rosters.Planning;

namespace CalCities.Collab.Spreadsheets;

/// <summary>Cost is counted in the bytes that reading allocates.</summary>
[Quick]
public sealed class SheetBudgetTests
{
    private const string Rows = "A file can have up to 200,000 rows", Cells = "A file can have up to 2,000,000 cells",
        RowLength = "A row can have up to 100,000 characters", Unpacked = "A file can hold up to 25 MB";

    private const string FirstString = "<row><c t='s'><v>0</v></c></row>";

    private readonly SheetBudget budget = new(TestContext.Current.CancellationToken);

    [Theory]
    [InlineData("far cells", Rows, 5)]
    [InlineData("sheets that are too long together", Rows, 60)]
    [InlineData("a far column", Cells, 5)]
    [InlineData("many sheets", "A workbook can have up to 200 sheets", 25)]
    [InlineData("a zip that inflates", Unpacked, 1)]
    [InlineData("a huge shared string", RowLength, 10)]
    [InlineData("a long shared string in many cells of a row", RowLength, 5)]
    [InlineData("a long shared string in many rows", Unpacked, 5)]
    [InlineData("a line of commas", RowLength, 50)]
    [InlineData("empty lines", Rows, 50)]
    [InlineData("lines of commas", Cells, 60)]
    [InlineData("a row of many quoted lines", RowLength, 20)]
    public void A_file_past_a_limit_is_refused_by_it_at_little_cost(string kind, string limit, int megabytes)
    {
        var file = Oversized(kind);
        var before = GC.GetAllocatedBytesForCurrentThread();

        var sheets = Sheets.Of(file, budget);

        Assert.InRange((GC.GetAllocatedBytesForCurrentThread() - before) >> 20, 0, megabytes);
        Assert.Empty(sheets);
        Assert.StartsWith(limit, budget.Refusal?.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void The_refusal_says_where_the_stray_cell_is()
    {
        Sheets.Of(OversizedFiles.FarCells(), budget);

        Assert.Equal(
            "A file can have up to 200,000 rows in all, counting empty ones. The sheet “Sheet1” goes down to row 999,999. "
            + "Delete stray cells below or beside the table, or copy the table into a new file.",
            budget.Refusal?.Sentence);
    }

    [Theory]
    [InlineData("J", SheetBudget.MaxRows, true)]
    [InlineData("A", SheetBudget.MaxRows + 1, false)]
    [InlineData("K", SheetBudget.MaxRows, false)]
    public void A_sheet_at_the_limits_is_read(string column, int row, bool isRead) =>
        Assert.Equal(isRead, Sheets.Of(OversizedFiles.FarCells(sheets: 1, column, row), budget).Length == 1);

    [Fact]
    public void Rows_and_cells_that_are_only_formatted_or_hold_an_empty_formula_do_not_count()
    {
        const string Xml = "<dimension ref='A1:XFD1048576'/><sheetData>"
            + "<row r='1'/><row r='2'><c r='A2'><v>1</v></c><c r='XFD2' s='1'/></row>"
            + "<row r='1048576' ht='12.8'><c r='A1048576' t='str'><f>B1</f><v></v></c></row></sheetData>";

        var sheets = Sheets.Of(SomeWorkbook.Of([("One", Xml), ("Two", Xml)]), budget);

        Assert.Equal(["2: 1", "2: 1"], sheets.SelectMany(sheet => sheet.Rows).Select(row => $"{row.Line}: {row.Cells.Single()}"));
    }

    [Fact]
    public void XML_that_is_nested_without_end_is_no_workbook() =>
        Assert.Empty(Sheets.Of(Workbook($"{FirstString}{Repeated("<a>", 100)}{Repeated("</a>", 100)}", "x"), budget));

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Ten_times_the_league_s_roster_is_read(bool isWorkbook)
    {
        var lines = Enumerable.Range(1, 30_000).Select(number =>
            $"official{number}@city.example|Official {number}|Mayor|La Cañada Flintridge||council|Public Safety|member|East Bay|2027||");
        var file = isWorkbook ? SomeWorkbook.Of([("One", SomeWorkbook.Rows(lines))]) : Encoding.UTF8.GetBytes(string.Join('\n', lines));

        var rows = Sheets.Of(file, budget).Single().Rows;

        Assert.Equal((30_000, "official30000@city.example"), (rows.Length, rows[^1].Cells[0]));
    }

    [Fact]
    public void A_Census_file_as_large_as_its_upload_allows_is_read()
    {
        var line = $"{string.Join('|', Enumerable.Repeat("01234567890", 17))}\n";
        var count = (int)(DistrictPlan.Kind.MaxBytes / line.Length);
        var file = Encoding.UTF8.GetBytes(Repeated(line, count));

        var sheets = Sheets.Of(file, DistrictPlan.NewBudget(TestContext.Current.CancellationToken));

        Assert.Equal(count, sheets.Single().Rows.Length);
    }

    [Fact]
    public void A_long_text_in_an_old_encoding_is_not_searched_to_its_end_for_odd_words()
    {
        var file = Encoding.Latin1.GetBytes(Repeated("\u0096,", 2_000_000));
        var findings = new RosterFindings(new Dictionary<string, string>(StringComparer.Ordinal));
        var before = GC.GetAllocatedBytesForCurrentThread();

        ListReader.SheetsOf(file, RosterColumns.Known, findings, budget);

        Assert.InRange((GC.GetAllocatedBytesForCurrentThread() - before) >> 20, 0, 80);
        Assert.Equal(1, findings.Open);
    }

    [Fact]
    public void Reading_ends_when_the_request_has()
    {
        var ended = new CancellationToken(canceled: true);

        Assert.All([Workbook(FirstString, "x"), "a,b"u8.ToArray()],
            file => Assert.Throws<OperationCanceledException>(() => Sheets.Of(file, new(ended))));
    }

    [Fact]
    public void The_files_of_a_zip_of_legislators_share_one_budget()
    {
        using var file = new MemoryStream();
        using (var zip = new ZipArchive(file, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var number in Enumerable.Range(1, 3))
            {
                using var entry = zip.CreateEntry($"{number}.csv").Open();
                entry.Write(Encoding.UTF8.GetBytes($"{new string('\n', SheetBudget.MaxRows / 2)}current_district"));
            }
        }

        Assert.StartsWith(Rows, OpenStatesFile.Read(file.ToArray(), budget).Notes.Single(), StringComparison.Ordinal);
    }

    private static byte[] Oversized(string kind) => kind switch
    {
        "far cells" => OversizedFiles.FarCells(),
        "sheets that are too long together" => OversizedFiles.FarCells(column: "A", row: 50_000),
        "a far column" => OversizedFiles.FarCells(sheets: 1, column: "XFD", row: 1_000),
        "many sheets" => OversizedFiles.FarCells(SheetBudget.MaxSheets + 1, column: "A", row: 2),
        "a zip that inflates" => Workbook(new string(' ', SheetBudget.MaxBytes), "x"),
        "a huge shared string" => Workbook(FirstString, new string('x', 10_000_000)),
        "a long shared string in many cells of a row" => Workbook($"<row>{Repeated("<c t='s'><v>0</v></c>", 4)}</row>", new('x', 30_000)),
        "a long shared string in many rows" => Workbook(Repeated(FirstString, 1_000), new string('x', 30_000)),
        "a line of commas" => OversizedFiles.Commas(),
        "empty lines" => Encoding.UTF8.GetBytes($"{new string('\n', 4_000_000)}a"),
        "lines of commas" => Encoding.UTF8.GetBytes(Repeated($"{new string(',', 1_000)}\n", 2_000)),
        "a row of many quoted lines" => Encoding.UTF8.GetBytes(Repeated("\"a\nb\",", 20_000)),
        _ => throw new ArgumentException(kind, nameof(kind)),
    };

    private static byte[] Workbook(string rows, string shared) =>
        SomeWorkbook.Of([("One", $"<sheetData>{rows}</sheetData>")], $"<si><t>{shared}</t></si>");

    private static string Repeated(string text, int times) => string.Concat(Enumerable.Repeat(text, times));
}
