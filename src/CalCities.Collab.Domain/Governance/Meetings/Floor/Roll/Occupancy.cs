namespace CalCities.Collab.Meetings.Floor;

/// <summary>
/// Who sits where by a roll's seats, and how many are present. It is kept up seat by seat, since each check-in and each ballot of an
/// assembly of three thousand asks for it.
/// </summary>
internal sealed record Occupancy
{
    public static readonly Occupancy None = new();

    /// <summary>Seats that are present, recused or not.</summary>
    public int Present { get; private init; }

    /// <summary>Of those, the remote ones.</summary>
    public int Remote { get; private init; }

    /// <summary>Whether cities vote here, each by its delegate.</summary>
    public bool IsByCity => CitySeats > 0;

    private int CitySeats { get; init; }
    private ImmutableDictionary<MemberId, ImmutableArray<MeetingSeat>> ByOccupant { get; init; } = [];
    private ImmutableDictionary<MemberId, ImmutableArray<MeetingSeat>> ByAlternate { get; init; } = [];

    /// <summary>The seat in which someone sits, checked in or stepped out.</summary>
    public MeetingSeat? SeatOf(MemberId member) => ByOccupant.GetValueOrDefault(member, []).FirstOrDefault();

    public ImmutableArray<MeetingSeat> SeatsOfAlternate(MemberId member) => ByAlternate.GetValueOrDefault(member, []);

    public Occupancy With(MeetingSeat seat) =>
        Changed(seat, +1, seats => [.. seats.Append(seat).OrderBy(one => one.Holder.Value, StringComparer.Ordinal)]);

    public Occupancy Without(MeetingSeat? seat) =>
        seat is null ? this : Changed(seat, -1, seats => seats.RemoveAll(one => one.Holder == seat.Holder));

    private Occupancy Changed(MeetingSeat seat, int count, Func<ImmutableArray<MeetingSeat>, ImmutableArray<MeetingSeat>> change)
    {
        var isPresent = seat.Attendance == Attendance.Present;
        return new()
        {
            Present = Present + (isPresent ? count : 0),
            Remote = Remote + (isPresent && seat.IsRemote ? count : 0),
            CitySeats = CitySeats + (seat.Seat.By is { IsCity: true } ? count : 0),
            ByOccupant = seat is { Occupant: { } occupant, Attendance: Attendance.Present or Attendance.SteppedOut }
                ? ChangeFor(ByOccupant, occupant)
                : ByOccupant,
            ByAlternate = seat.Seat.Alternates.Aggregate(ByAlternate, ChangeFor),
        };

        ImmutableDictionary<MemberId, ImmutableArray<MeetingSeat>> ChangeFor(
            ImmutableDictionary<MemberId, ImmutableArray<MeetingSeat>> all, MemberId member) =>
            all.SetItem(member, change(all.GetValueOrDefault(member, [])));
    }
}
