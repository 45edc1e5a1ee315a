using System.Text.Json.Serialization;
using CalCities.Collab.Applications;
using CalCities.Collab.Cities;
using CalCities.Collab.Elections;
using CalCities.Collab.Meetings;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Groups;

/// <summary>Everything that can have happened in a group. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record GroupEvent
{
    /// <summary>Scope is what the group deals with, in one sentence for its page.</summary>
    [Kind("groups.founded.v1")]
    public sealed record Founded(string Name, GroupKind Kind, string Scope) : GroupEvent
    {
        /// <summary>Null in older logs, whose groups count vacant seats too, and for the General Assembly.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public QuorumRule? Quorum { get; init; }
    }

    /// <summary>The answer to whether vacant seats still count toward the quorum, which an older group is asked once.</summary>
    [Kind("groups.quorum-chosen.v1")]
    public sealed record QuorumChosen(QuorumRule Quorum) : GroupEvent;

    [Kind("groups.renamed.v1")]
    public sealed record Renamed(string Name, string Scope) : GroupEvent;

    [Kind("groups.empowered.v1")]
    public sealed record Empowered(GroupPower Power) : GroupEvent;

    [Kind("groups.guard-set.v1")]
    public sealed record GuardSet(GuardMode Mode) : GroupEvent;

    [Kind("groups.soundings-allowed.v1")]
    public sealed record SoundingsAllowed(bool Allowed) : GroupEvent;

    [Kind("groups.text-in-email-allowed.v1")]
    public sealed record TextInEmailAllowed(bool Allowed) : GroupEvent;

    /// <summary>Either is null for nobody.</summary>
    [Kind("groups.secretary-named.v1")]
    public sealed record SecretaryNamed(MemberId? Member, MemberId? Former) : GroupEvent;

    [Kind("groups.rules-set.v1")]
    public sealed record RulesSet(BodyRules Rules) : GroupEvent;

    [Kind("groups.open-set.v1")]
    public sealed record OpenSet(bool IsOpen) : GroupEvent;

    [Kind("groups.approval-required.v1")]
    public sealed record ApprovalRequired(bool Required) : GroupEvent;

    [Kind("groups.roster-privacy-set.v1")]
    public sealed record RosterPrivacySet(bool IsPrivate) : GroupEvent;

    [Kind("groups.seat-privacy-set.v1")]
    public sealed record SeatPrivacySet(MemberId Member, bool IsHidden) : GroupEvent;

    [Kind("groups.office-shown.v1")]
    public sealed record OfficeShown(MemberId Member, bool IsShown) : GroupEvent;

    [Kind("groups.naming-agreed.v1")]
    public sealed record NamingAgreed(MemberId Member, ThreadId Thread) : GroupEvent;

    /// <summary>Follows a caucus's founding, or the upgrade that made it private.</summary>
    [Kind("groups.privacy-defaults-applied.v1")]
    public sealed record PrivacyDefaultsApplied : GroupEvent;

    [Kind("groups.lobbyist-named.v1")]
    public sealed record LobbyistNamed(Lobbyist? Lobbyist) : GroupEvent;

    [Kind("groups.eligibility-set.v1")]
    public sealed record EligibilitySet(Eligibility Eligibility) : GroupEvent;

    [Kind("groups.allotted.v1")]
    public sealed record Allotted(Appointer Appointer, int Seats) : GroupEvent;

    /// <summary>A seat that no appointer counts.</summary>
    [Kind("groups.seat-filled.v1")]
    public sealed record SeatFilled(MemberId Member, Role Role) : GroupEvent;

    [Kind("groups.appointed.v1")]
    public sealed record Appointed(MemberId Member, Role Role, Appointer Appointer, MemberId? AlternateFor) : GroupEvent;

    [Kind("groups.seat-vacated.v1")]
    public sealed record SeatVacated(MemberId Member) : GroupEvent;

    /// <summary>Follows the end of the seats of someone who left office, and says what they were.</summary>
    [Kind("groups.member-departed.v1")]
    public sealed record MemberDeparted(MemberId Member, FormerSeats Held) : GroupEvent;

    /// <summary>Someone didn't get a seat or office that was to be theirs. The sentence names them and says why.</summary>
    [Kind("groups.passed-over.v1")]
    public sealed record PassedOver(MemberId Member, string Sentence) : GroupEvent;

    /// <summary>A seat of a city's delegation has ended, and the city has no voting delegate.</summary>
    [Kind("groups.delegate-missing.v1")]
    public sealed record DelegateMissing(CityId City, string CityName, bool HasAlternate) : GroupEvent;

    /// <summary>Hindrance: why they have no seat; null when they have it.</summary>
    [Kind("groups.applicant-answered.v1")]
    public sealed record ApplicantAnswered(RoundId Round, MemberId Member, string? Hindrance) : GroupEvent;

    /// <param name="Election">Null where a meeting elected them.</param>
    /// <param name="Officers">All who hold an elected office now.</param>
    /// <param name="Missed">Winners who had left the group.</param>
    [Kind("groups.officers-seated.v1")]
    public sealed record OfficersSeated(
        ElectionId? Election, ImmutableArray<ElectedOfficer> Officers, ImmutableArray<ElectedOfficer> Missed)
        : GroupEvent
    {
        /// <summary>Winners who didn't take office because of a defeat in another election; null if there are none.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<ElectedOfficer>? Defeated { get; init; }

        /// <summary>Set where a meeting elected them.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public FormerOfficers? Former { get; init; }
    }

    /// <summary>All of the group's defeats, after news of a meeting's elections.</summary>
    [Kind("groups.defeats-noted.v1")]
    public sealed record DefeatsNoted(ImmutableArray<Candidacy> Defeats) : GroupEvent;

    /// <summary>All of the group's claims and defeats, after news of this election.</summary>
    [Kind("groups.election-noted.v1")]
    public sealed record ElectionNoted(ElectionId Election, ImmutableArray<OfficeClaim> Claims, ImmutableArray<Candidacy> Defeats)
        : GroupEvent;

    /// <summary>An officer's titles go to their other account.</summary>
    [Kind("groups.titles-moved.v1")]
    public sealed record TitlesMoved(MemberId From, MemberId To) : GroupEvent;

    [Kind("groups.term-planned.v1")]
    public sealed record TermPlanned(string Name, DateTimeOffset Begins) : GroupEvent;

    [Kind("groups.next-appointed.v1")]
    public sealed record NextAppointed(MemberId Member, Role Role, Appointer Appointer, MemberId? AlternateFor) : GroupEvent;

    [Kind("groups.next-vacated.v1")]
    public sealed record NextVacated(MemberId Member) : GroupEvent;

    [Kind("groups.next-roster-marked.v1")]
    public sealed record NextRosterMarked(bool IsComplete) : GroupEvent;

    /// <summary>The term's day came before its roster was marked complete, so the members hold over.</summary>
    [Kind("groups.term-overdue.v1")]
    public sealed record TermOverdue(string Name) : GroupEvent;

    /// <summary>HeldOver: nobody was appointed for it, so those who sat go on until someone is.</summary>
    [Kind("groups.term-begun.v1")]
    public sealed record TermBegun(string Name, bool HeldOver) : GroupEvent;

    [Kind("groups.merged.v1")]
    public sealed record Merged(GroupId Into) : GroupEvent;

    [Kind("groups.retired.v1")]
    public sealed record Retired(string Reason) : GroupEvent;

    [Kind("groups.meeting-noted.v1")]
    public sealed record MeetingNoted(MeetingId Meeting, bool IsSitting) : GroupEvent;

    /// <summary>Follows a change of seats while these meetings sit.</summary>
    [Kind("groups.seats-changed-in-meeting.v1")]
    public sealed record SeatsChangedInMeeting(ImmutableArray<MeetingId> Meetings) : GroupEvent;
}
