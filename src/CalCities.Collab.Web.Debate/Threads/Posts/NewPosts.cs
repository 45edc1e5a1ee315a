namespace CalCities.Collab.Threads.Posts;

/// <summary>The posts that a discussion has gained since an earlier view, worked out once for all pages that move on from there.</summary>
internal sealed class NewPosts
{
    private static readonly Memo<(ImmutableList<PostView> All, int Before), NewPosts> Known = new();

    private readonly PostView[] posts;
    private readonly HashSet<MemberId> authors;
    private readonly string? announcement;

    private NewPosts(PostView[] posts)
    {
        (this.posts, authors, announcement) = (posts, [.. posts.Select(post => post.Author)], Announce(posts));
        HasQuestion = Array.Exists(posts, post => post.Stance == Stance.Question);
    }

    public bool HasQuestion { get; }

    public static NewPosts Between(ThreadView before, ThreadView now) => Known.Get(
        now.Posts, (now.Posts, before.Posts.Count), static key => new([.. key.All.GetRange(key.Before, key.All.Count - key.Before)]));

    public bool HasOneBy(MemberId member) => authors.Contains(member);

    /// <summary>What a screen reader should say of those that others wrote; null if there are none.</summary>
    public string? AnnouncementFor(MemberId reader) => HasOneBy(reader) ? Announce(Without(reader)) : announcement;

    private static string? Announce(PostView[] posts) => posts switch
    {
        [] => null,
        [var only] => $"New post by {only.By.DisplayName}",
        _ => Plural.Of(posts.Length, "new post"),
    };

    private PostView[] Without(MemberId author) => Array.FindAll(posts, post => post.Author != author);
}
