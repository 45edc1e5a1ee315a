using System.Globalization;
using System.Text.RegularExpressions;
using System.Text.Unicode;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>A column of the file: its heading or letter, its first filled cell, and what it is taken for (empty: not kept).</summary>
public sealed record ColumnMatch(string Name, string Example, string Kind);

/// <summary>What every preview of a list of people shows: what must be fixed or answered first, and what was assumed or skipped.</summary>
public record ListPreview(ImmutableArray<RosterProblem> Problems, ImmutableArray<RosterQuestion> Questions, ImmutableArray<string> Notes)
{
    /// <summary>None for an export, whose columns need no matching.</summary>
    public ImmutableArray<ColumnMatch> Columns { get; init; } = [];

    /// <summary>Under which a matching of these columns is remembered; null where it can't be.</summary>
    public string? HeadingsKey { get; init; }

    /// <summary>How many rows are taken and skipped, and which columns are taken; null while something is open.</summary>
    public string? Summary { get; init; }

    public IEnumerable<RosterQuestion> Unanswered => Questions.Where(question => question.Answer is null);

    public static ListPreview Of(RosterFindings findings) => new([.. findings.Problems], [.. findings.Questions], [.. findings.Notes]);
}

/// <summary>A sheet with what each column holds, and its rows of people.</summary>
public sealed record ListTable(RosterSheet Sheet, ImmutableArray<string> Kinds, ImmutableArray<RosterLine> Lines)
{
    public ImmutableArray<ColumnMatch> Columns =>
        [.. Kinds.Select((kind, at) => new ColumnMatch(Sheet.NameOf(at), Sheet.CellsOf(at).FirstOrDefault(""), kind))];

    /// <summary>The problem with its column called as the file calls it; without one where the file has no such column.</summary>
    public RosterProblem Named(RosterProblem problem) =>
        problem with { Column = Kinds.IndexOf(problem.Column ?? "-") is >= 0 and var column ? Sheet.NameOf(column) : null };

    /// <summary>Accounts for each filled row below the headings and each column. Filled columns that aren't kept have a note.</summary>
    public string Summary(int taken)
    {
        var (rows, columns) = (Sheet.Rows.Length, Columns);
        var empty = columns.Where((column, at) => column is { Kind: "", Example: "" } && Sheet.Headings[at] != "").ToList();
        return $"{Plural.Of(rows, "row")}: {taken:N0} taken, {rows - taken:N0} skipped. "
            + $"Columns taken: {string.Join(", ", columns.Where(column => column.Kind != "").Select(column => column.Name))}."
            + (empty.Count == 0 ? "" : $" Empty columns: {string.Join(", ", empty.Select(column => column.Name))}.");
    }
}

/// <summary>The one reader of lists of people or bills: a file's encoding, sheets, columns and rows. It asks where unsure.</summary>
public static partial class ListReader
{
    /// <summary>The keys of the answers that say which sheet is read, and what its columns hold.</summary>
    public const string SheetKey = "sheet", ColumnsKey = "columns";

    private const string EncodingKey = "encoding";

    private const int MaxWordsShown = 3, MaxWordsCompared = 1_000;

    private const string OpenQuote =
        "This line can't be read: it has a quote that is not closed. Put the field between quotes, and write a quote within it twice.";

    /// <summary>No sheet's name can have this sign.</summary>
    private const string AllSheets = "*";

    /// <summary>
    /// The sheets to read; none while that is open. Beside sheets of notes, the one list is taken unasked; the preview says so, and
    /// another can be chosen.
    /// </summary>
    public static ImmutableArray<RosterSheet> SheetsOf(
        byte[] file, ListColumns columns, RosterFindings findings, SheetBudget? budget = null, bool offersAll = false)
    {
        budget ??= new(CancellationToken.None);
        if (CodePageOf(file, findings) is not { } codePage)
            return [];
        var all = Sheets.Of(file, budget, codePage);
        if (all.Any(sheet => HasOpenQuote(sheet, findings)))
            return [];
        foreach (var hidden in all.Where(sheet => sheet.IsHidden))
            findings.Note($"The hidden sheet “{hidden.Name}” is skipped.");
        ImmutableArray<RosterSheet> sheets = [.. all.Where(sheet => !sheet.IsHidden).Select(sheet => RosterSheet.Of(sheet, columns))];
        if (sheets.IsEmpty)
            findings.ProblemOfFile(1, (budget.Refusal ?? RosterFileRefusals.Unreadable).Sentence);
        if (sheets.Length <= 1)
            return sheets;

        var lists = sheets.Where(sheet => sheet.IsRoster).ToList();
        var options = sheets.Select(sheet => new RosterOption(sheet.Name, sheet.Name));
        var text = $"The workbook has {sheets.Length} sheets. {(offersAll ? "Which should be read?" : "Which one should be imported?")}";
        var name = findings.Ask(new(SheetKey, text, [.. offersAll ? options.Append(new(AllSheets, "All sheets")) : options])
        {
            Answer = lists is [var only] && findings.Said(SheetKey) is null ? new(only.Name, only.Name) : null,
        });
        return [.. sheets.Where(sheet => name == AllSheets || sheet.Name == name)];
    }

    /// <summary>The people of a sheet.</summary>
    public static async Task<ListTable> Read(RosterSheet sheet, RosterFindings findings, IGrainFactory grains)
    {
        var isNeeded = findings.Said(ColumnsKey) is null;
        var kept = isNeeded && sheet.HeadingsKey is { } key ? await grains.GetGrain<IRosterColumnsGrain>(key).Recall() : null;
        var kinds = Match(sheet, findings, kept);
        return new(sheet, kinds, new RosterLines(sheet, kinds, findings).Read());
    }

    /// <summary>Columns are matched as was said for this file, else as for the last one with these headings, else by a guess.</summary>
    public static ImmutableArray<string> Match(RosterSheet sheet, RosterFindings findings, string? kept)
    {
        var said = findings.Said(ColumnsKey);
        ImmutableArray<string> kinds = [.. (said ?? kept)?.Split(',') ?? []];
        if (kinds.Length != sheet.Headings.Length || !kinds.All(sheet.Known.IsKind))
            return sheet.Known.Guess(sheet);
        if (said is null)
            findings.Note("The columns are matched as they were for the last file with these headings.");
        return kinds;
    }

    /// <summary>Reports a quote that nothing closes. Nobody can tell where the rows after it begin, so the file isn't read.</summary>
    public static bool HasOpenQuote(SheetContent sheet, RosterFindings findings)
    {
        if (sheet.OpenQuoteLine is { } line)
            findings.ProblemOfFile(line, OpenQuote);
        return sheet.OpenQuoteLine is not null;
    }

    /// <summary>The encoding of a text that isn't Unicode: Windows, unless a word then looks odd. Null until she has chosen.</summary>
    private static int? CodePageOf(byte[] file, RosterFindings findings)
    {
        if (Utf8.IsValid(file))
            return TextFiles.Windows;
        var windows = TextFiles.Read(file) ?? "";
        // Take would count all matches first.
        var oddWords = OddWord().Matches(windows).TakeWhile((_, place) => place < MaxWordsCompared)
            .DistinctBy(word => word.Value, StringComparer.Ordinal).Take(MaxWordsShown).ToList();
        if (oddWords.Count == 0 || TextFiles.Read(file, TextFiles.MacRoman) is not { } mac || mac == windows)
            return TextFiles.Windows;
        var question = new RosterQuestion(EncodingKey, "This file's accents can be read more than one way. Which spelling is right?",
            [Option(TextFiles.Windows, windows), Option(TextFiles.MacRoman, mac)]);
        return findings.Ask(question) is { } chosen ? int.Parse(chosen, CultureInfo.InvariantCulture) : null;

        // Both encodings have one byte for each character, so a word is at the same place in both texts.
        RosterOption Option(int codePage, string text) => new(codePage.ToString(CultureInfo.InvariantCulture),
            string.Join(", ", oddWords.Select(word => text.Substring(word.Index, word.Length))));
    }

    /// <summary>
    /// Names have small accented letters, after another letter and not among capitals. None of a Mac's accents looks like that when it
    /// is read as Windows-1252.
    /// </summary>
    [GeneratedRegex(
        @"(?>[A-Za-z]{0,20})([^\x00-\x7Fà-ÿ\u00A0]|(?<!\p{L})[à-ÿ]|(?<=[A-Z]{2})[à-ÿ]|[à-ÿ](?=[A-Z]))[A-Za-z\u0080-\uFFFF]{0,20}",
        RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex OddWord();
}
