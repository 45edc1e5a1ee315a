using CalCities.Collab.Search;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;
using MudBlazor;

namespace CalCities.Collab.Desks;

/// <summary>
/// What the table's filter and its columns' menus have chosen. The page's address holds all of it, and the browser keeps the order for
/// the next visit.
/// </summary>
public sealed partial class DeskGrid<T>
{
    private const string GroupField = "group-by", ColumnsField = "columns";

    /// <summary>The values that each column's filter lets through, by the column's title. Without any, it lets all through.</summary>
    private readonly Dictionary<string, string[]> only = new(StringComparer.Ordinal);

    /// <summary>The keys of the columns that are shown; null for the usual ones.</summary>
    private string[]? visible;
    private DeskPlace start = DeskPlace.Start;
    private string? remembered;
    private string filter = "", grouping = "";
    private (string Title, bool IsDescending) sort;
    private int page;
    private bool isStarted, isOrderRestored;

    /// <summary>The filter, order and page as they are now.</summary>
    public DeskPlace Place =>
        (Start ?? start) with { Filter = filter, Sort = sort.Title, IsDescending = sort.IsDescending, Page = page + 1 };

    /// <summary>Each desk has its own type of row. A title would leave the name of a private list in the browser.</summary>
    private static string SortKey => $"sort {typeof(T)}";

    [Inject] private NavigationManager Navigation { get; set; } = null!;

    private bool IsGrouped => grouping != "";

    private bool IsNarrowed => only.Values.Any(values => values.Length > 0);

    private IEnumerable<DeskColumn<T>> Filtered => Columns.Where(column => column.CanFilter);

    /// <summary>Each field of the address that the desk sets, with its value or null.</summary>
    private string?[][] AddressFields =>
    [
        .. Query.Select(one => new[] { one.Name, one.Value }),
        .. Place.AllFields().Select(one => new[] { one.Key, one.Value }),
        .. Filtered.SelectMany(column => OnlyOf(column).DefaultIfEmpty("").Select(value => new[] { FieldOf(column), value })),
        [GroupField, grouping],
        [ColumnsField, string.Join('.', visible ?? [])],
    ];

    protected override async Task OnInitializedAsync()
    {
        var query = new QueryCollection(QueryHelpers.ParseQuery(new Uri(Navigation.Uri).Query));
        foreach (var column in Filtered)
            only[column.Title] = [.. query[FieldOf(column)].OfType<string>().Where(value => value != "")];
        grouping = Columns.FirstOrDefault(column => column.CanGroup && column.Title == query[GroupField])?.Title ?? "";
        visible = query[ColumnsField].ToString() is [_, ..] keys ? keys.Split('.') : null;
        start = Start ?? DeskPlace.Of(query);
        (filter, sort, page) = (start.Filter, (start.Sort, start.IsDescending), start.Page - 1);
        if (start.Sort == "" && RendererInfo.IsInteractive)
            await RecallOrder();
        isStarted = true;
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        await RestoreOrder();
        await Remember();
    }

    private static string FieldOf(DeskColumn<T> column) => $"only-{column.Key}";

    /// <summary>The table waits for this, so that its rows don't move once they are shown.</summary>
    private async Task RecallOrder()
    {
        var stored = await AskModule<string>("./desk.js", "recall", SortKey);
        if (stored?.Split(' ', 2) is not [var direction, var key] || Columns.FirstOrDefault(one => one.Key == key) is not { } column)
            return;
        sort = (column.Title, direction == nameof(SortDirection.Descending));
        if (IsHidden(column))
            Hide(column, isHidden: false);
    }

    /// <summary>MudDataGrid does not draw an order that it is given at its start, so it is sorted and drawn again.</summary>
    private async Task RestoreOrder()
    {
        if (isOrderRestored || grid?.RenderedColumns.Find(drawn => drawn.Title == sort.Title) is not { Sortable: true } column)
            return;
        isOrderRestored = true;
        var direction = sort.IsDescending ? SortDirection.Descending : SortDirection.Ascending;
        await grid.SetSortAsync(column.PropertyName!, direction, column.SortBy!);
        StateHasChanged();
    }

    /// <summary>Writes a changed place into the address, which a reload or a copied link then begins from.</summary>
    private async Task Remember()
    {
        var (before, now) = (remembered, string.Join('\n', AddressFields.Select(one => one[1])));
        remembered = now;
        if (before is null || before == now)
            return;
        await CallModule("./desk.js", "remember", (object)AddressFields);
    }

    private async Task Sorted()
    {
        var before = sort;
        sort = grid!.SortDefinitions.Values.FirstOrDefault() is { } by
            ? (grid.RenderedColumns.Single(column => column.PropertyName == by.SortBy).Title ?? "", by.Descending)
            : ("", false);
        isOrderRestored = true;
        Rearrange();
        if (sort == before)
            return;
        var direction = sort.IsDescending ? nameof(SortDirection.Descending) : nameof(SortDirection.Ascending);
        await CallModule("./desk.js", "store", SortKey, $"{direction} {Columns.FirstOrDefault(one => one.Title == sort.Title)?.Key}");
    }

    private bool IsHidden(DeskColumn<T> column) =>
        visible is null || column.Key == Columns[0].Key ? column.IsHidden : !visible.Contains(column.Key, StringComparer.Ordinal);

    private void Hide(DeskColumn<T> column, bool isHidden) =>
        visible = [.. Columns.Where(one => one.Key == column.Key ? !isHidden : !IsHidden(one)).Select(one => one.Key)];

    /// <summary>The menu goes with its column, so the keyboard goes on from the filter.</summary>
    private async Task HideByItsMenu(DeskColumn<T> column)
    {
        Hide(column, isHidden: true);
        await filterBox.FocusAsync();
    }

    /// <summary>The chosen ones stay, also once no row has them.</summary>
    private IEnumerable<string> ValuesOf(DeskColumn<T> column) =>
        (Rows ?? []).SelectMany(column.ValuesOf).Union(OnlyOf(column), StringComparer.Ordinal).Order(SearchText.Alphabetical);

    private string[] OnlyOf(DeskColumn<T> column) => only.GetValueOrDefault(column.Title, []);

    private void Only(DeskColumn<T> column, string[] values)
    {
        (only[column.Title], page) = (values, 0);
        Rearrange();
    }

    /// <summary>Its button goes away, so the keyboard goes on from the filter.</summary>
    private async Task RemoveFilter(DeskColumn<T> column)
    {
        Only(column, []);
        await filterBox.FocusAsync();
    }

    private void GroupBy(string title)
    {
        (grouping, page) = (title, 0);
        Rearrange();
    }

    private async Task Ungroup()
    {
        GroupBy("");
        await filterBox.FocusAsync();
    }

    private void Type(ChangeEventArgs change)
    {
        (filter, page) = (change.Value as string ?? "", 0);
        Rearrange();
    }

    /// <summary>The selection, the export and the kept rows need these rows before MudDataGrid draws them, so it gets no others.</summary>
    private void Narrow()
    {
        var (typed, billOf) = (new TextFilter(filter), Columns.FirstOrDefault(column => column.Bill is not null)?.Bill);
        shown = [.. (Rows ?? []).Where(row => typed.IsEmpty || typed.Matches(Searched(row), billOf?.Invoke(row)))];
        foreach (var column in Filtered.Where(column => OnlyOf(column).Length > 0))
            shown.RemoveAll(row => !column.ValuesOf(row).Intersect(OnlyOf(column), StringComparer.Ordinal).Any());
        ShowKeptRows();
        shown = InOrder(shown);
        // Groups come in the order of their first rows, which an edit would change.
        if (IsGrouped && Columns.FirstOrDefault(column => column.Title == grouping) is { } by)
            shown = [.. shown.OrderBy(row => PlaceOf(by, row).Order)];
        if (Rows is not null)
            page = Math.Min(page, Math.Max(shown.Count - 1, 0) / PageSize);
        FillLines();
    }

    private List<T> InOrder(IEnumerable<T> rows)
    {
        if (Columns.FirstOrDefault(column => column.Title == sort.Title) is not { } by)
            return [.. rows];
        return [.. sort.IsDescending ? rows.OrderByDescending(OrderOf) : rows.OrderBy(OrderOf)];

        object OrderOf(T row) => PlaceOf(by, row).Order;
    }

    private string Searched(T row) => SearchText.Of(string.Join(' ', Columns.Select(column => column.Text(row))));
}
