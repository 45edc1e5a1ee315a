using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Threads;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Meetings.Preparing.Debates;

/// <summary>A part of a thread's page that shows its <see cref="DebateTrail"/>. It follows no meeting, so no ballot redraws it.</summary>
public abstract class TrailComponent : LiveComponent
{
    private IndexWatch<DebateTrail>? watch;

    [Parameter, EditorRequired] public required ThreadView View { get; set; }

    private protected DebateTrail? Trail => watch?.Result;

    [Inject] private LiveTopics Streams { get; set; } = null!;
    [Inject] private DebateQueries Debates { get; set; } = null!;
    [Inject] private MeetingQueries Schedule { get; set; } = null!;

    protected override async Task Follow()
    {
        // The query outlives this page, so it holds nothing of it.
        var (streams, debates, schedule, id, bill) = (Streams, Debates, Schedule, View.Id, View.Head?.Bill);
        var mayHaveTrail = bill is not null || !View.Proposals.IsEmpty || !View.Submissions.IsEmpty;
        watch = mayHaveTrail
            ? await WatchIndex(DebateQueries.TopicOf(bill, id), id.Value,
                cancel => DebateTrail.Read(streams, debates, schedule, id, cancel), (_, trail) => trail)
            : null;
    }
}
