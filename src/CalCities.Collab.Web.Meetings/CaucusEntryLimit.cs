using CalCities.Collab.Elections;
using CalCities.Collab.Ledger;
using CalCities.Collab.Live;

namespace CalCities.Collab.Meetings;

/// <summary>A meeting's or election's entries in the ledger are for those who may see the meeting or election.</summary>
public sealed class CaucusEntryLimit(LiveTopics topics, MeetingQueries meetings) : IEntryLimit
{
    public async ValueTask<bool> Allows(Viewer? viewer, LedgerRow row, CancellationToken cancel) => row.Subject.Split('/') switch
    {
        ["meeting", var key, ..] => await MaySee(viewer, new(key), cancel),
        ["election", var key, ..] => (await topics.Read(new ElectionId(key), viewer, cancel)).View is not null,
        _ => true,
    };

    /// <summary>The list answers for most meetings, which saves folding them.</summary>
    private async Task<bool> MaySee(Viewer? viewer, MeetingId id, CancellationToken cancel)
    {
        if (viewer is not null && await meetings.Find(id, cancel) is { } listed && SeatRights.SurelySeesAll(viewer.Profile, listed.Group))
            return true;
        return (await topics.Read(id, viewer, cancel)).View is not null;
    }
}
