using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.BillLists;

/// <summary>A bill as a line names it, with what its row says of it. Without Spelled, its name must match as it is written.</summary>
internal sealed record BillMention(int Line, string Written, int Number, SpelledBill? Spelled)
{
    /// <summary>The first year of its session, where the line tells it.</summary>
    public int? Year { get; init; }

    /// <summary>The earliest year in its cell or pasted line, as in "In 2019, SB 329 passed", or a session elsewhere in its row.</summary>
    public int? YearNearby { get; init; }

    /// <summary>What its row says under Session.</summary>
    public string Session { get; init; } = "";

    /// <summary>For a number without letters, those of the bill that it follows, as in "AB 40, 41".</summary>
    public string? LikelyMeasure { get; init; }

    /// <summary>Its row says that it is before Congress, which has numbers such as HR 10 too.</summary>
    public bool IsFederal { get; init; }

    /// <summary>The legislature that its row names, if that is not California's.</summary>
    public string Elsewhere { get; init; } = "";

    public string Tags { get; init; } = "";
    public string Note { get; init; } = "";
    public string Position { get; init; } = "";

    public string Owner { get; init; } = "";

    /// <summary>Its row's author, or the words in parentheses after its number.</summary>
    public string Author { get; init; } = "";

    public string Title { get; init; } = "";

    public bool CanMean(BillNumber bill) =>
        bill.Number == Number
        && (Year is null || Year == bill.FirstYear())
        && Spelled switch
        {
            null => SearchText.Of(bill.ToString()) == SearchText.Of(Written),
            { Measure: null } => true,
            _ => Spelled.Names(bill) && (!IsFederal || bill.Rules.IsFederal),
        };
}

/// <summary>Takes the bills out of pasted text or a file. Every filled line gives a mention, a note or a problem. Pure.</summary>
/// <param name="keptColumns">How the person matched the columns of their last file with these headings.</param>
internal sealed partial class BillMentions(RosterFindings findings, string? keptColumns = null)
{
    /// <summary>Twice a full list.</summary>
    public const int MaxMentions = 2 * BillListDecider.MaxBills;

    private const int MaxQuoted = 60;

    private const string Take = "take";

    private const string WithoutHeadings = "The file has no headings, so only bill numbers are read. Add some to import notes too.",
        WithoutBills = "No column is matched as the bill, so only bill numbers are read. Match the columns to import tags and notes too.";

    private static readonly string[] AuthorHeadings = ["author", "authors", "billauthor", "primaryauthor", "leadauthor"];
    private static readonly string[] TitleHeadings = ["title", "billtitle", "subject", "billsubject"];

    private static readonly RosterQuestion Hidden = new("hidden", "The workbook hides these rows. Should they be read?",
        [new("skip", "Skip hidden rows"), new(Take, "Read them too")]);

    /// <summary>Another kind of file has more columns, which its own reader takes from <see cref="Table"/>.</summary>
    public ListColumns Columns { get; init; } = BillFileColumns.Known;

    /// <summary>The sheet that was read by its columns; null for a text or a file without headings.</summary>
    public ListTable? Table { get; private set; }

    public ImmutableArray<BillMention> InFile(byte[] file, CancellationToken cancel) =>
        Limited(ListReader.SheetsOf(file, Columns, findings, new(cancel)).SelectMany(InSheet));

    public ImmutableArray<BillMention> In(RosterSheet sheet) => Limited(InSheet(sheet));

    /// <summary>Rows that were copied from a spreadsheet with their headings are read as that table.</summary>
    public ImmutableArray<BillMention> InText(string text)
    {
        var sheet = RosterSheet.Of(Sheets.Of(Encoding.UTF8.GetBytes(text)).FirstOrDefault() ?? new("", []), Columns);
        var kinds = sheet.Headings.Select(Columns.KindOf).ToList();
        if (HasHeadings(sheet) && kinds.Contains("bill", StringComparer.Ordinal) && kinds.Count > 1)
            return ListReader.HasOpenQuote(sheet.Source, findings) ? [] : In(sheet);
        return Limited(text.ReplaceLineEndings("\n").Split('\n').SelectMany((line, place) => InLine(place + 1, line.Split('\t'))));
    }

    private ImmutableArray<BillMention> Limited(IEnumerable<BillMention> mentions)
    {
        ImmutableArray<BillMention> all = [.. mentions.Take(MaxMentions + 1)];
        if (all.Length <= MaxMentions)
            return all;
        findings.ProblemOfFile(all[^1].Line, "You can add up to 2,000 bill numbers at once. Split the list here.");
        return [];
    }

    private static bool HasHeadings(RosterSheet sheet) =>
        sheet.HeadingLine > 0 && sheet.Headings.All(heading => BillSpelling.In(heading).IsEmpty);

    private IEnumerable<BillMention> InSheet(RosterSheet sheet)
    {
        var kinds = HasHeadings(sheet) ? BillFileColumns.WithoutRepeats(ListReader.Match(sheet, findings, keptColumns)) : [];
        Table = kinds.IsEmpty ? null : new(sheet, kinds, []);
        if (!kinds.Contains("bill", StringComparer.Ordinal))
        {
            if (sheet.Headings.Length > 1)
                findings.Note(Table is null ? WithoutHeadings : WithoutBills);
            return Shown(sheet, sheet.Source.Rows).SelectMany(row => InLine(row.Line, row.Cells));
        }

        foreach (var title in sheet.Titles)
            findings.Note("Rows above the headings are skipped.", title.Line);
        if (Table!.Columns.Where(column => column is { Kind: "", Example: not "" }).ToList() is { Count: > 0 } others)
            findings.Note($"Columns that are not kept: {string.Join(", ", others.Select(column => column.Name))}.");
        if (Table.Columns.Where(column => column is { Kind: "note", Example: not "" }).ToList() is { Count: > 1 } notes)
            findings.Note($"Columns that are joined as the note: {string.Join(", ", notes.Select(column => column.Name))}.");
        foreach (var column in sheet.Source.HiddenColumns.Order().Where(column => kinds.ElementAtOrDefault(column) is { Length: > 0 }))
            findings.Note($"The column “{sheet.NameOf(column)}” is hidden in the workbook, but is still read.");
        return Shown(sheet, sheet.Rows).Where(row => !findings.LeavesOut(row.Line)).SelectMany(row => InRow(row, kinds));
    }

    private IEnumerable<SheetRow> Shown(RosterSheet sheet, IEnumerable<SheetRow> rows) =>
        rows.Where(row => !sheet.Source.HiddenLines.Contains(row.Line) || findings.Ask(Hidden, row.Line) == Take);

    private List<BillMention> InRow(SheetRow row, ImmutableArray<string> kinds)
    {
        if (row.Cells.Skip(kinds.Length).Any(cell => cell.Length > 0) || SplitsCitation(row, kinds))
        {
            findings.Problem(row.Line, null, "This row doesn’t fit the columns. Put quotes around a cell that has a comma or a quote.");
            return [];
        }

        string Cell(string kind) => string.Join('\n', row.Texts
            .Where((cell, column) => kinds.ElementAtOrDefault(column) == kind && !RosterWords.IsNothing(cell.Trim()))
            .Select(cell => Spreadsheet.Unguarded(PlainText.Lines(cell))).Where(cell => cell != ""));
        var (written, legislature) = (PlainText.Line(Cell("bill")), PlainText.Line(Cell("legislature")));
        var isFederal = TypedName.Key(legislature) is "unitedstates" or "us" or "usa" or "federal"
            || $"{legislature} {Cell("session")}".Contains("congress", StringComparison.OrdinalIgnoreCase);
        var mentions = InCell(row.Line, written);
        if (mentions.Count == 0 && isFederal)
            mentions.Add(new(row.Line, BillColumns.Start(written), 0, null));
        if (mentions.Count == 0 && Alone(row.Line, written) is { } alone)
            mentions.Add(alone);
        if (mentions.Count == 0)
            Skip(row.Line, row.Cells);
        var (author, title) = mentions.Count == 1 ? (Unmatched(row, AuthorHeadings), Unmatched(row, TitleHeadings)) : ("", "");
        var nearby = EarliestYear([written]);
        string[] unmatched = [.. row.Cells.Where((_, column) => kinds.ElementAtOrDefault(column) == "")];
        return mentions.ConvertAll(mention => mention with
        {
            Author = author == "" ? mention.Author : author,
            Title = title,
            Year = mention.Year ?? CitedYears.SessionIn(Cell("session")),
            YearNearby = nearby ?? SessionBeside(mention, unmatched),
            Session = PlainText.Line(Cell("session")),
            Elsewhere = TypedName.Words(legislature) is [] or ["california" or "ca" or "calif" or "state", ..] ? "" : legislature,
            IsFederal = isFederal,
            Tags = Cell("tags"),
            Note = Cell("note"),
            Position = PlainText.Line(Cell("position")),
            Owner = PlainText.Line(Cell("owner")),
        });
    }

    /// <summary>A column that isn't imported may still tell the session: as "2023–24", or in the bill's official id or link.</summary>
    private static int? SessionBeside(BillMention mention, string[] cells)
    {
        var linked = cells.SelectMany(cell => BillSpelling.IdsIn(cell)).Where(mention.CanMean).Select(bill => (int?)bill.FirstYear());
        var named = cells.Where(cell => TwoYears().IsMatch(cell)).Select(CitedYears.SessionIn);
        return linked.Concat(named).Min();
    }

    /// <summary>Without quotes, the comma in "AB 11 (Chiu, 2019)" puts the year into the next column.</summary>
    private static bool SplitsCitation(SheetRow row, ImmutableArray<string> kinds) =>
        row.Cells.Skip(kinds.IndexOf("bill", StringComparer.Ordinal)).ToList() is [var bill, .. var later]
        && bill.LastIndexOf('(') > bill.LastIndexOf(')') && later.Exists(cell => cell.Contains(')', StringComparison.Ordinal));

    /// <summary>The cell under one of these headings, in a column that isn't imported.</summary>
    private string Unmatched(SheetRow row, string[] headings) => PlainText.Line(row.Cells
        .Where((cell, column) => Table!.Kinds.ElementAtOrDefault(column) == "" && !RosterWords.IsNothing(cell.Trim())
            && headings.Contains(TypedName.Key(Table.Sheet.Headings[column]), StringComparer.Ordinal))
        .FirstOrDefault());

    private List<BillMention> InLine(int line, string[] typed)
    {
        string[] cells = [.. typed.Select(PlainText.Line).Where(cell => cell.Length > 0)];
        var mentions = cells.SelectMany(cell => InCell(line, cell)).ToList();
        var pieces = cells.SelectMany(cell => cell.Split(',', ';')).Select(piece => piece.Trim(' ', '-', '*', '•'))
            .Where(piece => piece != "").ToList();
        if (mentions.Count == 0 && pieces.TrueForAll(piece => Alone(line, piece) is not null))
            mentions.AddRange(pieces.Select(piece => Alone(line, piece)!));
        if (mentions.Count == 0 && cells.Length > 0)
            Skip(line, cells);
        else if (cells.Length == 1)
            pieces.FindAll(piece => IsUnreadNumber(piece, mentions)).ForEach(piece => Skip(line, [piece]));
        var nearby = EarliestYear(cells);
        // A number without letters is asked about anyway, and may be that year itself.
        return mentions.ConvertAll(mention => mention.Spelled is { Measure: null } ? mention : mention with { YearNearby = nearby });
    }

    private static int? EarliestYear(string[] cells) => cells.SelectMany(CitedYears.In).Min(year => (int?)year);

    /// <summary>A few words that end in a number, between bills that were read: "also 454", or "SB 6O1" with a letter.</summary>
    private static bool IsUnreadNumber(string piece, List<BillMention> read) =>
        piece.Length <= MaxQuoted && char.IsAsciiDigit(piece[^1]) && BillSpelling.MeasuresIn(piece).IsEmpty
        && !read.Exists(mention => piece.Split(' ')[^1] == mention.Number.ToString(CultureInfo.InvariantCulture));

    /// <summary>Numbers with letters, those that continue them ("AB 1, 2 and 3"), and the official ids in links.</summary>
    private static List<BillMention> InCell(int line, string text)
    {
        List<BillMention> mentions = [];
        foreach (var bill in BillSpelling.MeasuresIn(text))
        {
            mentions.Add(Of(line, bill));
            mentions.AddRange(BillSpelling.After(text, bill).Select(more => Of(line, more) with { LikelyMeasure = bill.Measure }));
        }

        foreach (var bill in BillSpelling.IdsIn(text))
        {
            // "AB 831 (https://…202520260AB831)" names one bill.
            mentions.RemoveAll(mention => mention.Spelled is not null && mention.CanMean(bill));
            mentions.Add(new(line, bill.ToString(), bill.Number, null) { Year = bill.FirstYear() });
        }

        return mentions;
    }

    private static BillMention Of(int line, SpelledBill bill) =>
        new(line, bill.Name, bill.Number, bill) { Year = bill.FirstYear, Author = bill.Author };

    /// <summary>A text that is a number without letters, or an unknown name with a number.</summary>
    private static BillMention? Alone(int line, string text)
    {
        if (BillSpelling.Whole(text) is { } bill)
            return Of(line, bill);
        return Named().Match(text) is { Success: true } named
            ? new(line, text, int.Parse(named.Groups["number"].ValueSpan, CultureInfo.InvariantCulture), null)
            : null;
    }

    private void Skip(int line, string[] cells)
    {
        var text = string.Join(' ', cells.Where(cell => cell.Length > 0));
        var start = string.Concat(text.EnumerateRunes().Take(MaxQuoted));
        findings.Note($"No bill number in “{start}{(start.Length < text.Length ? "…" : "")}”.", line);
    }

    [GeneratedRegex(@"\A\p{L}[\p{L} .]{0,30} (?<number>[0-9]{1,5})\z", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Named();

    /// <summary>An odd year and an even one, as in "20232024" or "2023–24".</summary>
    [GeneratedRegex(@"\A20[0-9][13579]( ?[\p{Pd}/] ?(20)?|20)[0-9][02468]\z", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex TwoYears();
}
