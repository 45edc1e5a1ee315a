using CalCities.Collab.Cities;

namespace CalCities.Collab.Groups;

/// <summary>What sort of body a group is (docs/domain/league.md).</summary>
public enum GroupKind
{
    PolicyCommittee = 0,
    Division = 1,
    Department = 2,
    Caucus = 3,
    Board = 4,
    /// <summary>Discusses and shares; takes no positions (Coastal Cities Group, Rural City Information Exchange).</summary>
    Exchange = 5,
    ResolutionsCommittee = 6,
    GeneralAssembly = 7,
    /// <summary>A part of another group that only appoints (a region of the Coastal Cities Group).</summary>
    Region = 8,
}

/// <summary>What other slices may know of a group; HasEnded once it was merged or retired.</summary>
public sealed record GroupFact(string Name, GroupKind Kind) : Fact
{
    /// <summary>What its threads do before a majority of one council takes part.</summary>
    public GuardMode Guard { get; init; }

    public bool HasEnded { get; init; }

    /// <summary>What it does with positions.</summary>
    public GroupPower Power { get; init; }

    /// <summary>How it meets and votes.</summary>
    public BodyRules Rules { get; init; } = BodyRules.OfTheLeague;

    /// <summary>Who sits in it, by member.</summary>
    public ImmutableSortedDictionary<string, Held> Seats { get; init; } =
        ImmutableSortedDictionary.Create<string, Held>(StringComparer.Ordinal);

    /// <summary>The roster that the next term begins with, by member.</summary>
    public ImmutableSortedDictionary<string, Held> NextSeats { get; init; } = ImmutableSortedDictionary<string, Held>.Empty;

    /// <summary>Seats that their appointers have not filled.</summary>
    public int Vacancies { get; init; }

    /// <summary>Officials may join without staff: by themselves, or with approval.</summary>
    public bool IsOpen { get; init; }

    public bool HasNextTerm { get; init; }

    /// <summary>Its threads count no heads: no soundings and no straw polls.</summary>
    public bool SoundingsAreOff { get; init; }

    /// <summary>Null until it is first set.</summary>
    public Eligibility? Eligibility { get; init; }

    /// <summary>Emails say only that there is something new in its threads.</summary>
    public bool KeepsTextOutOfEmail { get; init; }

    /// <summary>The member who does a clerk's work in its meetings.</summary>
    public MemberId? Secretary { get; init; }

    /// <summary>Its officers approve each new member.</summary>
    public bool NeedsApproval { get; init; }

    /// <summary>Whole, with every hidden member's choices.</summary>
    public SeatPrivacy Privacy { get; init; } = SeatPrivacy.None;

    /// <summary>False for a caucus that an earlier version created, until the upgrade has made it private.</summary>
    public bool HasPrivacyDefaults { get; init; }

    /// <summary>Those who hold an elected office now.</summary>
    public ImmutableArray<ElectedOfficer> Officers { get; init; } = [];

    /// <summary>The offices of its elections that haven't ended, in the order of precedence.</summary>
    public ImmutableArray<OfficeClaim> Claims { get; init; } = [];

    /// <summary>Who was voted on for an office without being elected, and hasn't won a vote for it since.</summary>
    public ImmutableArray<Candidacy> Defeats { get; init; } = [];

    /// <summary>Its meetings that are under way.</summary>
    public ImmutableArray<Meetings.MeetingId> Sitting { get; init; } = [];

    /// <summary>The alternates of each city that has no voting delegate. Any one of them can cast its vote in a meeting.</summary>
    public ILookup<Appointer, MemberId> AlternatesWithoutDelegate()
    {
        var ofCities = Seats.Where(seat => seat.Value.By is { IsCity: true }).ToList();
        var withDelegate = ofCities.Where(seat => seat.Value.Counts).Select(seat => seat.Value.By).ToHashSet();
        return ofCities.Where(seat => seat.Value.Role is Role.Alternate or Role.SeatedAlternate && !withDelegate.Contains(seat.Value.By))
            .ToLookup(seat => seat.Value.By!.Value, seat => new MemberId(seat.Key));
    }

    /// <summary>Eligible officials can take a seat, and read its members-only threads, without asking anyone.</summary>
    public bool AllowsSelfJoin() => IsOpen && !NeedsApproval && !HasEnded;

    /// <summary>Why someone couldn't join even with approval; null if they could.</summary>
    public Refusal? ValidateAdmitting(GroupId id, MemberId member, Profile profile, CityFact? home) =>
        Joining.Validate(id, this with { NeedsApproval = false }, member, profile, home);
}
