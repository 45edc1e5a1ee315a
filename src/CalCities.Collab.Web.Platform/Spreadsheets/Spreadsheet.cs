using System.Text;
using CalCities.Collab.Settings;
using CsvHelper;

namespace CalCities.Collab.Spreadsheets;

/// <summary>Files that people open in a spreadsheet: nothing in them runs there.</summary>
public static class Spreadsheet
{
    /// <summary>A field that a spreadsheet would take for a formula begins with an apostrophe.</summary>
    public static string Guarded(string field) => IsFormula(field) ? $"'{field}" : field;

    /// <summary>The field as it was before it was guarded.</summary>
    public static string Unguarded(string field) => field is ['\'', ..] && IsFormula(field[1..]) ? field[1..] : field;

    private static bool IsFormula(string field) => field is ['=' or '+' or '-' or '@' or '\t' or '\r', ..];

    /// <summary>The rows without the columns that have these headings in the first row.</summary>
    public static IEnumerable<IEnumerable<string?>> Without(IReadOnlyList<string?[]> rows, params string[] headings) =>
        rows.Select(row => row.Where((_, column) => !headings.Contains(rows[0][column], StringComparer.Ordinal)));

    /// <summary>Rows as CSV, in the UTF-8 that Excel recognizes. A demonstration's begin with its label, which imports skip.</summary>
    public static byte[] Csv(IEnumerable<IEnumerable<string?>> rows, Demonstration? demo = null)
    {
        List<string?[]> table = [.. rows.Select(row => row.ToArray())];
        if (demo is { IsOn: true })
            table.Insert(0, [Demonstration.Label, .. new string?[table[0].Length - 1]]);

        using var bytes = new MemoryStream();
        bytes.Write(Encoding.UTF8.Preamble);
        using (var csv = CsvWriter.Create(bytes, CsvWriterOptions.Default, leaveOpen: true))
        {
            foreach (var row in table)
                csv.WriteRecord([.. row.Select(field => Guarded(field ?? ""))]);
        }

        return bytes.ToArray();
    }
}
