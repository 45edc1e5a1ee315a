using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>A workbook to fill in: one sheet with the headings, one that explains each.</summary>
internal static class RosterTemplate
{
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
        return WorkbookWriter.Write(
            new WrittenSheet("Roster", [Cells(headings)], headings.Select(_ => 24)),
            new WrittenSheet("Columns explained", explained.Select(Cells), [24, 120, 24]));

        static IEnumerable<SheetCell> Cells(IEnumerable<string> texts) => texts.Select(text => new SheetCell(text));
    }
}
