using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Hearings.ResultNews;
using CalCities.Collab.Live;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Changes;

/// <summary>A bill with the league's position and its hearings to come: all that Today and the report work out its changes from.</summary>
public sealed record WatchedBill(BillView Bill, PositionView? League, ImmutableArray<HearingRow> Hearings)
{
    /// <summary>Enough to hide each read's wait, and few enough to leave the database to others.</summary>
    private const int AtOnce = 8;

    /// <summary>A monthly report's period. Before that, the Legislature's own record has every result.</summary>
    private const int RecentDays = 45;

    private static readonly Memo<BillView, IReadOnlyList<BillNews>> OwnChanges = new();

    /// <summary>Its hearings of the last weeks, which may have results that the Legislature hasn't published.</summary>
    public ImmutableArray<HearingRow> Recent { get; init; } = [];

    public BillId Id => Bill.Number!.Id;

    /// <summary>Reads bills as this viewer, in their order. One that the hub doesn't know is left out.</summary>
    public static async Task<ImmutableArray<WatchedBill>> Read(
        IReadOnlyList<BillId> ids, Viewer viewer, DateOnly today, LiveTopics topics, HearingQueries hearings, CancellationToken cancel)
    {
        var coming = (await hearings.Coming(ids, today, cancel)).ByBill();
        var recent = (await hearings.Of(ids, today.AddDays(-RecentDays), today, cancel)).ByBill();
        var read = new WatchedBill?[ids.Count];
        var options = new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancel };
        await Parallel.ForAsync(0, ids.Count, options, async (at, stop) =>
        {
            if ((await topics.Read(ids[at], viewer, stop)).View is not { Number: not null } bill)
                return;
            var league = await topics.Read(PositionId.Of(ids[at]), viewer, stop);
            var open = coming[ids[at]].Where(row => row is { Hearing.IsFloor: false, IsCancelled: false, Bills: [{ Outcome: null }] });
            read[at] = new(bill, league.View, [.. open]) { Recent = [.. recent[ids[at]]] };
        });
        return [.. read.OfType<WatchedBill>()];
    }

    /// <summary>All its changes, oldest first.</summary>
    public ImmutableArray<BillNews> Changes(DateOnly today)
    {
        var outcomes = BillOutcomes.Of(Bill, Recent);
        var own = OwnChanges.Get(Bill, OutcomeChanges.WithoutResults);
        var results = outcomes.SelectMany(one => OutcomeChanges.Of(one.Key, one.Value, BodyOf(one.Key), own));
        // That a hearing is set is no news once it has a result.
        var open = own.Where(news => news.Hearing != today || !outcomes.Keys.Any(hearing => hearing.Day == today));
        return BillChanges.With([.. open], [.. OfPosition(), .. Hearings.SelectMany(OfHearing), .. results], today);
    }

    private string BodyOf(HearingId hearing) => !hearing.IsFloor && Recent.FirstOrDefault(row => row.Hearing == hearing) is { } listed
        ? $"{listed.Committee} Committee"
        : Legislators.District.BodyName(hearing.Committee, Bill.NameOf(hearing.Committee));

    private IEnumerable<BillNews> OfPosition()
    {
        if (League?.InForce is not { Words.Position: not null, Import: null } word)
            yield break;
        var words = $"{word.Words.InWords()} ({PositionEntry.Basis(word.Words, word.By?.Name)}).";
        yield return new(FormattableString.Invariant($"position:{word.Said}"), BillNewsKind.PositionTaken, words, null)
        {
            Day = California.Day(word.At),
        };
    }

    /// <summary>The Legislature's schedule doesn't say when it changed, so these have the day on which the hub learned of them.</summary>
    private static IEnumerable<BillNews> OfHearing(HearingRow row)
    {
        if (row.Bills[0] is not { Told: { } told } bill)
            yield break;
        var kind = bill.Standing switch
        {
            HearingStatus.Set => BillNewsKind.HearingSet,
            HearingStatus.Postponed => BillNewsKind.HearingPostponed,
            HearingStatus.Moved => BillNewsKind.HearingMoved,
            HearingStatus.Gone => BillNewsKind.HearingGone,
            _ => BillNewsKind.HearingCanceled,
        };
        var movedTo = bill is { Standing: HearingStatus.Moved, MovedTo: { } day } ? $", to {HearingWords.Day(day)}" : "";
        var words = $"{row.Committee}, {(movedTo.Length > 0 ? "from " : "")}{HearingWords.Day(row.Hearing.Day)}{movedTo}.";
        yield return new("", kind, words, row.Hearing.Committee) { Hearing = row.Hearing.Day, Day = California.Day(told) };
    }
}
