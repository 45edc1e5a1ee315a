using System.Text.Json.Serialization;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>
/// A file on an agenda item, by the SHA-256 of its content; Length is in bytes. The hash gives no access: it is looked up only among the
/// files of this format that were uploaded to StoredIn, which stays the same when the item goes to another meeting.
/// </summary>
public sealed record ItemFile(MeetingId StoredIn, string Hash, string Name, FileFormat Format, long Length, bool IsReport, bool IsPublic)
{
    /// <summary>A staff report with its exhibits, as on a post.</summary>
    public const long MaxBytes = 20 * 1024 * 1024;

    /// <summary>A report and its exhibits A to K.</summary>
    public const int MaxPerItem = 12;

    /// <summary>Each of the postings that a meeting remembers lists them all.</summary>
    public const int MaxPerMeeting = 200;

    /// <summary>Only on a posted agenda: when the file was withdrawn from the public. Its name is no longer shown there.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? Withdrawn { get; init; }

    /// <summary>Null for anything but a PDF, and for one that was uploaded before the hub looked.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PdfReadability? Readability { get; init; }

    /// <summary>Whether the hub found comments or attached files in a PDF when it was uploaded. Null if it didn't search it then.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? HasEnclosures { get; init; }

    /// <summary>The same on every item that has a copy of it.</summary>
    public UploadKey Key() => new(UploadKey.ItemFileKind(StoredIn.Value, Format), Hash);

    public bool Has(string? hash) => string.Equals(Hash, hash, StringComparison.Ordinal);
}
