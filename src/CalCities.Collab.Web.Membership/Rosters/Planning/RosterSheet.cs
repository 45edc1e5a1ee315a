using System.Security.Cryptography;
using System.Text;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>A sheet as people lay it out: titles, a row of headings, and the rows below. Empty rows are left away.</summary>
/// <param name="HeadingLine">0 where it has no headings.</param>
public sealed record RosterSheet(
    SheetContent Source, ListColumns Known, ImmutableArray<SheetRow> Titles, int HeadingLine, ImmutableArray<string> Headings,
    ImmutableArray<SheetRow> Rows)
{
    /// <summary>How far down the headings are looked for.</summary>
    private const int MaxTitles = 30;

    public string Name => Source.Name;

    /// <summary>It has the headings or the addresses of a list of people, unlike a sheet of notes.</summary>
    public bool IsRoster => KnownIn(Headings, Known) > 1 || Rows.Count(HasAddress) > Rows.Length / 2;

    /// <summary>It is an export or the form for one row, whose columns and empty cells mean just what they say.</summary>
    public bool IsTheHubs => Headings.SequenceEqual(RosterFile.Columns, StringComparer.Ordinal);

    /// <summary>The same for every file with these headings; null where there is nothing to remember them by, or no need.</summary>
    public string? HeadingsKey => HeadingLine == 0 || IsTheHubs
        ? null
        : Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Known.Key + string.Join(',', Headings.Select(TypedName.Key)))));

    public static RosterSheet Of(SheetContent sheet, ListColumns known)
    {
        ImmutableArray<SheetRow> rows = [.. sheet.Rows.Take(MaxTitles + RosterFile.MaxRows + 1)];
        if (HeadingsIn([.. rows.Take(MaxTitles)], known) is { } headings)
        {
            var place = rows.IndexOf(headings);
            return new(sheet, known, rows[..place], headings.Line, [.. headings.Cells], rows[(place + 1)..]);
        }
        return new(sheet, known, [], 0, [.. Enumerable.Repeat("", rows.Select(row => row.Cells.Length).DefaultIfEmpty().Max())], rows);
    }

    public static int FilledIn(SheetRow row) => row.Cells.Count(cell => cell.Length > 0);

    /// <summary>The filled cells of a column.</summary>
    public IEnumerable<string> CellsOf(int column) =>
        Rows.Select(row => row.Cells.ElementAtOrDefault(column) ?? "").Where(cell => cell.Length > 0);

    /// <summary>Its heading or, without one, its letter in a spreadsheet.</summary>
    public string NameOf(int column) => Headings[column] is { Length: > 0 } heading ? heading : LettersOf(column);

    private static string LettersOf(int column) => $"{(column < 26 ? "" : LettersOf((column / 26) - 1))}{(char)('A' + (column % 26))}";

    /// <summary>The row with the most known headings; where none is known, the widest one above the first email address.</summary>
    private static SheetRow? HeadingsIn(SheetRow[] rows, ListColumns known)
    {
        var best = rows.Where(row => !HasAddress(row)).MaxBy(row => KnownIn(row.Cells, known));
        if (best is not null && KnownIn(best.Cells, known) > 0)
            return best;
        return rows.TakeWhile(row => !HasAddress(row)).Where(row => FilledIn(row) > 1).MaxBy(FilledIn);
    }

    private static int KnownIn(IEnumerable<string> cells, ListColumns known) => cells.Count(cell => known.KindOf(cell).Length > 0);

    private static bool HasAddress(SheetRow row) => Array.Exists(row.Cells, cell => cell.Contains('@', StringComparison.Ordinal));
}
