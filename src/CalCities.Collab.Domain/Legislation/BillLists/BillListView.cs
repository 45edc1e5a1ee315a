using CalCities.Collab.BillNumbers;
using CalCities.Collab.Voting;

namespace CalCities.Collab.BillLists;

/// <summary>What a list is called and who has it.</summary>
public sealed record BillListHead(BillListId Id, string Name, MemberId Creator, Sharing Sharing, bool IsDeleted);

/// <summary>Who wrote a note last, and when.</summary>
public sealed record NoteAuthor(MemberId? Member, string DisplayName, DateTimeOffset At);

/// <summary>A bill on a list, with what the list says of it. NoteRevision counts the changes of its note.</summary>
public sealed record ListEntry(
    BillId Bill, ImmutableArray<string> Tags, string Note, int NoteRevision, NoteAuthor? NotedBy, MemberId? Owner, Position? Position)
{
    public static ListEntry Of(BillId bill) => new(bill, [], "", 0, null, null, null);
}

/// <summary>
/// A list, for its rules and its pages alike. Head is null until it is created. Entries are in the order of adding. Removed holds the
/// latest removals, so that they can be undone. SharedAt is the version since which it has had its present readers.
/// </summary>
public sealed record BillListView(BillListHead? Head, ImmutableArray<ListEntry> Entries, ImmutableArray<ListEntry> Removed, long SharedAt)
    : IView<BillListView, BillListEvent>
{
    public static BillListView Blank(StreamId stream) => BillListDecider.Initial;

    public static BillListView Fold(BillListView view, Recorded<BillListEvent> recorded) => recorded.Event switch
    {
        BillListEvent.Created e => view with { Head = new(new(recorded.Stream.Key), e.Name, e.Creator, e.Sharing, IsDeleted: false) },
        BillListEvent.Renamed e => view with { Head = view.Head! with { Name = e.Name } },
        // The notes of removed bills were not written for the new readers.
        BillListEvent.Shared e => view with { Head = view.Head! with { Sharing = e.Sharing }, Removed = [], SharedAt = recorded.Version },
        BillListEvent.Deleted => view with { Head = view.Head! with { IsDeleted = true } },
        BillListEvent.Restored => view with { Head = view.Head! with { IsDeleted = false } },
        BillListEvent.Added e => view with
        {
            Entries = view.Entries.Add(view.FindRemoved(e.Bill) ?? ListEntry.Of(e.Bill)),
            Removed = view.Removed.RemoveAll(entry => entry.Bill == e.Bill),
        },
        BillListEvent.Removed e => view with
        {
            Entries = view.Entries.RemoveAll(entry => entry.Bill == e.Bill),
            Removed = [.. view.Removed.TakeLast(BillListDecider.MaxBills - 1), view.Find(e.Bill)!],
        },
        BillListEvent.Tagged e => view.Change(e.Bill, entry => entry with { Tags = e.Tags }),
        BillListEvent.Noted e => view.Change(e.Bill, entry => entry with
        {
            Note = e.Text,
            NoteRevision = entry.NoteRevision + 1,
            NotedBy = new(recorded.Actor.Member, e.By.DisplayName, recorded.Time),
        }),
        BillListEvent.Assigned e => view.Change(e.Bill, entry => entry with { Owner = e.Owner }),
        BillListEvent.PositionSet e => view.Change(e.Bill, entry => entry with { Position = e.Position }),
    };

    public ListEntry? Find(BillId bill) => Entries.FirstOrDefault(entry => entry.Bill == bill);

    public ListEntry? FindRemoved(BillId bill) => Removed.FirstOrDefault(entry => entry.Bill == bill);

    private BillListView Change(BillId bill, Func<ListEntry, ListEntry> change) =>
        this with { Entries = [.. Entries.Select(entry => entry.Bill == bill ? change(entry) : entry)] };
}

/// <summary>A list is seen by those who have it now. A deleted one is seen only by those who can restore it.</summary>
public sealed class BillListVisibility : IVisibility<BillListView, BillListEvent>
{
    public static BillListView? For(Viewer viewer, BillListView view) =>
        view.Head is { } head && BillListRights.MaySee(viewer, head) ? view : null;

    /// <summary>What others did before the list had its present readers stays hidden: earlier notes were not written for them.</summary>
    public static Recorded<BillListEvent>? For(Viewer viewer, BillListView view, Recorded<BillListEvent> recorded) =>
        For(viewer, view) is not null && (recorded.Version >= view.SharedAt || recorded.Actor.Member == viewer.Member) ? recorded : null;
}
