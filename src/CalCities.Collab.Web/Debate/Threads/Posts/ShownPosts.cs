using CalCities.Collab.Live;

namespace CalCities.Collab.Threads;

/// <summary>The posts on one page, and which of them the browser has to be sent.</summary>
internal sealed class ShownPosts
{
    private List<SharedPost> posts = [], before = [];
    private List<SharedPost> live = [];
    private PostReader? reader;

    public IReadOnlyList<SharedPost> All => posts;

    /// <summary>Those that need the circuit. It stays the same list while they do.</summary>
    public IReadOnlyList<SharedPost> Live => live;

    /// <summary>The browser may have missed something, or has lost its list.</summary>
    public void SendAllAgain()
    {
        posts.Clear();
        reader = null;
    }

    /// <param name="feed">Null where Blazor draws every row: in a first look.</param>
    public void Show(IEnumerable<SharedPost> now, PostReader by, RowFeed? feed)
    {
        (before, posts) = (posts, before);
        posts.AddRange(now);
        if (feed is not null && (by != reader || !posts.SequenceEqual(before)))
            feed.Send(posts.Select(shared => shared.Post.Number), Changed(by));
        var needed = posts.FindAll(by.NeedsCircuit);
        if (!needed.SequenceEqual(live))
            live = needed;
        reader = by;
        before.Clear();
    }

    private IEnumerable<SharedHtml> Changed(PostReader by)
    {
        var next = 0;
        foreach (var shared in posts)
        {
            // Rows mostly keep their order.
            var place = next < before.Count && before[next].Post.Number == shared.Post.Number ? next : PlaceBefore(shared.Post.Number);
            var old = place < 0 ? null : before[place];
            next = place + 1;
            if ((old == shared && ReferenceEquals(by, reader)) || by.NeedsCircuit(shared))
                continue;
            var look = by.LookOf(shared);
            if (old != shared || reader!.NeedsCircuit(old) || reader.LookOf(old) != look)
                yield return shared.Html(look);
        }
    }

    private int PlaceBefore(int number) => before.FindIndex(shared => shared.Post.Number == number);
}
