using System.Text.Json.Serialization;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Threads.Writing;

/// <summary>What writing-box.js starts with.</summary>
/// <param name="Place">The name under which the browser stores the box's draft and its waiting posts.</param>
/// <param name="Saved">The draft that the hub has.</param>
internal sealed record BoxSettings(string Place, bool IsEdit, BoxDraft Saved)
{
    public int MaxPostLength { get; } = ThreadDecider.MaxBodyLength;

    public int MaxDraftLength { get; } = IDraftsAndMarksGrain.MaxTextLength;

    public int MaxFiles { get; } = Attachment.MaxPerPost;
}

/// <summary>A draft without its text, which is in the textarea. The JSON names are those under which browsers store drafts.</summary>
/// <param name="Key">The random key from which the post's id is made.</param>
/// <param name="Revision">When the draft last changed, in milliseconds. It is 0 for a new draft.</param>
/// <param name="Stance">The value of the box's checkbox if that is checked, and "None" otherwise.</param>
/// <param name="Mentions">A name and a member's id for each person who was picked for a mention.</param>
/// <param name="PostEditCount">In an edit, how often the post had been edited when the draft began.</param>
internal sealed record BoxDraft(
    string Key,
    long Revision,
    string Stance,
    [property: JsonPropertyName("known")] string[][] Mentions,
    BoxFile[] Files,
    [property: JsonPropertyName("replaces")] int? PostEditCount,
    BoxCitation? Citation);

/// <summary>The post that a draft quotes.</summary>
/// <param name="Revision">How often that post had been edited when it was quoted.</param>
/// <param name="ReplyTo">The id of the post that the draft replies to, if it is a reply.</param>
internal sealed record BoxCitation(
    [property: JsonPropertyName("post")] string QuotedPostId,
    int Revision,
    [property: JsonPropertyName("range")] int[] StartAndLength,
    string? ReplyTo,
    [property: JsonPropertyName("by")] string? AuthorName,
    [property: JsonPropertyName("words")] string? QuotedText);

/// <param name="About">The file's format and size, in words.</param>
internal sealed record BoxFile(string Hash, string Name, FileFormat Format, long Length, string About)
{
    public static BoxFile From(Attachment file) =>
        new(file.Hash, file.Name, file.Format, file.Length, FileFormats.Describe(file.Format, file.Length));
}
