using CalCities.Collab.Alerts;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.CityActions;
using CalCities.Collab.Legislators;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Counts;

/// <summary>Adds to a count which cities have written on the bill, and which have called whom about this vote.</summary>
internal sealed record Outreach(
    CityActionList Record, ImmutableArray<Alert> Alerts, IReadOnlyDictionary<MemberId, MemberRow> People, PositionFact? League)
{
    public VoteCount AddTo(VoteCount count, BillView bill, Legislature legislature, ImmutableArray<CityRow> cities, DateTimeOffset now)
    {
        var wrote = Record.Wrote(League, bill.Prints);
        var calls = Record.Contacts(League, bill.Prints).Where(call => IsAbout(count, bill, call)).ToLookup(call => call.City);
        var disagreeing = Record.Disagreeing(League, bill.Prints);
        var heard = Alerts.SelectMany(alert => alert.Reports).ToLookup(report => report.Legislator);
        var asked = (from alert in Alerts
                     where alert.End is null && alert.Due > now && alert.Request.Body == count.Venue.Location
                     from member in alert.Members
                     from target in member.Calls ?? []
                     select (People.GetValueOrDefault(member.Member)?.Home, target.Legislator)).ToHashSet();
        return count with { Rows = [.. count.Rows.Select(row => row.Person is { } person ? WithCities(row, person) : row)] };

        CountRow WithCities(CountRow row, Legislator person) => row with
        {
            Cities = [.. MemberCities.Of(person, legislature, cities).Select(city => Effort(city, person.Id))],
            Reports = [.. heard[person.Id]],
        };

        CityEffort Effort(CityRow city, LegislatorId legislator) => new(city, wrote.Contains(city.City),
            calls[city.City].Any(call => call.Legislators.IsEmpty || call.Legislators.Contains(legislator)),
            asked.Contains((city.City, legislator)))
        {
            Own = disagreeing.GetValueOrDefault(city.City)?.Words.Position,
        };
    }

    /// <summary>A call about a committee's vote is none about the floor's, or about a second vote.</summary>
    private static bool IsAbout(VoteCount count, BillView bill, CityAction call)
    {
        if (call.Body is not null)
            return call.Body == count.Venue.Location && !(call.On <= count.Earlier?.Date);
        var votes = bill.RollCalls.Where(vote => vote.Kind == RollCallKind.OnTheBill && !(vote.Date >= count.Result?.Date));
        return votes.All(vote => vote.Date < call.On);
    }
}
