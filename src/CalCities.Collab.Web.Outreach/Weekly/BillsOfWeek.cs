using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Changes;
using CalCities.Collab.Hearings;
using CalCities.Collab.Hearings.ResultNews;
using CalCities.Collab.Hearings.Week;
using CalCities.Collab.Ledger;
using CalCities.Collab.Live;
using CalCities.Collab.Notices;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Weekly;

/// <summary>The positions that the league took in a period, and what became of its bills. It is the same for every member.</summary>
public sealed record BillsOfWeek(ImmutableArray<WeekItem> Positions, ImmutableArray<MovedBill> Moved) : ICostlyList
{
    /// <summary>Every report from a hearing moves a bill, and none of them is urgent here.</summary>
    public TimeSpan Rest => TimeSpan.FromMinutes(1);
}

/// <param name="Results">Its results in the period, with the members' votes where they are known.</param>
/// <param name="Status">Where it is now; empty where its last change says it all.</param>
public sealed record MovedBill(
    BillId Bill, WeekItem Item, ImmutableArray<(HearingId Hearing, HearingOutcome Outcome)> Results, string Status);

/// <summary>Reads <see cref="BillsOfWeek"/> as a member without any seat, so that it holds nothing private.</summary>
public sealed class BillsOfWeekReader(BillMoveQueries moves, HearingQueries hearings, LiveTopics topics, TimeProvider clock)
{
    /// <summary>A bill's page has the rest.</summary>
    private const int MaxChanges = 3;

    private static Viewer Anyone => PastViews.AnyMember;

    public async Task<BillsOfWeek> Read(WeekPeriod period, CancellationToken cancel)
    {
        var now = clock.GetUtcNow();
        var today = California.Day(now);
        var lately = await moves.Since(period.First, cancel);
        var ids = (await hearings.WithPosition(cancel)).Where(lately.Latest.ContainsKey).ToList();
        var bills = (await WatchedBill.Read(ids, Anyone, today, topics, hearings, cancel))
            .Where(bill => bill.League?.InForce?.Words.Position is not null).OrderBy(bill => bill.Bill.Number!, BillNumber.Order).ToList();
        var heard = await hearings.ForOutlook(ids, today, cancel);
        var calendar = (await topics.Read(CalendarId.Legislature, Anyone, cancel)).View ?? LegislativeCalendar.Empty;

        List<(int Rank, MovedBill Bill)> moved = [];
        foreach (var bill in bills)
        {
            var results = await Results(bill, period, cancel);
            var changes = bill.Changes(today).Where(news => period.Has(news.Day) && IsNotable(news, results)).ToList();
            if (changes.Count == 0)
                continue;
            var lines = changes.TakeLast(MaxChanges)
                .Select(news => $"{California.Date(news.Day!.Value, today)}: {ChangeWords.Sentence(news, bill.Bill)}");
            var status = StatusOf(BillOutlook.Of(bill.Bill, heard[bill.Id], calendar, now), period);
            moved.Add((changes.Min(news => BillChanges.Rank(news.Kind)), new(bill.Id, ItemOf(bill, [.. lines]), results, status)));
        }

        var taken = bills.Where(bill => IsNews(bill.League!.InForce!, period)).OrderByDescending(bill => bill.League!.InForce!.At);
        return new([.. taken.Select(bill => Taken(bill, today))], [.. moved.OrderBy(one => one.Rank).Select(one => one.Bill)]);
    }

    /// <summary>A decision counts in the week in which the hub heard of it, unless it was old by then. That staff watch is none.</summary>
    private static bool IsNews(PositionEntry entry, WeekPeriod period)
    {
        if (entry.Import is not null || entry is { By: null, Words.Position: Position.Watch })
            return false;
        var heard = California.Day(entry.Heard ?? entry.At);
        return period.Has(heard) && California.Day(entry.At) >= BillNews.OldestOn(heard);
    }

    /// <summary>Coming hearings and positions have their own sections. Of routine steps, results and missed deadlines count.</summary>
    private static bool IsNotable(BillNews news, ImmutableArray<(HearingId Hearing, HearingOutcome Outcome)> results)
    {
        if (news.Hearing is not null || news.Kind is BillNewsKind.PositionTaken or BillNewsKind.Introduced)
            return false;
        if (news.Kind != BillNewsKind.Step)
            return true;
        return news.Key.StartsWith("missed:", StringComparison.Ordinal)
            || results.Any(result => news.Key.StartsWith($"{result.Outcome.Kind}:", StringComparison.Ordinal));
    }

    private static WeekItem Taken(WatchedBill bill, DateOnly today)
    {
        var entry = bill.League!.InForce!;
        var who = $"{entry.By?.Name ?? PositionWords.Who(entry)}, {California.Date(California.Day(entry.At), today)}";
        return ItemOf(bill, entry.Words.Condition.Length > 0 ? [entry.Words.InWords(), who] : [who]) with
        {
            Summary = Notice.Shorten(bill.League.SummaryOn(bill.Bill.Prints)),
        };
    }

    private static WeekItem ItemOf(WatchedBill bill, ImmutableArray<string> lines) =>
        new(BillNames.WithSubject(bill.Bill), $"/bills/{bill.Id}", lines)
        {
            Position = new(bill.League!.InForce!.Words.Position!.Value, WeekReader.CaveatOf(bill.League, bill.Bill.Prints)),
        };

    /// <summary>A status that comes from one of the period's hearings would only repeat that hearing's line.</summary>
    private static string StatusOf(BillOutlook outlook, WeekPeriod period)
    {
        string[] parts = [period.Has(outlook.Heard?.Hearing.Day) ? "" : $"Now: {outlook.Status.Words}", outlook.NextInWords];
        return string.Join(" · ", parts.Where(part => part.Length > 0));
    }

    /// <summary>Lists hold results without names. Those are in the hearing, or else in the Legislature's record of the bill.</summary>
    private async Task<ImmutableArray<(HearingId Hearing, HearingOutcome Outcome)>> Results(
        WatchedBill bill, WeekPeriod period, CancellationToken cancel)
    {
        List<(HearingId Hearing, HearingOutcome Outcome)> results = [];
        var official = BillOutcomes.Of(bill.Bill, []);
        foreach (var (hearing, listed) in BillOutcomes.Of(bill.Bill, bill.Recent).Where(one => period.Has(one.Key.Day)))
        {
            var settled = (await topics.Read(hearing, Anyone, cancel)).View?.Find(bill.Id)?.ConfirmedOutcome();
            results.Add((hearing, settled is { Votes.IsEmpty: false } ? settled : official.GetValueOrDefault(hearing, listed)));
        }

        return [.. results.OrderBy(result => result.Hearing.Day)];
    }
}
