namespace CalCities.Collab.Threads.Posts;

/// <summary>Which posts a reader asks for: those of one kind that hold all the typed words.</summary>
public sealed record PostFilter(PostKind Kind, string Typed)
{
    /// <summary>Fewer posts are read sooner than filtered.</summary>
    public const int MinPosts = 6;

    /// <summary>More than the ten words that a search looks at.</summary>
    public const int MaxTyped = 100;

    public static PostFilter None { get; } = new(PostKind.All, "");
}

public enum PostKind
{
    All,
    New,
    For,
    IfAmended,
    Against,
    Questions,
    MostAgreed,
    Mine,
}
