using CalCities.Collab.BillNumbers;
using CalCities.Collab.Live;
using CalCities.Collab.Notices;

namespace CalCities.Collab.ToDos;

/// <summary>Something that waits for a member.</summary>
/// <param name="Key">Made from ids. A dismissal holds for this key, so a new occasion needs a new one.</param>
/// <param name="Action">The words of the link to <paramref name="Address"/>.</param>
public sealed record ToDo(string Key, string Title, string Details, string Action, string Address)
{
    /// <summary>After this it can't be done, and isn't shown.</summary>
    public DateTimeOffset? Due { get; init; }

    /// <summary>True for a ballot, and where the record is wrong or missing until this is done.</summary>
    public bool ComesFirst { get; init; }

    /// <summary>The bill whose position is shown beside it.</summary>
    public BillId? Bill { get; init; }

    /// <summary>The reader's city has recorded another position on that bill, so the league's isn't shown as hers.</summary>
    public bool IsForOwnPosition { get; init; }

    /// <summary>In the inbox it takes the place of the notices of these types that are about its bill or lead to its page.</summary>
    public IReadOnlyList<NoticeType> Replaces { get; init; } = [];

    /// <summary>It asks for nothing, and is only worth a look.</summary>
    public bool IsNews { get; init; }
}

/// <summary>
/// One slice's to-dos, worked out from what it watches. It is asked again whenever any of that changes, so a to-do goes when it is done.
/// Sources are found by reflection, and made once for each list.
/// </summary>
public interface IToDoSource
{
    /// <summary>True if it has only news, which Today doesn't show and so doesn't ask for.</summary>
    bool HasOnlyNews => false;

    IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page);
}

/// <summary>The watches of a <see cref="LiveComponent"/>, lent to code that follows streams and lists for it.</summary>
public interface IWatching
{
    /// <summary>What the member may see of a stream; null if nothing.</summary>
    Task<TView?> View<TVisibility, TView, TEvent>(IViewedId<TVisibility, TView, TEvent> id)
        where TVisibility : IVisibility<TView, TEvent>
        where TView : class, IView<TView, TEvent>;

    /// <summary>
    /// Null until the list has come. The query is shared by the host's pages, and the visibility rule cuts it for the member.
    /// </summary>
    Task<T?> List<T>(string topic, string name, Func<CancellationToken, Task<T>> query, Func<Viewer, T, T> visibility) where T : class;
}
