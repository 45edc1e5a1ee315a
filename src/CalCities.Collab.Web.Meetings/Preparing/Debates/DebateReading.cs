using CalCities.Collab.BillNumbers;
using CalCities.Collab.Dockets;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Meetings.Preparing.Debates;

/// <summary>
/// Reads the streams on a motion's way, once for all who look. It reads as the hub itself, so a caller passes on only what every one of
/// its readers may see.
/// </summary>
internal sealed class DebateReading(LiveTopics topics, CancellationToken cancel)
{
    private static readonly Actor TheHub = new Actor.Program("debates");

    public Task<ThreadView> Thread(ThreadId id) => topics.ReadAs(id, TheHub, cancel);

    public Task<GroupView> Group(GroupId id) => topics.ReadAs(id, TheHub, cancel);

    public Task<MeetingView> Meeting(MeetingId id) => topics.ReadAs(id, TheHub, cancel);

    public Task<DocketView> Docket(GroupId group) =>
        topics.ReadAs(DocketId.Of(group), TheHub, cancel);

    /// <summary>Only for members.</summary>
    public async Task<IEnumerable<PositionEntry>> Recommendations(BillId bill) =>
        (await topics.ReadAs(PositionId.Of(bill), TheHub, cancel)).Entries.Where(entry => entry.Kind == PositionEntryKind.Recommendation);

    public async Task<PositionView> Position(BillId? bill) => bill is { } id
        ? await topics.ReadAs(PositionId.Of(id), who: null, cancel)
        : PositionView.Nothing;
}
