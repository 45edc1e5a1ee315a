using System.Text.Json.Serialization;

namespace CalCities.Collab.Threads.Writing;

/// <summary>A draft as draft-saver.js hands it over. Its text comes just before it, in so many parts.</summary>
/// <param name="Key">The ids of the post and of its command are made from it, so a draft that is sent twice is posted once.</param>
public sealed record WrittenPost(string? Key, long Revision, int Parts, string? Stance, string[]? Mentions, PostCitation? Citation = null)
{
    /// <summary>A draft can hold more files than a post, until its writer has removed some.</summary>
    private const int MaxFiles = 6 * Attachment.MaxPerPost;

    private const int MaxFileName = 255;

    /// <summary>The files are stored already. They are looked for only among what this writer uploaded to this thread.</summary>
    public Attachment[]? Files { get; init; }

    /// <inheritdoc cref="Draft.Replaces"/>
    public int? Replaces { get; init; }

    /// <summary>The hub's warning about this draft, which its writer has confirmed by pressing again.</summary>
    [JsonPropertyName("asked")]
    public string? ConfirmedWarning { get; init; }

    /// <summary>Null if the browser sent no stance's name.</summary>
    internal Stance? ReadStance() => Enum.TryParse<Stance>(Stance, out var stance) && Enum.IsDefined(stance) ? stance : null;

    /// <summary>True if its key, mentions and files are within their limits.</summary>
    internal bool IsWellFormed()
    {
        // A command's id has a hyphen before the key, by which a saved draft's key is found again.
        if (Key is null || !new PostId(Key).IsAcceptable || Key.Contains('-', StringComparison.Ordinal))
            return false;

        var mentions = Mentions ?? [];
        if (mentions.Length > ThreadDecider.MaxMentions || !mentions.All(id => id is { Length: <= StreamId.MaxKeyLength }))
            return false;

        var files = Files ?? [];
        return files.Length <= MaxFiles && files.All(file => Attachment.IsWellFormed(file) && file.Name is { Length: <= MaxFileName });
    }
}

/// <summary>The post that a draft quotes, in the revision that its writer saw, and the post that it replies to, if any.</summary>
/// <param name="Marked">The words that the writer had selected.</param>
public sealed record PostCitation(string? Post, int Revision, string? Marked, string? ReplyTo)
{
    /// <summary>A quote without marked words is the post's first sentence or so.</summary>
    private const int QuoteLength = 200;

    /// <summary>Where the quote starts and how long it is, for a draft that the hub had saved.</summary>
    public int[]? Range { get; init; }

    /// <summary>A quote of a post's latest text; null if that is hidden from the reader.</summary>
    internal static Quote? Latest(PostView cited, string? marked) =>
        cited.Text is null ? null : new PostCitation(cited.Id.Value, cited.Revisions.Length - 1, marked, null).QuoteOf(cited);

    /// <summary>Replies go one level deep: a reply to a reply stands beside it.</summary>
    internal PostId? ParentIn(ThreadView view) =>
        ReplyTo is null ? null : view.Find(new PostId(ReplyTo))?.InReplyTo ?? new PostId(ReplyTo);

    /// <summary>The marked words, or else the post's beginning. Of a post that is gone it is empty, which the decider refuses.</summary>
    internal Quote QuoteOf(PostView? cited)
    {
        var (id, body) = (new PostId(Post ?? ""), cited?.Revisions.ElementAtOrDefault(Revision)?.Body ?? "");
        if (Range is [>= 0 and var from, >= 0 and var count] && count <= body.Length - from)
            return new(id, Revision, from, count);
        if (PostWords.Find(body, Marked ?? "") is var (start, length))
            return new(id, Revision, start, length);
        if (body.Length <= QuoteLength)
            return new(id, Revision, 0, body.Length);
        var endOfWord = body.LastIndexOfAny([' ', '\n'], QuoteLength);
        return new(id, Revision, 0, endOfWord < QuoteLength / 2 ? QuoteLength : endOfWord);
    }
}
