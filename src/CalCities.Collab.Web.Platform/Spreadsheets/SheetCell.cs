using System.Globalization;

namespace CalCities.Collab.Spreadsheets;

/// <summary>A cell to write. A date's text is in the form that every spreadsheet reads from a CSV file as a date.</summary>
public sealed record SheetCell(string Text)
{
    /// <summary>As clocks in California show it; null for a text.</summary>
    public DateTime? Date { get; private init; }

    public bool HasTime { get; private init; }

    /// <summary>Null unless a spreadsheet is to sum and sort it as a number.</summary>
    public int? Count { get; private init; }

    public static implicit operator SheetCell(string? text) => new(text ?? "");

    public static SheetCell OfCount(int count) => new(count.ToString(CultureInfo.InvariantCulture)) { Count = count };

    public static SheetCell OfDay(DateOnly? day) => day is { } known
        ? new(known.ToString("O", CultureInfo.InvariantCulture)) { Date = known.ToDateTime(TimeOnly.MinValue) }
        : new("");

    public static SheetCell OfTime(DateTimeOffset? instant) => instant is { } known && California.Local(known) is var local
        ? new(local.ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture)) { Date = local, HasTime = true }
        : new("");
}
