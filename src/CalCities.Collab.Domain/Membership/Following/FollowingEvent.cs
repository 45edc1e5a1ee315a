using CalCities.Collab.Groups;
using CalCities.Collab.Notices;

namespace CalCities.Collab.Following;

/// <summary>Everything that can have happened to what a member follows. Kinds are added, never changed: the log keeps them for ever.</summary>
[GenerateSerializer, Alias("following.event")]
public abstract record FollowingEvent
{
    private FollowingEvent() { }

    [GenerateSerializer, Immutable, Alias("following.followed.v1")]
    public sealed record Followed(SubjectId Subject) : FollowingEvent;

    [GenerateSerializer, Immutable, Alias("following.unfollowed.v1")]
    public sealed record Unfollowed(SubjectId Subject) : FollowingEvent;

    [GenerateSerializer, Immutable, Alias("following.muted.v1")]
    public sealed record Muted(GroupId Group) : FollowingEvent;

    [GenerateSerializer, Immutable, Alias("following.unmuted.v1")]
    public sealed record Unmuted(GroupId Group) : FollowingEvent;

    [GenerateSerializer, Immutable, Alias("following.subscribed.v1")]
    public sealed record Subscribed(GroupId Group, GroupMail Mail) : FollowingEvent;
}
