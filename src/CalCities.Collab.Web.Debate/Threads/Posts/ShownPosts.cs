using CalCities.Collab.Live.Html;

namespace CalCities.Collab.Threads.Posts;

/// <summary>Remembers which rows one browser has, and sends only the rows that differ. The first Show sends every row.</summary>
/// <param name="channel">Null in a prerendered page, where Blazor draws every row.</param>
internal sealed class ShownPosts(IHtmlChannel? channel)
{
    /// <summary>
    /// Caches patches of one or two rows by their HTML, since most readers get the same patch. A new post or agreement changes one
    /// row, and a reply changes two.
    /// </summary>
    private static readonly Memo<(string First, string Last, string? Announcement), HtmlPatch> SmallPatches = new(capacity: 16);

    private PostList? previousPosts;
    private PostReader? previousReader;

    /// <summary>The rows that don't go through the channel. This stays the same list object until those rows change.</summary>
    public IReadOnlyList<SharedPost> DrawnByBlazor { get; private set; } = [];

    /// <param name="announcement">What a screen reader should say of new posts, if anything.</param>
    public void Show(PostList posts, PostReader reader, string? announcement)
    {
        var changed = ChangedRows(posts, reader);
        if (changed.Length > 0 || announcement is not null || HasDifferentRows(posts))
            Update(posts, changed, reader, announcement);

        previousPosts = posts;
        previousReader = reader;
    }

    /// <summary>The rows whose post has changed, and the rows that this reader now sees differently.</summary>
    private SharedPost[] ChangedRows(PostList posts, PostReader reader)
    {
        var changed = posts.Since(previousPosts);
        if (previousReader is null || reader == previousReader)
            return changed;

        return WithRowsThatLookDifferent(changed, posts, reader, previousReader);
    }

    /// <summary>This is a separate method so that its lambda is allocated only when the reader has changed.</summary>
    private static SharedPost[] WithRowsThatLookDifferent(SharedPost[] changed, PostList posts, PostReader reader, PostReader before)
    {
        var lookDifferent = posts.All.Where(row =>
            reader.LookOf(row) != before.LookOf(row) || reader.IsDrawnByBlazor(row) != before.IsDrawnByBlazor(row));
        return [.. changed.Union(lookDifferent)];
    }

    /// <summary>True if rows have come, gone or moved, as with a new filter.</summary>
    private bool HasDifferentRows(PostList posts)
    {
        if (previousPosts is null)
            return true;
        return posts != previousPosts && !posts.All.SequenceEqual(previousPosts.All);
    }

    private void Update(PostList posts, SharedPost[] changed, PostReader reader, string? announcement)
    {
        if (channel is null)
        {
            SetDrawnByBlazor(posts.All);
            return;
        }

        var sent = RowsForChannel(changed, reader);
        channel.Send(PatchOf(posts, sent, reader, announcement));

        var mayHaveBlazorRows = sent.Length < changed.Length || DrawnByBlazor.Count > 0;
        if (mayHaveBlazorRows)
            SetDrawnByBlazor(Array.FindAll(posts.All, reader.IsDrawnByBlazor));
    }

    private void SetDrawnByBlazor(SharedPost[] rows)
    {
        if (!rows.SequenceEqual(DrawnByBlazor))
            DrawnByBlazor = rows;
    }

    /// <summary>Leaves out the rows that Blazor draws. There are nearly always none, and then nothing is copied.</summary>
    private static SharedPost[] RowsForChannel(SharedPost[] rows, PostReader reader)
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

        // The cache is kept for each list of posts. The inputs are passed as an argument, so that the lambda needs no closure.
        var key = (HtmlOf(rows[0], reader), HtmlOf(rows[^1], reader), announcement);
        var inputs = (posts, rows, reader);
        return SmallPatches.Get(owner: posts, key, inputs,
            static (key, input) => NewPatch(input.posts, input.rows, input.reader, key.Announcement));
    }

    private static HtmlPatch NewPatch(PostList posts, SharedPost[] rows, PostReader reader, string? announcement)
    {
        var htmlByAnchor = rows.ToDictionary(row => row.Anchor, string? (row) => HtmlOf(row, reader), StringComparer.Ordinal);
        return new HtmlPatch(IsWhole: false, htmlByAnchor) { Order = posts.NumberRanges, Announcement = announcement };
    }

    private static string HtmlOf(SharedPost post, PostReader reader) => post.Html(reader.LookOf(post)).Markup.Value;
}
