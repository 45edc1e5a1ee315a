using CalCities.Collab.ToDos;

namespace CalCities.Collab.Inbox;

/// <summary>All that is in a member's queue at one moment.</summary>
/// <param name="Dismissed">The keys of the to-dos that she has dismissed.</param>
internal sealed record QueueContents(
    IReadOnlyList<ToDo> ToDos, ImmutableArray<string> Dismissed, ImmutableArray<InboxEntry> Entries, DateTimeOffset Now)
{
    private readonly Dictionary<(long, int), (InboxRow Row, bool IsUnread)> notices =
        Entries.SelectMany(entry => entry.Rows.Select(row => (Row: row, entry.IsUnread))).ToDictionary(one => IdOf(one.Row));

    public IEnumerable<ToDo> DismissedToDos => Open.Where(toDo => !toDo.IsNews && IsDismissed(toDo));

    /// <summary>Mentions and the like, which needed her until she dismissed them.</summary>
    public IEnumerable<QueueRow> DismissedNotices => Entries.Select(entry => new QueueRow(null, [entry]))
        .Where(row => !row.IsUnread && Dismissed.Contains(row.Key, StringComparer.Ordinal));

    private IEnumerable<ToDo> Open => ToDos.Where(toDo => !(toDo.Due <= Now)).DistinctBy(toDo => toDo.Key, StringComparer.Ordinal)
        .OrderBy(toDo => toDo.IsNews).ThenByDescending(toDo => toDo.ComesFirst).ThenBy(toDo => toDo.Due ?? DateTimeOffset.MaxValue);

    public bool IsDismissed(ToDo toDo) => Dismissed.Contains(toDo.Key, StringComparer.Ordinal);

    /// <summary>To-dos first, by their deadlines; then notices, the newest first.</summary>
    public List<QueueRow> Rows(QueueFilter filter)
    {
        var toDos = Open.Where(toDo => !IsDismissed(toDo)).Select(RowOf).ToList();
        var others = Entries.Except(toDos.SelectMany(row => row.Entries)).Select(entry => new QueueRow(null, [entry]));
        return [.. toDos.Concat(others).Where(row => row.IsUnder(filter, Now))];
    }

    /// <summary>What a row that was drawn earlier holds now, without what has arrived since. Null if it is done or gone.</summary>
    public QueueRow? Current(QueueRow drawn)
    {
        if (drawn.ToDo is not null)
            return Open.FirstOrDefault(toDo => toDo.Key == drawn.Key) is { } open ? RowOf(open) : null;
        var left = drawn.Entry.Rows.Select(IdOf).Where(notices.ContainsKey).Select(id => notices[id]).ToList();
        if (left.Count == 0)
            return null;
        return new(null, [new InboxEntry([.. left.Select(one => one.Row)], left.Exists(one => one.IsUnread))]);
    }

    /// <summary>How many new rows are not among those that were drawn.</summary>
    public int CountArrivals(QueueFilter filter, List<QueueRow> drawn)
    {
        var known = drawn.SelectMany(row => row.Entries).SelectMany(entry => entry.Rows).Select(IdOf).ToHashSet();
        return Rows(filter).Count(row =>
            row.ToDo is null ? row.IsNew && !known.Contains(IdOf(row.Entry.Newest)) : !drawn.Exists(one => one.Key == row.Key));
    }

    private static (long, int) IdOf(InboxRow row) => (row.Position, row.Item);

    /// <summary>A correction or a withdrawal always keeps its own row.</summary>
    private static bool Replaces(ToDo toDo, InboxRow row) =>
        toDo.Replaces.Contains(row.Type) && row is { IsReplacement: false, IsWithdrawal: false }
        && (row.Notice.Subject.Key == toDo.Bill?.Value
            || PathOf(toDo.Address).StartsWithSegments(PathOf(row.Notice.Address), StringComparison.Ordinal));

    private static PathString PathOf(string address) => new(address.Split('?', '#')[0]);

    private QueueRow RowOf(ToDo toDo) => new(toDo, [.. Entries.Where(entry => entry.Rows.All(row => Replaces(toDo, row)))]);
}
