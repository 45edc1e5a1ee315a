using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Who says which discussion is an item's.</summary>
public sealed class DiscussionRights : IRights
{
    public static readonly Right Choose = new("planned or under way", ActorKinds.Chair | ActorKinds.ViceChair | ActorKinds.Staff,
        DiscussionRefusals.OnlyChairOrStaffChoose, "meetings.set-discussion")
    { Never = MeetingRights.Manage.Never };

    public static readonly Right RecordByRule = new("an item without a discussion", ActorKinds.Rule,
        DiscussionRefusals.OnlyTheHubRecords, "meetings.find-discussions", "meetings.note-discussion");

    public static readonly Right PutBills = new("planned", MeetingRights.Manage.May, MeetingRefusals.NotYourMeeting,
        "meetings.put-bills", "meetings.take-back-bills")
    { Never = MeetingRights.Manage.Never };

    public static ImmutableArray<Right> Rows { get; } = [Choose, RecordByRule, PutBills];

    public static bool MayChoose(Profile profile, GroupId group) => Choose.Allows(profile.To(group));
}
