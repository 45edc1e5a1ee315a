namespace CalCities.Collab.Weekly;

/// <summary>The days that a week's news covers: from the Monday before <paramref name="Monday"/> through <paramref name="Last"/>.</summary>
public sealed record WeekPeriod(DateOnly Monday, DateOnly Last)
{
    public DateOnly First => Monday.AddDays(-7);

    /// <summary>An email ends with Sunday however late it is sent, so that no two tell the same.</summary>
    public static WeekPeriod OfEmail(DateOnly monday) => new(monday, monday.AddDays(-1));

    /// <summary>A page has what this week's email had, and what has happened since.</summary>
    public static WeekPeriod OfPage(DateOnly today) => new(California.MondayOf(today), today);

    public bool Has(DateOnly? day) => day >= First && day <= Last;
}
