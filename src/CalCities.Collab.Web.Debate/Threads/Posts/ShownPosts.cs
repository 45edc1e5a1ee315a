using CalCities.Collab.Live.Html;

namespace CalCities.Collab.Threads.Posts;

/// <summary>Remembers which rows one browser has, and sends it those that differ. A new one sends them all.</summary>
/// <param name="channel">Null where Blazor draws every row: in a prerendered page.</param>
internal sealed class ShownPosts(IHtmlChannel? channel)
{
    /// <summary>A new post or agreement is the same patch for most of a crowd. A reply changes two rows.</summary>
    private static readonly Memo<(string First, string Last, string? Announcement), HtmlPatch> SmallPatches = new(capacity: 16);

    private PostList? before;
    private PostReader? readerBefore;

    /// <summary>The rows that don't go through the channel. It is the same list until they change.</summary>
    public IReadOnlyList<SharedPost> DrawnByBlazor { get; private set; } = [];

    public void Show(PostList posts, PostReader reader, string? announcement)
    {
        var changed = posts.Since(before);
        if (readerBefore is not null && reader != readerBefore)
            changed = [.. changed.Union(LookDifferent(posts, reader))];
        if (before is null || changed.Length > 0 || announcement is not null || (posts != before && !posts.All.SequenceEqual(before.All)))
        {
            var sent = channel is null ? [] : ForChannel(changed, reader);
            channel?.Send(PatchOf(posts, sent, reader, announcement));
            if (sent.Length < changed.Length || DrawnByBlazor.Count > 0)
                SetDrawnByBlazor(channel is null ? posts.All : Array.FindAll(posts.All, reader.IsDrawnByBlazor));
        }

        (before, readerBefore) = (posts, reader);
    }

    /// <summary>Nearly always all of them, and then nothing is copied.</summary>
    private static SharedPost[] ForChannel(SharedPost[] rows, PostReader reader)
    {
        foreach (var row in rows)
        {
            if (reader.IsDrawnByBlazor(row))
                return [.. rows.Except(rows.Where(reader.IsDrawnByBlazor))];
        }

        return rows;
    }

    private static HtmlPatch PatchOf(PostList posts, SharedPost[] rows, PostReader reader, string? announcement)
    {
        if (rows.Length is not (1 or 2))
            return NewPatch(posts, rows, reader, announcement);
        return SmallPatches.Get(posts, (HtmlOf(rows[0], reader), HtmlOf(rows[^1], reader), announcement), (posts, rows, reader),
            static (key, of) => NewPatch(of.posts, of.rows, of.reader, key.Announcement));
    }

    private static HtmlPatch NewPatch(PostList posts, SharedPost[] rows, PostReader reader, string? announcement) =>
        new(false, rows.ToDictionary(row => row.Anchor, string? (row) => HtmlOf(row, reader), StringComparer.Ordinal))
        {
            Order = posts.NumberRanges,
            Announcement = announcement,
        };

    private static string HtmlOf(SharedPost post, PostReader reader) => post.Html(reader.LookOf(post)).Markup.Value;

    private IEnumerable<SharedPost> LookDifferent(PostList posts, PostReader reader) => posts.All.Where(post =>
        (reader.IsDrawnByBlazor(post), reader.LookOf(post)) != (readerBefore!.IsDrawnByBlazor(post), readerBefore.LookOf(post)));

    private void SetDrawnByBlazor(SharedPost[] drawn) => DrawnByBlazor = drawn.SequenceEqual(DrawnByBlazor) ? DrawnByBlazor : drawn;
}
