using CalCities.Collab.Threads.Asking;

namespace CalCities.Collab.Threads.Posts;

/// <summary>Something that happened between two posts: a motion or poll began, a repair was made, or a body voted.</summary>
/// <param name="Address">Empty for a line that leads nowhere.</param>
public sealed record PostInsert(DateTimeOffset At, string Text, string Address)
{
    /// <summary>Set where a <see cref="QuestionCard"/> stands in its place.</summary>
    public GroupQuestion? Card { get; init; }

    /// <summary>Each follows the last post before it. A line that is older than the first post is only in the overview.</summary>
    internal static IEnumerable<(PostId After, PostInsert Insert)> In(ThreadView view, IEnumerable<PostInsert> results)
    {
        var cards = from placed in view.Cards
                    where placed.After is not null
                    let card = new PostInsert(placed.At, "", placed.Question.AddressIn(view.Id)) { Card = placed.Question }
                    select (After: placed.After!.Value, Insert: card);
        var lines = Place(view, AcceptedChanges(view).Concat(view.BillAndGroupChanges.Select(Repair)).Concat(results));
        return cards.Concat(lines).OrderBy(placed => placed.Insert.At);
    }

    /// <summary>Puts each line after the last post before it. A line that is older than the first post is left out.</summary>
    internal static IEnumerable<(PostId After, PostInsert Insert)> Place(ThreadView view, IEnumerable<PostInsert> lines) =>
        from line in lines
        let post = view.Posts.FindLast(post => post.At <= line.At)
        where post is not null
        select (post.Id, line);

    private static IEnumerable<PostInsert> AcceptedChanges(ThreadView view) =>
        from proposal in view.Proposals
        where view.IsShown(proposal)
        from wording in proposal.Wordings
        where wording.SuggestedBy is not null
        let text = $"A change by {wording.SuggestedBy!.DisplayName} to motion {proposal.Number} was accepted"
        select new PostInsert(wording.At, text, $"/threads/{view.Id}#motion-{proposal.Number}");

    private static PostInsert Repair(Recorded<ThreadEvent> recorded)
    {
        if (recorded.Event is ThreadEvent.Moved moved)
            return new(recorded.Time, $"{moved.By.DisplayName} moved this discussion to {moved.GroupName}", $"/groups/{moved.Group}");
        var set = (ThreadEvent.BillSet)recorded.Event;
        var change = set.Before is { } was ? $"changed the bill from {was.Number}" : "set the bill";
        return new(recorded.Time, $"{set.By.DisplayName} {change} to {set.BillNumber ?? "none"}", $"/bills/{set.Bill ?? set.Before}");
    }
}

/// <summary>What meetings have made of a discussion: where it is now, if anywhere, and the results so far.</summary>
public sealed record ThreadProgress(PostInsert? State, ImmutableArray<PostInsert> Results)
{
    /// <summary>The numbers of the motions that the group has decided. They invite no more changes or answers.</summary>
    public ImmutableArray<int> Decided { get; init; } = [];
}

/// <summary>Tells a discussion what meetings have decided, where it has no page that follows them.</summary>
public interface IDecidedMotions
{
    /// <inheritdoc cref="ThreadProgress.Decided" />
    Task<ImmutableArray<int>> In(ThreadId thread);
}
