using CalCities.Collab.Kernel;

namespace CalCities.Collab.Threads;

/// <summary>
/// Which view one page's overview shows. In a crowd its counts follow posts and agreements some seconds late, since every page would
/// otherwise draw them again for each. Anything else shows at once, a hidden post above all.
/// </summary>
/// <param name="redraw">Called on a pool thread when the overview is overdue and no other change has taken it along.</param>
internal sealed class OverviewPace(TimeProvider clock, Action redraw) : IDisposable
{
    /// <summary>More than a policy committee.</summary>
    public const int Crowd = 100;

    /// <summary>A host counts no further than a thousand, so ten seconds at most.</summary>
    private static readonly TimeSpan ForEachHere = TimeSpan.FromMilliseconds(10);

    private (ThreadView View, Viewer Viewer, long At)? shown;
    private ITimer? overdue;

    public ThreadView Follow(ThreadView view, Viewer viewer, int here)
    {
        if (here >= Crowd && shown is { } before && before.Viewer == viewer && before.View.LastOtherChange == view.LastOtherChange)
        {
            if (before.View.Version == view.Version)
                return before.View;
            if ((ForEachHere * here) - clock.GetElapsedTime(before.At) is { Ticks: > 0 } left)
            {
                overdue ??= clock.CreateTimer(_ => redraw(), null, left + Discussion.Grace, Timeout.InfiniteTimeSpan);
                return before.View;
            }
        }

        Dispose();
        shown = (view, viewer, clock.GetTimestamp());
        return view;
    }

    public void Dispose()
    {
        overdue?.Dispose();
        overdue = null;
    }
}
