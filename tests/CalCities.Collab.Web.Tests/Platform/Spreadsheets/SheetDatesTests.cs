using CalCities.Collab.Desks;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Spreadsheet;
using DocumentFormat.OpenXml.Validation;

namespace CalCities.Collab.Spreadsheets;

[Quick]
public sealed class SheetDatesTests
{
    private static readonly DateOnly Day = new(2026, 1, 15);

    [Fact]
    public void A_date_is_written_as_Excel_s_own_in_California_time_and_reads_back()
    {
        var column = new DeskColumn<DateOnly>("Hearing", _ => "Jan 15, 2026, Rules")
        {
            Export = day => SheetCell.OfDay(day),
            BesideExport = ("Committee", _ => "Rules"),
        };
        SheetCell[] row = [.. column.Exported(Day), SheetCell.OfTime(new DateTimeOffset(2026, 1, 16, 2, 0, 0, TimeSpan.Zero))];

        var file = WorkbookWriter.Table("Sheet1", [row]);

        using var book = SpreadsheetDocument.Open(new MemoryStream(file), isEditable: false);
        Assert.Empty(new OpenXmlValidator().Validate(book, TestContext.Current.CancellationToken));
        Assert.Equal(["46037", "Rules", "46037.75"],
            book.WorkbookPart!.WorksheetParts.Single().Worksheet!.Descendants<Cell>().Select(cell => cell.InnerText));
        Assert.Equal(["2026-01-15", "Rules", "2026-01-15"], Sheets.Of(file).Single().Rows.Single().Cells);
        Assert.Equal(["2026-01-15", "Rules", "2026-01-15 18:00"], row.Select(cell => cell.Text));
    }

    [Fact]
    public void A_strict_workbook_s_date_is_read_and_a_formula_s_text_is_none()
    {
        const string Cells = "<c t='d' s='1'><v>2026-01-15T00:00:00</v></c><c t='str' s='1'><v>2026</v></c>";

        var file = SomeWorkbook.Of([("One", $"<sheetData><row>{Cells}</row></sheetData>")]);

        Assert.Equal(["2026-01-15", "2026"], Sheets.Of(file).Single().Rows.Single().Cells);
    }

    [Theory]
    [InlineData("1/15/2026 0:00")]
    [InlineData("1/15/2026 12:00:00 AM")]
    [InlineData("2026-01-15T00:00:00")]
    [InlineData("Jan 15, 2026, 1:30 p.m.")]
    public void A_day_with_a_time_is_that_day(string cell) => Assert.Equal(Day, Sheets.DayOf(cell));
}
