using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Meetings.Record;

/// <summary>It takes two people to add a vote after the meeting.</summary>
public sealed class LateRecordRights : IRights
{
    public static readonly Right Enter = new("held, and its minutes not approved", MeetingRights.Clerks,
        LateRecordRefusals.OnlyTheClerkEnters, "meetings.begin-late-record", "meetings.list-late-attendance", "meetings.enter-late-item",
        "meetings.remove-late-item", "meetings.discard-late-record", "meetings.submit-late-record")
    { Never = MeetingRights.Correct.Never };

    /// <summary>Oneself: whom the record names as presiding.</summary>
    public static readonly Right Confirm = new("entered and submitted by someone else",
        ActorKinds.Chair | ActorKinds.ViceChair | ActorKinds.Secretary | ActorKinds.Oneself,
        LateRecordRefusals.OnlyTheChairConfirms, "meetings.confirm-late-record")
    { Never = Enter.Never | ActorKinds.CommitteeClerk };

    public static ImmutableArray<Right> Rows { get; } = [Enter, Confirm];

    public static bool MayConfirm(MemberId member, Profile profile, MeetingPlan plan) =>
        ValidateConfirming(member, profile, plan) is null;

    internal static Refusal? ValidateConfirming(MemberId member, Profile profile, MeetingPlan plan)
    {
        var presided = plan.LateRecord?.Officer == member ? ActorKinds.Oneself : ActorKinds.Nobody;
        if (Confirm.Validate(MeetingRights.ToMeetingsOf(profile, plan.Group) | presided) is { } refusal)
            return refusal;
        return plan.LateRecord is { } record && record.Authors.Contains(member) ? LateRecordRefusals.EnteredItYourself : null;
    }
}
