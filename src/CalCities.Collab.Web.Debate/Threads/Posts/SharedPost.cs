using CalCities.Collab.Library;
using CalCities.Collab.Live.Html;

namespace CalCities.Collab.Threads.Posts;

/// <summary>
/// One state of a post, as a visibility rule handed it out, and its row in each look that a page of this host has asked for.
/// </summary>
public sealed class SharedPost
{
    private static readonly Memo<(ThreadId Thread, PostView Post, PostSurroundings Around), SharedPost> Known = new(1);

    private readonly HashSet<MemberId> agreeing, agreedBeforeEdit;
    private ImmutableDictionary<RowLook, SharedHtml> rows = [];

    private SharedPost(ThreadId thread, PostView post, PostSurroundings around)
    {
        (Thread, Post, Around) = (thread, post, around);
        agreeing = [.. post.Agreements.Select(agreement => agreement.Member)];
        agreedBeforeEdit = [.. post.EarlierAgreements.Select(agreement => agreement.Member)];
        CitesParagraphs = post.Text is { } text && ParagraphAddress.IsIn(text.Body);
    }

    public ThreadId Thread { get; }
    public PostView Post { get; }
    public PostSurroundings Around { get; }
    public bool CitesParagraphs { get; }

    /// <summary>The id of its row on the page.</summary>
    public string Anchor => field ??= $"post-{Post.Id}";

    /// <summary>A quoted passage and a cited paragraph are read for each page.</summary>
    public bool HasLivePart => CitesParagraphs || Post.Passage is not null;

    /// <summary>A view of a post is one object for all pages of a host; with new surroundings it is worked out anew.</summary>
    public static SharedPost Of(ThreadId thread, PostView post, PostSurroundings around) =>
        Known.Get(post, (thread, post, around), static key => new(key.Thread, key.Post, key.Around));

    public bool Agrees(MemberId member) => agreeing.Contains(member);

    public bool AgreedBeforeEdit(MemberId member) => agreedBeforeEdit.Contains(member);

    /// <summary>Not for a row that Blazor draws.</summary>
    public SharedHtml Html(RowLook look) =>
        ImmutableInterlocked.GetOrAdd(ref rows, look, static (look, shared) => SharedHtml.Of(PostRow.Of(shared, look)), this);
}
