using System.Text.Json.Serialization;

namespace CalCities.Collab.Legislators;

/// <summary>Everything that can have happened to the list of legislators. Kinds are added, never changed.</summary>
public closed record LegislatureEvent
{
    /// <summary>A new term, or more about one. A person's first term makes them known.</summary>
    [Kind("legislators.seated.v1")]
    public sealed record Seated(LegislatorId Legislator, Term Term) : LegislatureEvent;

    [Kind("legislators.term-moved.v1")]
    public sealed record TermMoved(LegislatorId From, Term Term, LegislatorId To) : LegislatureEvent;

    [Kind("legislators.contacts-imported.v1")]
    public sealed record ContactsImported(ImmutableArray<ImportedContact> Contacts) : LegislatureEvent;

    /// <summary>All committees, as they stand after an import.</summary>
    [Kind("legislators.committees-imported.v1")]
    public sealed record CommitteesImported(ImmutableArray<LegislativeCommittee> Committees) : LegislatureEvent
    {
        /// <summary>Their sessions are by <see cref="CommitteeDating"/>. Older events gave each the latest session.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsDated { get; init; }
    }

    [Kind("legislators.committee-checked.v1")]
    public sealed record CommitteeChecked(CommitteeCheck Check) : LegislatureEvent;

    /// <summary>All who wait for their legislator, as they stand after an import.</summary>
    [Kind("legislators.unmatched-listed.v1")]
    public sealed record UnmatchedListed(ImmutableArray<UnmatchedLegislator> People) : LegislatureEvent;

    [Kind("legislators.contact-corrected.v1")]
    public sealed record ContactCorrected(LegislatorId Legislator, Contact Corrections) : LegislatureEvent;

    [Kind("legislators.seat-corrected.v1")]
    public sealed record SeatCorrected(SeatCorrection Seat, bool IsRemoved) : LegislatureEvent;

    [Kind("legislators.name-linked.v1")]
    public sealed record NameLinked(NameLink Link, bool IsRemoved) : LegislatureEvent;

    [Kind("legislators.districts-set.v1")]
    public sealed record DistrictsSet(ImmutableArray<CityDistricts> Cities) : LegislatureEvent;
}
