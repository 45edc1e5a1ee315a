using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>What is asked before a meeting is opened ahead of its posted time; null when it is about time.</summary>
internal static class TooEarly
{
    /// <summary>Members arrive and check in for about this long.</summary>
    private static readonly TimeSpan RollAhead = TimeSpan.FromHours(1);

    public static string? ForTheRoll(DateTimeOffset starts, DateTimeOffset now) => starts - now <= RollAhead ? null
        : $"{StartsIn(starts, now)} Open the roll now? Every member will see the meeting as under way.";

    public static string? ForOrder(DateTimeOffset starts, DateTimeOffset now) => starts - now <= MeetingPlan.MayBeginEarlyBy ? null
        : $"{StartsIn(starts, now)} The public has had no notice of this time, and the agenda will say that it began early. "
            + "Call it to order before its posted time?";

    private static string StartsIn(DateTimeOffset starts, DateTimeOffset now)
    {
        var left = (starts - now) switch
        {
            { Days: > 0 } => Plural.Of(California.Day(starts).DayNumber - California.Day(now).DayNumber, "day"),
            { Hours: > 0 } span => Plural.Of(span.Hours, "hour"),
            var span => Plural.Of(span.Minutes, "minute"),
        };
        return $"This meeting starts in {left} ({California.Appointment(starts)}).";
    }
}
