using System.Collections.Concurrent;
using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Threads.Posts;

/// <summary>
/// Ten consecutive posts, cached per filtered view. A long thread's posts are worked out only where a page shows them.
/// </summary>
public sealed class SharedBlock
{
    public const int Length = 10;

    /// <summary>Viewers who may read other words have another list of posts.</summary>
    private static readonly Memo<(ImmutableArray<PostId>, DateOnly, BillId?), ConcurrentDictionary<int, SharedBlock>> ByList = new(1);

    private SharedBlock(ImmutableArray<SharedPost> posts) => Posts = posts;

    public ImmutableArray<SharedPost> Posts { get; }

    /// <summary>The block that begins after so many tens of posts.</summary>
    public static SharedBlock Of(ThreadView view, int index, DateOnly today)
    {
        var blocks = ByList.Get(view.Posts, (view.Pins, today, view.Head?.Bill), static _ => new());
        return blocks.GetOrAdd(index, static (index, of) => Make(of.view, index, of.today), (view, today));
    }

    private static SharedBlock Make(ThreadView view, int index, DateOnly today)
    {
        var first = index * Length;
        ImmutableArray<SharedPost> posts =
        [
            .. from place in Enumerable.Range(first, Math.Min(Length, view.Posts.Count - first))
               let post = view.Posts[place]
               select SharedPost.Of(view.Id, post, PostSurroundings.Of(view, post, today)),
        ];
        return new(posts);
    }
}
