using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;
using CalCities.Collab.Shell;
using CalCities.Collab.StoredFiles;

namespace CalCities.Collab.Meetings.Preparing.Packets;

/// <summary>
/// The public gets a file's comments, tracked changes and other hidden parts only once someone has said so for that meeting. That also
/// holds for a file that was first meant for members, or that was uploaded before the hub asked.
/// </summary>
public static class PublicFileCheck
{
    /// <summary>The hidden parts that nobody has cleared for this meeting's public.</summary>
    public static async Task<HiddenParts> Uncleared(
        this FileStore files, LiveTopics topics, MeetingId meeting, ItemFile file, CancellationToken cancel)
    {
        var parts = await files.HiddenPartsOf(file, cancel);
        if (parts == HiddenParts.None)
            return parts;
        var decided = await topics.ReadAs(StoredFilesId.League, who: null, cancel);
        return decided.IsCleared(meeting, file.Hash) ? HiddenParts.None : parts;
    }
}
