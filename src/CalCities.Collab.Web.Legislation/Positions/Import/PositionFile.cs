using CalCities.Collab.BillLists;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Positions.Import;

/// <summary>A spreadsheet of the league's positions: its columns, and the one row that counts for each bill. Pure.</summary>
internal static class PositionFile
{
    public static readonly FileKind Kind = FileKind.ForPreview("position-list", RosterFile.MaxBytes);

    public static readonly ListColumns Columns = new("positions",
    [
        .. BillFileColumns.Known.All.Where(column => column.Kind is "bill" or "session" or "legislature"),
        new("position", "Position", "", "", "league’s position", "league position", "cal cities position", "current position", "stance"),
        new("condition", "Condition", "", "", "conditions", "amendments sought", "requested amendments"),
        new("priority", "Priority", "", "", "tier", "priority level"),
        new("lead", "Lead lobbyist", "", "", "lobbyist", "primary lobbyist", "staff lead", "assigned to"),
        new("area", "Policy area", "", "", "areas", "policy areas", "policy committee", "issue area"),
        new("date", "Date taken", "", "", "position taken", "position date", "date of position", "date adopted", "decided on"),
        new("decider", "Decided by", "", "", "taken by", "who decided", "adopted by", "approved by"),
        new("basis", "Policy or source, which members can read", "", "", "policy or source", "policy cited", "existing policy"),
    ]);

    private static readonly RosterQuestion Several = new("several", "A cell names more than one bill. Which is its row about?",
        [new("first", "Only the first"), new("all", "All of them")]);

    /// <summary>Why the sheet as a whole can't be imported; null if it can.</summary>
    public static string? Validate(ListTable? table)
    {
        if (table is null)
            return "The file has no headings. Add a first row that names the columns, such as Bill, Position and Date taken.";
        if (!table.Kinds.Contains("bill", StringComparer.Ordinal))
            return "No column holds the bills. Match the columns below.";
        if (!table.Kinds.Any(kind => kind is "position" or "priority" or "lead" or "area"))
            return "No column holds positions. Match the columns below.";
        // Where 18/2 is February, 3/2 is too, and would be read as March.
        if (table.Sheet.CellsOf(table.Kinds.IndexOf("date", StringComparer.Ordinal)).FirstOrDefault(Sheets.IsDayFirst) is { } date)
            return $"The date {date} has the day first. Write dates month first, or as 2026-12-18.";
        return null;
    }

    public static ImmutableArray<BillMention> Wanted(ImmutableArray<BillMention> mentions, RosterFindings findings) =>
    [
        .. from line in mentions.GroupBy(mention => mention.Line)
           from mention in line.Skip(1).Any() && findings.Ask(Several, line.Key) == "all" ? line : line.Take(1)
           select mention,
    ];

    public static IEnumerable<(BillOutline Bill, RosterLine Line)> Lines(ListTable table, MentionedBills bills, RosterFindings findings)
    {
        var rows = table.Sheet.Rows.ToDictionary(row => row.Line);
        foreach (var ofBill in bills.Found.GroupBy(one => one.Bill, one => RosterLine.Of(rows[one.Mention.Line], table.Kinds)))
        {
            var differing = ofBill.DistinctBy(InWords, StringComparer.Ordinal).ToList();
            foreach (var repeat in ofBill.Except(differing))
                findings.Note("A row that repeats an earlier one is skipped.", repeat.Line);
            if ((differing is [var only] ? only : Choose(ofBill.Key, differing, findings)) is { } line)
                yield return (ofBill.Key, line);
        }
    }

    private static RosterLine? Choose(BillOutline bill, List<RosterLine> lines, RosterFindings findings)
    {
        var options = lines.Select(line => new RosterOption(KeyOf(line), $"Line {line.Line}: {BillColumns.Start(InWords(line))}"));
        var question = new RosterQuestion($"repeat {bill.Id}", $"{bill.Id.Number} has rows that differ. Which counts?", [.. options]);
        var answer = findings.Ask(question, lines.Select(line => line.Line));
        return lines.Find(line => KeyOf(line) == answer);

        static string KeyOf(RosterLine line) => RosterFindings.KeyOf(line.Line);
    }

    private static string InWords(RosterLine line) =>
        string.Join(", ", Columns.All.Where(one => one.Kind != "bill").Select(one => line[one.Kind]).Where(cell => cell != ""));
}
