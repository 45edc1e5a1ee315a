namespace CalCities.Collab.Meetings.Floor;

/// <summary>
/// Who has a seat, who is there, who presides and who is recused. Presence is what the roll says, never what a connection says.
/// </summary>
public sealed record Roll
{
    /// <summary>By their holders.</summary>
    public ImmutableSortedDictionary<string, MeetingSeat> Seats { get; private init; } = ByMember<MeetingSeat>.None;

    /// <summary>Seats that their body vacated during the meeting, as they were last.</summary>
    public ImmutableSortedDictionary<string, MeetingSeat> Vacated { get; init; } = ByMember<MeetingSeat>.None;

    /// <summary>Those who are named for no single seat, but for their city's.</summary>
    public ImmutableArray<MemberId> Alternates { get; init; } = [];

    public int Vacancies { get; init; }

    public MemberId? Presiding { get; init; }

    /// <summary>Whom the body named to preside, neither chair nor vice chair being able to; until one of them takes the chair.</summary>
    public MemberId? ProTem { get; init; }

    /// <summary>By person and item: an interest is a person's, wherever they sit.</summary>
    public ImmutableSortedDictionary<string, ImmutableSortedDictionary<int, Recusal>> Recusals { get; init; } =
        ByMember<ImmutableSortedDictionary<int, Recusal>>.None;

    /// <summary>Who recused themselves late from the item that is up.</summary>
    public ImmutableArray<LateRecusal> Late { get; init; } = [];

    /// <summary>The group's secretary when the roll was opened.</summary>
    public MemberId? FirstSecretary { get; init; }

    /// <summary>How whoever presides is named.</summary>
    public Byline? PresidingAs { get; init; }

    /// <summary>From now on the meeting is entered from paper, after it was held.</summary>
    public bool IsEnteredLater { get; init; }

    /// <summary>An officer's entry is told from the clerk's even while that officer doesn't preside. Older logs keep their words.</summary>
    public bool TellsOfficers { get; init; }

    /// <summary>Cities vote here, one vote each: one whose council has named no delegate is absent, and a member all the same.</summary>
    public bool IsByCity => Occupancy.IsByCity;

    /// <summary>The members of the body: filled seats, or the member cities.</summary>
    public int Filled => IsByCity ? AllSeats : Seats.Count;

    /// <summary>With the vacant ones.</summary>
    public int AllSeats => Seats.Count + Vacancies;

    /// <summary>Whoever presides took the chair as chair or vice chair, and is neither any more. A roll of cities has no offices.</summary>
    internal bool HasPresiderLostOffice => Presiding is { } officer && officer != ProTem
        && PresidingAs?.Role is Role.Chair or Role.ViceChair && !IsByCity
        && FindEver(officer) is not null && Find(officer)?.Seat.Role is not (Role.Chair or Role.ViceChair);

    internal Occupancy Occupancy { get; private init; } = Occupancy.None;

    /// <summary>Adds a seat, or replaces the one of its holder.</summary>
    internal Roll With(MeetingSeat seat) =>
        this with { Seats = Seats.SetItem(seat.Holder.Value, seat), Occupancy = Occupancy.Without(Find(seat.Holder)).With(seat) };

    internal Roll Without(MemberId seat) => this with { Seats = Seats.Remove(seat.Value), Occupancy = Occupancy.Without(Find(seat)) };

    public MeetingSeat? Find(MemberId seat) => seat.Value is { } key ? Seats.GetValueOrDefault(key) : null;

    /// <summary>Also one that was vacated since.</summary>
    public MeetingSeat? FindEver(MemberId seat) => Find(seat) ?? Vacated.GetValueOrDefault(seat.Value);

    /// <summary>The seat that someone occupies now, checked in or stepped out.</summary>
    public MeetingSeat? SeatOf(MemberId member) => Occupancy.SeatOf(member);

    /// <summary>Holds a seat here and is not in one. Who leads a body without a seat in it presides without a vote.</summary>
    public bool IsAway(MemberId member) => SeatOf(member) is { } seat ? !seat.IsPresent : Find(member) is not null;

    /// <summary>The seats for which someone is named as an alternate, by their holders.</summary>
    public IEnumerable<MeetingSeat> SeatsOfAlternate(MemberId member) => Occupancy.SeatsOfAlternate(member);

    /// <summary>Whether who sits there entered what is recorded of a seat, or who keeps the roll did in their name.</summary>
    public EnteredBy EntryOf(MemberId seat, ActorName by) => Find(seat)?.Occupant is { } sits ? EntryFor(sits, by) : EnteredBy.Themselves;

    /// <inheritdoc cref="EntryOf" />
    public EnteredBy EntryFor(MemberId member, ActorName by)
    {
        if (IsEnteredLater)
            return EnteredBy.Later;
        if (by.Member == member)
            return EnteredBy.Themselves;
        var theirs = by.Member is { } who ? Find(who)?.Seat : null;
        if (by.Member != Presiding && theirs is { IsSecretary: true, Role: not Role.Chair })
            return EnteredBy.Secretary;
        if (by.Member == Presiding || (TellsOfficers && theirs?.Role is Role.Chair or Role.ViceChair))
            return EnteredBy.Chair;
        return TellsOfficers && IsByCity && Presiding is null ? EnteredBy.Desk : EnteredBy.Clerk;
    }

    /// <summary>The seat's name, followed by who entered the step if another did.</summary>
    internal string NameWithEntry(MemberId seat, ActorName by) => Find(seat)!.Called + EntryOf(seat, by).Suffix();

    public Recusal? RecusalOf(MemberId member, int item) =>
        member.Value is { } key ? Recusals.GetValueOrDefault(key)?.GetValueOrDefault(item) : null;

    /// <summary>Who sits there takes no part in an item.</summary>
    public bool IsRecused(MeetingSeat seat, int? item) => item is { } at && seat.Occupant is { } sits && RecusalOf(sits, at) is not null;

    /// <inheritdoc cref="IsRecused(MeetingSeat, int?)" />
    public bool IsRecused(MemberId seat, int? item) => Find(seat) is { } found && IsRecused(found, item);

    /// <summary>Chair or vice chair, or presiding by an office elsewhere (the league's president, as her city's delegate).</summary>
    internal bool HoldsOffice(MeetingSeat seat) =>
        (seat.Occupant == seat.Holder && seat.Seat.Role is Role.Chair or Role.ViceChair)
        || (seat.Occupant == Presiding && Presiding != ProTem);
}

/// <summary>Tables by members' ids, in the same order on every machine.</summary>
internal static class ByMember<T>
{
    public static readonly ImmutableSortedDictionary<string, T> None = ImmutableSortedDictionary.Create<string, T>(StringComparer.Ordinal);
}
