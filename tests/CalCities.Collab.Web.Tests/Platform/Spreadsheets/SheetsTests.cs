using System.Text;

namespace CalCities.Collab.Spreadsheets;

[Quick]
public sealed class SheetsTests
{
    [Theory]
    [InlineData("a,b\r\n\"c, d\",\"e \"\"f\"\"\"", "1: a|b", "2: c, d|e \"f\"")]
    [InlineData("a;b\nc, d, e;f", "1: a|b", "2: c, d, e|f")]
    [InlineData("a\tb\rc, d\te", "1: a|b", "2: c, d|e")]
    [InlineData("a,b\nc\td,e", "1: a|b", "2: c d|e")]
    [InlineData("sep=;\na,b;c", "1: sep=|", "2: a,b|c")]
    [InlineData("Our list\n\na\tb\tc\td\nLee, Ana\tf\tg\th", "1: Our list", "3: a|b|c|d", "4: Lee, Ana|f|g|h")]
    [InlineData("Draft; 2026\n\na,b,c,d\ne,f,g,h", "1: Draft; 2026", "3: a|b|c|d", "4: e|f|g|h")]
    [InlineData("\uFEFFa|b\n\"c\nd\"| n\u0303\u00A0", "1: a|b", "3: c d|\u00F1")]
    public void Cells_are_parted_by_the_sign_that_the_file_uses_and_cleaned(string text, params string[] rows) =>
        Assert.Equal(rows, RowsOf(Encoding.UTF8.GetBytes(text)));

    [Theory]
    [InlineData("a,b\nc,\"d", 2)]
    [InlineData("a,b\nc,\"d\ne,f\n", 2)]
    [InlineData("a,b\nc,\"d\ne,\"f\"\ng,h", 2)]
    [InlineData("a,b\n\"c\nc\",d\ne,\"f\ng,\"h\ni,j", 4)]
    [InlineData("a,b\nc,\" one, two\n\"\"three\"\", four\n\"\ne,5\" pipe", null)]
    public void A_quote_that_nothing_closes_is_found_and_a_cell_of_several_lines_is_none(string text, int? line) =>
        Assert.Equal(line, Sheets.Of(Encoding.UTF8.GetBytes(text)).Single().OpenQuoteLine);

    [Theory]
    [InlineData(65001, true, "\n")]
    [InlineData(1200, true, "\r\n")]
    [InlineData(1201, true, "\r\n")]
    [InlineData(65001, false, "\r")]
    [InlineData(1252, false, "\r\n")]
    public void A_text_is_read_in_each_encoding_that_Excel_saves(int page, bool isMarked, string lineEnd)
    {
        var encoding = CodePagesEncodingProvider.Instance.GetEncoding(page) ?? Encoding.GetEncoding(page);
        var text = $"City,Group{lineEnd}La Cañada,Women’s";

        Assert.Equal(["1: City|Group", "2: La Cañada|Women’s"],
            RowsOf([.. isMarked ? encoding.GetPreamble() : [], .. encoding.GetBytes(text)]));
    }

    [Fact]
    public void What_is_neither_text_nor_workbook_has_no_sheet() =>
        Assert.All<byte[]>([[0xD0, 0xCF, 0x11, 0xE0, 0, 0, 0, 0], [.. "%PDF-1.7"u8], [.. "PK\u0003\u0004 torn"u8]],
            file => Assert.Empty(Sheets.Of(file)));

    [Fact]
    public void A_workbook_gives_its_filled_sheets_and_says_which_are_hidden()
    {
        var file = SomeWorkbook.Of(
            [("Empty", SomeWorkbook.Rows("|")), (".Old", SomeWorkbook.Rows("x")), ("Now", SomeWorkbook.Rows("a, b"))]);

        Assert.Equal(
            [(".Old", true, "1: x"), ("Now", false, "1: a, b")],
            Sheets.Of(file).Select(sheet => (sheet.Name, sheet.IsHidden, RowsOf(sheet).Single())));
    }

    [Fact]
    public void A_merged_cell_speaks_for_each_of_its_rows_and_rows_keep_their_numbers()
    {
        const string Sheet = "<sheetData><row r='2'><c r='A2' t='s'><v>0</v></c><c r='C2'><f>1+1</f><v>2</v></c></row>"
            + "<row r='3'><c r='C3'><v>3</v></c></row><row r='4'><c r='C4'><v>4</v></c></row></sheetData>"
            + "<mergeCells><mergeCell ref='A2:B3'/></mergeCells>";
        var file = SomeWorkbook.Of([("One", Sheet)], "<si><r><t>Public</t></r><r><t xml:space='preserve'> Safety</t></r></si>");

        Assert.Equal(["2: Public Safety||2", "3: Public Safety||3", "4: ||4"], RowsOf(file));
    }

    [Theory]
    [InlineData(1, false, "2026-01-15")]
    [InlineData(2, false, "2026-01-15")]
    [InlineData(1, true, "2030-01-16")]
    [InlineData(3, false, "46037")]
    public void A_number_that_is_shown_as_a_date_is_read_as_one(int style, bool from1904, string text) => Assert.Equal([$"1: {text}"],
        RowsOf(SomeWorkbook.Of([("One", $"<sheetData><row><c s='{style}'><v>46037</v></c></row></sheetData>")], "", from1904)));

    /// <summary>LibreOffice writes "true" and "false", and Excel 1 and 0.</summary>
    [Theory]
    [InlineData("true", "false")]
    [InlineData("1", "0")]
    public void Hidden_rows_and_columns_are_known_however_a_spreadsheet_marks_them(string yes, string no)
    {
        const string Cells = "<c><v>1</v></c><c><v>2</v></c>";
        var xml = $"<cols><col min='1' max='1' width='11' hidden='{no}'/><col min='2' max='2' width='11' hidden='{yes}'/></cols>"
            + $"<sheetData><row r='1' ht='12.8' hidden='{no}'>{Cells}</row><row r='2' ht='12.8' hidden='{yes}'>{Cells}</row></sheetData>";

        var sheet = Sheets.Of(SomeWorkbook.Of([("One", xml)])).Single();

        Assert.Equal((2, 1), (sheet.HiddenLines.Single(), sheet.HiddenColumns.Single()));
    }

    [Fact]
    public void A_day_is_read_however_it_is_written_and_the_name_of_a_term_is_none()
    {
        string[] days = ["1/15/2026", "01/15/26", "2026-01-15", "Jan 15, 2026", "15-Jan-26", "15/1/2026", "15.01.2026", "46037"];

        Assert.All(days, cell => Assert.Equal(new DateOnly(2026, 1, 15), Sheets.DayOf(cell)));
        Assert.All(["2026", "2026-11", "2026–27", ""], cell => Assert.Null(Sheets.DayOf(cell)));
    }

    [Theory]
    [InlineData("N/A")]
    [InlineData("REF!")]
    [InlineData("VALUE!")]
    [InlineData("NAME?")]
    [InlineData("DIV/0!")]
    public void A_formulas_error_reads_as_Excel_shows_it(string error) => Assert.Equal([$"1: a|#{error}"], RowsOf(
        SomeWorkbook.Of([("One", $"<sheetData><row><c t='str'><v>a</v></c><c t='e'><v>#{error}</v></c></row></sheetData>")])));

    [Fact]
    public void A_formula_whose_text_has_two_lines_stays_in_its_row()
    {
        const string Sheet = "<sheetData><row><c t='str'><v>a\nb</v></c></row><row><c r='C2'><v>3</v></c></row></sheetData>";

        Assert.Equal(["1: a b||", "2: ||3"], RowsOf(SomeWorkbook.Of([("One", Sheet)])));
    }

    private static IEnumerable<string> RowsOf(byte[] file) => RowsOf(Sheets.Of(file).Single());

    private static IEnumerable<string> RowsOf(SheetContent sheet) => sheet.Rows.Select(row => $"{row.Line}: {string.Join('|', row.Cells)}");
}
