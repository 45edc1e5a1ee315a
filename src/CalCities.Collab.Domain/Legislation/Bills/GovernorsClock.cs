using System.Collections.Frozen;

namespace CalCities.Collab.Bills;

/// <summary>
/// Until when the Governor may sign or veto (California Constitution, Art. IV, §10(b)): twelve days after a bill was presented; at the end of a year's session thirty
/// days after the recess began, in the second year until September 30. IsCertain is false where the day of the recess isn't known yet: then the thirty days may hold.
/// </summary>
public sealed record GovernorsClock(DateOnly Presented, DateOnly By, bool IsCertain)
{
    private const int Days = 12, DaysInRecess = 30;

    /// <summary>The days on which the Legislature went into its joint recess in the first year of a session.</summary>
    private static readonly FrozenDictionary<int, DateOnly> Recesses = new DateOnly[] { new(2023, 9, 14), new(2025, 9, 13) }.ToFrozenDictionary(day => day.Year);

    /// <summary>Null while the bill has not been presented to the Governor.</summary>
    public static GovernorsClock? Of(BillView bill) =>
        bill.History.LastOrDefault(action => action.Text.Contains("presented to the Governor", StringComparison.OrdinalIgnoreCase)) is { Date: var presented } ? Of(presented) : null;

    public static GovernorsClock Of(DateOnly presented)
    {
        var by = presented.AddDays(Days);
        return (presented.Year % 2, Recesses.TryGetValue(presented.Year, out var recess)) switch
        {
            (0, _) => new(presented, presented.Month < 10 && by.Month >= 9 ? new(by.Year, 9, 30) : by, true),
            (_, true) => new(presented, by > recess && presented <= recess.AddDays(DaysInRecess) ? recess.AddDays(DaysInRecess) : by, true),
            _ => new(presented, by, by.Month < 9),
        };
    }
}
