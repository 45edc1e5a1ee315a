using System.Collections.Immutable;
using System.Diagnostics;
using CalCities.Collab.Kernel;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Counts;

/// <summary>Every lean that was entered on a bill, the oldest first.</summary>
[GenerateSerializer, Immutable, Alias("counts.view")]
public sealed record CountView(ImmutableArray<LeanEntry> Leans) : IView<CountView, CountEvent>
{
    public static CountView Empty { get; } = new([]);

    /// <summary>The latest, or the latest that was entered up to the end of a day.</summary>
    public LeanEntry? Of(LegislatorId legislator, DateOnly? until = null) =>
        Leans.LastOrDefault(entry => entry.Legislator == legislator && !(California.Day(entry.At) > until));

    public static CountView Blank(StreamId stream) => Empty;

    public static CountView Fold(CountView view, Recorded<CountEvent> recorded) => recorded.Event switch
    {
        CountEvent.LeanSet e => new(view.Leans.Add(new(e.Legislator, e.Lean, e.By, recorded.Time))),
        _ => throw new UnreachableException($"No view of {recorded.Event.GetType().Name}."),
    };
}

[GenerateSerializer, Immutable, Alias("counts.entry")]
public sealed record LeanEntry(LegislatorId Legislator, Lean Lean, Byline By, DateTimeOffset At);

/// <summary>Only staff may know that there is a count.</summary>
public sealed class CountSight : ISight<CountView, CountEvent>
{
    public static CountView? For(Viewer viewer, CountView view) => CountRights.MaySee(viewer.Standing) ? view : null;

    public static Recorded<CountEvent>? For(Viewer viewer, CountView view, Recorded<CountEvent> recorded) =>
        CountRights.MaySee(viewer.Standing) ? recorded : null;
}
