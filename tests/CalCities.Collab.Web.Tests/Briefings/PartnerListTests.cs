using System.Text;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Spreadsheet;
using Sheets = CalCities.Collab.Shell.Sheets;

namespace CalCities.Collab.Briefings;

[Quick]
public sealed class PartnerListTests
{
    [Theory]
    [InlineData("utf-8", "Name,Organization,Email\nCity Clerk,La Cañada,clerk@example.org")]
    [InlineData("latin1", "Our list;;\r\n\r\nE-mail Address;Last Name;First Name;City\r\nclerk@example.org ;Clerk;City;La Cañada\r\n;;;")]
    [InlineData("utf-16", "Attendee\tPhone\tAgency\tE-Mail\r\nClerk, City\t\tLa Cañada\tmailto:clerk@example.org\r\n")]
    [InlineData("utf-8", "name,notes,city,email\r\"Clerk, City\",\"Two\n\"\"lines\"\"\",La Cañada,Clerk <clerk@example.org>")]
    public void A_list_is_read_as_spreadsheets_save_it(string saved, string text)
    {
        var encoding = Encoding.GetEncoding(saved);
        var list = PartnerList.Read(Sheets.TextOf([.. encoding.Preamble, .. encoding.GetBytes(text)])!, "Counties");

        Assert.Equal([("clerk@example.org", Particulars.Of("City Clerk", "La Cañada", "Counties"))], list.People);
        Assert.Empty(list.Problems);
    }

    [Fact]
    public void A_workbooks_empty_cells_keep_their_columns()
    {
        using var file = new MemoryStream();
        using (var document = SpreadsheetDocument.Create(file, SpreadsheetDocumentType.Workbook))
        {
            var book = document.AddWorkbookPart();
            book.AddNewPart<SharedStringTablePart>().SharedStringTable = new(new SharedStringItem(new Text("Email")));
            var cell = new Cell { CellReference = "C1", DataType = CellValues.SharedString, CellValue = new("0") };
            book.AddNewPart<WorksheetPart>("first").Worksheet = new(new SheetData(new Row(cell)));
            book.Workbook = new(new DocumentFormat.OpenXml.Spreadsheet.Sheets(new Sheet { Id = "first", SheetId = 1, Name = "People" }));
        }

        Assert.Equal("\t\tEmail", Sheets.TextOf(file.ToArray()));
        Assert.Null(Sheets.TextOf(file.ToArray()[..100]));
    }

    [Theory]
    [InlineData("Name,Email\n\nClerk,clerk@example", "Line 3: “clerk@example” isn’t one whole email address.")]
    [InlineData("Name,Email\n,clerk@example.org", "Line 2: the name is missing, or it or the organization is too long.")]
    [InlineData("Clerk,clerk@example.org", "Add a first line with the columns’ names, such as: Name, Organization, Email.")]
    public void What_cannot_be_read_is_named(string text, string problem) => Assert.Equal([problem], PartnerList.Read(text, "").Problems);
}
