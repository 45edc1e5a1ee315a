namespace CalCities.Collab.Spreadsheets;

/// <summary>A sheet of a workbook, or a text file, which has no name. Rows without a filled cell are left out.</summary>
public sealed record SheetContent(string Name, ImmutableArray<SheetRow> Rows)
{
    public bool IsHidden { get; init; }

    /// <summary>The filled rows that a filter or a person has hidden.</summary>
    public ImmutableHashSet<int> HiddenLines { get; init; } = [];

    /// <summary>Counted from 0.</summary>
    public ImmutableHashSet<int> HiddenColumns { get; init; } = [];

    /// <summary>The line on which a cell begins with a quote that nothing closes. The rows end before it.</summary>
    public int? OpenQuoteLine { get; init; }

    /// <summary>What it was read from; null for a workbook.</summary>
    public string? Source { get; init; }

    /// <summary>A text that reads as this sheet, for someone to edit.</summary>
    public string ToText() => Source ?? string.Join('\n', Rows.Select(row => string.Join('\t', row.Cells.Select(Quoted))));

    private static string Quoted(string cell) =>
        cell.Contains('"', StringComparison.Ordinal) ? $"\"{cell.Replace("\"", "\"\"", StringComparison.Ordinal)}\"" : cell;
}

/// <summary>A row's cells as they were written, and the line on which it ends.</summary>
public sealed record SheetRow(int Line, string[] Texts)
{
    /// <summary>The same cells, each cleaned by <see cref="PlainText.Line"/>.</summary>
    public string[] Cells { get; } = Array.ConvertAll(Texts, Cleaned);

    public bool IsFilled => Array.Exists(Cells, cell => cell.Length > 0);

    /// <summary>The rows that have something to see. Cleaning is the slowest step, so readers do it after they have counted.</summary>
    public static ImmutableArray<SheetRow> Filled(OrderedDictionary<int, string[]> textsByLine, SheetBudget budget)
    {
        var rows = ImmutableArray.CreateBuilder<SheetRow>();
        foreach (var (line, texts) in textsByLine)
        {
            budget.ThrowIfCanceled();
            if (new SheetRow(line, texts) is { IsFilled: true } row)
                rows.Add(row);
        }

        return rows.ToImmutable();
    }

    /// <summary>Nearly every cell is plain ASCII, which needs no copy.</summary>
    private static string Cleaned(string text)
    {
        var isPlain = !text.AsSpan().ContainsAnyExceptInRange(' ', '~') && !text.Contains("  ", StringComparison.Ordinal);
        return isPlain ? text.Trim() : PlainText.Line(text);
    }
}
