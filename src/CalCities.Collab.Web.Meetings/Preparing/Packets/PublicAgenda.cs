using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings.Preparing.Packets;

/// <summary>What the public may know of a meeting: its posted agendas.</summary>
public static class PublicAgenda
{
    /// <summary>Null until an agenda is posted, for a practice meeting, and for someone outside a private caucus.</summary>
    /// <param name="reader">Null for the public.</param>
    public static async Task<MeetingFact?> Read(IGrainFactory grains, MeetingId id, Profile? reader)
    {
        if (!id.IsAcceptable || id.IsPractice || await grains.FactOf(id) is not { Revision: > 0 } meeting)
            return null;
        var isPrivate = meeting.Group.KeepsOwnRecord() && await grains.FactOf(meeting.Group) is { Privacy.IsRosterPrivate: true };
        return SeatRights.MayKnowOfMeetings(reader, meeting.Group, isPrivate) ? meeting : null;
    }

    /// <summary>A gallery shows who speaks and votes, so a caucus has none while it hides a seat.</summary>
    public static async Task<bool> HasPublicGallery(IGrainFactory grains, GroupId group) =>
        await grains.FactOf(group) is { Rules.HasPublicGallery: true } known && SeatRights.MayReadRecords(null, group, known.Privacy);

    /// <summary>The files that anyone may download, each once and under its latest posted name.</summary>
    public static IEnumerable<ItemFile> FilesIn(IEnumerable<PostedAgenda> postings) => postings.Reverse()
        .SelectMany(posting => posting.Items).SelectMany(item => item.Text.PublicFiles())
        .DistinctBy(file => file.Hash, StringComparer.Ordinal);
}
