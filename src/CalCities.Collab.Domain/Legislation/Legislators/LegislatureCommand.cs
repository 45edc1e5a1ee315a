using System.Text.Json.Serialization;

namespace CalCities.Collab.Legislators;

/// <summary>Everything that can be asked of the list of legislators, their committees and the cities' districts.</summary>
public closed record LegislatureCommand : ICommand
{
    /// <summary>Takes note of the rows of an extract's table of legislators. Seats that it doesn't list stay as they are.</summary>
    [Kind("legislators.observe")]
    public sealed record Observe(ImmutableArray<SeenSeat> Seats) : LegislatureCommand;

    /// <summary>Contact details and committees from Open States. Those that it doesn't list stay as they are.</summary>
    /// <param name="HasAllCommittees">Committees that it doesn't list are gone.</param>
    [Kind("legislators.import-details")]
    public sealed record ImportDetails(
        ImmutableArray<ImportedContact> Contacts, ImmutableArray<LegislativeCommittee> Committees, bool HasAllCommittees)
        : LegislatureCommand
    {
        /// <summary>Replaces the list of those who wait for their legislator. Null leaves it as it is.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<UnmatchedLegislator>? Unmatched { get; init; }

        /// <summary>The houses whose lists staff say are the new session's, where <see cref="CommitteeDating.MustAsk"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<Chamber>? CurrentHouses { get; init; }
    }

    /// <summary>Says that a committee's list has all its seats in the latest session, or that it may not.</summary>
    /// <param name="Shown">The list's <see cref="CommitteeRoster.InWords"/> as the sender saw it.</param>
    [Kind("legislators.check-committee")]
    public sealed record CheckCommittee(Chamber Chamber, string Committee, bool IsConfirmed, string Shown) : LegislatureCommand;

    /// <summary>Replaces all of staff's corrections for this legislator. An empty field takes the imported value.</summary>
    [Kind("legislators.correct-contact")]
    public sealed record CorrectContact(LegislatorId Legislator, Contact Corrections) : LegislatureCommand;

    [Kind("legislators.correct-seat")]
    public sealed record CorrectSeat(SeatCorrection Seat, bool IsRemoved) : LegislatureCommand
    {
        /// <summary>The role in the seat's correction that the sender saw, or empty for none. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    [Kind("legislators.link-name")]
    public sealed record LinkName(NameLink Link, bool IsRemoved) : LegislatureCommand;

    /// <summary>A term was another person's: that of To, or without it, of someone whom the hub doesn't have yet.</summary>
    [Kind("legislators.move-term")]
    public sealed record MoveTerm(LegislatorId From, string Years, District District, LegislatorId? To) : LegislatureCommand;

    [Kind("legislators.set-districts")]
    public sealed record SetDistricts(ImmutableArray<CityDistricts> Cities) : LegislatureCommand;
}

/// <summary>A row of the extract's table of legislators. A vacant seat has no names; a former member or spelling isn't active.</summary>
public sealed record SeenSeat(string Years, District District, string Name, string First, string Last, string Party, bool IsActive);

public sealed record ImportedContact(LegislatorId Legislator, string OpenStatesId, Contact Contact);
