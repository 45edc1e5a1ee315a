using CalCities.Collab.Meetings.Floor;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Absences are excused, and members send regrets. Neither touches the roll, so the quorum stays as it is.</summary>
internal static class AbsenceRules
{
    public static Decision<MeetingEvent> Excuse(MeetingContext context, MeetingCommand.Excuse c)
    {
        if (AbsenceRights.ValidateExcusing(context.By.Profile, context.Meeting) is { } refusal)
            return refusal;
        if (!HoldsASeat(context, c.Seat))
            return AbsenceRefusals.NotAVotingMember;
        if (RollOf(context.Meeting)?.Find(c.Seat)?.Occupant == c.Seat)
            return AbsenceRefusals.CheckedInAlready;
        if (context.Plan.Absences.Excused.Contains(c.Seat))
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.Excused(c.Seat, NameOf(context, c.Seat), context.Byline);
    }

    public static Decision<MeetingEvent> UndoExcuse(MeetingContext context, MeetingCommand.UndoExcuse c)
    {
        if (AbsenceRights.ValidateExcusing(context.By.Profile, context.Meeting) is { } refusal)
            return refusal;
        if (!context.Plan.Absences.Excused.Contains(c.Seat))
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.ExcuseUndone(c.Seat, NameOf(context, c.Seat), context.Byline);
    }

    /// <summary>By the meeting's own roll once there is one, since the group's seats may have changed since.</summary>
    private static bool HoldsASeat(MeetingContext context, MemberId member)
    {
        if (RollOf(context.Meeting) is { } roll)
            return roll.Find(member) is not null;
        return ProfileOf(context, member) is { } profile && AbsenceRights.Votes(profile, context.Plan.Group);
    }

    private static Roll? RollOf(Meeting meeting) =>
        ((meeting as Meeting.Sitting)?.Session ?? (meeting as Meeting.Adjourned)?.Session)?.Roll;

    /// <summary>A suspended account tells no name.</summary>
    private static string NameOf(MeetingContext context, MemberId member) => ProfileOf(context, member)?.DisplayName ?? "A member";

    private static Profile? ProfileOf(MeetingContext context, MemberId member) =>
        context.Decision.GetFact<MemberFact>(member.Stream)?.Profile;
}
