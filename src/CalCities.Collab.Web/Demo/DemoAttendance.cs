using System.Collections.Immutable;
using System.Globalization;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Demo;

/// <summary>
/// A short meeting that Revenue and Taxation holds while the demonstration is filled, so that its page shows attendance and minutes;
/// and its next one, whose empty agenda can be copied from the first.
/// </summary>
internal static class DemoAttendance
{
    private const string Letter = "Ask staff to draft a letter urging the Legislature to protect local revenues in the state budget";

    private static readonly GroupId Committee = new("rt");
    private static readonly Place Hall = new("1400 K Street, Sacramento", "Second floor meeting room", "", "", true);

    private static readonly ImmutableArray<(ItemKind Kind, string Title)> Items =
    [
        (ItemKind.Informational, "Welcome and introductions"), (ItemKind.PublicComment, "Public comment"),
        (ItemKind.Informational, "State budget update"), (ItemKind.Action, "Letter on the state budget"),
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
            .. Decided(present),
            new MeetingCommand.FinishItem(),
            new MeetingCommand.Adjourn(),
            new MeetingCommand.AddParagraph(Line: 1, Part: 4, "Staff present: the legislative staff and the clerk."),
        ];
    }

    /// <summary>No agenda can be posted in time for a meeting that starts at once, so the committee first makes a finding.</summary>
    private static MeetingCommand[] Decided(MemberId[] present) =>
    [
        new MeetingCommand.MakeMotion(Member(1), MotionKind.OffAgenda, new(null, "", "")) { SecondedBy = Member(2) },
        new MeetingCommand.OpenVote(1, VoteMethod.HandCount),
        new MeetingCommand.EnterHands(1, present.Length, 0, 0),
        new MeetingCommand.CloseVote(1),
        new MeetingCommand.OpenStage(Stage.PublicComment),
        new MeetingCommand.MakeMotion(Member(5), MotionKind.Main, new(null, "", Letter)) { SecondedBy = Member(6) },
        new MeetingCommand.OpenVote(2, VoteMethod.RollCall),
        .. present.Select((member, place) => new MeetingCommand.Cast(2, member, place % 9 == 8 ? Choice.No : Choice.Yes, 1)),
        new MeetingCommand.CloseVote(2),
    ];

    private static MemberId Member(int number) => new(string.Create(CultureInfo.InvariantCulture, $"rt-member-{number:00}"));
}
