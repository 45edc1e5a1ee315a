using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.StoredFiles;

/// <summary>Everything that can have been decided about uploads. No event holds a file's name, which can say too much.</summary>
public closed record StoredFileEvent
{
    /// <param name="Group">The group whose meeting the file was uploaded to; null for a file of no meeting.</param>
    [Kind("files.erasure-requested.v1")]
    public sealed record ErasureRequested(int Request, UploadKey File, GroupId? Group, Byline By, string Reason) : StoredFileEvent;

    [Kind("files.erasure-canceled.v1")]
    public sealed record ErasureCanceled(int Request, UploadKey File, Byline By) : StoredFileEvent;

    [Kind("files.erased.v1")]
    public sealed record Erased(int Request, UploadKey File, ImmutableArray<MeetingId> ListedIn, Byline By) : StoredFileEvent;

    /// <summary>An item that was on its way when the file was erased has brought the file's name to this meeting.</summary>
    [Kind("files.erased-copy-found.v1")]
    public sealed record ErasedCopyFound(UploadKey File, MeetingId Meeting) : StoredFileEvent;

    [Kind("files.cleared-for-public.v1")]
    public sealed record ClearedForPublic(MeetingId Meeting, string Hash, Byline By) : StoredFileEvent;
}
