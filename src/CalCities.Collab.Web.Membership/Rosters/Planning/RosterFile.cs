using System.Text;
using CalCities.Collab.Settings;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>A roster as the hub writes it: one table for people and seats, a row a seat.</summary>
public static class RosterFile
{
    /// <summary>10,000 people with three seats each.</summary>
    public const int MaxRows = 30_000;

    /// <summary>Some 160 bytes a row.</summary>
    public const int MaxBytes = 5 * 1024 * 1024;

    /// <summary>In the order of an export.</summary>
    public static readonly ImmutableArray<string> Columns =
        ["email", "name", "office", "city", "duty", "body", "group", "role", "appointer", "term", "alternate_for", "member"];

    /// <summary>These rows as CSV; a field that a spreadsheet would take for a formula begins with an apostrophe.</summary>
    public static string Write(IEnumerable<IReadOnlyDictionary<string, string>> rows, Demonstration? demo = null)
    {
        var cells = rows.Select(row => Columns.Select(column => row.GetValueOrDefault(column, "")));
        return Encoding.UTF8.GetString(Spreadsheet.Csv(cells.Prepend(Columns), demo));
    }
}
