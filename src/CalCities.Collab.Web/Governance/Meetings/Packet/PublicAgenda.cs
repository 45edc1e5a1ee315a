using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Meetings;

/// <summary>What the public may know of a meeting: its posted agendas.</summary>
internal static class PublicAgenda
{
    /// <summary>Null until an agenda is posted, and for a practice meeting.</summary>
    public static async Task<MeetingFact?> Read(IGrainFactory grains, MeetingId id)
    {
        if (!id.IsAcceptable || id.IsPractice)
            return null;
        return await grains.FactOf(id) is { Revision: > 0 } meeting ? meeting : null;
    }

    public static async Task<bool> HasPublicGallery(IGrainFactory grains, GroupId group) =>
        await grains.FactOf(group) is { Rules.HasPublicGallery: true };

    /// <summary>The files that anyone may download, each once and under its latest posted name.</summary>
    public static IEnumerable<ItemFile> FilesIn(IEnumerable<PostedAgenda> postings) => postings.Reverse()
        .SelectMany(posting => posting.Items).SelectMany(item => item.Text.PublicFiles())
        .DistinctBy(file => file.Hash, StringComparer.Ordinal);
}
