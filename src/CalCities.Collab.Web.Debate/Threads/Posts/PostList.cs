using System.Collections.Concurrent;
using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Threads.Posts;

/// <summary>The posts on a page, in their order. Pages that show the same part of the same filtered view share one list.</summary>
internal sealed class PostList
{
    private static readonly Memo<(ImmutableArray<PostId>, DateOnly, BillId?), ConcurrentDictionary<(int From, int To), PostList>> Windows =
        new(1);
    private static readonly Memo<object, SharedPost[]> Changes = new();

    /// <summary>Stands for this list as a key, so that no list keeps an earlier one alive.</summary>
    private readonly object token = new();

    /// <param name="places">In the thread, from 0.</param>
    public PostList(ThreadView view, IEnumerable<int> places, DateOnly today)
    {
        All = [.. places.Select(place => SharedBlock.Of(view, place / SharedBlock.Length, today).Posts[place % SharedBlock.Length])];
        foreach (var number in All.Select(shared => shared.Post.Number))
        {
            if (NumberRanges is [.., var last] && last[1] == number - 1)
                last[1] = number;
            else
                NumberRanges.Add([number, number]);
        }
    }

    public SharedPost[] All { get; }

    public List<int[]> NumberRanges { get; } = [];

    public static PostList Of(ThreadView view, PostWindow window, DateOnly today) => Windows
        .Get(view.Posts, (view.Pins, today, view.Head?.Bill), static _ => new())
        .GetOrAdd((window.From, window.To),
            static (part, of) => new(of.view, Enumerable.Range(part.From, part.To - part.From), of.today), (view, today));

    /// <summary>The posts that are new or have changed.</summary>
    public SharedPost[] Since(PostList? before) =>
        before is null ? All : Changes.Get(this, before.token, (All, before), static (_, lists) => [.. lists.All.Except(lists.before.All)]);
}
