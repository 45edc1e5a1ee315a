using CalCities.Collab.Security;

namespace CalCities.Collab.Meetings.Floor.Practice;

/// <summary>The addresses of a practice meeting: those of any meeting, and a played member's phone.</summary>
public sealed class PracticePages : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
        [new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /meetings/{Id}/phone")];

    public static string Room(MeetingId meeting) => $"/meetings/{meeting}";

    public static string Wall(MeetingId meeting) => $"{Room(meeting)}/screen";

    public static string Phone(MeetingId meeting) => $"{Room(meeting)}/phone";

    public static string Minutes(MeetingId meeting) => $"{Room(meeting)}/record";

    /// <summary>The practice meeting that the page at this path and query belongs to, if any.</summary>
    public static MeetingId? MeetingAt(string address) =>
        address.Split('/', '?') is ["", var place, var id, ..] && place.Equals("meetings", StringComparison.OrdinalIgnoreCase)
        && new MeetingId(Uri.UnescapeDataString(id)) is { IsPractice: true, IsAcceptable: true } meeting
            ? meeting
            : null;
}
