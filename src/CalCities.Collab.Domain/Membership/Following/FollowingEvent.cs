using CalCities.Collab.Groups;
using CalCities.Collab.Notices;

namespace CalCities.Collab.Following;

/// <summary>Everything that can have happened to what a member follows. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record FollowingEvent
{
    [Kind("following.followed.v1")]
    public sealed record Followed(SubjectId Subject) : FollowingEvent;

    [Kind("following.unfollowed.v1")]
    public sealed record Unfollowed(SubjectId Subject) : FollowingEvent;

    [Kind("following.muted.v1")]
    public sealed record Muted(GroupId Group) : FollowingEvent;

    [Kind("following.unmuted.v1")]
    public sealed record Unmuted(GroupId Group) : FollowingEvent;

    [Kind("following.subscribed.v1")]
    public sealed record Subscribed(GroupId Group, GroupMail Mail) : FollowingEvent;
}
