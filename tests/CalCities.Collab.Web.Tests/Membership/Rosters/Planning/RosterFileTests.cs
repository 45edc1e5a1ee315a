using System.Text;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Rosters;

[Quick]
public sealed class RosterFileTests
{
    [Theory]
    [InlineData("", "Line 1: The file is empty. Its first line names the columns, such as Email, Name, Office, City, Group, Role.")]
    [InlineData("Title\nemail,city\n", "Line 2: There is no row below the headings. Add a row for each person or seat.")]
    [InlineData("email,E-Mail\n", "Line 1: The columns “email” and “E-Mail” hold the same thing. Set one to “Not kept” below.")]
    [InlineData("city,office\nDavis,Mayor", "Line 1: No column holds email addresses or names. Match the columns below, or add one.")]
    [InlineData("email,office\nc@d.example,Mayor,Davis\n",
        "Line 2: There are 3 fields here and 2 columns. Put quotes around a field that contains a comma.")]
    [InlineData("email,office\na@b.example,\"Mayor\n", "Line 2: This line can't be read: it has a quote that is not closed. "
        + "Put the field between quotes, and write a quote within it twice.")]
    [InlineData("email,name\na@b.example,#N/A", "Line 2, column name: This cell shows the error #N/A. Fix its formula, or type the value.")]
    public void What_is_no_table_is_told_by_line_and_column_with_what_would_work(string text, string problem)
    {
        var (lines, findings) = Read(text);

        Assert.Empty(lines);
        Assert.Equal([problem], findings.Problems.Select(one => one.ToString()));
    }

    [Theory]
    [InlineData("\uFEFFEmail, Name , Office \r\n\r\nana@b.example,Ana Ruiz, Mayor \r\n,\r\n", 3)]
    [InlineData("Title;Last Name;E-Mail (work);First Name\nMayor;Ruiz;mailto:ana@b.example;Ana", 2)]
    [InlineData("Member,Position,Where to write\nAna Ruiz,Mayor,ana@b.example", 2,
        "The column “Member” is read as Name.", "The column “Position” is read as Office.", "The column “Where to write” is read as Email.")]
    [InlineData("email,office,Phone,,\nAna Ruiz <ana@b.example>,Mayor,555,,x,", 2,
        "The column “Phone” is not kept.", "The column “E” is not kept.")]
    [InlineData("Committee:,Water\nAsk staff@league.example\nname,email,office\nAna Ruiz,ana@b.example,Mayor\nname,email,office\nTotal,1", 4,
        "Lines 1, 2: Rows above the headings are skipped.", "Line 5: The headings are repeated here, and skipped.",
        "Line 6: “Total” doesn’t look like a person’s row.")]
    public void A_person_is_read_however_the_table_is_laid_out_and_what_is_assumed_is_said(string text, int line, params string[] notes)
    {
        var (lines, findings) = Read(text);

        Assert.Empty(findings.Problems);
        Assert.Equal(
            [(line, "ana@b.example", "Ana Ruiz", "Mayor", "")],
            lines.Select(one => (one.Line, one["email"], one["name"], one["office"], one["city"])));
        Assert.Equal(notes, findings.Notes);
    }

    [Fact]
    public void A_file_without_headings_loses_no_row() =>
        Assert.Equal(["a@b.example", "c@d.example"], Read("Mayor,a@b.example\nMember,c@d.example").Lines.Select(line => line["email"]));

    [Theory]
    [InlineData("=HYPERLINK(\"http://x\")")]
    [InlineData("+1")]
    [InlineData("-1")]
    [InlineData("@SUM(A1)")]
    public void A_field_that_a_spreadsheet_would_take_for_a_formula_is_guarded_and_read_back_as_it_was(string field)
    {
        var text = RosterFile.Write([new Dictionary<string, string> { ["email"] = "a@b.example", ["office"] = field }]);

        Assert.Contains($"'{field.Replace("\"", "\"\"", StringComparison.Ordinal)}", text, StringComparison.Ordinal);
        Assert.Equal(field, Read(text).Lines.Single()["office"]);
    }

    [Fact]
    public void The_most_rows_are_read_and_one_more_is_refused()
    {
        var rows = new StringBuilder("email\n").Insert(6, "a@b.example\n", RosterFile.MaxRows);

        Assert.Equal(RosterFile.MaxRows, Read(rows.ToString()).Lines.Length);
        Assert.Equal(
            ["Line 1: A file can have up to 30,000 rows. Split it by group."],
            Read(rows.Append("a@b.example\n").ToString()).Findings.Problems.Select(one => one.ToString()));
    }

    [Fact]
    public void The_template_is_a_roster_whose_headings_are_all_known_with_a_sheet_that_explains_each()
    {
        var sheets = Sheets.Of(RosterTemplate.Workbook());

        Assert.Equal([true, false], sheets.Select(sheet => RosterSheet.Of(sheet, Known).IsRoster));
        Assert.Equal(RosterFile.Columns[..^1], Known.Guess(RosterSheet.Of(sheets[0], Known)).AsEnumerable());
        Assert.All(RosterColumns.All, column => Assert.Contains(sheets[1].Rows, row => row.Cells[1] == column.Meaning));
    }

    private static ListColumns Known => RosterColumns.Known;

    private static (ImmutableArray<RosterLine> Lines, RosterFindings Findings) Read(string text)
    {
        var findings = new RosterFindings(ImmutableDictionary<string, string>.Empty);
        var sheets = ListReader.SheetsOf(System.Text.Encoding.UTF8.GetBytes(text), Known, findings);
        return ([.. sheets.SelectMany(sheet => new RosterLines(sheet, Known.Guess(sheet), findings).Read())], findings);
    }
}
