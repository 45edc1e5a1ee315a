using CalCities.Collab.BillNumbers;
using CalCities.Collab.Rosters.Planning;

namespace CalCities.Collab.BillLists;

/// <summary>The columns of a file of bills, as cities and tracking services head them.</summary>
internal static class BillFileColumns
{
    public static readonly ListColumns Known = new("bills",
    [
        new("bill", "Bill", "", "", "bills", "measure", "bill number", "bill no", "bill id", "measure number", "legislation")
        {
            Holds = cell => BillSpelling.In(cell) is [{ Start: 0 }, ..],
            CellsDecide = true,
        },
        new("session", "Session", "", "", "year", "session year", "legislative session", "legislative year", "bill year")
        {
            Hints = ["session", "biennium"],
            Holds = cell => CitedYears.SessionIn(cell) is not null,
        },
        new("legislature", "Legislature", "", "", "jurisdiction", "state", "state or federal", "federal or state", "state/federal"),
        // Some put a bill's title under Subject and their own words under Topic, and others the other way around.
        new("tags", "Tags", "", "", "tag", "category", "categories", "labels")
        {
            Hints = ["subject", "subjects", "topic", "topics"],
            Holds = cell => !cell.EndsWith('.') && !cell.Contains(':', StringComparison.Ordinal)
                && ListTags.AreAcceptable(ListTags.In(cell)),
        },
        new("note", "Note", "", "", "notes", "notes 1", "comment", "comments", "our notes", "staff notes", "remarks"),
        new("position", "Our position", "", "", "city position", "city’s position", "council position", "stance"),
        new("owner", "Owner", "", ""),
    ]);

    /// <summary>Several columns of tags or of notes are joined. Of any other kind there is one.</summary>
    public static bool CanRepeat(string kind) => kind is "" or "tags" or "note";

    /// <summary>Of two columns that can't both count, the first does.</summary>
    public static ImmutableArray<string> WithoutRepeats(ImmutableArray<string> kinds) =>
        [.. kinds.Select((kind, column) => CanRepeat(kind) || kinds.IndexOf(kind, StringComparer.Ordinal) == column ? kind : "")];

    /// <summary>The matching after someone has said what one column holds.</summary>
    public static string With(ImmutableArray<string> kinds, int column, string kind) =>
        string.Join(',', kinds.Select((other, at) => at == column ? kind : other == kind && !CanRepeat(kind) ? "" : other));
}
