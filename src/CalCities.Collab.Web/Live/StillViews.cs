using CalCities.Collab.Kernel;

namespace CalCities.Collab.Live;

/// <summary>
/// Streams as they are committed at this moment, for pages that follow nothing. As with a watch, only a sight gets the uncut view.
/// </summary>
internal static class StillViews
{
    public static Task<TView?> Look<TSight, TView, TEvent>(this IGrainFactory grains, StreamId stream, Viewer viewer)
        where TSight : ISight<TView, TEvent>
        where TView : class, IView<TView, TEvent> =>
        grains.Look<TView, TEvent, TView?>(stream, view => TSight.For(viewer, view));

    /// <summary>The view is blank where there is no such stream.</summary>
    public static async Task<TSeen> Look<TView, TEvent, TSeen>(this IGrainFactory grains, StreamId stream, Func<TView, TSeen> sight)
        where TView : class, IView<TView, TEvent>
    {
        var (view, version) = (TView.Blank(stream), 0L);
        for (var hasMore = StreamId.TryParse(stream.ToString(), out _); hasMore;)
        {
            var page = await new ClusterSource(grains).Stream<TEvent>(stream).ReadAfter(version);
            (view, version) = (page.Events.Aggregate(view, TView.Fold), version + page.Events.Length);
            hasMore = !page.Events.IsEmpty && version < page.Committed;
        }
        return sight(view);
    }
}
