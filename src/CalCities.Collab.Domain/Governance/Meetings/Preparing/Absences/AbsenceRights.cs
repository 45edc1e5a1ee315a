using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Who may excuse an absence, and who may send regrets. Pages offer their buttons by the same rules.</summary>
public sealed class AbsenceRights : IRights
{
    public static readonly Right Excuse = new("minutes not yet approved", MeetingRights.Manage.May, AbsenceRefusals.NotYoursToExcuse,
        "meetings.excuse", "meetings.undo-excuse")
    { Never = MeetingRights.Manage.Never };

    public static readonly Right SendRegrets = new("planned, for one's own seat", ActorKinds.Oneself, AbsenceRefusals.RegretsNeedASeat,
        "meetings.answer-invitation");

    private static readonly Right RemindByRule =
        new("planned, two days ahead", ActorKinds.Rule, MeetingRefusals.OnlyPeople, "meetings.send-reminder");

    public static ImmutableArray<Right> Rows { get; } = [Excuse, SendRegrets, RemindByRule];

    public static bool MayExcuse(Profile profile, Meeting meeting) => ValidateExcusing(profile, meeting) is null;

    public static bool MaySendRegrets(Profile profile, Meeting meeting) => ValidateRegrets(profile, meeting) is null;

    /// <summary>Minutes that were approved as corrected stay open to the clerk, who enters the corrections.</summary>
    internal static Refusal? ValidateExcusing(Profile profile, Meeting meeting)
    {
        var (group, minutes) = (meeting.ItsPlan.Group, meeting.ItsPlan.Minutes);
        if (Excuse.Validate(MeetingRights.ToMeetingsOf(profile, group)) is { } refusal)
            return refusal;
        if (meeting is Meeting.Cancelled)
            return MeetingRefusals.HasEnded;
        if (minutes.AreFinal || (minutes.Approved is not null && !MeetingRights.MayCorrect(profile, group)))
            return AbsenceRefusals.AttendanceIsFinal;
        return null;
    }

    internal static Refusal? ValidateRegrets(Profile profile, Meeting meeting)
    {
        if (SendRegrets.Validate(Votes(profile, meeting.ItsPlan.Group) ? ActorKinds.Oneself : ActorKinds.Nobody) is { } refusal)
            return refusal;
        if (meeting.HasEnded)
            return MeetingRefusals.HasEnded;
        return meeting is Meeting.Planned ? null : AbsenceRefusals.TooLateForRegrets;
    }

    internal static bool Votes(Profile profile, GroupId group) => profile.RoleIn(group) is { } role && new Held(role, null, null).Counts;
}
