using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Meetings.Record;

/// <summary>The small phrases that all parts of the action minutes share.</summary>
internal static class MinutesWords
{
    /// <summary>With a period, unless it has its own.</summary>
    public static string Ended(string text) => text.TrimEnd('”', '"', ')') is [.., '.' or '!' or '?'] ? text : $"{text}.";

    /// <summary>At the end of a sentence.</summary>
    public static string Quoted(string text) => $"“{Ended(text)}”";

    /// <summary>"3", "3 and 4", "3, 4 and 6".</summary>
    public static string And(IReadOnlyList<string> parts) =>
        parts.Count < 2 ? string.Concat(parts) : $"{string.Join(", ", parts.SkipLast(1))} and {parts[^1]}";

    public static ImmutableArray<MinutesRun> Labeled(string label, string text) => [new(label, IsBold: true), new($" {text}")];

    /// <summary>With the day, where it isn't the one on which the meeting began.</summary>
    public static string Time(DateTimeOffset instant, DateTimeOffset began) => California.Day(instant) == California.Day(began)
        ? California.Time(instant)
        : $"{California.Time(instant)} on {California.LongDate(California.Day(instant))}";

    /// <summary>"SB 54: Solid waste", with the bill's number once.</summary>
    public static string TitleOf(MeetingPlan plan, int number) => TitleOf(plan.Subject(number));

    public static string TitleOf(AgendaItem? subject) => subject switch
    {
        null => "An item that was taken off the agenda",
        { BillNumber: { } bill } item when !item.Text.Title.Contains(bill, StringComparison.OrdinalIgnoreCase) =>
            $"{bill}: {item.Text.Title}",
        var item => item.Text.Title,
    };

    /// <summary>"item 4 (SB 54: Solid waste)". One that left the agenda before it was ever posted has no number.</summary>
    public static string ItemOf(MeetingPlan plan, int item) =>
        plan.NumberOf(item) is > 0 and var number ? $"item {number} ({TitleOf(plan, item)})" : $"“{TitleOf(plan, item)}”";
}
