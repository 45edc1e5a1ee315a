using CalCities.Collab.Bills;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;

namespace CalCities.Collab.Today;

/// <summary>Something that waits for a member.</summary>
/// <param name="Key">Made from ids. A dismissal holds for this key, so a new occasion needs a new one.</param>
/// <param name="Action">The words of the link to <paramref name="Address"/>.</param>
public sealed record ToDo(string Key, string Title, string Details, string Action, string Address)
{
    /// <summary>After this it can't be done, and isn't shown.</summary>
    public DateTimeOffset? Due { get; init; }

    /// <summary>The record is wrong or missing until this is done, so it is listed first.</summary>
    public bool HoldsUpRecord { get; init; }

    /// <summary>The bill whose position is shown beside it.</summary>
    public BillId? Bill { get; init; }
}

/// <summary>
/// One slice's to-dos, worked out from what it watches. It is asked again whenever any of that changes, so a to-do goes when it is done.
/// Sources are found by reflection, and made once for each list.
/// </summary>
public interface IToDoSource
{
    IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page);
}

/// <summary>The watches of a <see cref="LiveComponent"/>, lent to code that follows streams and lists for it.</summary>
public interface IWatching
{
    /// <summary>What the member may see of a stream; null if nothing.</summary>
    Task<TView?> View<TSight, TView, TEvent>(IViewedId<TSight, TView, TEvent> id)
        where TSight : ISight<TView, TEvent>
        where TView : class, IView<TView, TEvent>;

    /// <summary>Null until the list has come. The query is shared by the host's pages, and the sight cuts it for the member.</summary>
    Task<T?> List<T>(string topic, string name, Func<CancellationToken, Task<T>> query, Func<Viewer, T, T> sight) where T : class;
}
