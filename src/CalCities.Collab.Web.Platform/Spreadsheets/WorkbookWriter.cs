using CalCities.Collab.Settings;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Spreadsheet;

namespace CalCities.Collab.Spreadsheets;

/// <summary>A sheet to write, with each column's width in characters.</summary>
public sealed record WrittenSheet(string Name, IEnumerable<IEnumerable<SheetCell>> Rows, IEnumerable<int> Widths);

/// <summary>Writes Excel workbooks (.xlsx). Every cell is a text, a count or a date, so none is taken for a formula.</summary>
public static class WorkbookWriter
{
    public const string ContentType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    private const int MinWidth = 10, MaxWidth = 60;

    /// <summary>Places among the workbook's cell formats.</summary>
    private const uint DayStyle = 1, TimeStyle = 2;

    /// <summary>
    /// One sheet whose columns fit their cells. Every row has as many cells as the first. A demonstration's begins with its label.
    /// </summary>
    public static byte[] Table(string name, SheetCell[][] rows, Demonstration? demo = null)
    {
        var widths = rows[0].Select((_, column) => Math.Clamp(rows.Max(row => row[column].Text.Length) + 2, MinWidth, MaxWidth));
        SheetCell[][] labeled = demo is { IsOn: true } ? [[Demonstration.Label], .. rows] : rows;
        return Write(new WrittenSheet(name, labeled, widths));
    }

    public static byte[] Write(params WrittenSheet[] sheets)
    {
        using var file = new MemoryStream();
        using (var document = SpreadsheetDocument.Create(file, SpreadsheetDocumentType.Workbook))
        {
            var book = document.AddWorkbookPart();
            book.Workbook = new();
            book.AddNewPart<WorkbookStylesPart>().Stylesheet = Styles();
            var all = book.Workbook.AppendChild(new DocumentFormat.OpenXml.Spreadsheet.Sheets());
            foreach (var (place, sheet) in sheets.Index())
                all.AppendChild(Add(book, (uint)place + 1, sheet));
        }
        return file.ToArray();
    }

    /// <summary>Formats 14 and 22 are the reader's own short date, and date with time (ECMA-376, part 1, section 18.8.30).</summary>
    private static Stylesheet Styles() => new(
        new Fonts(new Font(new FontSize { Val = 11 }, new FontName { Val = "Calibri" })),
        new Fills(
            new Fill(new PatternFill { PatternType = PatternValues.None }),
            new Fill(new PatternFill { PatternType = PatternValues.Gray125 })),
        new Borders(new Border()),
        new CellFormats(
            new CellFormat(),
            new CellFormat { NumberFormatId = 14, ApplyNumberFormat = true },
            new CellFormat { NumberFormatId = 22, ApplyNumberFormat = true }));

    private static Cell Of(SheetCell cell) => cell switch
    {
        { Date: { } date } => new() { CellValue = new(date.ToOADate()), StyleIndex = cell.HasTime ? TimeStyle : DayStyle },
        { Count: { } count } => new() { CellValue = new(count) },
        _ => new()
        {
            DataType = CellValues.InlineString,
            InlineString = new() { Text = new(PlainText.ForXml(cell.Text)) { Space = SpaceProcessingModeValues.Preserve } },
        },
    };

    private static Sheet Add(WorkbookPart book, uint number, WrittenSheet sheet)
    {
        var columns = sheet.Widths.Select((width, at) =>
            new Column { Min = (uint)at + 1, Max = (uint)at + 1, Width = width, CustomWidth = true });
        var cells = sheet.Rows.Select(row => new Row(row.Select(Of)));
        var part = book.AddNewPart<WorksheetPart>();
        part.Worksheet = new(new Columns(columns), new SheetData(cells));
        return new() { Id = book.GetIdOfPart(part), SheetId = number, Name = sheet.Name };
    }
}
