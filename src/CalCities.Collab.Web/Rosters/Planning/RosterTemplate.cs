using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Spreadsheet;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>A workbook to fill in: one sheet with the headings, one that explains each.</summary>
internal static class RosterTemplate
{
    public const string ContentType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    public const string EmptyCells = "An empty cell changes nothing. To remove a name, city, duty, council or seat, type none.";

    public static byte[] Workbook()
    {
        string[] headings = [.. RosterColumns.All.Where(one => one.Kind is not ("first" or "last" or "member")).Select(one => one.Label)];
        string[][] explained =
        [
            ["Column", "What it holds", "Example"],
            .. RosterColumns.All.Select(column => new[] { column.Label, column.Meaning, column.Example }),
            ["", EmptyCells],
        ];
        using var file = new MemoryStream();
        using (var document = SpreadsheetDocument.Create(file, SpreadsheetDocumentType.Workbook))
        {
            var book = document.AddWorkbookPart();
            book.Workbook = new();
            var sheets = book.Workbook.AppendChild(new Sheets());
            sheets.AppendChild(Add(book, 1, "Roster", [headings], [.. headings.Select(_ => 24)]));
            sheets.AppendChild(Add(book, 2, "Columns explained", explained, [24, 120, 24]));
        }
        return file.ToArray();
    }

    private static Sheet Add(WorkbookPart book, uint number, string name, string[][] rows, int[] widths)
    {
        var columns = widths.Select((width, at) =>
            new Column { Min = (uint)at + 1, Max = (uint)at + 1, Width = width, CustomWidth = true });
        var cells = rows.Select(row => new Row(row.Select(text => new Cell
        {
            DataType = CellValues.InlineString,
            InlineString = new() { Text = new(text) },
        })));
        var part = book.AddNewPart<WorksheetPart>();
        part.Worksheet = new(new Columns(columns), new SheetData(cells));
        return new() { Id = book.GetIdOfPart(part), SheetId = number, Name = name };
    }
}
