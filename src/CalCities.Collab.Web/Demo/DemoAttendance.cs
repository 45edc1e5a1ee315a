using System.Collections.Immutable;
using System.Globalization;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Demo;

/// <summary>
/// A short meeting that Revenue and Taxation holds while the demonstration is filled, so that its page shows attendance; and its next
/// one, whose empty agenda can be copied from the first.
/// </summary>
internal static class DemoAttendance
{
    private static readonly GroupId Committee = new("rt");
    private static readonly Place Hall = new("1400 K Street, Sacramento", "Second floor meeting room", "", "", true);

    private static readonly ImmutableArray<(ItemKind Kind, string Title)> Items =
    [
        (ItemKind.Informational, "Welcome and introductions"), (ItemKind.PublicComment, "Public comment"),
        (ItemKind.Informational, "State budget update"), (ItemKind.Informational, "Next meeting"),
    ];

    public static ImmutableArray<DemoMeeting> All { get; } =
    [
        new(new("rt-last"), Committee, "rt-chair", "Revenue and Taxation: last meeting", 0, Hall, [.. Held()]),
        new(new("rt-next"), Committee, "rt-chair", "Revenue and Taxation: next meeting", 77, Hall, [new MeetingCommand.Excuse(Member(3))]),
    ];

    private static IEnumerable<MeetingCommand> Held()
    {
        var members = Enumerable.Range(1, Personas.MembersPerCommittee);
        MemberId[] present = [new("rt-chair"), new("rt-vice-chair"), .. members.Where(number => number % 4 != 0).Select(Member)];
        return
        [
            .. Items.Select(item => new MeetingCommand.AddItem(new(item.Kind, item.Title, null, null, []))),
            .. members.Where(number => number % 8 == 4).Select(number => new MeetingCommand.Excuse(Member(number))),
            new MeetingCommand.OpenRoll(Committee),
            .. present.Select(member => new MeetingCommand.CheckIn(member, member, false)),
            new MeetingCommand.CallToOrder(),
            .. Enumerable.Range(1, Items.Length).Select(item => new MeetingCommand.CallItem(item)),
            new MeetingCommand.FinishItem(),
            new MeetingCommand.Adjourn(),
        ];
    }

    private static MemberId Member(int number) => new(string.Create(CultureInfo.InvariantCulture, $"rt-member-{number:00}"));
}
