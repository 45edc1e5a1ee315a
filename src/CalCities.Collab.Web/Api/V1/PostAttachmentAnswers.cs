using System.ComponentModel;
using System.Text.Json.Serialization;
using CalCities.Collab.Shell;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Attachments;

namespace CalCities.Collab.Api.V1;

/// <summary>A file of a post; length is in bytes.</summary>
public sealed record AttachmentAnswer(
    string Name, [property: Description("Its media type, such as \"application/pdf\".")] string Type, long Length,
    [property: Description("The SHA-256 of its content.")] string Hash,
    [property: Description("Where a signed-in reader downloads it; null once it is removed or erased.")] string? Address)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull), Description("When, by whom and why it was erased.")]
    public string? Erased { get; init; }

    /// <summary>Null for a post without files.</summary>
    internal static AttachmentAnswer[]? Of(ThreadId thread, PostView post) => post.Attachments.IsEmpty ? null :
    [
        .. post.Attachments.Select(file => new AttachmentAnswer(file.Name, FileFormats.ContentType(file.Format), file.Length, file.Hash,
            post.IsRemoved(file) ? null : AttachmentFiles.AddressOf(thread, post.Id, file))
        { Erased = post.ErasedAttachments.GetValueOrDefault(file.Hash)?.InWords() }),
    ];
}

/// <summary>Words of a bill: so many characters (UTF-16 units) from a start in the text of one of its versions.</summary>
public sealed record PassageAnswer(string Bill, string Version, int Start, int Length);
