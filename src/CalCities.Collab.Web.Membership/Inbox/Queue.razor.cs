using CalCities.Collab.Contributions;
using CalCities.Collab.ToDos;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Inbox;

/// <summary>
/// A member's to-dos and notices, on Today and in the inbox. Rows keep their places: one that goes leaves a note, and new ones wait
/// behind a button. Give it a new key for another filter or page.
/// </summary>
public sealed partial class Queue : InboxComponent, IWatching
{
    /// <summary>About three screens. A full page of the inbox has 200 entries, and is 350 KB.</summary>
    internal const int ShownAtFirst = 25;

    private const int ShownOnToday = 5;

    /// <summary>What each dismissal on this page marked as read, by the row's key.</summary>
    private readonly Dictionary<string, MarkChange> dismissals = new(StringComparer.Ordinal);

    private IToDoSource[]? sources;
    private NoticeDetails? details;
    private List<ToDo>? toDos;
    private ImmutableArray<string>? dismissed;
    private QueueContents? contents;
    private List<QueueRow> drawn = [];
    private MarkChange? markedAll;
    private Func<Task>? undoPosts;
    private ElementReference status;
    private string announcement = "";
    private int arrivals, shown = ShownAtFirst;

    [Parameter] public QueueFilter Filter { get; set; }

    /// <summary>From 1. To-dos are on the first.</summary>
    [Parameter] public int Page { get; set; } = 1;

    [Parameter] public bool IsOnToday { get; set; }

    [Inject] private IServiceProvider Services { get; set; } = null!;
    [Inject] private IGrainFactory Grains { get; set; } = null!;

    protected override int PageNumber => Page;

    protected override bool FollowsEveryChange => true;

    private IDismissalsGrain Dismissals => Grains.GetGrain<IDismissalsGrain>(Me.Value);

    private bool HasOlder => Inbox?.Result is { HasOlder: true };

    /// <summary>The unread notices among the rows, without those that wait behind the button.</summary>
    private List<InboxEntry> Unmarked =>
        [.. drawn.SelectMany(row => contents!.Current(row)?.Entries ?? []).Where(entry => entry.IsUnread)];

    private string Heading => IsOnToday || Filter == QueueFilter.NeedsYou ? "Needs you"
        : (Filter == QueueFilter.All ? Unread : InboxEntry.CountUnread(Unmarked)) is > 0 and var count ? $"{count} unread"
        : "All read";

    private string WhyEmpty => Filter == QueueFilter.NeedsYou ? "Nothing needs you right now."
        : Page > 1 || HasOlder ? "No notices on this page."
        : "Nothing yet. Follow a bill, group or discussion to get its updates here.";

    async Task<TView?> IWatching.View<TVisibility, TView, TEvent>(IViewedId<TVisibility, TView, TEvent> id) where TView : class =>
        (await Watch(id)).View;

    async Task<T?> IWatching.List<T>(string topic, string name, Func<CancellationToken, Task<T>> query, Func<Viewer, T, T> visibility)
        where T : class => (await WatchIndex(topic, name, query, visibility)).Result;

    protected override async Task Follow()
    {
        await base.Follow();
        sources ??= [.. Contributors<IToDoSource>.Create(Services).Where(one => !one.HasOnlyNews || Filter != QueueFilter.NeedsYou)];
        dismissed ??= await Dismissals.Keys();
        List<ToDo> found = [];
        if (Page == 1 && (await Watch(Me)).Viewer is { } viewer)
        {
            foreach (var source in sources)
                found.AddRange(await source.For(viewer, this).ToListAsync(Gone));
        }

        toDos = found;
        Update();
    }

    protected override Task Prepare(InboxList list) => (details ??= new(Services, Clock)).Read(list, Inbox?.Viewer, Gone);

    protected override void Counted() => Update();

    private void Update()
    {
        if (toDos is null || dismissed is null || Entries is not { } entries)
            return;
        contents = new(toDos, dismissed.Value, entries, Clock.GetUtcNow());
        if (drawn.Count == 0)
            drawn = contents.Rows(Filter);
        arrivals = contents.CountArrivals(Filter, drawn);
    }

    private bool IsDismissed(QueueRow row) => row.ToDo is { } toDo ? contents!.IsDismissed(toDo) : dismissals.ContainsKey(row.Key);

    /// <summary>The pressed button goes away, so the keyboard continues from the status line.</summary>
    private async Task ShowArrivals()
    {
        (drawn, markedAll, announcement) = ([], null, "The list is up to date.");
        dismissals.Clear();
        Update();
        await status.FocusAsync(preventScroll: true);
    }

    private async Task Open(QueueRow row) => await Reader.MarkRead(Me, row.Entries);

    private async Task Dismiss(string key, QueueRow row)
    {
        if (row.ToDo is not null || row.NeedsMember(Clock.GetUtcNow()))
            dismissed = await Dismissals.Dismiss(key);
        dismissals[key] = await Reader.MarkRead(Me, row.Entries);
        announcement = $"Dismissed: {row.Title}";
        Update();
    }

    private async Task Undo(string key)
    {
        if (dismissed!.Value.Contains(key, StringComparer.Ordinal))
            dismissed = await Dismissals.Restore(key);
        if (dismissals.Remove(key, out var change))
            await Reader.Undo(Me, change);
        announcement = "It is back.";
        Update();
    }

    private async Task BringBack(ToDo toDo)
    {
        await Undo(toDo.Key);
        await ShowArrivals();
    }

    /// <summary>Under All this includes older pages. A filter marks only its own rows.</summary>
    private async Task MarkAllRead()
    {
        if (Unmarked is not [_, ..] unread)
            return;
        var newest = drawn.SelectMany(row => row.Entries).Select(entry => entry.Newest.Position).DefaultIfEmpty().Max();
        var waiting = Entries!.Value.Where(entry => entry.Newest.Position > newest).Select(entry => entry.Newest.Notice.Subject);

        // Posts go first: once the page says that all is read, a new post must stay unread.
        undoPosts = Filter is QueueFilter.All or QueueFilter.Discussions && Inbox?.Viewer is { } viewer
            ? await Contributors<IUnreadPosts>.Create(Services).Single().MarkAllRead(viewer, waiting.ToHashSet(), Gone)
            : null;
        markedAll = await (Filter == QueueFilter.All ? Reader.MarkAllRead(Me, newest) : Reader.MarkRead(Me, unread));
        announcement = "All are marked as read.";
    }

    private async Task UndoMarkAll()
    {
        if (markedAll is not { } change)
            return;
        await (undoPosts?.Invoke() ?? Task.CompletedTask);
        (markedAll, undoPosts, announcement) = (null, null, "They are unread again.");
        await Reader.Undo(Me, change);
    }
}
