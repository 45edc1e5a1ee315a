using CalCities.Collab.Groups;
using CalCities.Collab.Mail;
using CalCities.Collab.Shell;
using CalCities.Collab.Threads.Writing;

namespace CalCities.Collab.Threads.Email;

/// <summary>An email as a post. The hub keeps it for its author, who can decide on it if it waits, and restore what was trimmed.</summary>
/// <param name="Words">The text that was posted, or would be.</param>
/// <param name="Logos">The names of the pictures that were taken for part of a signature for the first time.</param>
/// <param name="Problems">Sentences on files and addresses that were left out.</param>
internal sealed record EmailedPost(
    string Words, ImmutableArray<Attachment> Attachments, ImmutableArray<string> Logos, ImmutableArray<string> Problems)
{
    /// <summary>All of its text but the hub's own. Show it through <see cref="PartsIn"/>.</summary>
    public ImmutableArray<ReplyPart> Parts { get; init; } = [];

    /// <summary>Files that are attached only if its author chooses them.</summary>
    public ImmutableArray<Attachment> UncertainFiles { get; init; } = [];

    /// <summary>Its files with comments or other hidden parts, by their stored hashes. Its author must choose each herself.</summary>
    public ImmutableArray<FileQuestion> FileQuestions { get; init; } = [];

    /// <summary>The hashes of its signature's pictures.</summary>
    public ImmutableArray<string> LogoHashes { get; init; } = [];

    /// <summary>Set if its author was asked to check it.</summary>
    public EmailReview? Review { get; init; }

    /// <summary>The whole text, which emails that were kept without <see cref="Parts"/> have instead.</summary>
    public string? Original { get; init; }

    /// <summary>What such an email has instead of <see cref="Review"/>.</summary>
    public LegacyReview? Starts { get; init; }

    public static PostId IdOf(string mailId) => new(StoredCopies.EmailPrefix + mailId);

    public HiddenParts HiddenPartsOf(Attachment file) =>
        FileQuestions.FirstOrDefault(question => question.Hash == file.Hash)?.Parts ?? HiddenParts.None;

    /// <summary>Its parts without the words of posts that were removed from the discussion, also since it came.</summary>
    public ImmutableArray<ReplyPart> PartsIn(ThreadView? view) =>
        WithoutRemovedPosts(Original is null ? Parts : [new(PartKind.Foreign, Original)], view);

    /// <summary>What the author typed herself stays.</summary>
    public static ImmutableArray<ReplyPart> WithoutRemovedPosts(ImmutableArray<ReplyPart> parts, ThreadView? view) =>
        view?.RemovedWording() is { } removed
            ? [.. parts.Select(part => part.IsOwn() ? part : part with { Text = removed.TakeOutOf(part.Text) })]
            : parts;

    /// <summary>Whether a text has a line that <see cref="PartsIn"/> takes out, as one from a page that was opened earlier may.</summary>
    public bool QuotesRemovedPost(string text, ThreadView? view) =>
        LinesOf(PartsIn(null)).Except(LinesOf(PartsIn(view)), StringComparer.Ordinal)
            .Intersect(text.Split('\n', StringSplitOptions.TrimEntries), StringComparer.Ordinal).Any();

    /// <summary>What its author must be told was left out.</summary>
    public IEnumerable<string> Omissions()
    {
        if (Parts.Any(part => part.Kind == PartKind.Foreign))
            yield return "An earlier or forwarded email was left out, with anything that you typed inside it.";
        if (Parts.Any(part => part.Kind == PartKind.NewSignature))
            yield return "Some lines looked like your signature or a disclaimer and were left out. We won’t mention them again.";
        foreach (var line in Problems.Concat(Logos.Select(name => $"“{name}” was taken for a logo, and left out.")))
            yield return line;
    }

    /// <summary>As on the page, an answer to a reply stands beside it and quotes it.</summary>
    public ThreadCommand.Post AsCommand(string mailId, PostView? answered, Stance writers)
    {
        var quote = answered?.InReplyTo is null ? null : PostCitation.Latest(answered, marked: null);
        return new(IdOf(mailId), answered?.InReplyTo ?? answered?.Id, quote, writers, Words, [])
        {
            Attachments = Attachments.IsEmpty ? null : Attachments,
            IsByEmail = true,
        };
    }

    private static string[] LinesOf(IEnumerable<ReplyPart> parts) => ReplyPart.Join(parts).Split('\n', StringSplitOptions.TrimEntries);
}

/// <summary>Where an email that waits would be posted, and why its author is asked.</summary>
internal sealed record EmailReview(ThreadId Thread, ImmutableArray<string> Reasons)
{
    public PostId? Answers { get; init; }

    /// <summary>The motion or poll whose email it answers, such as "motion-1".</summary>
    public string? Question { get; init; }

    /// <summary>Set if it would be the thread's first post.</summary>
    public ProposedDiscussion? Starts { get; init; }

    /// <summary>Its link works until then, while its author's link stamp is <see cref="Stamp"/>.</summary>
    public DateTimeOffset Until { get; init; }

    public string Stamp { get; init; } = "";

    public ReviewState State { get; init; }
}

internal enum ReviewState
{
    Waiting,
    Posted,
    Discarded,
}

internal sealed record ProposedDiscussion(GroupId Group, string Title)
{
    public static ThreadId ThreadOf(string mailId) => new(mailId[..16]);
}

/// <summary>An email to a group that waits, as release 6a6d8ddc stored it.</summary>
internal sealed record LegacyReview(GroupId Group, string Title, string Stamp, DateTimeOffset Until)
{
    public EmailReview Upgrade(string mailId) =>
        new(ProposedDiscussion.ThreadOf(mailId), []) { Starts = new(Group, Title), Stamp = Stamp, Until = Until };
}
