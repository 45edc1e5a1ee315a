using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Desks;

/// <summary>
/// A row that is edited keeps its place, so that neither it nor its neighbors move under the finger. It goes where it belongs when the
/// table is next sorted, filtered or grouped, and a button offers that for as long as a row is out of place.
/// </summary>
public sealed partial class DeskGrid<T>
{
    /// <summary>By each kept row's key, where it stood in the columns that sort and group the table, by their titles.</summary>
    private readonly Dictionary<object, Dictionary<string, RowPlace>> kept = [];

    /// <summary>The keys of kept rows that the filters no longer let through.</summary>
    private HashSet<object> unmatched = [];

    private List<Line> lines = [];

    private IEnumerable<DeskColumn<T>> Arranging => Columns.Where(column => column.Title == sort.Title || column.Title == grouping);

    /// <summary>Call it before a cell's own control changes these rows. Edit and the selection do so by themselves.</summary>
    public void KeepInPlace(IEnumerable<T> rows)
    {
        foreach (var row in shown.IntersectBy(rows.Select(KeyOf), KeyOf))
        {
            var places = Arranging.ToDictionary(column => column.Title, column => TruePlaceOf(column, row), StringComparer.Ordinal);
            kept.TryAdd(KeyOf(row), places);
        }
    }

    private static RowPlace TruePlaceOf(DeskColumn<T> column, T row) =>
        new(column.SortBy(row), column.Text(row) is { Length: > 0 } text ? text : DeskColumn<T>.Blank);

    private RowPlace PlaceOf(DeskColumn<T> column, T row) =>
        kept.GetValueOrDefault(KeyOf(row))?.GetValueOrDefault(column.Title) ?? TruePlaceOf(column, row);

    private bool IsOutOfPlace(T row) => kept.ContainsKey(KeyOf(row))
        && (unmatched.Contains(KeyOf(row)) || Arranging.Any(column => PlaceOf(column, row) != TruePlaceOf(column, row)));

    private Task Edit(T row)
    {
        KeepInPlace([row]);
        return OnEdit.InvokeAsync(row);
    }

    /// <summary>A table without edits selects only for its export.</summary>
    private void KeepSelectionInPlace()
    {
        if (OnEdit.HasDelegate)
            KeepInPlace(shown.Where(IsSelected));
    }

    /// <summary>Adds the kept rows to those that match the filters.</summary>
    private void ShowKeptRows()
    {
        var matching = shown.Select(KeyOf).ToHashSet();
        unmatched = [.. kept.Keys.Except(matching)];
        if (unmatched.Count > 0)
            shown = [.. (Rows ?? []).Where(row => matching.Contains(KeyOf(row)) || unmatched.Contains(KeyOf(row)))];
    }

    private void FillLines()
    {
        var earlier = lines.DistinctBy(line => line.Key).ToDictionary(line => line.Key);
        lines = [];
        foreach (var row in shown)
        {
            var line = earlier.Remove(KeyOf(row), out var same) ? same : new Line(KeyOf(row), row);
            line.Row = row;
            lines.Add(line);
        }
    }

    private void Rearrange()
    {
        kept.Clear();
        Narrow();
        KeepSelectionInPlace();
    }

    /// <summary>Its button goes away, so the keyboard goes on from the filter.</summary>
    private async Task SortAgain()
    {
        Rearrange();
        await filterBox.FocusAsync();
    }

    private sealed record RowPlace(object Order, string Group);

    /// <summary>
    /// MudDataGrid replaces the controls of a row that is no longer equal to itself, and their focus and a press in progress are lost.
    /// So it is given these, which stay the same while their rows change.
    /// </summary>
    private sealed class Line(object key, T row)
    {
        public object Key => key;

        public T Row { get; set; } = row;
    }
}
