using System.Text;
using CsvHelper;

namespace CalCities.Collab.Spreadsheets;

/// <summary>Reads a table from a CSV file's text, or from rows that were pasted.</summary>
internal static class TextTables
{
    /// <summary>How much of a text's start decides on the separator.</summary>
    private const int SampleLength = 20_000;

    /// <exception cref="InvalidDataException">The table passes the budget.</exception>
    public static SheetContent Read(string text, SheetBudget budget)
    {
        text = text.TrimStart('\uFEFF').ReplaceLineEndings("\n").TrimEnd('\n');
        budget.SpendRows(text.AsSpan().Count('\n') + 1);
        foreach (var line in text.AsSpan().EnumerateLines())
            budget.CheckRowLength(line.Length);

        // With a line feed at the end, a quote that is open on the last line makes a cell of two lines, like any other.
        using var reader = Open($"{text}\n", SeparatorOf(text));
        OrderedDictionary<int, string[]> rows = [];
        var lastLine = 0;
        while (reader.Read())
        {
            budget.SpendCells(1, reader.FieldCount);
            var breaks = reader.RawRecord.Count((byte)'\n');
            if (breaks > 0 && HasOpenQuote(reader))
                return new("", SheetRow.Filled(rows, budget)) { OpenQuoteLine = lastLine + 1 };
            budget.CheckRowLength(Encoding.UTF8.GetCharCount(reader.RawRecord));
            lastLine += breaks + 1;
            rows[lastLine] = [.. Enumerable.Range(0, Math.Min(reader.FieldCount, Sheets.MaxColumns)).Select(reader.GetString)];
        }

        return new("", SheetRow.Filled(rows, budget)) { Source = text };
    }

    /// <summary>
    /// The one that splits the most rows. The library would take the one that gives the most even rows, and so split "Lee, Ana" in a
    /// tab-separated list that has a title.
    /// </summary>
    private static char SeparatorOf(string text) => "\t,;|".MaxBy(separator =>
    {
        using var sample = Open(text[..Math.Min(text.Length, SampleLength)], separator);
        var splitRows = 0;
        var cells = 0;
        while (sample.Read())
        {
            splitRows += sample.FieldCount > 1 ? 1 : 0;
            cells += sample.FieldCount;
        }

        return (splitRows, separator == '\t', cells);
    });

    private static CsvReader Open(string text, char separator) => CsvReader.Create(Encoding.UTF8.GetBytes(text),
        new() { Separator = separator, HasHeader = false, SkipEmptyLines = false, TrimWhitespace = true, DetectSeparatorHint = false });

    /// <summary>The library reads on to the next quote in the file, and the rows in between become part of one cell.</summary>
    private static bool HasOpenQuote(CsvReader row) => Enumerable.Range(0, row.FieldCount).Any(column =>
    {
        if (!row.GetRawSpan(column).Contains((byte)'\n'))
            return false;
        var quoted = $"\"{row.GetString(column).Replace("\"", "\"\"", StringComparison.Ordinal)}\"";
        return Encoding.UTF8.GetString(row.GetRawSpan(column)).Trim(' ', '\t') != quoted;
    });
}
