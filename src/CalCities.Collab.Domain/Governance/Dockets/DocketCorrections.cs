using System.Collections.Immutable;
using CalCities.Collab.Meetings;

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

    /// <summary>A committee's later recommendation on a bill keeps its earlier ones from coming back.</summary>
    public static ImmutableList<DocketEntry> PastAfter(DocketView view, DocketEvent.Entered e) => view.Past
        .RemoveAll(past => past.Source == e.Source)
        .ConvertAll(past => e is { From: not null, Item.Referral: null } && past.Item.Referral is null
            && (past.From, past.Item.Bill) == (e.From, e.Item.Bill) ? past with { IsWithdrawn = true } : past);

    /// <summary>Tells the meeting that dealt with this source, if one has.</summary>
    public static IEnumerable<DocketEvent.Outdated> Outdate(DocketView state, string source, bool isResult = false) =>
        from past in state.Past
        where past.Source == source && !past.IsWithdrawn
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
               where left.Contains(entry.Source) || entry.WasSettled
               let item = c.Left.FirstOrDefault(one => one.Source == entry.Source)?.Text ?? entry.Item
               select new DocketEvent.Entered(0, entry.Source, item) { From = entry.From },
            .. fresh.Select(item => new DocketEvent.Entered(0, item.Source!, item.Text)),
        ];
        var recalled = was.Where(source => c.IsResumed || !left.Contains(source)).ToList();
        var settled = state.Entries.Where(entry => !entry.IsWithdrawn && IsSettled(entry) && !recalled.Contains(entry.Source));
        return
        [
            .. recalled.SelectMany(Recall),
            .. settled.SelectMany(entry => DocketMoves.Forget(entry, settledIn: c.Meeting)),
            .. again.Select((entered, i) => entered with
            {
                Entry = state.LastEntry + 1 + i,
                Meeting = c.IsResumed && left.Contains(entered.Source) ? c.Meeting : null,
            }),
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
}
