using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Notices;

namespace CalCities.Collab.Following;

/// <summary>Everything that a member can ask of what they follow.</summary>
public closed record FollowingCommand : ICommand
{
    ImmutableArray<StreamId> ICommand.Needs => this switch
    {
        Follow { Subject.FactStream: { } stream } => [stream],
        Unfollow { Subject.FactStream: { Type: SubjectId.Thread } stream } => [stream],
        FollowBills c => [.. c.Bills.Select(bill => bill.Stream)],
        _ => [],
    };

    [Kind("following.follow")]
    public sealed record Follow(SubjectId Subject) : FollowingCommand;

    [Kind("following.unfollow")]
    public sealed record Unfollow(SubjectId Subject) : FollowingCommand;

    /// <summary>Up to <see cref="ICommand.MaxNeeds"/> bills at once.</summary>
    [Kind("following.follow-bills")]
    public sealed record FollowBills(ImmutableArray<BillId> Bills) : FollowingCommand;

    [Kind("following.unfollow-bills")]
    public sealed record UnfollowBills(ImmutableArray<BillId> Bills) : FollowingCommand;

    /// <summary>Hears nothing of the meetings of a group that they sit in; nobody else needs to say so.</summary>
    [Kind("following.mute")]
    public sealed record Mute(GroupId Group) : FollowingCommand;

    [Kind("following.unmute")]
    public sealed record Unmute(GroupId Group) : FollowingCommand;

    /// <summary>Chooses the emails of a group that they sit in. Asking for any also unmutes it.</summary>
    [Kind("following.subscribe")]
    public sealed record Subscribe(GroupId Group, GroupMail Mail) : FollowingCommand;

    /// <summary>Adds what a person's second account followed and chose. What this account chose for a group stays.</summary>
    [Kind("following.take-over")]
    public sealed record TakeOver(ImmutableArray<SubjectId> Subjects, ImmutableArray<GroupChoice> Groups) : FollowingCommand;
}

/// <summary>What a member chose for a group that they sit in. Mail is null if they never chose.</summary>
public sealed record GroupChoice(GroupId Group, bool IsMuted, GroupMail? Mail);
