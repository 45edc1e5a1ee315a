using CalCities.Collab.Desks;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Bills;

/// <summary>The columns of what comes next, the same in every table of bills and its export.</summary>
internal static class OutlookColumns
{
    public static DeskColumn<T> Hearing<T>(Func<T, BillOutlook> outlookOf) =>
        new("Next hearing", row => DayOf(outlookOf(row)) is { } day ? $"{California.Date(day)}, {outlookOf(row).Next!.Name}" : null)
        {
            SortBy = row => DayOf(outlookOf(row)) ?? DateOnly.MaxValue,
            Export = row => SheetCell.OfDay(DayOf(outlookOf(row))),
            BesideExport = ("Hearing committee", row => DayOf(outlookOf(row)) is null ? null : outlookOf(row).Next!.Name),
            Wraps = true,
        };

    public static DeskColumn<T> Letters<T>(Func<T, BillOutlook> outlookOf) => new("Letter due", row => LettersDue(outlookOf(row)))
    {
        SortBy = row => outlookOf(row).TakesLetters?.LettersDue ?? DateTimeOffset.MaxValue,
        Export = row => SheetCell.OfTime(outlookOf(row).TakesLetters?.LettersDue),
        BesideExport = ("About the deadline", row => AboutDeadline(outlookOf(row))),
        Wraps = true,
    };

    private static DateOnly? DayOf(BillOutlook outlook) => outlook.Next?.IsCommittee() is true ? outlook.NextDay : null;

    private static string? LettersDue(BillOutlook outlook) => outlook.TakesLetters is { } hearing
        ? California.DateAndTime(hearing.LettersDue) + hearing.DueMark
        : AboutDeadline(outlook);

    private static string? AboutDeadline(BillOutlook outlook) => outlook switch
    {
        { TakesLetters.IsDueKnown: false } => "Estimated",
        { TakesLetters: null, Hearing: { } hearing } => $"Deadline passed{hearing.DueMark}",
        _ => null,
    };
}
