using CalCities.Collab.ToDos;

namespace CalCities.Collab.Inbox;

/// <summary>The filters of the inbox. Each row is under All, and under one topic at most.</summary>
public enum QueueFilter
{
    All,
    NeedsYou,
    Discussions,
    Bills,
    Meetings,
}

/// <summary>One row of the queue: a to-do with the notices that it replaces, or else one entry of notices.</summary>
public sealed record QueueRow(ToDo? ToDo, ImmutableArray<InboxEntry> Entries)
{
    private const int RecentDays = 30;

    public string Key => ToDo?.Key ?? FormattableString.Invariant($"notice/{Entry.Newest.Position}/{Entry.Newest.Item}");

    /// <summary>Only for a row that is no to-do.</summary>
    public InboxEntry Entry => Entries[0];

    public string Title => ToDo?.Title ?? (Entry.IsList ? Entry.Newest.Notice.Sentence : InboxWords.Title(Entry));

    public string Address => ToDo?.Address ?? (Entry.IsList ? Entry.Newest.Notice.Address : InboxWords.Address(Entry));

    public bool IsNew => ToDo is not null || Entry.IsUnread;

    /// <summary>It has the dot, and the heading counts it.</summary>
    public bool IsUnread => Entries.Any(entry => entry.IsUnread);

    /// <summary>By the page that it leads to; All where that is of no topic.</summary>
    public QueueFilter Topic => Address.Split('/', '?', '#') switch
    {
        [_, "threads" or "email", ..] => QueueFilter.Discussions,
        [_, "bills" or "hearings" or "letters" or "alerts" or "search" or "deadlines", ..] => QueueFilter.Bills,
        [_, "admin", "review" or "imports" or "legislators", ..] => QueueFilter.Bills,
        [_, "meetings" or "agendas" or "elections" or "conferences" or "resolutions", ..] => QueueFilter.Meetings,
        _ => QueueFilter.All,
    };

    /// <summary>A to-do, or a recent unread notice that is meant for this member personally, such as a mention.</summary>
    public bool NeedsMember(DateTimeOffset now) => ToDo is not null
        ? !ToDo.IsNews
        : Entry is { IsUnread: true, Newest.Kind: InboxKind.Mentions } && (Entry.Newest.Due ?? Entry.Newest.At.AddDays(RecentDays)) > now;

    public bool IsUnder(QueueFilter filter, DateTimeOffset now) =>
        filter == QueueFilter.All || (filter == QueueFilter.NeedsYou ? NeedsMember(now) : Topic == filter);
}
