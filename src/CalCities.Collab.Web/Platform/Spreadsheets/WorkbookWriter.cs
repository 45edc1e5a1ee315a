using CalCities.Collab.Kernel;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Spreadsheet;

namespace CalCities.Collab.Spreadsheets;

/// <summary>A sheet to write, with each column's width in characters.</summary>
internal sealed record WrittenSheet(string Name, IEnumerable<IEnumerable<string?>> Rows, IEnumerable<int> Widths);

/// <summary>Writes Excel workbooks (.xlsx). Every cell is text, so none is taken for a formula.</summary>
internal static class WorkbookWriter
{
    public const string ContentType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    private const int MinWidth = 10, MaxWidth = 60;

    /// <summary>One sheet whose columns fit their cells. Every row has as many cells as the first.</summary>
    public static byte[] Table(string name, string?[][] rows) => Write(new WrittenSheet(name, rows,
        rows[0].Select((_, column) => Math.Clamp(rows.Max(row => row[column]?.Length ?? 0) + 2, MinWidth, MaxWidth))));

    public static byte[] Write(params WrittenSheet[] sheets)
    {
        using var file = new MemoryStream();
        using (var document = SpreadsheetDocument.Create(file, SpreadsheetDocumentType.Workbook))
        {
            var book = document.AddWorkbookPart();
            book.Workbook = new();
            var all = book.Workbook.AppendChild(new DocumentFormat.OpenXml.Spreadsheet.Sheets());
            foreach (var (place, sheet) in sheets.Index())
                all.AppendChild(Add(book, (uint)place + 1, sheet));
        }
        return file.ToArray();
    }

    private static Sheet Add(WorkbookPart book, uint number, WrittenSheet sheet)
    {
        var columns = sheet.Widths.Select((width, at) =>
            new Column { Min = (uint)at + 1, Max = (uint)at + 1, Width = width, CustomWidth = true });
        var cells = sheet.Rows.Select(row => new Row(row.Select(text => new Cell
        {
            DataType = CellValues.InlineString,
            InlineString = new() { Text = new(PlainText.ForXml(text ?? "")) { Space = SpaceProcessingModeValues.Preserve } },
        })));
        var part = book.AddNewPart<WorksheetPart>();
        part.Worksheet = new(new Columns(columns), new SheetData(cells));
        return new() { Id = book.GetIdOfPart(part), SheetId = number, Name = sheet.Name };
    }
}
