using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A group's seats as a roll has them. Alternates: those who are named for no single seat, but for their city's.</summary>
internal sealed record GroupSeats(ImmutableArray<RollSeat> Seats, ImmutableArray<MemberId> Alternates, int Vacancies)
{
    public static GroupSeats Of(GroupFact body)
    {
        var alternates = body.Seats.Where(seat => seat.Value.Role is Role.Alternate or Role.SeatedAlternate)
            .ToLookup(seat => seat.Value.AlternateFor, seat => new MemberId(seat.Key));
        // Once cities have votes, a delegate seated before that, or by mistake, for no city would be one vote more.
        var isByCity = body.Kind == GroupKind.GeneralAssembly
            && (body.Vacancies > 0 || body.Seats.Values.Any(seat => seat.By is { IsCity: true }));
        var seats = from seat in body.Seats
                    where seat.Value.Counts && (!isByCity || seat.Value.By is not null)
                    let holder = new MemberId(seat.Key)
                    select new RollSeat(holder, seat.Value.Role, seat.Value.By, [.. alternates[holder]])
                    {
                        IsSecretary = holder == body.Secretary,
                    };
        var withoutDelegate = body.AlternatesWithoutDelegate()
            .Select(city => new RollSeat(city.First(), Role.Alternate, city.Key, [.. city.Skip(1)])).ToList();
        return new([.. seats, .. withoutDelegate], [.. alternates[null]], Math.Max(0, body.Vacancies - withoutDelegate.Count));
    }

    public bool Names(MemberId member, RollSeat seat) =>
        member == seat.Holder || seat.Alternates.Contains(member) || Alternates.Contains(member);
}
