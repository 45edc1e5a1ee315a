using CalCities.Collab.Live;

namespace CalCities.Collab.Threads;

/// <summary>Remembers which rows one browser has, and sends it those that differ. A new one sends them all.</summary>
/// <param name="channel">Null where Blazor draws every row: in a first look.</param>
internal sealed class ShownPosts(IHtmlChannel? channel)
{
    private List<SharedPost> posts = [], before = [];
    private PostReader? readerBefore;

    /// <summary>The rows that don't go through the channel. It is the same list until they change.</summary>
    public IReadOnlyList<SharedPost> DrawnByBlazor { get; private set; } = [];

    public void Show(IEnumerable<SharedPost> now, PostReader reader, string? announcement)
    {
        (before, posts) = (posts, before);
        posts.AddRange(now);
        if (reader != readerBefore || announcement is not null || !posts.SequenceEqual(before))
            channel?.Send(new(IsWhole: readerBefore is null, ChangedRows(reader)) { Order = NumberRanges(), Announcement = announcement });
        var drawn = channel is null ? [.. posts] : posts.FindAll(reader.IsDrawnByBlazor);
        if (!drawn.SequenceEqual(DrawnByBlazor))
            DrawnByBlazor = drawn;
        readerBefore = reader;
        before.Clear();
    }

    private Dictionary<string, string?> ChangedRows(PostReader reader)
    {
        var (changed, isSameReader, next) = (new Dictionary<string, string?>(StringComparer.Ordinal), reader == readerBefore, 0);
        foreach (var post in posts)
        {
            // Rows mostly keep their order.
            var place = next < before.Count && before[next] == post ? next : before.IndexOf(post);
            next = place + 1;
            if ((place >= 0 && isSameReader) || reader.IsDrawnByBlazor(post))
                continue;
            var look = reader.LookOf(post);
            if (place < 0 || readerBefore!.IsDrawnByBlazor(post) || readerBefore.LookOf(post) != look)
                changed[post.Anchor] = post.Html(look).Markup.Value;
        }

        return changed;
    }

    private List<int[]> NumberRanges()
    {
        List<int[]> ranges = [];
        foreach (var number in posts.Select(shared => shared.Post.Number))
        {
            if (ranges is [.., var last] && last[1] == number - 1)
                last[1] = number;
            else
                ranges.Add([number, number]);
        }

        return ranges;
    }
}
