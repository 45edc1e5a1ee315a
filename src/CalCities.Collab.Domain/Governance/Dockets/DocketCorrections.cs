using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Dockets;

/// <summary>The docket remembers what meetings have dealt with, so that it can follow a corrected record.</summary>
internal static class DocketCorrections
{
    /// <summary>Two full agendas, or some years of usual ones.</summary>
    private const int MaxPast = 2 * DocketDecider.MaxWaiting;

    /// <summary>With these entries, if a meeting has dealt with them.</summary>
    public static ImmutableList<DocketEntry> PastWith(DocketView view, Func<DocketEntry, bool> isDone, MeetingId? meeting)
    {
        if (meeting is null)
            return view.Past;
        var done = view.Entries.Where(isDone).Select(entry => entry with { Meeting = meeting, WasSettled = entry.Meeting != meeting });
        return [.. view.Past.Concat(done).TakeLast(MaxPast)];
    }

    /// <summary>What a person took off is remembered too, without a meeting.</summary>
    public static ImmutableList<DocketEntry> PastAfter(DocketView view, DocketEvent.Struck e) => e.By is null
        ? PastWith(view, entry => entry.Entry == e.Entry, e.SettledIn)
        : [.. view.Past.Concat(view.Entries.Where(entry => entry.Entry == e.Entry)).TakeLast(MaxPast)];

    /// <summary>A meeting dealt with it while it stood, or a person took it off.</summary>
    public static bool IsDone(DocketView state, string source) => state.Past.Exists(past => past.Source == source && !past.IsWithdrawn);

    /// <summary>Tells the meeting that dealt with this source, if one has.</summary>
    public static IEnumerable<DocketEvent.Outdated> Outdate(DocketView state, string source, bool isResult = false) =>
        from past in state.Past
        where past.Source == source && past is { IsWithdrawn: false, Meeting: not null }
        select new DocketEvent.Outdated(source, past.Meeting!.Value, past.Item, isResult || past.From is not null);

    public static ImmutableArray<DocketEvent> Of(DocketView state, DocketCommand.CorrectMeeting c)
    {
        var (left, was) = (c.Left.Select(item => item.Source!).ToHashSet(StringComparer.Ordinal), c.WasLeft);
        var past = state.Past.Where(entry => entry.Meeting == c.Meeting && !entry.IsWithdrawn && !IsSettled(entry)).ToList();
        var fresh = c.Left.Where(item => !was.Contains(item.Source!, StringComparer.Ordinal)
            && !state.Past.Concat(state.Entries).Any(entry => entry.Source == item.Source));
        List<DocketEvent.Entered> again =
        [
            .. from entry in past
               where (left.Contains(entry.Source) || entry.WasSettled) && !IsReplaced(state, entry)
               let item = c.Left.FirstOrDefault(one => one.Source == entry.Source)?.Text ?? entry.Item
               select new DocketEvent.Entered(0, entry.Source, item) { From = entry.From, Since = entry.At },
            .. fresh.Select(item => new DocketEvent.Entered(0, item.Source!, item.Text)),
        ];
        var recalled = was.Where(source => c.IsResumed || !left.Contains(source)).ToList();
        var settled = state.Entries.Where(entry => !entry.IsWithdrawn && IsSettled(entry) && !recalled.Contains(entry.Source));
        // A postponement that no longer stands has handed these back to the meeting, which is over.
        var handedBack = state.Entries.Except(settled)
            .Where(entry => !c.IsResumed && entry.Meeting == c.Meeting && !entry.IsWithdrawn && left.Contains(entry.Source));
        return
        [
            .. handedBack.SelectMany(DocketMoves.TakeOff),
            .. recalled.SelectMany(Recall),
            .. settled.SelectMany(entry => DocketMoves.Forget(entry, settledIn: c.Meeting)),
            .. again.Select((entered, i) => entered with
            {
                Entry = state.LastEntry + 1 + i,
                Meeting = c.IsResumed && left.Contains(entered.Source) ? c.Meeting : null,
            }),
            .. from one in again.Index()
               let later = past.Find(entry => entry.Source == one.Item.Source && entry.WasSettled)?.WasPutOffTo
               where later is { Value: var id } && (state.Agendas.ContainsKey(id) || state.Posted.ContainsKey(id))
               where !left.Contains(one.Item.Source)
               select new DocketEvent.Placed(state.LastEntry + 1 + one.Index, later!.Value, one.Item.Item) { Source = one.Item.Source },
        ];

        bool IsSettled(DocketEntry entry) => c.Adopted.Any(adopted => DocketDecider.Settles(adopted, entry));

        // It goes back to the meeting that sits again, or was dealt with there after all.
        IEnumerable<DocketEvent> Recall(string source)
        {
            if (state.Entries.FirstOrDefault(entry => entry.Source == source) is not { } entry)
                return Outdate(state, source, isResult: true).Where(news => news.Meeting != c.Meeting);
            if (c.IsResumed && left.Contains(source))
                return [.. DocketMoves.TakeOff(entry), new DocketEvent.Moved(entry.Entry, c.Meeting)];
            return DocketMoves.Forget(entry, settledIn: null);
        }
    }

    /// <summary>A committee's later recommendation on a bill keeps its earlier ones from coming back, for as long as it stands.</summary>
    private static bool IsReplaced(DocketView state, DocketEntry entry) => entry is { From: not null, Item.Referral: null }
        && state.Past.Concat(state.Entries).Any(later => later.Entry > entry.Entry && later is { IsWithdrawn: false, Item.Referral: null }
            && (AgendaItem.PolicyCommitteeOf(entry.Source) ?? AgendaItem.PolicyCommitteeOf(later.Source)) is null
            && (later.From, later.Item.Bill) == (entry.From, entry.Item.Bill));
}
