using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Threads;

/// <summary>
/// What pages show of a thread. Posts are in the order of writing, and are numbered from 1. Pages get the view through
/// <see cref="ThreadVisibility"/>, which removes the text of the posts that a viewer may not read. A post is Standing until its author
/// withdraws it or a chair hides it. Its text can then also be withheld, so that nobody at all is given it.
/// ThreadView.Fold.cs applies events, and ThreadView.Redaction.cs removes texts.
/// </summary>
public sealed partial record ThreadView : IView<ThreadView, ThreadEvent>
{
    private ThreadView(ThreadId id) => Id = id;

    public ThreadId Id { get; }

    /// <summary>The stream's version that this view has folded.</summary>
    public long Version { get; private init; }

    /// <summary>The version of the last event for which a whole page is redrawn: any but a new post, an agreement or a stance.</summary>
    public long LastFullRedrawVersion { get; private init; }

    /// <summary>Null before the thread is opened.</summary>
    public ThreadHead? Head { get; private init; }

    /// <summary>Who closed the thread and when. Null while the thread is open.</summary>
    public ThreadClosing? Closing { get; private init; }

    public ImmutableList<PostView> Posts { get; private init; } = [];

    /// <summary>The pinned posts, in the order in which they were pinned.</summary>
    public ImmutableArray<PostId> Pins { get; private init; } = [];

    /// <summary>The ids of each post's replies, for posts that have any.</summary>
    public ImmutableDictionary<PostId, ImmutableList<PostId>> Replies { get; private init; } = [];

    /// <summary>The members who have taken part, as the open-meeting guard counts them.</summary>
    public ImmutableHashSet<MemberId> Speakers { get; private init; } = [];

    /// <summary>The events that changed the thread's bill or group, oldest first.</summary>
    public ImmutableArray<Recorded<ThreadEvent>> BillAndGroupChanges { get; private init; } = [];

    /// <summary>The proposed motions and polls, oldest first. They are shown as cards between the posts.</summary>
    public ImmutableArray<MotionOrPollCard> Cards { get; private init; } = [];

    /// <summary>The chair's requests that the group answer a poll or a proposed motion.</summary>
    public ImmutableArray<AnswerRequest> Requests { get; private init; } = [];

    /// <summary>Null while the thread has no summary.</summary>
    public Summary? Summary { get; private init; }

    /// <summary>How many times the summary was written or removed. A new summary names the revision that it replaces.</summary>
    public int SummaryRevision { get; private init; }

    /// <summary>The proposed motions, oldest first. Only some viewers get a motion for which <see cref="IsShown"/> is false.</summary>
    public ImmutableArray<Proposal> Proposals { get; private init; } = [];

    public ImmutableArray<StrawPoll> Polls { get; private init; } = [];

    /// <summary>The proposed motions that the chair has sent to the agenda.</summary>
    public ImmutableArray<Submission> Submissions { get; private init; } = [];

    /// <summary>Each post's index in <see cref="Posts"/>, by the post's id.</summary>
    private ImmutableDictionary<string, int> IndexById { get; init; } = ImmutableDictionary.Create<string, int>(StringComparer.Ordinal);

    /// <summary>The thread's bill, then the bill's earlier numbers, newest first. Older agendas still use the earlier numbers.</summary>
    public IEnumerable<BillId> BillNumbers()
    {
        var changesNewestFirst = BillAndGroupChanges.Select(change => change.Event).OfType<ThreadEvent.BillSet>().Reverse();
        var earlierNumbers = changesNewestFirst.TakeWhile(change => change.IsRenumbering).Select(change => change.Before);
        return earlierNumbers.Prepend(Head?.Bill).OfType<BillId>().Distinct();
    }

    public static ThreadView Blank(StreamId stream) => new(new ThreadId(stream.Key));

    /// <summary>A post by id, or null.</summary>
    public PostView? Find(PostId id) => id.Value is { } key && IndexById.TryGetValue(key, out var index) ? Posts[index] : null;

    /// <summary>The post that is marked as a question's answer; null if there is none, or it is hidden or withdrawn.</summary>
    public PostView? AnswerTo(PostView question) =>
        question.Answer is { } id && Find(id) is { State: PostState.Standing } answer ? answer : null;

    /// <summary>True if all readers see a proposed motion: it isn't withdrawn, or made from a post that is hidden or withheld.</summary>
    public bool IsShown(Proposal proposal)
    {
        if (proposal.WithdrawnBy is not null)
            return false;
        if (proposal.From is not { } sourcePost)
            return true;
        return Find(sourcePost) is { State: not PostState.Hidden, Withheld: null };
    }

    /// <summary>The text that a quote refers to. Null if the quoted post is now hidden or withdrawn.</summary>
    public string? Excerpt(Quote quote)
    {
        if (Find(quote.Of) is not { State: PostState.Standing } post || quote.Revision >= post.Revisions.Length)
            return null;

        var body = post.Revisions[quote.Revision].Body;
        var start = quote.Start;
        var end = quote.Start + quote.Length;

        // An excerpt never begins or ends in the middle of a surrogate pair.
        if (start < body.Length && char.IsLowSurrogate(body[start]))
            start++;
        if (end < body.Length && char.IsLowSurrogate(body[end]))
            end--;
        return start < end ? body[start..end] : null;
    }
}

/// <param name="After">The last post that was written before the motion or poll, if any.</param>
public readonly record struct MotionOrPollCard(GroupQuestion Question, PostId? After, DateTimeOffset At);

/// <summary>What a thread is about, and who opened it.</summary>
public sealed record ThreadHead(
    string Title, GroupId Group, string GroupName, BillId? Bill, string? BillNumber, Readers Readers, MemberId OpenedBy, Byline By,
    DateTimeOffset At)
{
    /// <summary>True if the thread began open to all members, and was later limited to its group.</summary>
    public bool WasNarrowed { get; init; }

    /// <summary>True if the thread was opened for its bill's item on an agenda, and not by its first post.</summary>
    public bool IsForAgenda { get; init; }
}

public sealed record ThreadClosing(Byline By, DateTimeOffset At)
{
    /// <summary>What came of the thread, in the chair's words; empty if she gave none.</summary>
    public string Outcome { get; init; } = "";

    public ThreadId? DuplicateOf { get; init; }

    /// <summary>True if the thread was removed while empty. A removed thread appears in no list.</summary>
    public bool IsRemoved { get; init; }
}
