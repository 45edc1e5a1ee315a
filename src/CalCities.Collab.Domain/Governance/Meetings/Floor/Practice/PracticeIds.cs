using System.Globalization;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>
/// A practice meeting's id names its day, its number on that day, and its chair: "practice~20261226-1-eq-chair". So the id says whose it
/// is, and the limit needs no list.
/// </summary>
public static class PracticeIds
{
    /// <summary>More than anyone starts over, and enough for a class that shares one persona of the demonstration.</summary>
    public const int MaxPerDay = 50;

    /// <summary>All that this person may start on this day in California, in order.</summary>
    public static IEnumerable<MeetingId> For(MemberId chair, DateTimeOffset now) =>
        from number in Enumerable.Range(1, MaxPerDay)
        let key = string.Create(CultureInfo.InvariantCulture, $"{California.Day(now):yyyyMMdd}-{number}-{chair}")
        select MeetingId.Of(new(StreamId.PracticeType, key));

    /// <summary>The only person who may read it or act in it; null for a real meeting.</summary>
    public static MemberId? ChairOf(MeetingId meeting) =>
        meeting.IsPractice && meeting.Stream.Key.Split('-', 3) is [_, _, var chair] ? new MemberId(chair) : null;
}
