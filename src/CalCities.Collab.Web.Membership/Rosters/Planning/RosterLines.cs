using CalCities.Collab.SignIn;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>A row of a roster: a person, and a seat that they hold or shall hold. Empty where the file says nothing.</summary>
public sealed record RosterLine(int Line, ImmutableDictionary<string, string> Fields)
{
    public string this[string column] => Fields.GetValueOrDefault(column, "");

    /// <summary>The person's name in the order in which it is spoken.</summary>
    public string Name => TypedName.OfPerson(this["name"], this["city"]);

    /// <summary>Whether the file has such a column.</summary>
    public bool Has(string column) => Fields.ContainsKey(column);

    /// <summary>The last group and city that were filled in above it: cells that were merged are empty in a CSV file.</summary>
    public (string Group, string City) Above { get; init; } = ("", "");

    /// <summary>What it stands under, the nearest first, in a file without a column for the group: titles, and the sheet's name.</summary>
    public ImmutableArray<string> Titles { get; init; } = [];

    /// <summary>It gives a role or an appointer, which only a seat has.</summary>
    public bool DescribesSeat => Gives("role") || Gives("appointer");

    public bool IsVacant => RosterWords.IsVacant(this["email"])
        || (this["email"] is "" && this["member"] is "" && RosterWords.IsVacant(this["name"].Split(' ')[0]));

    /// <summary>A row's cells by what their columns hold.</summary>
    public static RosterLine Of(SheetRow row, ImmutableArray<string> kinds) => new(row.Line, (
        from column in kinds.Index()
        where column.Item.Length > 0
        let cell = row.Cells.ElementAtOrDefault(column.Index) ?? ""
        select KeyValuePair.Create(column.Item, RosterWords.IsNothing(cell) ? "" : Spreadsheet.Unguarded(cell)))
        .ToImmutableDictionary(StringComparer.Ordinal));

    /// <summary>The cell is neither empty nor "none".</summary>
    public bool Gives(string column) => this[column] is not "" && !RosterWords.IsNone(this[column]);
}

/// <summary>Takes the rows of people out of a sheet, given what each of its columns holds. Pure.</summary>
internal sealed class RosterLines(RosterSheet sheet, ImmutableArray<string> kinds, RosterFindings findings)
{
    private const int MaxQuoted = 60;

    /// <summary>More than an address with its name.</summary>
    private const int MaxCell = 400;

    private const string Take = "take", Skip = "skip";

    private static readonly RosterQuestion Hidden = new("hidden", "The workbook hides these rows. Should they be read?",
        [new(Skip, "Skip hidden rows"), new(Take, "Read them too")]);

    public ImmutableArray<RosterLine> Read()
    {
        if (ValidateSheet() is { } problem)
        {
            findings.ProblemOfFile(Math.Max(1, sheet.HeadingLine), problem);
            return [];
        }
        NoteColumns();
        foreach (var title in sheet.Titles)
            findings.Note("Rows above the headings are skipped.", title.Line);

        var lines = ImmutableArray.CreateBuilder<RosterLine>();
        var (group, city) = ("", "");
        ImmutableArray<string> titles = [.. sheet.Titles.Reverse().Select(FirstCellOf), sheet.Name];
        foreach (var row in sheet.Rows)
        {
            if (IsRemark(row))
            {
                var remark = FirstCellOf(row);
                findings.Note($"“{remark[..Math.Min(remark.Length, MaxQuoted)]}” doesn’t look like a person’s row.", row.Line);
                (group, city, titles) = ("", "", [remark]);
                continue;
            }
            if (row.Cells.SequenceEqual(sheet.Headings, StringComparer.Ordinal))
            {
                findings.Note("The headings are repeated here, and skipped.", row.Line);
                continue;
            }
            var line = LineOf(row) with { Above = (group, city), Titles = Has("group") ? [] : titles };
            (group, city) = (line["group"] is "" ? group : line["group"], line["city"] is "" ? city : line["city"]);
            if (sheet.Source.HiddenLines.Contains(row.Line) && findings.Ask(Hidden, row.Line) != Take)
                continue;
            if (line.Fields.Values.Any(cell => cell.Contains('\uFFFD', StringComparison.Ordinal)))
                findings.Note("A letter is damaged in the file and shows as \uFFFD. Type it again there.", row.Line);
            if (!findings.LeavesOut(row.Line) && IsWhole(row))
                lines.Add(line);
        }
        return lines.ToImmutable();
    }

    private string? ValidateSheet()
    {
        if (sheet.Headings.IsEmpty)
            return "The file is empty. Its first line names the columns, such as Email, Name, Office, City, Group, Role.";
        if (!Has("email") && !Has("member") && !Has("name") && !Has("last"))
            return "No column holds email addresses or names. Match the columns below, or add one.";
        var places = kinds.Index().Where(column => column.Item.Length > 0).GroupBy(column => column.Item, StringComparer.Ordinal);
        if (places.FirstOrDefault(alike => alike.Skip(1).Any())?.Select(column => sheet.NameOf(column.Index)).ToList() is { } twice)
            return $"The columns “{twice[0]}” and “{twice[1]}” hold the same thing. Set one to “Not kept” below.";
        if (sheet.Rows.IsEmpty)
            return "There is no row below the headings. Add a row for each person or seat.";
        return sheet.Rows.Length > RosterFile.MaxRows ? $"A file can have up to {RosterFile.MaxRows:N0} rows. Split it by group." : null;
    }

    private void NoteColumns()
    {
        foreach (var (column, kind) in kinds.Index())
        {
            if (kind.Length == 0 && sheet.CellsOf(column).Any())
                findings.Note($"The column “{sheet.NameOf(column)}” is not kept.");
            else if (kind.Length > 0 && kind != sheet.Known.KindOf(sheet.Headings[column]))
                findings.Note($"The column “{sheet.NameOf(column)}” is read as {sheet.Known.All.Single(one => one.Kind == kind).Label}.");
            if (kind.Length > 0 && sheet.Source.HiddenColumns.Contains(column))
                findings.Note($"The column “{sheet.NameOf(column)}” is hidden in the workbook, but is still read.");
        }
        if (kinds.Length == Sheets.MaxColumns)
            findings.Note($"Only the first {Sheets.MaxColumns} columns are read.");
    }

    /// <summary>A heading between the rows, a footnote, or a sum.</summary>
    private bool IsRemark(SheetRow row)
    {
        if (sheet.IsTheHubs || Array.Exists(row.Cells, cell => EmailAddress.Pasted(cell) is not null))
            return false;
        var first = FirstCellOf(row);
        var isAlone = RosterSheet.FilledIn(row) == 1 && kinds.Count(kind => kind.Length > 0) > 2 && !RosterWords.IsVacant(first);
        var isSum = TypedName.Words(first) is ["total" or "totals" or "subtotal", ..] or ["grand", "total"];
        return isSum || (isAlone && !first.Contains('@', StringComparison.Ordinal));
    }

    private bool IsWhole(SheetRow row)
    {
        var (column, error) = kinds.Zip(row.Cells).FirstOrDefault(cell => cell.First.Length > 0 && RosterWords.IsError(cell.Second));
        if (row.Cells.Skip(kinds.Length).Any(cell => cell.Length > 0))
            findings.Problem(row.Line, null,
                $"There are {row.Cells.Length} fields here and {kinds.Length} columns. Put quotes around a field that contains a comma.");
        else if (kinds.Zip(row.Cells).FirstOrDefault(cell => cell.First.Length > 0 && cell.Second.Length > MaxCell).First is { } tooLong)
            findings.Problem(row.Line, tooLong, $"A cell can have up to {MaxCell} characters. Shorten it, or look for a stray quote.");
        else if (error is not null)
            findings.Problem(row.Line, column, $"This cell shows the error {error}. Fix its formula, or type the value.");
        else
            return true;
        return false;
    }

    private RosterLine LineOf(SheetRow row)
    {
        var line = RosterLine.Of(row, kinds);
        var (email, called) = EmailAddress.Pasted(line["email"]) ?? (line["email"], "");
        var name = TypedName.Joined(line["name"], line["first"], line["last"]);
        return new(row.Line, line.Fields.SetItem("email", email).SetItem("name", name.Length > 0 ? name : called));
    }

    private bool Has(string kind) => kinds.Contains(kind, StringComparer.Ordinal);

    private static string FirstCellOf(SheetRow row) => row.Cells.First(cell => cell.Length > 0);
}
