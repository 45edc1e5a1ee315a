namespace CalCities.Collab.Threads.Posts;

/// <summary>A post's first words, where another part of the page points to it. Worked out once for all pages of a host.</summary>
public static class PostPreview
{
    /// <summary>Three lines on a phone.</summary>
    private const int MaxLength = 120;

    private static readonly Memo<Revision, string> Known = new();

    /// <summary>Null for a hidden or withdrawn post, even if this viewer may read it.</summary>
    public static string? Of(PostView post) => post is { State: PostState.Standing, Text: { } text }
        ? Known.Get(text, static text => PostWords.Short(text.Body, MaxLength))
        : null;
}
