namespace CalCities.Collab.Kernel.Log;

internal static class LogViews
{
    /// <summary>A stream's view as of a position in the log; null if it had no event then.</summary>
    public static async Task<TView?> Fold<TView, TEvent>(
        this IEventStore store, Kinds kinds, StreamId stream, long upTo = long.MaxValue, CancellationToken cancel = default)
        where TView : class, IView<TView, TEvent>
        where TEvent : class
    {
        TView? view = null;
        for (var version = 0L; await store.ReadAfter(stream, version, cancel) is [.., var last] page; version = last.Version)
        {
            foreach (var stored in page.TakeWhile(stored => stored.Position <= upTo))
                view = TView.Fold(view ?? TView.Blank(stream), stored.Read<TEvent>(kinds));
        }

        return view;
    }
}
