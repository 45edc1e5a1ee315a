using System.Globalization;
using System.Text.RegularExpressions;

namespace CalCities.Collab.Spreadsheets;

/// <summary>The cells of a table, however a spreadsheet saved it or a person pasted it.</summary>
public static partial class Sheets
{
    /// <summary>Cells beyond these are not read; exports of membership systems have some fifty.</summary>
    public const int MaxColumns = 256;

    /// <summary>Month first, as in America; day first only where that can't be.</summary>
    private static readonly string[] DayForms =
    [
        "yyyy-M-d", "M/d/yyyy", "M/d/yy", "M-d-yyyy", "yyyy/M/d", "MMM d, yyyy", "MMMM d, yyyy", "d MMM yyyy", "d MMMM yyyy",
        "d-MMM-yy", "d-MMM-yyyy", "d.M.yyyy", "d/M/yyyy",
    ];

    /// <summary>A workbook's filled sheets, or a text file as one sheet; none for anything else, or past the budget.</summary>
    /// <param name="budget">An import passes its own, which ends with the request and then has the refusal to show.</param>
    /// <param name="codePage">For a text that isn't Unicode.</param>
    public static ImmutableArray<SheetContent> Of(byte[] file, SheetBudget? budget = null, int codePage = TextFiles.Windows)
    {
        budget ??= new(CancellationToken.None);
        try
        {
            if (file is [(byte)'P', (byte)'K', 3, 4, ..])
                return Workbooks.SheetsOf(file, budget);
            budget.SpendBytes(file.Length);
            return TextFiles.Read(file, codePage) is { } text ? [TextTables.Read(text, budget)] : [];
        }
        catch (InvalidDataException)
        {
            return [];
        }
    }

    /// <summary>The day that a cell names, also by the number that Excel keeps for it (those of 1982 to 2119); null for others.</summary>
    public static DateOnly? DayOf(string cell)
    {
        cell = TimeOfDay().Replace(cell, "");
        if (int.TryParse(cell, CultureInfo.InvariantCulture, out var serial))
            return serial is > 30_000 and < 80_000 ? DateOnly.FromDateTime(DateTime.FromOADate(serial)) : null;
        return DateOnly.TryParseExact(cell, DayForms, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) ? day : null;
    }

    /// <summary>Whether a cell is a date such as 31/12/2028, which can't have the month first.</summary>
    public static bool IsDayFirst(string cell) => DayOf(cell) is { Day: > 12 } day && StartsWith(cell, day.Day);

    /// <summary>Whether a cell is a date such as 05/12/2028, which is another day if the day comes first.</summary>
    public static bool IsAmbiguous(string cell) => DayOf(cell) is { Day: <= 12 } day && day.Day != day.Month && StartsWith(cell, day.Month);

    private static bool StartsWith(string cell, int number) =>
        cell.TrimStart('0').StartsWith(string.Create(CultureInfo.InvariantCulture, $"{number}/"), StringComparison.Ordinal);

    /// <summary>After a date, as in "1/15/2026 0:00" and "Jan 15, 2026, 1:30 p.m.".</summary>
    [GeneratedRegex(@"(,? |T)[0-9]{1,2}(:[0-9]{2}){1,2}( ?[ap]\.?m\.?)?\z", RegexOptions.IgnoreCase, Timeout.Infinite)]
    private static partial Regex TimeOfDay();
}
