using System.Diagnostics;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;

namespace CalCities.Collab.BillLists;

/// <summary>The rules of a list of bills.</summary>
public sealed class BillListDecider : IDecider<BillListView, BillListCommand, BillListEvent>
{
    /// <summary>As many as one person can follow.</summary>
    public const int MaxBills = 1_000;

    /// <summary>A name fits a menu, and a note a page.</summary>
    public const int MaxNameLength = 80, MaxNoteLength = 4_000;

    public static BillListView Initial { get; } = new(null, [], [], 0);

    private static Decision<BillListEvent> Unchanged => Decision<BillListEvent>.Accept();

    public static Decision<BillListEvent> Decide(BillListView state, BillListCommand command, DecisionContext context)
    {
        if (context.Actor is not Actor.Person person)
            return KernelRefusals.NoStanding;
        var by = new Viewer(person.Member, person.Profile);
        if (command is BillListCommand.Create create)
            return state.Head is null ? Create(create, by, context) : BillListRefusals.ListExists;
        if (state.Head is not { } head || !BillListRights.Has(by, head))
            return BillListRefusals.NoSuchList;

        return command switch
        {
            BillListCommand.Delete or BillListCommand.Restore when !BillListRights.MayDelete(by, head) => BillListRefusals.NotYoursToDelete,
            BillListCommand.Delete => head.IsDeleted ? Unchanged : new BillListEvent.Deleted(),
            BillListCommand.Restore => head.IsDeleted ? new BillListEvent.Restored() : Unchanged,
            _ when head.IsDeleted => BillListRefusals.ListDeleted,

            BillListCommand.Rename c => Rename(head, PlainText.Line(c.Name)),
            BillListCommand.Share c => Share(state, c.Sharing, by, context),
            BillListCommand.Add c => Add(state, c, by, context),
            BillListCommand.Remove c => Accept(
                from bill in c.Bills.Distinct() where state.Find(bill) is not null select new BillListEvent.Removed(bill)),
            BillListCommand.Edit c => Edit(state, c, by, context),

            BillListCommand.Create => throw new UnreachableException($"{command.GetType().Name} is decided earlier."),
        };
    }

    public static BillListView Fold(BillListView state, Recorded<BillListEvent> recorded) => BillListView.Fold(state, recorded);

    public static Fact? GetFact(BillListView state) => state.Head is { } head ? new BillListFact(head.Sharing) : null;

    private static Decision<BillListEvent> Create(BillListCommand.Create c, Viewer by, DecisionContext context)
    {
        var name = PlainText.Line(c.Name);
        if (!PlainText.Fits(name, MaxNameLength))
            return BillListRefusals.BadListName;
        if (!MayShareWith(c.Sharing, by, context))
            return BillListRefusals.BadSharing;
        return new BillListEvent.Created(name, by.Member, c.Sharing);
    }

    private static Decision<BillListEvent> Rename(BillListHead head, string name)
    {
        if (!PlainText.Fits(name, MaxNameLength))
            return BillListRefusals.BadListName;
        return name == head.Name ? Unchanged : new BillListEvent.Renamed(name);
    }

    private static Decision<BillListEvent> Share(BillListView state, Sharing sharing, Viewer by, DecisionContext context)
    {
        var head = state.Head!;
        if (!BillListRights.MayShare(by, head))
            return BillListRefusals.OnlyCreatorShares;
        if (sharing == head.Sharing)
            return Unchanged;
        if (!MayShareWith(sharing, by, context))
            return BillListRefusals.BadSharing;
        var hasViews = state.Entries.Any(entry => entry.Note.Length > 0 || entry.Position is not null);
        if (head.Sharing.IsPrivate && hasViews && BillListRights.IsCounted(by.Profile, sharing))
            return BillListRefusals.ViewsNotCounted;
        return new BillListEvent.Shared(sharing);
    }

    private static bool MayShareWith(Sharing sharing, Viewer by, DecisionContext context) => sharing switch
    {
        { IsPrivate: true } => true,
        { City: not null, Group: not null } or { IsStaff: true, City: not null } or { IsStaff: true, Group: not null } => false,
        { Group: { } group } when context.GetFact<GroupFact>(group.Stream) is not { HasEnded: false } => false,
        _ => BillListRights.IsAmong(by.Profile, sharing),
    };

    private static Decision<BillListEvent> Add(BillListView state, BillListCommand.Add c, Viewer by, DecisionContext context)
    {
        if (c.Bills.Any(one => one is null || context.GetFact<BillFact>(one.Bill.Stream) is null))
            return BillListRefusals.NoSuchBillToList;
        var bills = c.Bills.DistinctBy(one => one.Bill).Where(one => state.Find(one.Bill) is null).ToList();
        if (state.Entries.Length + bills.Count > MaxBills)
            return BillListRefusals.ListFull;

        List<BillListEvent> events = [];
        foreach (var one in bills)
        {
            var entry = state.FindRemoved(one.Bill) ?? ListEntry.Of(one.Bill);
            var edit = new BillListCommand.Edit([one.Bill])
            {
                AddTags = one.Tags,
                Note = PlainText.IsBlank(one.Note) ? null : new(one.Note, entry.NoteRevision),
                Position = one.Position is null ? null : new(one.Position),
            };
            if (edit.StatesView() && BillListRights.IsCounted(by.Profile, state.Head!.Sharing))
                return BillListRefusals.OneViewAtATime;
            var changes = Change(entry, edit, BylineOf(by, state), context);
            if (changes.Refusal is { } refusal)
                return refusal;
            events.AddRange([new BillListEvent.Added(one.Bill), .. changes.Events]);
        }

        return Accept(events);
    }

    private static Decision<BillListEvent> Edit(BillListView state, BillListCommand.Edit c, Viewer by, DecisionContext context)
    {
        var head = state.Head!;
        if (c.Note is not null && c.Bills.Length > 1)
            return BillListRefusals.NoteForOneBill;
        if (c.StatesView() && c.Bills.Length > 1 && BillListRights.IsCounted(by.Profile, head.Sharing))
            return BillListRefusals.OneViewAtATime;
        if (c.Owner?.Member is { } owner
            && (context.GetFact<MemberFact>(owner.Stream) is not { } known || !BillListRights.Has(new(owner, known.Profile), head)))
            return BillListRefusals.OwnerLacksList;

        List<BillListEvent> events = [];
        foreach (var bill in c.Bills.Distinct())
        {
            if (state.Find(bill) is not { } entry)
                return BillListRefusals.NotOnList;
            var changes = Change(entry, c, BylineOf(by, state), context);
            if (changes.Refusal is { } refusal)
                return refusal;
            events.AddRange(changes.Events);
        }

        return Accept(events);
    }

    private static Decision<BillListEvent> Change(ListEntry entry, BillListCommand.Edit c, Byline by, DecisionContext context)
    {
        List<BillListEvent> events = [];
        var tags = ListTags.Change(entry.Tags, c.AddTags, c.RemoveTags);
        if (!ListTags.AreAcceptable(tags))
            return BillListRefusals.BadTags;
        if (!tags.SequenceEqual(entry.Tags, StringComparer.Ordinal))
            events.Add(new BillListEvent.Tagged(entry.Bill, tags));

        if (c.Note is { } note && NoteText(note.Text) is var text && text != entry.Note)
        {
            if (text.Length > MaxNoteLength)
                return BillListRefusals.NoteTooLong;
            if (note.Revision != entry.NoteRevision)
                return BillListRefusals.NoteChanged;
            if (entry is { Note.Length: > 0, NotedBy.Member: { } author } && context.IsColleague(author, out _))
                return BillListRefusals.ColleaguesNote;
            events.Add(new BillListEvent.Noted(entry.Bill, text, by));
        }

        if (c.Position?.To is { } position && !Enum.IsDefined(position))
            return BillListRefusals.BadListPosition;
        if (c.Position is not null && c.Position.To != entry.Position)
            events.Add(new BillListEvent.PositionSet(entry.Bill, c.Position.To, by));
        if (c.Owner is not null && c.Owner.Member != entry.Owner)
            events.Add(new BillListEvent.Assigned(entry.Bill, c.Owner.Member, by));
        return Accept(events);
    }

    private static string NoteText(string typed) => PlainText.IsBlank(typed) ? "" : PlainText.Lines(typed);

    private static Byline BylineOf(Viewer by, BillListView state) => Byline.Of(by.Profile, state.Head!.Sharing.Group ?? default);

    private static Decision<BillListEvent> Accept(IEnumerable<BillListEvent> events) =>
        Decision<BillListEvent>.Accept(events.ToImmutableArray());
}
