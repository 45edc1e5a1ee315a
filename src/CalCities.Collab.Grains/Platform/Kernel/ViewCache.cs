using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Kernel;

/// <summary>Streams' views as of a given event. Streams in use are folded on from memory; others are read from the log first.</summary>
internal sealed class ViewCache(IEventStore store, Kinds kinds, long maxEvents = ViewCache.MaxEvents)
{
    /// <summary>Views grow with their streams, so the limit counts folded events. The largest meeting fits beside many threads.</summary>
    public const long MaxEvents = 50_000;

    private readonly BoundedCache cache = new(maxEvents);

    public async ValueTask<TView> After<TView, TEvent>(Recorded<TEvent> recorded, CancellationToken cancel)
        where TView : class, IView<TView, TEvent>
        where TEvent : class
    {
        var key = (recorded.Stream, typeof(TView));
        var cached = cache.Get<Cached>(key);
        // A slice can have several classes of rules, and each asks for the same event's view.
        if (cached?.Version == recorded.Version)
            return (TView)cached.View;

        // A run of events is given again after a failed write, and then the cached view is too new.
        var (view, version) = cached is not null && cached.Version < recorded.Version
            ? ((TView)cached.View, cached.Version)
            : (TView.Blank(recorded.Stream), 0L);
        while (version < recorded.Version - 1)
        {
            var page = await store.ReadAfter(recorded.Stream, version, cancel);
            if (page.IsEmpty)
                throw new InvalidOperationException($"The log lacks the events of {recorded.Stream} after version {version}.");
            foreach (var stored in page.TakeWhile(stored => stored.Version < recorded.Version))
                view = TView.Fold(view, stored.Read<TEvent>(kinds));
            version = page[^1].Version;
        }

        view = TView.Fold(view, recorded);
        // A stream beyond the limit takes the whole cache. Otherwise each of its events would fold it from the start.
        cache.Set(key, new Cached(view, recorded.Version), Math.Min(recorded.Version, maxEvents));
        return view;
    }

    private sealed record Cached(object View, long Version);
}
