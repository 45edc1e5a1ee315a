using System.Globalization;
using ExcelDataReader;

namespace CalCities.Collab.Spreadsheets;

/// <summary>Reads an Excel workbook (.xlsx) for <see cref="Sheets"/>: each row on the line of its number, dates as 2026-01-15.</summary>
internal sealed class Workbooks(SheetBudget budget)
{
    /// <summary>The sheets that are filled; none for a zip that is no workbook, is damaged or passes the budget.</summary>
    public static ImmutableArray<SheetContent> SheetsOf(byte[] file, SheetBudget budget)
    {
        try
        {
            using var reader = ExcelReaderFactory.CreateOpenXmlReader(WorkbookCopy.Of(file, budget), TextFiles.LibrarySettings());
            budget.CheckSheets(reader.ResultsCount);
            var workbook = new Workbooks(budget);
            List<SheetContent> sheets = [];
            do
            {
                sheets.Add(workbook.Read(reader));
            }
            while (reader.NextResult());
            return [.. sheets.Where(sheet => !sheet.Rows.IsEmpty)];
        }
        // Whatever a damaged or other kind of zip file makes the reader throw, it is no workbook.
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            return [];
        }
    }

    private SheetContent Read(IExcelDataReader sheet)
    {
        budget.SpendRows(sheet.RowCount, sheet.Name);
        budget.SpendCells(sheet.RowCount, sheet.FieldCount, sheet.Name);
        var columns = Enumerable.Range(0, Math.Min(sheet.FieldCount, Sheets.MaxColumns)).ToArray();
        var hiddenColumns = columns.Where(column => sheet.GetColumnWidth(column) == 0).ToImmutableHashSet();
        OrderedDictionary<int, string[]> rows = [];
        HashSet<int> hiddenLines = [];
        for (var line = 1; sheet.Read(); line++)
        {
            if (line > sheet.RowCount)
                throw new InvalidDataException("The sheet repeats the numbers of its rows.");
            var cells = Array.ConvertAll(columns, column => TextOf(sheet, column));
            var length = cells.Sum(cell => (long)cell.Length);
            budget.CheckRowLength(length);
            budget.SpendCharacters(length);
            if (length == 0)
                continue;
            rows[line] = cells;
            if (sheet.RowHeight == 0)
                hiddenLines.Add(line);
        }

        foreach (var range in sheet.MergeCells)
            FillDown(rows, range, Math.Min(range.ToRow + 1, sheet.RowCount));
        return new(sheet.Name, SheetRow.Filled(rows, budget))
        {
            IsHidden = sheet.VisibleState is "hidden" or "veryhidden",
            HiddenLines = [.. hiddenLines],
            HiddenColumns = hiddenColumns,
        };
    }

    /// <summary>A merged cell counts for each row that it spans, but only in its first column, so that a title stays one cell.</summary>
    private void FillDown(OrderedDictionary<int, string[]> rows, CellRange range, int lastLine)
    {
        if (rows.GetValueOrDefault(range.FromRow + 1)?.ElementAtOrDefault(range.FromColumn) is not { Length: > 0 } value)
            return;
        for (var line = range.FromRow + 2; line <= lastLine; line++)
        {
            budget.SpendCharacters(value.Length);
            if (rows.TryGetValue(line, out var cells) && cells[range.FromColumn].Length == 0)
                cells[range.FromColumn] = value;
        }
    }

    private static string TextOf(IExcelDataReader row, int column) => row.GetValue(column) switch
    {
        null => ErrorText(row.GetCellError(column)),
        IFormattable date and (DateTime or DateTimeOffset) => date.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
        var value => Convert.ToString(value, CultureInfo.InvariantCulture)!.Trim(),
    };

    private static string ErrorText(CellError? error) => error switch
    {
        null => "",
        CellError.DIV0 => "#DIV/0!",
        CellError.NAME => "#NAME?",
        CellError.NA or CellError.GETTING_DATA => "#N/A",
        _ => $"#{error}!",
    };
}
