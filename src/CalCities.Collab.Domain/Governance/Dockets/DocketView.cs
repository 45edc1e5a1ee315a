using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Dockets;

/// <summary>A drafted item; Meeting: on whose agenda it was placed, null while it waits.</summary>
public sealed record DocketEntry(int Entry, string Source, ItemText Item, DateTimeOffset At, MeetingId? Meeting)
{
    /// <summary>On that agenda, though what brought it here stands no more.</summary>
    public bool IsWithdrawn { get; init; }

    /// <inheritdoc cref="DocketCommand.Enter.From" />
    public GroupId? From { get; init; }

    /// <summary>The body or its keepers chose the meeting that has it.</summary>
    public bool IsPutOff { get; init; }

    /// <summary>The meetings from whose agendas it was removed.</summary>
    public ImmutableList<MeetingId> RemovedFrom { get; init; } = [];

    /// <summary>Of a past entry: it wasn't on that meeting's agenda, but the meeting's position on the bill settled it.</summary>
    public bool WasSettled { get; init; }

    /// <summary>The meeting whose agenda it last left, if it had been put off to that one.</summary>
    public MeetingId? WasPutOffTo { get; init; }

    internal bool IsPutOffTo(MeetingId meeting) => IsPutOff && Meeting == meeting;
}

/// <summary>A docket: what deciding rests on and what pages show. Agendas: the body's meetings to come whose agenda is not posted, by their start.</summary>
public sealed record DocketView(ImmutableArray<DocketEntry> Entries, int LastEntry, ImmutableSortedDictionary<string, DateTimeOffset> Agendas) : IView<DocketView, DocketEvent>
{
    public static DocketView Nothing { get; } = new([], 0, ImmutableSortedDictionary.Create<string, DateTimeOffset>(StringComparer.Ordinal));

    /// <summary>The starts of the meetings whose agendas are posted and that have not ended.</summary>
    public ImmutableSortedDictionary<string, DateTimeOffset> Posted { get; init; } = Agendas.Clear();

    /// <summary>The latest finished entries, each with the meeting that dealt with it, if any. A correction may reach them.</summary>
    public ImmutableList<DocketEntry> Past { get; init; } = [];

    /// <summary>What waits for an agenda, the oldest first.</summary>
    public IEnumerable<DocketEntry> Waiting => Entries.Where(entry => entry.Meeting is null);

    /// <summary>What came here from this source and is on a meeting's agenda.</summary>
    public DocketEntry? OnAgenda(string source) => Entries.FirstOrDefault(entry => entry.Source == source && entry.Meeting is not null);

    /// <summary>What would be on this posted agenda if it had still been open: what waits, and what went to a later open one.</summary>
    public IEnumerable<DocketEntry> Missing(MeetingId posted) =>
        from entry in Entries
        where Posted.ContainsKey(posted.Value)
        where entry.Meeting is not { } at
            || (entry is { IsWithdrawn: false, IsPutOff: false } && Agendas.GetValueOrDefault(at.Value) > Posted[posted.Value])
        select entry;

    public static DocketView Blank(StreamId stream) => Nothing;

    public static DocketView Fold(DocketView view, Recorded<DocketEvent> recorded) => recorded.Event switch
    {
        DocketEvent.Entered e => view with
        {
            Entries = view.Entries.RemoveAll(known => known.Meeting is null && known.Source == e.Source)
                .Add(new(e.Entry, e.Source, e.Item, e.Since ?? recorded.Time, e.Meeting)
                {
                    From = e.From,
                    IsPutOff = e.Meeting is not null,
                }),
            LastEntry = e.Entry,
            Past = view.Past.RemoveAll(past => past.Source == e.Source),
        },
        DocketEvent.Struck e => view with
        {
            Entries = view.Entries.RemoveAll(known => known.Entry == e.Entry),
            Past = DocketCorrections.PastAfter(view, e),
        },
        DocketEvent.EndedWithoutVote => view,
        DocketEvent.Outdated e => view with
        {
            Past = view.Past.ConvertAll(past => past.Source == e.Source ? past with { IsWithdrawn = true } : past),
        },
        DocketEvent.AgendaOpened e => view with { Agendas = view.Agendas.SetItem(e.Meeting.Value, e.Starts) },
        DocketEvent.AgendaClosed e => view with
        {
            Agendas = view.Agendas.Remove(e.Meeting.Value),
            Posted = view.Posted.Remove(e.Meeting.Value),
            Past = DocketCorrections.PastWith(view, known => known.Meeting == e.Meeting, e.IsCancelled ? null : e.Meeting),
            Entries =
            [
                .. from known in view.Entries
                   where known.Meeting != e.Meeting || (e.IsCancelled && !known.IsWithdrawn)
                   select known.Meeting == e.Meeting ? known with { Meeting = null } : known,
            ],
        },
        DocketEvent.AgendaPosted e => view with
        {
            Agendas = view.Agendas.Remove(e.Meeting.Value),
            Posted = view.Posted.SetItem(e.Meeting.Value, e.Starts ?? view.Agendas.GetValueOrDefault(e.Meeting.Value)),
        },
        DocketEvent.Placed e => view.With(e.Entry,
            known => known with { Meeting = e.Meeting, Item = e.Item, IsWithdrawn = false, IsPutOff = known.IsPutOffTo(e.Meeting) }),
        DocketEvent.Moved e => view.With(e.Entry, known => known with { Meeting = e.Meeting, IsPutOff = true }),
        DocketEvent.Deferred e => view.With(e.Entry, known => known with { Meeting = null, RemovedFrom = known.RemovedFrom.Add(e.From) }),
        DocketEvent.TakenOff e =>
            view.With(e.Entry, known => known with { Meeting = null, WasPutOffTo = known.IsPutOff ? e.Meeting : null }),
        DocketEvent.Withdrawn e => view.With(e.Entry, known => known with { Item = e.Item, IsWithdrawn = true }),
    };

    private DocketView With(int entry, Func<DocketEntry, DocketEntry> change) => this with { Entries = [.. Entries.Select(known => known.Entry == entry ? change(known) : known)] };
}

/// <summary>Every member may see what waits for a body's agenda.</summary>
public sealed class DocketVisibility : IActorVisibility<DocketView, DocketEvent>
{
    public static DocketView? For(Viewer viewer, DocketView view) => view == DocketView.Nothing ? null : view;

    public static DocketView For(Actor? who, DocketView view) => who is null or Actor.Guest ? DocketView.Nothing : view;

    public static Recorded<DocketEvent>? For(Viewer viewer, DocketView view, Recorded<DocketEvent> recorded) => recorded;

    public static GroupId? RestrictingGroup(Viewer viewer, StreamId stream, DocketView view) =>
        SeatRights.SurelySeesAll(viewer.Profile, new(stream.Key)) ? null : new GroupId(stream.Key);
}
