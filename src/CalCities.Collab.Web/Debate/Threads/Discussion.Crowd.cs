using System.Security.Cryptography;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;

namespace CalCities.Collab.Threads;

// In a crowd, a post or an agreement changes its row at once, and the rest of the page some seconds later: its counts, its overview and
// who is here. Anything else redraws the page at once, a hidden post above all.
public sealed partial class Discussion
{
    /// <summary>More than a policy committee.</summary>
    internal const int Crowd = 100;

    /// <summary>A host counts no further than a thousand, so the rest of the page is ten to twenty seconds late at most.</summary>
    private const int MillisecondsForEachHere = 10;

    /// <summary>Milliseconds.</summary>
    private const int Beat = 250;

    private (Viewer? Viewer, LiveState State, long? LastOtherChange) drawnFor;
    private ITimer? redrawing;

    private (Viewer?, LiveState, long?) Setting => (thread!.Viewer, thread.State, thread.View?.LastOtherChange);

    protected override void ShowChange()
    {
        if (here < Crowd || feed is null || thread?.View?.Head is null || Setting != drawnFor || !ShowRowsAlone())
        {
            StateHasChanged();
            return;
        }

        redrawing ??= Clock.CreateTimer(_ => _ = InvokeAsync(StateHasChanged), null, UntilItsTurn(), Timeout.InfiniteTimeSpan);
    }

    /// <summary>At random, so that the pages don't all draw at once. But on a beat, since waking a thread costs as much as a row.</summary>
    private TimeSpan UntilItsTurn()
    {
        var wait = RandomNumberGenerator.GetInt32(here * MillisecondsForEachHere, 2 * here * MillisecondsForEachHere) + Beat;
        return TimeSpan.FromMilliseconds(wait - ((Clock.GetUtcNow().ToUnixTimeMilliseconds() + wait) % Beat));
    }

    /// <summary>False if a row has changed that Blazor draws.</summary>
    private bool ShowRowsAlone()
    {
        var drawn = rows.Live;
        view = thread!.View;
        ShowRows();
        return drawn == rows.Live;
    }

    private void Drawn()
    {
        redrawing?.Dispose();
        (redrawing, drawnFor) = (null, Setting);
    }
}
