namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Those who write an agenda also look after its files.</summary>
public sealed class FileRights : IRights
{
    public static readonly Right Attach = new("planned or under way", MeetingRights.Manage.May, MeetingRefusals.NotYourMeeting,
        "meetings.attach-file", "meetings.change-file", "meetings.make-file-public", "meetings.replace-file", "meetings.move-file")
    { Never = MeetingRights.Manage.Never };

    public static readonly Right Withdraw = new("any", MeetingRights.Manage.May, MeetingRefusals.NotYourMeeting,
        "meetings.withdraw-file", "meetings.remove-file")
    { Never = MeetingRights.Manage.Never };

    public static readonly Right WithdrawByRule = new("withdrawn in a meeting that shares its item", ActorKinds.Rule,
        MeetingRefusals.OnlyPeople, "meetings.withdraw-file");

    public static readonly Right DropErased =
        new("erased by two people", ActorKinds.Rule, FileRefusals.OnlyByErasure, "meetings.drop-erased-file");

    public static ImmutableArray<Right> Rows { get; } = [Attach, Withdraw, WithdrawByRule, DropErased];
}
