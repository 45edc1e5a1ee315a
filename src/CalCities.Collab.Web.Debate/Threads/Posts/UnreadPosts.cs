namespace CalCities.Collab.Threads.Posts;

/// <summary>One visit to a thread: the posts of others that were new when it began, and which of them are still unread.</summary>
internal sealed class UnreadPosts
{
    private readonly List<PostView> unread;

    /// <param name="firstShown">How many posts stand before those that the page opens with.</param>
    public UnreadPosts(ThreadView view, Versions read, MemberId reader, int firstShown)
    {
        var beginsAtTheTop = read.Runs.IsEmpty && firstShown == 0;
        unread = beginsAtTheTop ? [] : [.. view.Posts.Where(post => post.Author != reader && !read.Contains(post.Version))];
        FirstNew = read.Runs.IsEmpty ? null : Next;
    }

    /// <summary>Where "New since you last read" stands during this visit.</summary>
    public PostId? FirstNew { get; }

    public PostId? Next => unread.FirstOrDefault()?.Id;

    public int Left => unread.Count;

    /// <summary>The versions of the posts with these numbers. Each includes the events before it, so that ranges merge.</summary>
    public static Versions VersionsOf(ThreadView view, IEnumerable<int> numbers) => Versions.None.With(
        from number in numbers
        where number >= 1 && number <= view.Posts.Count
        select new VersionRun(number == 1 ? 0 : view.Posts[number - 2].Version, view.Posts[number - 1].Version));

    /// <summary>True if fewer are unread now.</summary>
    public bool MarkRead(Versions seen) => unread.RemoveAll(post => seen.Contains(post.Version)) > 0;
}
