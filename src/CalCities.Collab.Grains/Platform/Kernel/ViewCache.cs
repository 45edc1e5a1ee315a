using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Kernel;

/// <summary>Streams' views as of a given event. Streams in use are folded on from memory; others are read from the log first.</summary>
internal sealed class ViewCache(IEventStore store, Kinds kinds, long maxEvents = ViewCache.MaxEvents)
{
    /// <summary>Views grow with their streams, so the limit counts folded events. The largest meeting fits beside many threads.</summary>
    public const long MaxEvents = 50_000;

    private readonly Dictionary<(StreamId, Type), LinkedListNode<Cached>> byStream = [];
    private readonly LinkedList<Cached> oldestFirst = [];
    private long events;

    public async ValueTask<TView> After<TView, TEvent>(Recorded<TEvent> recorded, CancellationToken cancel)
        where TView : class, IView<TView, TEvent>
        where TEvent : class
    {
        var key = (recorded.Stream, typeof(TView));
        // A slice can have several classes of rules, and each asks for the same event's view.
        if (byStream.GetValueOrDefault(key)?.Value is { } same && same.Version == recorded.Version)
            return (TView)same.View;

        // A run of events is given again after a failed write, and then the cached view is too new.
        var (view, version) = Take(key) is { } cached && cached.Version < recorded.Version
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
        Add(new(key, view, recorded.Version));
        return view;
    }

    private Cached? Take((StreamId, Type) key)
    {
        if (!byStream.Remove(key, out var node))
            return null;
        oldestFirst.Remove(node);
        events -= node.Value.Version;
        return node.Value;
    }

    private void Add(Cached cached)
    {
        events += cached.Version;
        while (events > maxEvents && oldestFirst.First is { } oldest)
            Take(oldest.Value.Key);
        byStream[cached.Key] = oldestFirst.AddLast(cached);
    }

    private sealed record Cached((StreamId, Type) Key, object View, long Version);
}
