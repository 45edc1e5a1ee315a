namespace CalCities.Collab.Roadmaps;

public sealed record RoadmapView(string Owner, DateOnly? TookOffice, DateOnly? Trained, bool HasWatched) : IView<RoadmapView, RoadmapEvent>
{
    /// <summary>The last day for those who were serving when SB 827 took effect. Taken as the day before January 1, 2028.</summary>
    private static readonly DateOnly FirstFiscalDeadline = new(2027, 12, 31);

    public DateOnly? FiscalTrained { get; init; }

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

    /// <summary>
    /// Government Code 53238 and following (SB 827, Statutes of 2025, chapter 661): within six months of taking office from 2026 on, by
    /// 2028 for those who served before, then every two years. Null without dates.
    /// </summary>
    public DateOnly? FiscalDue => TookOffice switch
    {
        null => null,
        { Year: < 2026 } => FiscalTrained is { Year: >= 2026 } trained ? trained.AddYears(2) : FirstFiscalDeadline,
        { } start => FiscalTrained is { Year: >= 2026 } trained && trained.AddYears(2) > start ? trained.AddYears(2) : start.AddMonths(6),
    };

    public static RoadmapView Blank(StreamId stream) => RoadmapDecider.Initial with { Owner = stream.Key };

    public static RoadmapView Fold(RoadmapView view, Recorded<RoadmapEvent> recorded) => recorded.Event switch
    {
        RoadmapEvent.DatesSet e =>
            view with { Owner = recorded.Stream.Key, TookOffice = e.TookOffice, Trained = e.Trained, FiscalTrained = e.FiscalTrained },
        RoadmapEvent.MeetingWatched => view with { Owner = recorded.Stream.Key, HasWatched = true },
    };

    public bool IsTrainedOn(DateOnly day) => Trained?.AddYears(2) >= day;

    /// <summary>A course from before the law took effect isn't counted.</summary>
    public bool IsFiscallyTrainedOn(DateOnly day) => FiscalTrained is { Year: >= 2026 } trained && trained.AddYears(2) >= day;
}

/// <inheritdoc cref="RoadmapRights"/>
public sealed class RoadmapVisibility : IVisibility<RoadmapView, RoadmapEvent>
{
    public static RoadmapView? For(Viewer viewer, RoadmapView view) =>
        RoadmapRights.Validate(viewer.Member, view.Owner) is null ? view : null;

    public static Recorded<RoadmapEvent>? For(Viewer viewer, RoadmapView view, Recorded<RoadmapEvent> recorded) =>
        For(viewer, view) is null ? null : recorded;
}
