using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using System.Text.Unicode;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Spreadsheet;

namespace CalCities.Collab.Shell;

/// <summary>The cells of a table, however a spreadsheet saved it or a person pasted it.</summary>
internal static class Sheets
{
    /// <summary>Unpacked; a list of thousands has a hundredth of it.</summary>
    private const int MaxPart = 20_000_000;

    /// <summary>A text file as it is, a workbook's first sheet with tabs between its cells; null for anything else.</summary>
    public static string? TextOf(byte[] file)
    {
        if (file is [(byte)'P', (byte)'K', 3, 4, ..])
            return OfWorkbook(file);
        var unmarked = Utf8.IsValid(file) ? Encoding.UTF8 : CodePagesEncodingProvider.Instance.GetEncoding(1252)!;
        using var reader = new StreamReader(new MemoryStream(file), unmarked, detectEncodingFromByteOrderMarks: true);
        var text = reader.ReadToEnd();
        return text.Contains('\0', StringComparison.Ordinal) ? null : text;
    }

    /// <summary>
    /// Each row with the line on which it ends. Cells are parted by tabs, or else by what there is more of: semicolons or commas.
    /// </summary>
    public static IEnumerable<(int Line, string[] Cells)> Rows(string text)
    {
        text = text.ReplaceLineEndings("\n") + "\n";
        var sign = text.AsSpan().Count(';') > text.AsSpan().Count(',') ? ';' : ',';
        var between = text.Contains('\t', StringComparison.Ordinal) ? '\t' : sign;
        var cell = new Regex($"\\G(?: *\"((?:[^\"]|\"\")*)\" *|([^{between}\n]*))([{between}\n])", default, TimeSpan.FromSeconds(5));
        var (line, cells) = (0, new List<string>());
        foreach (Match found in cell.Matches(text))
        {
            cells.Add((found.Groups[1].Value.Replace("\"\"", "\"", StringComparison.Ordinal) + found.Groups[2].Value).Trim());
            line += found.ValueSpan.Count('\n');
            if (found.Groups[3].Value != "\n")
                continue;
            yield return (line, [.. cells]);
            cells.Clear();
        }
    }

    private static string? OfWorkbook(byte[] file)
    {
        try
        {
            using var document = SpreadsheetDocument.Open(new MemoryStream(file), false, new() { MaxCharactersInPart = MaxPart });
            if (document.WorkbookPart is not { } book || book.Workbook?.Descendants<Sheet>().FirstOrDefault()?.Id?.Value is not { } first)
                return null;
            var shared = book.SharedStringTablePart?.SharedStringTable?.Select(item => item.InnerText).ToList() ?? [];
            return string.Join('\n', book.GetPartById(first).RootElement!.Descendants<Row>().Select(row => LineOf(row, shared)));
        }
        catch (Exception) // Whatever a damaged or other kind of zip file makes the reader throw, it is no workbook.
        {
            return null;
        }
    }

    /// <summary>A workbook leaves empty cells out: each says its own column.</summary>
    private static string LineOf(Row row, List<string> shared)
    {
        List<string> cells = [];
        foreach (var cell in row.Elements<Cell>())
        {
            var letters = (cell.CellReference?.Value ?? "").TakeWhile(char.IsAsciiLetterUpper).Take(2);
            var column = letters.Aggregate(0, (sum, letter) => (sum * 26) + letter - 'A' + 1);
            cells.AddRange(Enumerable.Repeat("", Math.Max(0, column - 1 - cells.Count)));
            var value = cell.CellValue?.Text ?? cell.InnerText;
            var text = cell.DataType?.Value == CellValues.SharedString ? shared[int.Parse(value, CultureInfo.InvariantCulture)] : value;
            cells.Add(text.ReplaceLineEndings(" ").Replace('\t', ' '));
        }
        return string.Join('\t', cells);
    }
}
