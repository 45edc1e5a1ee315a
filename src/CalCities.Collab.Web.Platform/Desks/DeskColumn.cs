using CalCities.Collab.BillNumbers;
using CalCities.Collab.Spreadsheets;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Desks;

/// <summary>A column of a desk's table. Its text is what is shown, searched and exported.</summary>
public sealed record DeskColumn<T>(string Title, Func<T, string?> Text)
{
    /// <summary>What an empty cell is filtered and grouped by.</summary>
    internal const string Blank = "None";

    /// <summary>Its name in the page's address.</summary>
    public string Key { get; init; } = TypedName.Key(Title);

    /// <summary>In pixels at the usual text size. If the first column has one, the table's rows keep to two lines.</summary>
    public int? Width { get; init; }

    /// <summary>Where the text's own order is not the right one: dates, numbers.</summary>
    public Func<T, object> SortBy { get; init; } = row => SearchText.Of(Text(row));

    public Func<T, string?>? Link { get; init; }

    /// <summary>The bill that a row is about, so that a filter such as "SB 329 (2019)" tells the sessions apart.</summary>
    public Func<T, BillNumber>? Bill { get; init; }

    /// <summary>For sentences; all other cells keep to one line.</summary>
    public bool Wraps { get; init; }

    /// <summary>What its cell shows where the whole text is too long for a row.</summary>
    public Func<T, string?>? Excerpt { get; init; }

    /// <summary>Drawn in place of its text: a chip, or a control that edits the cell.</summary>
    public RenderFragment<T>? Cell { get; init; }

    /// <summary>Gives its menu a filter, which offers these values of each row.</summary>
    public Func<T, IEnumerable<string>>? FilterBy { get; init; }

    /// <summary>Its menu can group and filter the rows by its text.</summary>
    public bool CanGroup { get; init; }

    /// <summary>Hidden until it is chosen under Columns. It is still searched and exported.</summary>
    public bool IsHidden { get; init; }

    /// <summary>It holds notes that aren't meant to be passed on, so it is exported only when that is asked for.</summary>
    public bool IsPrivate { get; init; }

    /// <summary>Exported in place of its text, so that a spreadsheet can sort and filter it as a date or a number.</summary>
    public Func<T, SheetCell>? Export { get; init; }

    /// <summary>What its text says beside that, which is exported in a column of its own.</summary>
    public (string Title, Func<T, string?> Text)? BesideExport { get; init; }

    internal bool CanFilter => FilterBy is not null || CanGroup;

    internal string? WidthStyle => Width is { } width ? FormattableString.Invariant($"--width: {width}") : null;

    internal IEnumerable<SheetCell> ExportedTitles => BesideExport is { } more ? [Title, more.Title] : [Title];

    internal IEnumerable<string> ValuesOf(T row) =>
        (FilterBy?.Invoke(row) ?? [Text(row) ?? ""]).Where(value => value != "").DefaultIfEmpty(Blank);

    internal IEnumerable<SheetCell> Exported(T row)
    {
        yield return Export is null ? Text(row) : Export(row);
        if (BesideExport is { } more)
            yield return more.Text(row);
    }
}
