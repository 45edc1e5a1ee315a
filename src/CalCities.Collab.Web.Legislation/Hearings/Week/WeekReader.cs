using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Inbox;
using CalCities.Collab.Live;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Hearings.Week;

/// <summary>Reads a week of hearings for one member.</summary>
public sealed class WeekReader(HearingBills bills, HearingQueries hearings, LiveTopics topics)
{
    public async Task<HearingWeek> Read(HearingScope scope, DateOnly monday, Viewer viewer, CancellationToken cancel)
    {
        var found = await hearings.Of(await bills.In(scope, viewer, cancel), monday, monday.AddDays(HearingWeek.DaysAhead), cancel);
        return HearingWeek.Of(monday, found.Rows);
    }

    /// <summary>The league's positions in words, for what can't show a live chip. A bill without one is left out.</summary>
    public async Task<IReadOnlyDictionary<BillId, string>> Positions(
        IEnumerable<HearingRow> rows, Viewer viewer, CancellationToken cancel)
    {
        Dictionary<BillId, string> positions = [];
        foreach (var bill in rows.SelectMany(row => row.Bills).Where(bill => bill.ByLeague).Select(bill => bill.Bill).Distinct())
        {
            if ((await topics.Read(PositionId.Of(bill), viewer, cancel)).View is not { InForce.Words.Position: { } position } league)
                continue;
            var prints = (await topics.Read(bill, viewer, cancel)).View?.Prints ?? [];
            positions[bill] = MotionText.Of(position) + CaveatOf(league, prints);
        }

        return positions;
    }

    /// <summary>What follows a position that may no longer hold: " (text changed since)". Otherwise empty.</summary>
    public static string CaveatOf(PositionView league, ImmutableArray<BillPrint> prints)
    {
        var since = league.IsDeclined ? "The Board voted No since" : PositionWords.Since(league.FreshnessOn(prints));
        return since is null ? "" : $" ({char.ToLowerInvariant(since[0])}{since[1..]})";
    }
}

internal static class WeekReaderHosting
{
    public static IServiceCollection AddWeekOfHearings(this IServiceCollection services) =>
        services.AddSingleton<HearingBills>().AddSingleton<WeekReader>();
}
