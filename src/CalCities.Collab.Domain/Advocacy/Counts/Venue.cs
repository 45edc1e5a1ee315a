using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Counts;

/// <summary>A committee or floor that votes on a bill.</summary>
public sealed record Venue(string Location, Chamber Chamber, string Name)
{
    public bool IsFloor => Location.EndsWith("FLOOR", StringComparison.Ordinal);

    public string InWords => District.BodyName(Location, Name);

    /// <summary>The hearings for which the bill is still set and that have no result, the soonest first.</summary>
    public static IEnumerable<HearingRow> Coming(BillId bill, IEnumerable<HearingRow> hearings, DateOnly today) => hearings
        .Where(row => !row.IsCancelled && row.Hearing.Day >= today)
        .Where(row => row.Bills.Any(one => one.Bill == bill && one is { Standing: HearingStatus.Set, Outcome: null }))
        .OrderBy(row => row.Hearing.Day);

    /// <summary>The next first: its committee, those that have it on an agenda or get it later, the floors, where it has been.</summary>
    /// <param name="count">It has staff's choices of the next committee.</param>
    public static IEnumerable<Venue> AllOf(BillView bill, IEnumerable<HearingRow> hearings, DateTimeOffset now, CountView count)
    {
        var known = hearings.ToList();
        var outlook = BillOutlook.Of(bill, known, LegislativeCalendar.Empty, now);
        var route = BillRoute.Of(bill, known, now, count)?.Committees ?? [];
        var (here, there) = (bill.Place?.House is "Senate" or "Assembly" ? bill.Place.House : bill.Number!.Origin) == "Senate"
            ? ("SFLOOR", "AFLOOR")
            : ("AFLOOR", "SFLOOR");
        IEnumerable<string?> locations =
        [
            outlook.Holder?.IsCommittee() is true ? outlook.Holder.Code : null,
            .. Coming(bill.Number!.Id, known, California.Day(now)).Select(row => row.Hearing.Committee),
            .. route.Select(committee => committee.Code),
            here, bill.Number.IsOfOneHouse ? null : there, outlook.Heard?.Hearing.Committee,
            .. bill.RollCalls.Reverse().Select(call => call.Location),
        ];
        return
        [
            .. from location in locations.OfType<string>().Distinct(StringComparer.Ordinal)
               let chamber = District.ChamberOf(location)
               where chamber is not null
               let listed = known.Find(row => row.Hearing.Committee == location)?.Committee
                   ?? route.Prepend(outlook.Holder).FirstOrDefault(body => body?.Code == location)?.Name
               orderby outlook.IsDoneIn(location)
               select new Venue(location, chamber.Value, bill.Committees.GetValueOrDefault(location)?.Name ?? Bare(listed) ?? location),
        ];
    }

    /// <summary>Whether it has yet to vote, so that cities can be asked to call.</summary>
    public bool IsAhead(BillView bill, IEnumerable<HearingRow> hearings, DateTimeOffset now) =>
        BillOutlook.Of(bill, hearings, LegislativeCalendar.Empty, now).IsAheadIn(Location)
        && (VoteOn(bill) is not { } vote || HasReconsidered(bill, vote));

    /// <summary>Its latest vote on the bill, unless the bill has come back to it since, as for concurrence.</summary>
    public RollCall? VoteOn(BillView bill)
    {
        var votes = bill.RollCalls.Where(call => call.Kind == RollCallKind.OnTheBill).ToList();
        var own = votes.FindLast(call => call.Location == Location);
        return own is null || (Holds(bill) && votes[^1].Date > own.Date) ? null : own;
    }

    /// <summary>Whether reconsideration has undone its latest vote. Within a day, the order of roll calls can't be relied on.</summary>
    public bool HasReconsidered(BillView bill, RollCall vote)
    {
        var here = bill.RollCalls.Where(call => call.Location == Location).ToList();
        List<DateOnly> byRollCall = [.. here.Where(RollCallMotions.GrantsReconsideration).Select(call => call.Date)];
        // Granted without objection, it has no roll call and is only in the history.
        List<DateOnly> byHistory = [.. bill.History.Where(action => GrantsReconsideration(bill, action)).Select(action => action.Date)];
        var days = byRollCall.Concat(byHistory).ToList();
        if (days.Exists(day => day > vote.Date))
            return vote.Passed == false || Holds(bill);
        // On the vote's own day, it may have undone an earlier failure, and this vote is then the second try.
        var failures = here.Count(call => call is { Kind: RollCallKind.OnTheBill, Passed: false });
        return vote.Passed == false && days.Contains(vote.Date) && Math.Max(byRollCall.Count, byHistory.Count) >= failures;
    }

    /// <summary>An action names where the bill went, so it is taken to be about the vote before it.</summary>
    private bool GrantsReconsideration(BillView bill, BillAction action) =>
        action.Comparable().Contains("reconsideration granted", StringComparison.OrdinalIgnoreCase)
        && bill.RollCalls.Where(call => call.Kind == RollCallKind.OnTheBill && call.Date <= action.Date)
            .OrderBy(call => (call.Date, call.Passed == false)).LastOrDefault()?.Location == Location;

    private bool Holds(BillView bill) => bill.PlaceNow() is { } place && place.House == Chamber.ToString()
        && (IsFloor ? place.Secondary == "Floor" : place.Location == Location);

    /// <summary>A hearing names its committee with the house.</summary>
    private static string? Bare(string? committee) => committee?.Split(' ', 2) is ["Assembly" or "Senate", var name] ? name : committee;
}
