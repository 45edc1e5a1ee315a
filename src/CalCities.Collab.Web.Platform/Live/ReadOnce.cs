using CalCities.Collab.ToDos;

namespace CalCities.Collab.Live;

/// <summary>Lends code that is written for a live page one reading of each view and list, for an email or a static page.</summary>
public sealed class ReadOnce(LiveTopics topics, Viewer viewer, CancellationToken cancel) : IWatching
{
    public async Task<TView?> View<TVisibility, TView, TEvent>(IViewedId<TVisibility, TView, TEvent> id)
        where TVisibility : IVisibility<TView, TEvent>
        where TView : class, IView<TView, TEvent> =>
        (await topics.Read(id, viewer, cancel)).View;

    public async Task<T?> List<T>(string topic, string name, Func<CancellationToken, Task<T>> query, Func<Viewer, T, T> visibility)
        where T : class => visibility(viewer, await query(cancel));
}
