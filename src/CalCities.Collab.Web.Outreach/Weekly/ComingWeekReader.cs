using CalCities.Collab.BillNumbers;
using CalCities.Collab.Briefings;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Hearings.Week;
using CalCities.Collab.Inbox;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Weekly;

/// <summary>What is still to come in a member's week.</summary>
public sealed class ComingWeekReader(
    HearingBills bills, HearingQueries hearings, WeekReader weeks, MeetingQueries meetings, BriefingQueries briefings,
    IGrainFactory grains, TimeProvider clock)
{
    /// <summary>Gmail cuts off an email at about 100 KB, and a suspense file has hundreds of bills.</summary>
    private const int MaxBillsAskedFor = 100;

    /// <summary>For a member who didn't ask for hearings.</summary>
    private const int MaxBills = 5;

    /// <summary>Two weeks, so that there is time to register or to travel.</summary>
    private const int DaysOfEvents = 14;

    public async Task<LeagueWeek> AddTo(LeagueWeek week, Viewer viewer, CancellationToken cancel)
    {
        var today = California.Day(clock.GetUtcNow());
        var asked = WeekRequest.Of(null, null, null, today > week.Period.Monday ? today : week.Period.Monday);
        var chosen = HearingScope.Parse((await grains.GetGrain<IInboxGrain>(viewer.Member.Value).Choices()).WeeklyHearings);
        return week with
        {
            Hearings = week.Hearings with
            {
                Items = await Hearings(chosen, asked.Monday, viewer, cancel),
                IsAskedFor = chosen is not null,
                More = ("The week’s hearings, to print or download", (asked with { Scope = chosen ?? HearingScope.League }).Address()),
            },
            Events = week.Events with { Items = await Events(asked.Monday, viewer, cancel) },
        };
    }

    /// <summary>Of the league's bills, and of those that the member chose.</summary>
    private async Task<ImmutableArray<WeekItem>> Hearings(HearingScope? chosen, DateOnly monday, Viewer viewer, CancellationToken cancel)
    {
        var now = clock.GetUtcNow();
        var ids = await bills.In(HearingScope.League, viewer, cancel);
        if (chosen is not null)
            ids = ids.Union(await bills.In(chosen, viewer, cancel));
        var found = await hearings.Of(ids, monday, monday.AddDays(HearingWeek.DaysAhead), cancel);
        var week = HearingWeek.Of(monday, found.Rows).From(California.Day(now));
        if (week.IsEmpty)
            return [];

        HearingRow[] rows = [.. week.Hearings.Where(row => !row.IsOver), .. week.LettersDue];
        var positions = await weeks.Positions(rows, viewer, cancel);
        return [.. rows.Select(row => ItemOf(row, positions, chosen is null ? MaxBills : MaxBillsAskedFor, now))];
    }

    private static WeekItem ItemOf(HearingRow row, IReadOnlyDictionary<BillId, string> positions, int most, DateTimeOffset now)
    {
        List<string> lines = [HearingWords.Details(row, now), .. row.Bills.Take(most).Select(Line)];
        if (row.Bills.Length > most)
            lines.Add($"And {Plural.Of(row.Bills.Length - most, "more bill")}");
        return new(HearingWords.WithDay(row), $"/hearings/{row.Hearing}", [.. lines]);

        string Line(HearingBillRow bill) => HearingWords.Name(bill)
            + (positions.TryGetValue(bill.Bill, out var position) ? $". League’s position: {position}" : "")
            + (HearingWords.Of(bill.Standing, bill.MovedTo) is { Length: > 0 } off ? $". {off}" : "");
    }

    /// <summary>Briefings, and the meetings of the Board, the General Assembly and the member's groups.</summary>
    private async Task<ImmutableArray<WeekItem>> Events(DateOnly monday, Viewer viewer, CancellationToken cancel)
    {
        var now = clock.GetUtcNow();
        var end = monday.AddDays(DaysOfEvents);
        List<(DateTimeOffset Starts, WeekItem Item)> events = [];
        foreach (var row in MeetingList.For(viewer, await meetings.Planned(cancel)).Rows.Where(row => IsComing(row.Starts)))
        {
            if (await MayName(row.Group, viewer))
                events.Add((row.Starts, new(row.Title, $"/meetings/{row.Meeting}", [$"{row.GroupName} · {HearingWords.Due(row.Starts)}"])));
        }

        foreach (var row in (await briefings.Unended(now)).Rows.Where(row => !row.IsCalledOff && IsComing(row.Starts)))
            events.Add((row.Starts, new($"Briefing: {row.Title}", $"/briefings/{row.Id}", [HearingWords.Due(row.Starts)])));
        return [.. events.OrderBy(one => one.Starts).Select(one => one.Item)];

        bool IsComing(DateTimeOffset starts) => starts > now && California.Day(starts) >= monday && California.Day(starts) < end;
    }

    /// <summary>Others read a city's mailbox, so a group that hides seats is left out even for its own members.</summary>
    private async Task<bool> MayName(GroupId group, Viewer viewer)
    {
        if (group == GroupId.Board || group == GroupId.Assembly)
            return true;
        return viewer.Profile.RoleIn(group) is not null && await grains.FactOf(group) is { Privacy.HidesAnyone: false };
    }
}
