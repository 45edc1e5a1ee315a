using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings;

/// <summary>Which groups' meetings count as a member's own.</summary>
public static class OwnMeetings
{
    /// <summary>League staff and the league's clerk serve every group.</summary>
    public static bool ServesAll(Viewer viewer) => viewer.Profile.Duty is Duty.Staff or Duty.Clerk;

    public static bool IsOwn(Viewer viewer, GroupId group) => ServesAll(viewer) || viewer.Profile.RoleIn(group) is not null;
}
