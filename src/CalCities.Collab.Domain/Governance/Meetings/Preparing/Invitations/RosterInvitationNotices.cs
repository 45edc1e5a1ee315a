using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Notices;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>
/// Invitations follow the roster. This goes by the member's events and not the group's, since an email is checked against the member's
/// standing, which changes a moment after the group does.
/// </summary>
public sealed class RosterInvitationNotices : INoticeRules<MemberEvent>
{
    public static int Version => 1;

    public static IEnumerable<NoticeAction> When(Recorded<MemberEvent> recorded)
    {
        var member = Audience.Of(new MemberId(recorded.Stream.Key));
        return recorded.Event switch
        {
            MemberEvent.Seated e =>
            [
                InvitationNotices.InviteToAll(member.Except(InvitedTo(e.Group)).Except(Audiences.WhoMuted(e.Group)), e.Group),
                new Join(InvitedTo(e.Group), member),
            ],
            MemberEvent.Unseated e => [InvitationNotices.UninviteFromAll(member, e.Group), new Leave(InvitedTo(e.Group), member)],
            _ => [],
        };
    }

    /// <summary>A change of role seats a member again, and must not invite them again.</summary>
    private static Audience.Named InvitedTo(GroupId group) => new($"invited/{group}");
}

/// <summary>Whoever unmutes a group is invited to its coming meetings.</summary>
public sealed class UnmutedInvitationNotices : INoticeRules<FollowingEvent>
{
    public static int Version => 1;

    public static IEnumerable<NoticeAction> When(Recorded<FollowingEvent> recorded) => recorded.Event is FollowingEvent.Unmuted e
        ? [InvitationNotices.InviteToAll(Audience.Of(new MemberId(recorded.Stream.Key)), e.Group)]
        : [];
}
