using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>
/// What a scheduled meeting keeps: its agenda in order, and which items have been published. Revision counts postings; IsChanged: since
/// the last one.
/// </summary>
public sealed record MeetingPlan(
    GroupId Group, string GroupName, string Title, bool IsSpecial, DateTimeOffset Starts, Place Place, int NoticeHours,
    ImmutableArray<AgendaItem> Items, int LastItem, ImmutableSortedSet<int> Posted, ImmutableSortedSet<int> Pulled, int Revision,
    bool InTime, bool IsChanged)
{
    /// <summary>The public may rely on the posted time, but watches differ.</summary>
    public static readonly TimeSpan MayBeginEarlyBy = TimeSpan.FromMinutes(5);

    /// <summary>The agenda as it was last published; empty before.</summary>
    public ImmutableArray<AgendaItem> Published { get; init; } = [];

    /// <summary>What left this agenda for a later one.</summary>
    public ImmutableArray<TabledItem> Tabled { get; init; } = [];

    /// <summary>What came from earlier agendas, so that each comes once.</summary>
    public ImmutableHashSet<TakenItem> TakenOver { get; init; } = [];

    /// <summary>The conferences that were planned with this meeting, even if their item was removed since.</summary>
    public ImmutableArray<Conferences.ConferenceId> Conferences { get; init; } = [];

    public MinutesState Minutes { get; init; } = MinutesState.Draft;

    /// <summary>
    /// The agenda at each posting, the last one last; of very many the last ones, and before all others those that were in time.
    /// </summary>
    public ImmutableArray<PostedAgenda> Postings { get; init; } = [];

    public Absences Absences { get; init; } = Absences.None;

    /// <summary>Each item's discussion, by the item's number. It is no part of the posted agenda.</summary>
    public ImmutableDictionary<int, Threads.ThreadId> Discussions { get; init; } = [];

    /// <summary>What the latest presses of "Put on the agenda" did.</summary>
    public ImmutableArray<PutPress> PutPresses { get; init; } = [];

    /// <summary>What the clerk is entering from paper, until the chair confirms it.</summary>
    public LateRecord? LateRecord { get; init; }

    /// <summary>
    /// What comes up next, as the agenda has it: the first item that is not done; but right after the consent calendar what was pulled
    /// from it.
    /// </summary>
    public AgendaItem? Next(Session session)
    {
        var open = Items.Where(item => !session.Business.IsFinished(item.Item)).ToArray();
        var isCalendarDone =
            Items.Any(item => item.Text.Kind == ItemKind.Consent && session.Business.IsFinished(item.Item)) && !OnCalendar(session).Any();
        return open.FirstOrDefault(item => isCalendarDone && item.Text.Kind == ItemKind.Consent)
            ?? open.FirstOrDefault(item => !Pulled.Contains(item.Item) || !OnCalendar(session).Any());
    }

    /// <summary>The consent calendar as it stands: noticed items that nobody pulled and that are not done.</summary>
    public IEnumerable<AgendaItem> OnCalendar(Session session) =>
        Items.Where(item => item.Text.Kind == ItemKind.Consent && !Pulled.Contains(item.Item) && !session.Business.IsFinished(item.Item)
            && (Posted.Contains(item.Item) || (session.Item == item.Item && session.Business.Up!.IsFound)));

    /// <summary>All items of the consent calendar while it is up: those that are moved, still on it, or were just voted on.</summary>
    public ImmutableArray<AgendaItem> CalendarUp(Session session)
    {
        if (!session.Business.IsOnCalendar)
            return [];
        var moved = session.Business.Motions.FirstOrDefault(motion => !motion.Covers.IsEmpty);
        if (moved is null && OnCalendar(session).Any())
            return [.. OnCalendar(session)];
        moved ??= session.Results.LastOrDefault(done => !done.Motion.Covers.IsEmpty && done.Motion.IsOn(session.Item!.Value))?.Motion;
        return [.. (moved?.Covers ?? []).Select(Subject).OfType<AgendaItem>()];
    }

    /// <summary>
    /// The number by which people know an item: that of the last posting, which they have in print, and what came since goes on from
    /// there.
    /// </summary>
    public int NumberOf(int item) => Published.Concat(Items).Select(known => known.Item).Distinct().ToList().IndexOf(item) + 1;

    /// <summary>Posted items that were removed and can be put back. One that came from elsewhere has gone back there.</summary>
    public IEnumerable<AgendaItem> Restorable() => Published.Where(item => Subject(item.Item) is null && item.Sources().IsEmpty);

    public AgendaItem? Find(int item) => Items.FirstOrDefault(known => known.Item == item);

    /// <summary>What a result is about: the item may have gone to a later meeting since.</summary>
    public AgendaItem? Subject(int item) => Find(item) ?? Tabled.FirstOrDefault(gone => gone.Item.Item == item)?.Item;
}

/// <summary>An agenda as it was published then, with the title, start and place that it named.</summary>
public sealed record PostedAgenda(int Revision, ImmutableArray<AgendaItem> Items, DateTimeOffset At, bool InTime, string Title,
    DateTimeOffset Starts, Place Place)
{
    /// <summary>The league's name and standing notices as they read then; null in older logs.</summary>
    public Letterhead? Letterhead { get; init; }

    /// <summary>Who posted it.</summary>
    public string By { get; init; } = "";

    /// <summary>The body's chair and vice chairs then.</summary>
    public ImmutableArray<Byline> Officers { get; init; } = [];

    /// <summary>Whole hours from the posting to the start; none for one that came after it.</summary>
    public int HoursBefore => (int)Math.Max(0, (Starts - At).Ticks / TimeSpan.TicksPerHour);

    /// <summary>
    /// The postings by which a meeting is noticed for this start, the last one first: in time, and neither they nor a later one named a
    /// later start.
    /// </summary>
    public static IEnumerable<PostedAgenda> Noticing(ImmutableArray<PostedAgenda> postings, DateTimeOffset starts) =>
        postings.Reverse().TakeWhile(posted => posted.Starts <= starts).Where(posted => posted.InTime);
}

/// <summary>An item that was put off to a later meeting, as that one was named then.</summary>
public sealed record TabledItem(AgendaItem Item, MeetingId To, string ToTitle, DateTimeOffset ToStarts);

/// <summary>Where an item that was taken over came from, and the number that it got here.</summary>
public sealed record TakenItem(MeetingId From, int Item, int Here);
