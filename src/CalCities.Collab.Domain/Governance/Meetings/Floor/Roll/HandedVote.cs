namespace CalCities.Collab.Meetings.Floor;

/// <summary>A seat whose vote is with an alternate. It stays there until the holder is checked in again.</summary>
public sealed record HandedVote(MemberId Holder, MemberId Alternate)
{
    private static readonly Memo<ImmutableSortedDictionary<string, MeetingSeat>, ImmutableList<HandedVote>> Known = new();

    /// <summary>The seat that an alternate has now comes before one that they have left.</summary>
    public static ImmutableList<HandedVote> In(Roll? roll) => roll is null ? [] : Known.Get(roll.Seats, static seats => seats.Values
        .Where(seat => seat.HasAlternateIn()).OrderBy(seat => !seat.IsOccupied)
        .Select(seat => new HandedVote(seat.Holder, seat.Occupant!.Value)).ToImmutableList());
}
