using System.Diagnostics;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Roadmaps;

[GenerateSerializer, Immutable, Alias("roadmaps.view")]
public sealed record RoadmapView(string Owner, DateOnly? TookOffice, DateOnly? Trained, bool HasWatched) : IView<RoadmapView, RoadmapEvent>
{
    /// <summary>
    /// Government Code 53235.1: within six months of taking office from 2026 on (SB 827), a year before that, then every two years. Null
    /// without dates.
    /// </summary>
    public DateOnly? EthicsDue => (TookOffice, Trained) switch
    {
        (null, _) => null,
        ({ } start, { } trained) when trained.AddYears(2) > start => trained.AddYears(2),
        ({ } start, _) => start.AddMonths(start.Year >= 2026 ? 6 : 12),
    };

    public static RoadmapView Blank(StreamId stream) => RoadmapDecider.Initial with { Owner = stream.Key };

    public static RoadmapView Fold(RoadmapView view, Recorded<RoadmapEvent> recorded) => recorded.Event switch
    {
        RoadmapEvent.DatesSet e => view with { Owner = recorded.Stream.Key, TookOffice = e.TookOffice, Trained = e.Trained },
        RoadmapEvent.MeetingWatched => view with { Owner = recorded.Stream.Key, HasWatched = true },
        _ => throw new UnreachableException($"No view of {recorded.Event.GetType().Name}."),
    };

    public bool IsTrainedOn(DateOnly day) => Trained?.AddYears(2) >= day;
}

/// <inheritdoc cref="RoadmapRights"/>
public sealed class RoadmapSight : ISight<RoadmapView, RoadmapEvent>
{
    public static RoadmapView? For(Viewer viewer, RoadmapView view) =>
        RoadmapRights.Against(viewer.Member, view.Owner) is null ? view : null;

    public static Recorded<RoadmapEvent>? For(Viewer viewer, RoadmapView view, Recorded<RoadmapEvent> recorded) =>
        For(viewer, view) is null ? null : recorded;
}
