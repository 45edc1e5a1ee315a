using System.Collections.Immutable;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Shell;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Demo;

/// <summary>A meeting that is ready to be held, its agenda written and posted by a persona who presides over it; days from the first start, at ten in the morning, so that it is posted in time.</summary>
internal sealed record DemoMeeting(MeetingId Meeting, GroupId Group, string By, string Title, int InDays, Meetings.Place Place, ImmutableArray<MeetingCommand> Prepared)
{
    /// <summary>Nothing can be scheduled in the past, so one that is held during the fill starts in a minute.</summary>
    public MeetingCommand.Schedule Scheduled(DateTimeOffset now) =>
        new(Group, Title, false, InDays == 0 ? now.AddMinutes(1) : Pacific.At(Pacific.Day(now).AddDays(InDays), new(10, 0)), Place);
}

/// <summary>Two committees' next meetings, a later one to postpone items to, and a General Assembly of all member cities.</summary>
internal static class DemoMeetings
{
    public static ImmutableArray<DemoMeeting> All { get; } =
    [
        new(new("eq-next"), new("eq"), "eq-chair", "Environmental Quality: next meeting", 7, new("1400 K Street, Sacramento", "First floor meeting room", "", "", true),
        [
            Item(ItemKind.Informational, "Welcome and introductions", null, null),
            Item(ItemKind.PublicComment, "Public comment", null, null),
            Item(ItemKind.Consent, "SB 72: targets for the state’s water supply", "SB72", new MotionWords(Position.Watch, "", "")),
            Item(ItemKind.Consent, "AB 306: building standards", "AB306", new MotionWords(Position.Watch, "", "")),
            Item(ItemKind.Action, "SB 594: public hearings on new landfills", "SB594", new MotionWords(Position.SupportIfAmended, "the state names the map and the measure by which a burden is found", "")),
            new MeetingCommand.PostAgenda(),
        ]),
        new(new("eq-later"), new("eq"), "eq-chair", "Environmental Quality: later meeting", 70,
            new("1400 K Street, Sacramento", "First floor meeting room", "", "", true),
            [Item(ItemKind.PublicComment, "Public comment", null, null)]),
        new(DemoDebate.Meeting, new("tcpw"), "tcpw-chair", "Transportation, Communications, and Public Works: next meeting", 14,
            new("1400 K Street, Sacramento", "First floor meeting room", "", "", true),
            [Item(ItemKind.PublicComment, "Public comment", null, null)]),
        new(new("assembly-next"), GroupId.Assembly, "board-president", "General Assembly", 21, new("1400 K Street, Sacramento", "Assembly hall", "", "", true),
        [
            Item(ItemKind.Informational, "Report of the credentials committee", null, null),
            Item(ItemKind.PublicComment, "Public comment", null, null),
            Item(ItemKind.Action, "Resolution: a fund for local roads and bridges", null, new MotionWords(null, "", "The cities ask the Legislature for a lasting fund for local roads and bridges")),
            new MeetingCommand.PostAgenda(),
        ]),
        .. DemoAttendance.All,
    ];

    private static MeetingCommand.AddItem Item(ItemKind kind, string title, string? bill, MotionWords? recommends) =>
        new(new ItemText(kind, title, bill is null ? null : new BillId($"202520260{bill}"), recommends, []));
}
