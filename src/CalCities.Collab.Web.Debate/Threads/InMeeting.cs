using CalCities.Collab.Meetings;

namespace CalCities.Collab.Threads;

/// <summary>What a discussion needs to know when it stands on a meeting's page.</summary>
/// <param name="Since">When its item was called.</param>
/// <param name="Present">Those who take part in the item.</param>
/// <param name="IsVoting">A screen reader then says nothing of new posts, so that they don't talk over the call to vote.</param>
public sealed record InMeeting(MeetingId Meeting, DateTimeOffset Since, ImmutableArray<MemberId> Present, bool IsVoting)
{
    /// <summary>Gives a writer the floor. Null for all but those who preside.</summary>
    public Func<MemberId, Task>? GiveFloor { get; init; }

    /// <summary>Told as she types.</summary>
    public Action? Writing { get; init; }

    /// <summary>Told when her post is recorded.</summary>
    public Action<PostId>? Posted { get; init; }

    public StanceTally StancesIn(ThreadView view) => StanceTally.Of(view, Present);

    /// <summary>How many posts were written since the item was called.</summary>
    public int CountPostsSinceItemCalled(ThreadView view) => view.Posts.Count - 1 - view.Posts.FindLastIndex(post => post.At < Since);
}
