using CalCities.Collab.Kernel;
using CalCities.Collab.Ledger;
using CalCities.Collab.Live;

namespace CalCities.Collab.Meetings;

/// <summary>A meeting's entries in the ledger are for those who may see the meeting.</summary>
internal sealed class MeetingEntryLimit(LiveTopics topics) : IEntryLimit
{
    public async ValueTask<bool> Allows(Viewer? viewer, LedgerRow row, CancellationToken cancel) =>
        row.Subject.Split('/') is not ["meeting", var key, ..] || (await topics.Read(new MeetingId(key), viewer, cancel)).View is not null;
}
