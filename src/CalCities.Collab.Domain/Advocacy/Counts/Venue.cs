using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Counts;

/// <summary>A committee or floor that votes on a bill.</summary>
public sealed record Venue(string Location, Chamber Chamber, string Name)
{
    public bool IsFloor => Location.EndsWith("FLOOR", StringComparison.Ordinal);

    public string InWords => District.BodyName(Location, Name);

    /// <summary>The next first: its committee, those that have it on an agenda, the floors, and then where it has been.</summary>
    public static IEnumerable<Venue> AllOf(BillView bill, IEnumerable<HearingRow> coming)
    {
        var heard = coming.ToList();
        var (here, there) = (bill.Place?.House is "Senate" or "Assembly" ? bill.Place.House : bill.Number!.Origin) == "Senate"
            ? ("SFLOOR", "AFLOOR")
            : ("AFLOOR", "SFLOOR");
        IEnumerable<string?> locations =
        [
            bill.Place is { Secondary: "Committee" } place ? place.Location : null,
            .. heard.Select(row => row.Hearing.Committee), here, bill.Number!.IsOfOneHouse ? null : there,
            .. bill.RollCalls.Reverse().Select(call => call.Location),
        ];
        return
        [
            .. from location in locations.OfType<string>().Distinct(StringComparer.Ordinal)
               let chamber = District.ChamberOf(location)
               where chamber is not null
               let listed = heard.Find(row => row.Hearing.Committee == location)?.Committee
               select new Venue(location, chamber.Value, bill.Committees.GetValueOrDefault(location)?.Name ?? Bare(listed) ?? location),
        ];
    }

    /// <summary>Its vote on the bill, unless the bill has come back to it since, as for concurrence.</summary>
    public RollCall? ResultOf(BillView bill)
    {
        var votes = bill.RollCalls.Where(call => call.Kind == RollCallKind.OnTheBill).ToList();
        var isHere = bill.Place is { } place && place.House == Chamber.ToString()
            && (IsFloor ? place.Secondary == "Floor" : place.Location == Location);
        var own = votes.FindLast(call => call.Location == Location);
        return own is null || (isHere && votes[^1].Date > own.Date) ? null : own;
    }

    /// <summary>A hearing names its committee with the house.</summary>
    private static string? Bare(string? committee) => committee?.Split(' ', 2) is ["Assembly" or "Senate", var name] ? name : committee;
}
