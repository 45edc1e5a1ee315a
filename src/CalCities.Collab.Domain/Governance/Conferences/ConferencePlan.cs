using System.Text.Json.Serialization;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Conferences;

/// <summary>The rules for a conference's resolutions. They are settings, because the league's current bylaws aren't public.</summary>
/// <param name="Committee">The Resolutions Committee.</param>
/// <param name="Concurrences">How many cities must concur in a resolution.</param>
/// <param name="SponsorCounts">Whether the sponsor's own city may be one of them.</param>
/// <param name="NeedsAllCommittees">Whether all its policy committees must approve for it to reach the Assembly on their word.</param>
/// <param name="MemberCities">The number of which a petition needs its percentage.</param>
public sealed record ConferencePlan(
    string Title, MeetingId AssemblyMeeting, GroupId Committee, MeetingId CommitteeMeeting, DateTimeOffset SubmitBy, DateTimeOffset SignBy,
    int Concurrences, bool SponsorCounts, bool NeedsAllCommittees, int PetitionPercent, int MemberCities, Fraction BylawsShare)
{
    public const int MaxTitleLength = 120;

    /// <summary>Twice the cities that California has.</summary>
    public const int MaxCities = 1_000;

    /// <summary>How long before the Assembly <see cref="SignBy"/> is, wherever that meeting moves.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? PetitionHours { get; init; }

    /// <summary>How many days before the Resolutions Committee's meeting <see cref="SubmitBy"/> is, wherever that one moves.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? SubmitDays { get; init; }

    /// <summary>Rounded up: 10% of 476 cities is 48.</summary>
    [JsonIgnore]
    public int Signatures => new Fraction(PetitionPercent, 100).LeastOf(MemberCities, exceed: false);

    public int Needed(bool isPetition) => isPetition ? Signatures : Concurrences;

    public DateTimeOffset Deadline(bool isPetition) => isPetition ? SignBy : SubmitBy;
}
