using System.Collections.Immutable;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Inbox;

/// <summary>What an entry of the inbox tells. The numbers stand in the index's rows.</summary>
public enum InboxNews
{
    AgendaPosted = 0,
    AgendaRevised = 1,
    MeetingRearranged = 2,
    MeetingCancelled = 3,
    Result = 4,
    Mentioned = 5,
    Replied = 6,
    Posted = 7,
    ThreadOpened = 8,
    Bill = 9,
    SeatGiven = 10,
    SeatEnded = 11,
    Outcome = 12,
    Alert = 13,
    Application = 14,
    ApplicationWaits = 15,
}

/// <summary>What a member can choose to hear of by mail, and how.</summary>
[GenerateSerializer, Alias("inbox.kind")]
public enum InboxKind
{
    Meetings = 0,
    Results = 1,
    Mentions = 2,
    Replies = 3,
    Threads = 4,
    Bills = 5,
    Seats = 6,
    Outcomes = 7,
    Alerts = 8,
    Applications = 9,
}

/// <summary>
/// One event that one member is told of. Item tells several things of one event apart; By who did it (empty: the hub or the Legislature), Words what of it
/// is shown; Post and Version place it in its thread. Thread holds who may read it, Group whose meeting or seat it is.
/// </summary>
public sealed record InboxRow(
    long Position, int Item, InboxNews News, SubjectId Subject, string Title, string Detail, string By, string Words, PostId? Post, long Version, DateTimeOffset At,
    ThreadFact? Thread, GroupId? Group, string GroupName, DateTimeOffset? Starts)
{
    /// <summary>What of the subject it is: a kind of change of a bill, by name; of an outcome its end and, after ":", the position that was in force.</summary>
    public string? Part { get; init; }

    /// <summary>Of an outcome, for who wrote for their city or recorded its own position: what it asked; otherwise null.</summary>
    public Position? CityAsked { get; init; }

    /// <summary>Until when it can be acted on; null where it only tells.</summary>
    public DateTimeOffset? Due { get; init; }

    /// <summary>
    /// What of a member's inbox it belongs to, and is read with: posts of a thread or changes of a bill are one thing; a mention and a reply are answered one by one.
    /// </summary>
    public string Thing => News is InboxNews.Mentioned or InboxNews.Replied or InboxNews.ThreadOpened or InboxNews.SeatGiven or InboxNews.SeatEnded
        ? FormattableString.Invariant($"{Subject.Value}/{Kind}/{Position}") : $"{Subject.Value}/{Kind}";

    public InboxKind Kind => News switch
    {
        InboxNews.AgendaPosted or InboxNews.AgendaRevised or InboxNews.MeetingRearranged or InboxNews.MeetingCancelled => InboxKind.Meetings,
        InboxNews.Result => InboxKind.Results,
        InboxNews.Mentioned => InboxKind.Mentions,
        InboxNews.Replied => InboxKind.Replies,
        InboxNews.Posted or InboxNews.ThreadOpened => InboxKind.Threads,
        InboxNews.Bill => InboxKind.Bills,
        InboxNews.Outcome => InboxKind.Outcomes,
        InboxNews.Alert => InboxKind.Alerts,
        InboxNews.Application => InboxKind.Applications,
        _ => InboxKind.Seats,
    };

    /// <summary>Whether a viewer may know of it now: a seat may have gone since it was written.</summary>
    public bool MayBeSeenBy(Viewer viewer) => this switch
    {
        { Thread: { } thread } => thread.MayBeReadBy(viewer.Standing),
        { Subject.Type: SubjectId.Thread } => false,
        { Subject.Type: SubjectId.Meeting } => Group is { } group && MeetingFact.MayBeSeenBy(viewer.Standing, group),
        _ => true,
    };
}

/// <summary>A member's newest entries, newest first.</summary>
public sealed record InboxList(ImmutableArray<InboxRow> Rows)
{
    /// <summary>What a viewer may know of, asked each time it is handed out.</summary>
    public static InboxList For(Viewer viewer, InboxList list) =>
        list.Rows.All(row => row.MayBeSeenBy(viewer)) ? list : new(list.Rows.RemoveAll(row => !row.MayBeSeenBy(viewer)));
}

/// <summary>How far a member has read: everything up to a position, single things (<see cref="InboxRow.Thing"/>) further, and threads up to a version where they were read in their own page.</summary>
[GenerateSerializer, Immutable, Alias("inbox.marks")]
public sealed record InboxMarks(long UpTo, ImmutableDictionary<string, long> Things)
{
    public static InboxMarks None { get; } = new(0, ImmutableDictionary.Create<string, long>(StringComparer.Ordinal));

    public bool HasRead(InboxRow row, IReadOnlyDictionary<ThreadId, Versions> threads) =>
        row.Position <= UpTo
        || row.Position <= Things.GetValueOrDefault(row.Thing)
        || row.Subject.Type == SubjectId.Thread && threads.GetValueOrDefault(new(row.Subject.Key), Versions.None).Contains(row.Version);
}

/// <summary>What the inbox shows as one: new posts of a thread, changes of a bill. Rows are newest first.</summary>
public sealed record InboxEntry(ImmutableArray<InboxRow> Rows, bool IsUnread)
{
    public InboxRow Newest => Rows[0];

    /// <summary>Where it happened first: where one goes on reading.</summary>
    public InboxRow Oldest => Rows[^1];

    /// <summary>Rows as the inbox shows them: what tells of one thing goes together, what is read apart from what isn't; newest first.</summary>
    public static ImmutableArray<InboxEntry> Of(InboxList list, InboxMarks marks, IReadOnlyDictionary<ThreadId, Versions> threads) =>
    [
        .. from row in list.Rows
           let isUnread = !marks.HasRead(row, threads)
           group row by (isUnread, row.Thing) into rows
           let entry = new InboxEntry([.. rows], rows.Key.isUnread)
           orderby entry.Newest.Position descending, entry.Newest.Item descending
           select entry,
    ];
}
