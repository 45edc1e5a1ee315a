namespace CalCities.Collab.Live.Subscriptions;

// What the API needs of a watch. Its clients get a stream's events, each with the stream's version. While a vote's tally is hidden,
// those versions would count its ballots. So the visibility rule sets a limit, and later events are held back until the vote closes.
public sealed partial class StreamWatch<TVisibility, TView, TEvent>
{
    /// <summary>The version that an API client may be told the stream has reached.</summary>
    public long ApiVersionLimit
    {
        get
        {
            lock (Gate)
                return Math.Min(Version, LastVersionNotHeldBack());
        }
    }

    /// <summary>Exempts this watch from throttling, which suits a subscriber that renders nothing.</summary>
    public void NotifyAtOnce() => shared.NotifyAtOnce(this);

    /// <summary>The next events after a version that aren't held back. An event that is hidden from the reader comes as null.</summary>
    public async ValueTask<ImmutableArray<(long Version, Recorded<TEvent>? Event)>> EventsAfter(long after)
    {
        var events = await shared.EventsAfter(after);
        lock (Gate)
        {
            Refresh();
            var limit = LastVersionNotHeldBack();
            var visible = ImmutableArray.CreateBuilder<(long, Recorded<TEvent>?)>(events.Length);
            foreach (var recorded in events)
            {
                if (recorded.Version > limit)
                    break;
                var filtered = TVisibility.For(Viewer!, unfiltered!, recorded);
                visible.Add((recorded.Version, filtered));
            }

            return visible.DrainToImmutable();
        }
    }

    /// <summary>This is 0 if the reader may not see the stream, and long.MaxValue if nothing is held back.</summary>
    private long LastVersionNotHeldBack() => View is null ? 0 : TVisibility.ApiVersionLimit(Viewer!, unfiltered!);
}
