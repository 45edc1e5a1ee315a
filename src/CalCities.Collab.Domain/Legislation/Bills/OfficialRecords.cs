using System.Globalization;
using System.Text.RegularExpressions;
using CalCities.Collab.Hearings;

namespace CalCities.Collab.Bills;

/// <summary>A row of the history that gives a hearing's result, and the news that the row would be by itself.</summary>
public sealed record ResultRow(HearingId Hearing, HistoryResult Result, BillNews News);

/// <summary>Sorts a bill's roll calls and history by the hearings that they are about.</summary>
public static partial class OfficialRecords
{
    /// <summary>A committee that amends a bill may report it some days after its vote.</summary>
    internal const int MaxDaysToReport = 14;

    /// <summary>The earliest first.</summary>
    public static ImmutableArray<OfficialRecord> Of(BillView bill)
    {
        var rolls = bill.RollCalls.ToLookup(call => HearingId.Of(call.Location, call.Date));
        var undone = from row in Rows(bill with { History = bill.Rescinded })
                     where row.Result.News == HearingNews.Passed && rolls.Contains(row.Hearing)
                     select row with { Result = row.Result with { IsReconsidered = true } };
        var rows = undone.Concat(Rows(bill)).ToLookup(row => row.Hearing, row => row.Result);
        return
        [
            .. from hearing in rolls.Select(day => day.Key).Union(rows.Select(day => day.Key))
               where hearing.IsWellFormed
               orderby hearing.Day
               let name = bill.Committees.GetValueOrDefault(hearing.Committee)?.Name ?? ""
               select new OfficialRecord(hearing, name, [.. rolls[hearing]], rows[hearing].LastOrDefault())
               {
                   FailedBefore = bill.RollCalls.Any(call => call.Location == hearing.Committee && call.Date < hearing.Day
                       && call is { Passed: false, Kind: not RollCallKind.Procedural }),
               },
        ];
    }

    /// <summary>In the history's order. A result whose hearing can't be told is left out.</summary>
    public static IEnumerable<ResultRow> Rows(BillView bill)
    {
        var reports = CommitteeReports.Of(bill.History).ToLookup(report => report.Action);
        foreach (var action in bill.History)
        {
            var news = BillNewsIn.Of(action);
            var row = reports[action].FirstOrDefault() is { } report ? InCommittee(bill, report, BillNewsIn.Of(report, []))
                : news?.Kind == BillNewsKind.OnSuspense ? InCommittee(bill, SuspenseReport(action, news), news)
                : news?.Kind == BillNewsKind.PassedHouse ? OnFloor(bill, action, news)
                : null;
            if (row is { Hearing.IsWellFormed: true })
                yield return row;
        }
    }

    /// <summary>The records that an observation changes, of hearings that are still news or were given one before.</summary>
    internal static ImmutableArray<OfficialRecord> Changes(BillView before, BillView after, DateOnly today)
    {
        var since = BillNews.OldestOn(today);
        if (before.Heard.IsEmpty && !after.RollCalls.Any(call => call.Date >= since) && !after.History.Any(row => row.Date >= since))
            return [];
        var known = Of(before).ToDictionary(record => record.Hearing);
        return
        [
            .. from record in Of(after).UnionBy(before.Heard.Select(OfficialRecord.Empty), record => record.Hearing)
               where record.Hearing.Day >= since || before.Heard.Contains(record.Hearing)
               where !record.SaysTheSameAs(known.GetValueOrDefault(record.Hearing) ?? OfficialRecord.Empty(record.Hearing))
               select record,
        ];
    }

    private static CommitteeReport SuspenseReport(BillAction action, BillNews news)
    {
        var day = HearingsInHistory.Announced(BillView.Unknown with { History = [action] })[0].Date;
        return new(action, day, news.Committee, HearingNews.OnSuspense) { IsDated = true };
    }

    private static ResultRow? InCommittee(BillView bill, CommitteeReport report, BillNews news)
    {
        if (report.News is HearingNews.Postponed or HearingNews.Canceled)
            return null;
        var result = ResultOf(bill, report);
        // The tables may be a day apart, and a row that names no day may be written long after its vote.
        var vote = (from call in bill.RollCalls
                    let days = report.Date.DayNumber - call.Date.DayNumber
                    where call.Location.StartsWith('C') && days >= -1 && days <= (report.IsDated ? 1 : MaxDaysToReport)
                    let isHere = call.Location == report.Committee
                    where (isHere && days == 0) || ((isHere || report.Committee is null) && Fits(call, result))
                    orderby Math.Abs(days)
                    select call).FirstOrDefault();
        if (vote is not null)
            return new(HearingId.Of(vote.Location, vote.Date), result, news);
        // Appropriations sends some bills on without hearing them.
        if (report is { Committee: null } or { News: HearingNews.Passed, IsDated: false })
            return null;
        return new(HearingId.Of(report.Committee, report.Date), result, news);
    }

    private static ResultRow? OnFloor(BillView bill, BillAction action, BillNews news)
    {
        var (ayes, noes) = TallyIn(action);
        var result = new HistoryResult(HearingNews.Passed, ayes, noes, null, "", false);
        var vote = bill.RollCalls.LastOrDefault(call => call.Date == action.Date && !call.Location.StartsWith('C') && Fits(call, result));
        return vote is null ? null : new(HearingId.Of(vote.Location, vote.Date), result, news);
    }

    private static bool Fits(RollCall call, HistoryResult result) => result switch
    {
        { Ayes: { } ayes } => call.Ayes == ayes && call.Noes == result.Noes,
        { News: HearingNews.Failed } => call.Passed == false,
        { News: HearingNews.OnSuspense } => RollCallMotions.PlacesOnSuspense(call),
        _ => false,
    };

    private static HistoryResult ResultOf(BillView bill, CommitteeReport report)
    {
        var (action, hasPassed) = (report.Action, report.News == HearingNews.Passed);
        var (ayes, noes) = TallyIn(action);
        var next = hasPassed && action is { Secondary: "Committee", Location: { } code } && code != report.Committee
            ? bill.Committees.GetValueOrDefault(code)?.Name
            : null;
        var isReconsidered = report.News == HearingNews.Failed && bill.History.SkipWhile(row => row != action)
            .Any(row => row.Date == action.Date && row.Comparable().Contains("Reconsideration granted", StringComparison.Ordinal));
        return new(report.News, ayes, noes, hasPassed ? RollCallMotions.Amends(action.Text) : null, next ?? "", isReconsidered);
    }

    private static (int? Ayes, int? Noes) TallyIn(BillAction action)
    {
        var match = Tally().Match(action.Comparable());
        return match.Success ? (Count("ayes"), Count("noes")) : (null, null);

        int Count(string group) => int.Parse(match.Groups[group].ValueSpan, CultureInfo.InvariantCulture);
    }

    [GeneratedRegex(@"\(Ayes (?<ayes>[0-9]{1,2})\. Noes (?<noes>[0-9]{1,2})\b", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Tally();
}
