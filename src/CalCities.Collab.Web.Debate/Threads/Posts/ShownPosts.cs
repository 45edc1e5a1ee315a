using CalCities.Collab.Live.Html;

namespace CalCities.Collab.Threads.Posts;

/// <summary>
/// Remembers which rows one browser has, and sends only the rows that differ. The first Show sends every row. Most rows go through
/// the channel as HTML that all readers share. A row with a form or a live card is a "Blazor row", which the page draws itself.
/// </summary>
/// <param name="channel">Null in a prerendered page, where Blazor draws every row.</param>
internal sealed class ShownPosts(IHtmlChannel? channel)
{
    /// <summary>
    /// Caches patches of one or two rows by their HTML, since most readers get the same patch. A new post or agreement changes one
    /// row, and a reply changes two.
    /// </summary>
    private static readonly Memo<(string First, string Last, string? Announcement), HtmlPatch> SmallPatches = new(capacity: 16);

    private PostList? previousPosts;
    private ReaderRowState? previousRowState;

    public IReadOnlyList<SharedPost> BlazorRows { get; private set; } = [];

    /// <param name="announcement">What a screen reader should say of new posts, if anything.</param>
    public void Show(PostList posts, ReaderRowState rowState, string? announcement)
    {
        var changed = ChangedRows(posts, rowState);
        if (changed.Length > 0 || announcement is not null || HaveRowsComeOrGone(posts))
            Update(posts, changed, rowState, announcement);

        previousPosts = posts;
        previousRowState = rowState;
    }

    /// <summary>The rows whose post has changed since the last call, and the rows that this reader now sees differently.</summary>
    private SharedPost[] ChangedRows(PostList posts, ReaderRowState rowState)
    {
        var changed = posts.Since(previousPosts);
        if (previousRowState is null || rowState == previousRowState)
            return changed;

        return WithRowsThatLookDifferent(changed, posts, rowState, previousRowState);
    }

    /// <summary>This is a separate method so that its lambda is allocated only when the row state has changed.</summary>
    private static SharedPost[] WithRowsThatLookDifferent(
        SharedPost[] changed, PostList posts, ReaderRowState rowState, ReaderRowState before)
    {
        var lookDifferent = posts.All.Where(row =>
            rowState.LookOf(row) != before.LookOf(row) || rowState.HasOwnParts(row) != before.HasOwnParts(row));
        return [.. changed.Union(lookDifferent)];
    }

    /// <summary>True if rows have come, gone or moved, as with a new filter.</summary>
    private bool HaveRowsComeOrGone(PostList posts)
    {
        if (previousPosts is null)
            return true;
        return posts != previousPosts && !posts.All.SequenceEqual(previousPosts.All);
    }

    private void Update(PostList posts, SharedPost[] changed, ReaderRowState rowState, string? announcement)
    {
        if (channel is null)
        {
            SetRowsInMarkup(posts.All);
            return;
        }

        var sent = RowsForChannel(changed, rowState);
        channel.Send(PatchOf(posts, sent, rowState, announcement));

        // The Blazor rows are listed again if a row has become one, or if one may have stopped being one.
        var hasChangedBlazorRow = sent.Length < changed.Length;
        if (hasChangedBlazorRow || BlazorRows.Count > 0)
            SetRowsInMarkup(Array.FindAll(posts.All, rowState.HasOwnParts));
    }

    private void SetRowsInMarkup(SharedPost[] rows)
    {
        if (!rows.SequenceEqual(BlazorRows))
            BlazorRows = rows;
    }

    /// <summary>Leaves out the rows that Blazor draws. There are nearly always none, and then nothing is copied.</summary>
    private static SharedPost[] RowsForChannel(SharedPost[] rows, ReaderRowState rowState)
    {
        foreach (var row in rows)
        {
            if (rowState.HasOwnParts(row))
                return [.. rows.Except(rows.Where(rowState.HasOwnParts))];
        }

        return rows;
    }

    private static HtmlPatch PatchOf(PostList posts, SharedPost[] rows, ReaderRowState rowState, string? announcement)
    {
        if (rows.Length is not (1 or 2))
            return NewPatch(posts, rows, rowState, announcement);

        // With one row, the first and the last are the same.
        var key = (HtmlOf(rows[0], rowState), HtmlOf(rows[^1], rowState), announcement);

        // The cache is kept per list of posts, since a patch holds that list's order. Passing the inputs saves a closure.
        var inputs = (posts, rows, rowState);
        return SmallPatches.Get(owner: posts, key, inputs,
            static (key, input) => NewPatch(input.posts, input.rows, input.rowState, key.Announcement));
    }

    private static HtmlPatch NewPatch(PostList posts, SharedPost[] rows, ReaderRowState rowState, string? announcement)
    {
        var htmlByAnchor = rows.ToDictionary(row => row.Anchor, string? (row) => HtmlOf(row, rowState), StringComparer.Ordinal);

        // The patch has only the changed rows. Order lists the numbers of all rows to show, and the browser removes any others.
        return new HtmlPatch(IsWhole: false, htmlByAnchor) { Order = posts.NumberRanges, Announcement = announcement };
    }

    private static string HtmlOf(SharedPost post, ReaderRowState rowState) => post.Html(rowState.LookOf(post)).Markup.Value;
}
