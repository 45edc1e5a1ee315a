using System.Globalization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Desks;
using CalCities.Collab.Positions;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.BillLists;

/// <summary>A bill on the desk. Known is null while it loads, and Entry for a bill that is followed and not on a list.</summary>
public sealed record TrackedBill(BillId Id, BillRow? Known, BillOutlook Outlook, PositionView? League, ListEntry? Entry)
{
    public BillNumber Number { get; } = Id.Number!;
    public string? Owner { get; init; }
    public bool IsFollowed { get; init; }

    /// <summary>Read only where the league or the city has a position.</summary>
    public ImmutableArray<BillPrint> Prints { get; init; } = [];

    /// <summary>What the city has recorded or written, if it still holds.</summary>
    public CityPosition? Stated { get; init; }

    /// <summary>The latest session first, then as the Legislature numbers them.</summary>
    public (int Years, string Measure, int Session, int Number) Order =>
        (-int.Parse(Number.Years, CultureInfo.InvariantCulture), Number.Measure, Number.Session, Number.Number);
}

/// <summary>The columns of the table of bills.</summary>
public static class BillColumns
{
    /// <summary>Two or three lines of a cell.</summary>
    private const int ExcerptLength = 90;

    private static readonly DeskColumn<TrackedBill> Bill = new("Bill", row => row.Number.ToString())
    {
        Link = row => $"/bills/{row.Id}",
        Bill = row => row.Number,
        SortBy = row => row.Order,
        Width = 82,
    };

    private static readonly DeskColumn<TrackedBill> Ours = new("Our position", row => ListedPositions.Ours(row.Stated, row.Entry?.Position))
    {
        Key = "position",
        CanGroup = true,
        Wraps = true,
        Width = 132,
    };

    private static readonly ImmutableArray<DeskColumn<TrackedBill>> OfBills =
    [
        Bill,
        new("Session", row => row.Number.SessionName()) { CanGroup = true },
        new("Subject", row => row.Known?.Subject) { Wraps = true, Width = 226 },
        new("Authors", row => row.Known?.Authors) { CanGroup = true },
        new("Status", Status) { Wraps = true, FilterBy = row => [row.Outlook.Status.Words] },
        OutlookColumns.Hearing<TrackedBill>(row => row.Outlook) with { Key = "hearing", Width = 116 },
        OutlookColumns.Letters<TrackedBill>(row => row.Outlook) with { Key = "letter", Width = 168 },
        new("League’s position", row => ListedPositions.Leagues(row.League, row.Prints))
        {
            Key = "league",
            CanGroup = true,
            Wraps = true,
            Width = 184,
        },
        new("Last change", row => row.Known?.LastDate is { } day ? California.Date(day) : null)
        {
            Key = "change",
            Width = 112,
            SortBy = row => row.Known?.LastDate ?? DateOnly.MinValue,
            Export = row => SheetCell.OfDay(row.Known?.LastDate),
        },
        new("Last action", row => row.Known?.LastAction)
        {
            Key = "action",
            Wraps = true,
            Excerpt = row => Start(row.Known?.LastAction ?? ""),
        },
        Ours,
    ];

    private static readonly ImmutableArray<DeskColumn<TrackedBill>> OfEntries =
    [
        new("Tags", row => ListTags.Write(row.Entry?.Tags ?? [])) { FilterBy = row => row.Entry?.Tags ?? [], Width = 104 },
        new("Owner", row => row.Owner) { CanGroup = true },
        new("Note", row => row.Entry?.Note)
        {
            Wraps = true,
            Excerpt = row => Start(row.Entry?.Note ?? ""),
            IsPrivate = true,
            Width = 176,
        },
        new("Following", row => row.IsFollowed ? "Yes" : "No") { CanGroup = true },
    ];

    public static ImmutableArray<DeskColumn<TrackedBill>> OfView { get; } =
        Showing(OfBills, "bill", "subject", "status", "hearing", "letter", "league", "change");

    public static ImmutableArray<DeskColumn<TrackedBill>> OfList { get; } =
        Showing(OfBills.AddRange(OfEntries), "bill", "subject", "status", "hearing", "position", "tags", "note");

    /// <summary>A long text's first words.</summary>
    public static string Start(string text)
    {
        var line = PlainText.Line(text);
        var start = string.Concat(line.EnumerateRunes().Take(ExcerptLength));
        return start.Length < line.Length ? $"{start}…" : line;
    }

    /// <summary>A session's end says nothing of how far a bill got.</summary>
    private static string? Status(TrackedBill row) => row.Known is { Whereabouts: SessionEnd.Label, LastAction.Length: > 0 } known
        ? $"{known.Whereabouts}. Last step: {Start(known.LastAction)}"
        : row.Outlook.Status.Words;

    /// <summary>What fits a desktop's screen is shown, and the rest is hidden.</summary>
    private static ImmutableArray<DeskColumn<TrackedBill>> Showing(ImmutableArray<DeskColumn<TrackedBill>> all, params string[] keys) =>
        [.. all.Select(column => column with { IsHidden = !keys.Contains(column.Key, StringComparer.Ordinal) })];
}
