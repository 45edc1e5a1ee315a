using CalCities.Collab.Meetings;
using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab.Threads;

/// <summary>What a discussion needs to know when it stands on a meeting's page.</summary>
/// <param name="Since">When its item was called.</param>
/// <param name="Present">Those who take part in the item.</param>
/// <param name="IsVoting">A screen reader then says nothing of new posts, so that they don't talk over the call to vote.</param>
public sealed record InMeeting(MeetingId Meeting, DateTimeOffset Since, ImmutableArray<MemberId> Present, bool IsVoting)
{
    /// <summary>So many posts from before the item was called are shown, so that the room sees where the debate left off.</summary>
    private const int EarlierPostsShown = 2;

    /// <summary>What the meeting has done on the item, oldest first. These lines stand among the posts.</summary>
    public ImmutableArray<PostInsert> Events { get; init; } = [];

    /// <summary>Told as she types.</summary>
    public Action? Writing { get; init; }

    /// <summary>Told when her post is recorded.</summary>
    public Action<PostId>? Posted { get; init; }

    public int CountPostsToOpenWith(ThreadView view)
    {
        var postsSinceItemCalled = view.Posts.Count - 1 - view.Posts.FindLastIndex(post => post.At < Since);
        return postsSinceItemCalled + EarlierPostsShown;
    }
}
