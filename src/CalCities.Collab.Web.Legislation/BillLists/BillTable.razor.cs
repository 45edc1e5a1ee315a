using System.Globalization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Changes;
using CalCities.Collab.Cities;
using CalCities.Collab.Desks;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Positions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.BillLists;

/// <summary>What the member does with the table's bills.</summary>
public sealed partial class BillTable
{
    /// <summary>Eighty bills are four pages.</summary>
    private const int PageSize = 25;

    private readonly Sending sending = new();
    private readonly Dictionary<BillId, EntryDraft> drafts = [];
    private DeskGrid<TrackedBill>? grid;
    private ElementReference undoButton;
    private EntryDraft? editing;
    private BillId[]? changing, copying;
    private Func<Task>? undo;
    private bool isUndoNew, showsEarlier;

    [Parameter, EditorRequired] public required BillsView View { get; set; }
    [Parameter, EditorRequired] public required Viewer Viewer { get; set; }

    /// <summary>All lists that the member has.</summary>
    [Parameter, EditorRequired] public required ImmutableArray<BillListRow> Lists { get; set; }

    /// <summary>The bill and the note's revision that were being edited before a reload: "202520260AB831.2".</summary>
    [Parameter] public string? StartEdit { get; set; }

    private BillListId? List => View.List;

    private bool IsFollowing => View == BillsView.Following;

    private bool IsCounted => list?.View?.Head is { } head && BillListRights.IsCounted(Viewer.Profile, head.Sharing);

    private CityId? City => ListedPositions.CityOf(list?.View?.Head?.Sharing ?? Sharing.Private, Viewer.Profile);

    private ImmutableArray<BillId> Listed => [.. (list?.View?.Entries ?? []).Select(entry => entry.Bill)];

    private ImmutableArray<BillId> LookedUp => List is null ? Tracked() : Listed;

    private EventCallback<TrackedBill> OnEdit => List is null ? default : EventCallback.Factory.Create<TrackedBill>(this, Edit);

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (isUndoNew)
        {
            isUndoNew = false;
            await undoButton.FocusAsync();
        }

        if (followedFor is not null && (followedFor != WhatIsShown() || leftOut?.SetEquals(UnwantedBills()) is false))
            await FollowAgain();
    }

    /// <summary>The draft store brings the text back. With the old revision, it can't overwrite what a colleague saved meanwhile.</summary>
    private void ResumeEdit(BillListView view)
    {
        if (StartEdit?.Split('.') is [var bill, var from] && int.TryParse(from, CultureInfo.InvariantCulture, out var revision)
            && view.Find(new BillId(bill)) is { } entry)
            editing = drafts[entry.Bill] = new(entry with { NoteRevision = revision });
    }

    private void Edit(TrackedBill row)
    {
        if (drafts.GetValueOrDefault(row.Id) is not { HasChanges: true })
            drafts[row.Id] = new(row.Entry!);
        editing = drafts[row.Id];
    }

    private void Saved(EntryDraft draft)
    {
        drafts.Remove(draft.Bill);
        editing = editing == draft ? null : editing;
    }

    /// <summary>The report takes the rows that the export would.</summary>
    private string ReportAddress(IReadOnlyList<TrackedBill> covered, int all) =>
        $"{ReportRequest.Path}?{ReportRequest.FieldsOf(View, covered.Count == all ? null : ChosenBills.Of(covered.Select(row => row.Id)))}";

    private Task<Outcome> Send(BillListId to, CommandId id, BillListCommand command) => Execute(to, id, command);

    private Task<Outcome> SendFollowing(CommandId id, FollowingCommand command) => Execute(FollowingId.Of(Me), id, command);

    private async Task Remove(ImmutableArray<BillId> bills)
    {
        var (from, count) = (List!.Value, ListSending.Bills(bills.Length));
        undo = null;
        var done = $"Removed {count} from the list. What you follow is unchanged.";
        if (await sending.Send(Send, from, new BillListCommand.Remove(bills), done))
            Offer(() => sending.Add(Send, from, bills.AsNew(), $"Put {count} back."));
    }

    private async Task Unfollow(ImmutableArray<BillId> selected)
    {
        var bills = selected.RemoveAll(bill => !IsFollowed(bill));
        var done = $"You stopped following {ListSending.Bills(bills.Length)}.";
        undo = null;
        if (await sending.Send<FollowingCommand>(new FollowingCommand.UnfollowBills(bills), SendFollowing, done) && !bills.IsEmpty)
            Offer(() => FollowBills(bills));
    }

    private Task<bool> FollowBills(ImmutableArray<BillId> bills)
    {
        undo = null;
        return FollowInParts(sending, bills);
    }

    private async Task<bool> FollowInParts(Sending through, ImmutableArray<BillId> bills)
    {
        var done = $"You now follow {ListSending.Bills(bills.Length)}.";
        foreach (var part in bills.Chunk(ICommand.MaxNeeds))
        {
            if (!await through.Send<FollowingCommand>(new FollowingCommand.FollowBills([.. part]), SendFollowing, done))
                return false;
        }

        return true;
    }

    /// <summary>On a list, the new bill gets the earlier one's tags. Its note and position were about another text.</summary>
    private Task<bool> TrackAgain(Sending through, ImmutableArray<Lookalike> chosen) => list?.View is { Head: { } head } view
        ? through.Add(Send, head.Id, chosen.Select(one => new NewBill(one.Again.Id) { Tags = view.Find(one.Earlier.Id)?.Tags ?? [] }),
            $"Added {ListSending.Bills(chosen.Length)}.")
        : FollowInParts(through, [.. chosen.Select(one => one.Again.Id)]);

    private void Offer(Func<Task> back) => (undo, isUndoNew) = (back, true);

    private async Task Undo(Func<Task> back)
    {
        await back();
        undo = sending.Refused is null ? null : back;
        await grid!.ClearSelection();
    }

    private Watch<BillListView>? list;
    private Watch<FollowingView>? following;
    private IndexWatch<ImmutableDictionary<BillId, BillRow>>? known;
    private IndexWatch<ILookup<BillId, HearingRow>>? hearings;
    private Watch<LegislativeCalendar>? calendar;
    private IndexWatch<ImmutableDictionary<BillId, CityPosition>>? stated;
    private FoundBills? matching;
    private Dictionary<BillId, Watch<BillView>> texts = [];
    private Dictionary<BillId, Watch<PositionView>> positions = [];
    private ImmutableDictionary<MemberId, MemberRow> owners = ImmutableDictionary<MemberId, MemberRow>.Empty;
    private ImmutableArray<(MemberId Member, string Name)> people = [];
    private HashSet<BillId>? leftOut;
    private string? followedFor, latestSession;

    [Inject] private BillQueries Bills { get; set; } = null!;
    [Inject] private CityPositionQueries CityPositions { get; set; } = null!;
    [Inject] private HearingQueries Hearings { get; set; } = null!;
    [Inject] private MemberQueries Members { get; set; } = null!;
    [Inject] private GroupQueries Groups { get; set; } = null!;

    protected override async Task Follow()
    {
        following = await Watch(FollowingId.Of(Me));
        list = List is { } id ? await Watch(id) : null;
        calendar = await Watch(CalendarId.Legislature);
        if (List is null && !IsFollowing)
            matching ??= await View.FindAll(Bills, Me, [], Gone);
        stated = City is { } city ? await WatchPositionsOf(city) : null;
        if (followedFor is null && list?.View is { } first)
            ResumeEdit(first);
        var (bills, view) = (LookedUp, list?.View);
        followedFor = WhatIsShown();
        if (List is not null && !View.IsWholeList)
            matching = await View.FindAll(Bills, Me, bills, Gone);

        // Before the rows, whose forms name an owner.
        if (view?.Head is { } head)
        {
            owners = await Members.Named([.. OwnersIn(view)], Gone);
            people = [.. (await PeopleOf(head.Sharing)).Prepend((Me, Viewer.Profile.DisplayName)).DistinctBy(one => one.Item1)];
        }

        var (name, today) = ($"desk {string.Join(' ', bills)}", California.Day(Clock.GetUtcNow()));
        known = await WatchIndex(BillQueries.Topic, name,
            async cancel => (await Bills.Named(bills, cancel)).ToImmutableDictionary(row => row.Id), (_, all) => all);
        hearings = await WatchIndex(HearingQueries.TopicOfAll, name, cancel => Hearings.ForOutlook(bills, today, cancel), (_, all) => all);
        latestSession = (await Bills.Sessions(Gone)).FirstOrDefault();
        await WatchPositions(bills);
    }

    /// <summary>Only of the rows that are shown, since the bills of earlier sessions pile up.</summary>
    private async Task WatchPositions(ImmutableArray<BillId> bills)
    {
        var unwanted = UnwantedBills();
        var shown = bills.RemoveAll(unwanted.Contains);
        Dictionary<BillId, Watch<PositionView>> watched = [];
        foreach (var bill in (await Hearings.TrackedByLeague(Gone)).Intersect(shown))
            watched[bill] = await Watch(PositionId.Of(bill));
        Dictionary<BillId, Watch<BillView>> read = [];
        foreach (var bill in watched.Keys.Union(StatedOn().Intersect(shown)))
            read[bill] = await Watch(bill);
        (positions, texts, leftOut) = (watched, read, unwanted);
    }

    private Task<IndexWatch<ImmutableDictionary<BillId, CityPosition>>> WatchPositionsOf(CityId city)
    {
        var queries = CityPositions;
        return WatchIndex(CityPositionQueries.TopicOf(city), "positions", cancel => queries.Of(city, cancel),
            (viewer, all) => viewer.Profile.To(city).HasFlag(ActorKinds.CityOfficial) ? all : all.Clear());
    }

    private IEnumerable<BillId> StatedOn() => stated?.Result?.Keys ?? [];

    private static IEnumerable<MemberId> OwnersIn(BillListView? view) =>
        (view?.Entries ?? []).Select(entry => entry.Owner).OfType<MemberId>().Distinct();

    /// <summary>Changes when other bills or people have to be looked up.</summary>
    private string WhatIsShown() =>
        $"{list?.View?.Head?.Sharing.Key} {string.Join(' ', LookedUp)} {string.Join(' ', OwnersIn(list?.View))} "
        + $"{City} {string.Join(' ', StatedOn())}";

    private ImmutableArray<BillId> Tracked()
    {
        if (List is not null)
            return View.IsWholeList ? Listed : [.. Listed.Intersect((matching?.Rows ?? []).Select(row => row.Id))];
        if (!IsFollowing)
            return matching is { Total: <= BillsView.MaxBills } ? [.. matching.Rows.Select(row => row.Id)] : [];
        var subjects = (following?.View?.Followed.Subjects ?? []).Select(followed => new SubjectId(followed));
        return [.. subjects.Where(subject => subject.Type == SubjectId.Bill).Select(subject => new BillId(subject.Key))];
    }

    /// <summary>None where all bills are of earlier sessions, or the table would be empty.</summary>
    private HashSet<BillId> EarlierBills()
    {
        var tracked = Tracked();
        var earlier = tracked.Where(IsEarlier).ToHashSet();
        return earlier.Count < tracked.Length ? earlier : [];
    }

    private HashSet<BillId> UnwantedBills() => showsEarlier ? [] : EarlierBills();

    private bool IsEarlier(BillId bill) => known?.Result?.GetValueOrDefault(bill)?.State != BillState.UnderWay
        && string.CompareOrdinal(bill.Number?.Years, latestSession) < 0;

    private BillOutline OutlineOf(BillId bill) =>
        known?.Result?.GetValueOrDefault(bill) is { } row ? new(bill, row.Subject, row.Authors) : new(bill, "", "");

    private bool IsFollowed(BillId bill) => following?.View?.Follows(SubjectId.Of(bill.Stream)) is true;

    private async Task<IEnumerable<(MemberId, string)>> PeopleOf(Sharing sharing) => sharing switch
    {
        { City: { } city } =>
            from row in await Members.Of(city, Gone)
            where row is { IsSuspended: false, Duty: Duty.None or Duty.CityClerk }
            select (row.Member, row.DisplayName),
        { Group: { } id } => from row in await Groups.Roster(id) where row.Role != Role.Guest select (row.Member, row.DisplayName),
        { IsStaff: true } => from row in await Members.Staff(Gone) select (row.Member, row.DisplayName),
        _ => [],
    };

    /// <summary>An owner who has left stays a choice until someone else is named.</summary>
    private ImmutableArray<(MemberId Member, string Name)> OwnersFor(EntryDraft draft) =>
        owners.GetValueOrDefault(new MemberId(draft.Owner)) is { } owner && people.All(one => one.Member != owner.Member)
            ? people.Add((owner.Member, owner.DisplayName))
            : people;

    private List<TrackedBill>? Rows()
    {
        if (known?.Result is not { } bills || leftOut is null)
            return null;
        var entries = (list?.View?.Entries ?? []).ToDictionary(entry => entry.Bill);
        var (now, dates) = (Clock.GetUtcNow(), calendar?.View ?? LegislativeCalendar.Empty);
        return [.. Tracked().Except(leftOut).Select(RowOf).OrderBy(row => row.Order)];

        TrackedBill RowOf(BillId id)
        {
            var (entry, row) = (entries.GetValueOrDefault(id), bills.GetValueOrDefault(id));
            var outlook = BillOutlook.Of(row?.Progress ?? BillProgress.Unknown, hearings?.Result?[id] ?? [], dates, now);
            var prints = texts.GetValueOrDefault(id)?.View?.Prints ?? [];
            return new(id, row, outlook, positions.GetValueOrDefault(id)?.View, entry)
            {
                Prints = prints,
                Stated = stated?.Result?.GetValueOrDefault(id) is { } said && said.HoldsOn(prints) ? said : null,
                Owner = entry?.Owner is { } owner ? owners.GetValueOrDefault(owner)?.DisplayName : null,
                IsFollowed = IsFollowed(id),
            };
        }
    }
}
