namespace CalCities.Collab.Hearings;

/// <summary>A week's hearings of some bills.</summary>
/// <param name="LettersDue">Later hearings whose letters are due in this week, the first due first.</param>
public sealed record HearingWeek(DateOnly Monday, ImmutableArray<HearingRow> Hearings, ImmutableArray<HearingRow> LettersDue)
{
    /// <summary>Letters can be due ten business days before a hearing, which holidays stretch to three weeks.</summary>
    public const int DaysAhead = 28;

    /// <summary>Rows are those from that Monday until <see cref="DaysAhead"/> later, by day and hour.</summary>
    public static HearingWeek Of(DateOnly monday, ImmutableArray<HearingRow> rows) => new(monday,
        rows.RemoveAll(row => California.MondayOf(row.Hearing.Day) != monday),
        [
            .. from row in rows
               where California.MondayOf(row.Hearing.Day) > monday && !row.Hearing.IsFloor && IsOn(row)
               where California.MondayOf(California.Day(row.LettersDue)) == monday
               orderby row.LettersDue
               select row with { Bills = row.Bills.RemoveAll(bill => bill.Standing != HearingStatus.Set) },
        ]);

    /// <summary>No bill is to be heard, and no letter is due.</summary>
    public bool IsEmpty => LettersDue.IsEmpty && !Hearings.Any(IsOn);

    /// <summary>Without the days that are over.</summary>
    public HearingWeek From(DateOnly today) => new(Monday,
        Hearings.RemoveAll(row => row.Hearing.Day < today), LettersDue.RemoveAll(row => California.Day(row.LettersDue) < today));

    private static bool IsOn(HearingRow row) => !row.IsCancelled && row.Bills.Any(bill => bill.Standing == HearingStatus.Set);
}
