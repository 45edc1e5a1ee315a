namespace CalCities.Collab.Mail;

/// <summary>Notes where a table's cells begin among an email's lines, and then rewrites those lines as a Markdown table.</summary>
internal sealed class HtmlTable
{
    /// <summary>More than a post can show. A larger table stays a line for each cell.</summary>
    private const int MaxColumns = 40, MaxRows = 1_000;

    private readonly List<(int Row, int Column, int FirstLine)> cells = [];

    /// <summary>For each column, the last row that a merged cell covers.</summary>
    private readonly Dictionary<int, int> coveredUntil = [];

    private int row, column;

    /// <summary>It arranges a page or a signature, and holds no data.</summary>
    public bool IsLayout { get; set; }

    public void StartRow() => (row, column) = (row + 1, 0);

    public void StartCell(int firstLine, int columns, int rows)
    {
        IsLayout |= column >= MaxColumns || row > MaxRows;
        if (IsLayout)
            return;
        while (coveredUntil.GetValueOrDefault(column, -1) >= row)
            column++;
        cells.Add((row, column, firstLine));
        for (var i = 0; i < Math.Clamp(columns, 1, MaxColumns); i++)
            coveredUntil[column++] = row + Math.Clamp(rows, 1, MaxRows) - 1;
    }

    /// <summary>The table's lines are the last ones.</summary>
    public void Rewrite(List<(int Depth, string Text)> lines, int depth)
    {
        if (IsLayout || cells.Where(cell => cell.Column > 0).DistinctBy(cell => cell.Row).Count() < 2)
            return;
        var width = cells.Max(cell => cell.Column) + 1;
        var rows = cells.Index().GroupBy(cell => cell.Item.Row).Select(inRow =>
        {
            var texts = inRow.ToDictionary(cell => cell.Item.Column, cell => TextOf(cell.Index));
            return Enumerable.Range(0, width).Select(number => texts.GetValueOrDefault(number, "")).ToList();
        }).ToList();
        lines.RemoveRange(cells[0].FirstLine, lines.Count - cells[0].FirstLine);
        // Thunderbird puts a forwarded email's header in a table.
        if (rows.TrueForAll(texts => texts is [[.., ':'], _]))
        {
            lines.AddRange(rows.Select(texts => (depth, string.Join(' ', texts))));
            return;
        }

        lines.AddRange(rows.Select(texts => (depth, $"| {string.Join(" | ", texts)} |")));
        lines.Insert(cells[0].FirstLine + 1, (depth, $"{string.Concat(Enumerable.Repeat("|-", width))}|"));

        string TextOf(int cell)
        {
            var inCell = lines[cells[cell].FirstLine..(cell + 1 < cells.Count ? cells[cell + 1].FirstLine : lines.Count)];
            return string.Join(' ', inCell.Select(line => line.Text)).Trim().Replace("|", "\\|", StringComparison.Ordinal);
        }
    }
}
