using System.Text.Json.Serialization;
using CalCities.Collab.Applications;
using CalCities.Collab.Cities;
using CalCities.Collab.Elections;
using CalCities.Collab.Meetings;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Groups;

/// <summary>Everything that can be asked of a group.</summary>
public closed record GroupCommand : ICommand
{
    /// <summary>The setting that its sender saw (<see cref="Edits.TextOf"/>). Null replaces whatever is saved.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Replaces { get; init; }

    ImmutableArray<StreamId> ICommand.Needs => this switch
    {
        Merge c when StreamId.TryParse(c.Into.Stream.ToString(), out var into) => [into],
        Join c => [c.City.Stream],
        NameLobbyist { Lobbyist.Member: { } member } when member.Stream.IsWellFormed() => [member.Stream],
        SeatElected c => [c.Election.Stream, .. AccountsOf(c.Officers.Select(officer => officer.Member))],
        SeatFromMeeting c => [.. AccountsOf(c.Now.Winners.Select(winner => winner.Member))],
        FillSeat c => [.. AccountsOf([c.Member])],
        Appoint c => [.. AccountsOf([c.Member])],
        SeatApplicant c => [.. AccountsOf([c.Member])],
        VacateSeat c => [.. AccountsOf([c.Member])],
        NameSecretary { Member: { } member } => [.. AccountsOf([member])],
        EndSeats c => [.. AccountsOf([c.Member])],
        NoteElection c => [c.Election.Stream],
        _ => [],
    };

    bool ICommand.NeedsParents => this is BeginTerm or MarkNextRoster;

    /// <summary>A term asks the accounts on its roster whether they are suspended, and only the group knows which those are.</summary>
    ImmutableArray<StreamId> ICommand.NeedsNamedByTarget(Fact? own) => this is BeginTerm or MarkNextRoster && own is GroupFact group
        ? [.. AccountsOf(group.NextSeats.Keys.Select(member => new MemberId(member)))]
        : [];

    private static IEnumerable<StreamId> AccountsOf(IEnumerable<MemberId> members) =>
        members.Select(member => member.Stream).Where(stream => stream.IsWellFormed()).Distinct();

    [Kind("groups.found")]
    public sealed record Found(string Name, GroupKind Kind, string Scope) : GroupCommand;

    [Kind("groups.rename")]
    public sealed record Rename(string Name, string Scope) : GroupCommand;

    /// <summary>Says what the body does with positions.</summary>
    [Kind("groups.empower")]
    public sealed record Empower(GroupPower Power) : GroupCommand;

    /// <summary>Says what its threads do before a majority of one council takes part.</summary>
    [Kind("groups.set-guard")]
    public sealed record SetGuard(GuardMode Mode) : GroupCommand;

    /// <summary>Says whether its threads may ask who supports a proposed motion, and hold straw polls.</summary>
    [Kind("groups.allow-soundings")]
    public sealed record AllowSoundings(bool Allowed) : GroupCommand;

    /// <summary>Says whether emails may hold the titles and posts of its threads.</summary>
    [Kind("groups.allow-text-in-email")]
    public sealed record AllowTextInEmail(bool Allowed) : GroupCommand;

    /// <summary>Names the voting member who does a clerk's work in its meetings; null for nobody.</summary>
    [Kind("groups.name-secretary")]
    public sealed record NameSecretary(MemberId? Member) : GroupCommand;

    /// <summary>Says how the body meets and votes, from its next meeting on.</summary>
    [Kind("groups.set-rules")]
    public sealed record SetRules(BodyRules Rules) : GroupCommand;

    /// <inheritdoc cref="GroupEvent.QuorumChosen" />
    [Kind("groups.choose-quorum")]
    public sealed record ChooseQuorum(bool CountsVacantSeats) : GroupCommand;

    /// <inheritdoc cref="BodyRules.IsInformal" />
    [Kind("groups.set-informal")]
    public sealed record SetInformal(bool IsInformal) : GroupCommand;

    /// <summary>This appointer fills so many of its seats; 0 takes the appointer away.</summary>
    [Kind("groups.allot")]
    public sealed record Allot(Appointer Appointer, int Seats) : GroupCommand;

    /// <summary>Gives someone a seat that no appointer counts: in a division or caucus, or as partner, guest or clerk.</summary>
    [Kind("groups.fill-seat")]
    public sealed record FillSeat(MemberId Member, Role Role) : GroupCommand;

    /// <summary>Fills one of an appointer's seats, now or (NextTerm) in the roster that the next term begins with. An alternate is named for a holder.</summary>
    [Kind("groups.appoint")]
    public sealed record Appoint(MemberId Member, Role Role, Appointer Appointer, MemberId? AlternateFor, bool NextTerm) : GroupCommand;

    /// <summary>Seats whom a member city's council has named for the General Assembly, all at once: who was its delegate may be an alternate now. Former: whom it named before.</summary>
    [Kind("groups.seat-delegation")]
    public sealed record SeatDelegation(CityId City, MemberId Delegate, ImmutableArray<MemberId> Alternates, ImmutableArray<MemberId> Former) : GroupCommand;

    [Kind("groups.vacate-seat")]
    public sealed record VacateSeat(MemberId Member) : GroupCommand;

    /// <summary>Ends the seats of someone who has left office, in this term and the next. By the hub's rule alone.</summary>
    [Kind("groups.end-seats")]
    public sealed record EndSeats(MemberId Member) : GroupCommand;

    /// <summary>Gives back what <see cref="EndSeats"/> ended, where it is still free. By the hub's rule alone.</summary>
    [Kind("groups.restore-seats")]
    public sealed record RestoreSeats(MemberId Member, string DisplayName) : GroupCommand;

    /// <summary>Gives the seat of a person's second account to their first, in this term and the next.</summary>
    [Kind("groups.move-seat")]
    public sealed record MoveSeat(MemberId From, MemberId To) : GroupCommand;

    /// <summary>Says whether officials may join by themselves, and so read the group's own threads.</summary>
    [Kind("groups.set-open")]
    public sealed record SetOpen(bool IsOpen) : GroupCommand;

    /// <summary>Says whether those who want to join a caucus must ask its officers. Nobody loses a seat by it.</summary>
    [Kind("groups.require-approval")]
    public sealed record RequireApproval(bool Required) : GroupCommand;

    /// <summary>Says whether a caucus shows its roster only to its members and staff. Opening it reveals no hidden seat.</summary>
    [Kind("groups.set-roster-privacy")]
    public sealed record SetRosterPrivacy(bool IsPrivate) : GroupCommand;

    /// <summary>Says whether one's own seat in a caucus, present or future, is hidden from those outside it.</summary>
    [Kind("groups.set-seat-privacy")]
    public sealed record SetSeatPrivacy(bool IsHidden) : GroupCommand;

    /// <summary>Says whether outsiders see one's name while one holds an office in a caucus that hides one's seat.</summary>
    [Kind("groups.show-office")]
    public sealed record ShowOffice(bool IsShown) : GroupCommand;

    /// <summary>Lets a member with a hidden seat take part in one discussion that everyone with an account can read.</summary>
    [Kind("groups.agree-to-be-named")]
    public sealed record AgreeToBeNamed(ThreadId Thread) : GroupCommand;

    /// <summary>Gives a caucus that an earlier version created a private roster and approval of new members, once.</summary>
    [Kind("groups.apply-privacy-defaults")]
    public sealed record ApplyPrivacyDefaults : GroupCommand;

    /// <summary>Says whom its page names as its lobbyist. With null, that is the lead of its policy area, if it has one.</summary>
    [Kind("groups.name-lobbyist")]
    public sealed record NameLobbyist(Lobbyist? Lobbyist) : GroupCommand;

    /// <summary>Says which cities an exchange is for, or which job titles a department. Nobody loses a seat by it.</summary>
    [Kind("groups.set-eligibility")]
    public sealed record SetEligibility(Eligibility Eligibility) : GroupCommand;

    /// <summary>
    /// Brings what a group began with up to date after an upgrade, and leaves what staff wrote: the sentence is replaced only if it is one
    /// of FormerScopes, and the eligibility is set only if it never was.
    /// </summary>
    [Kind("groups.update-defaults")]
    public sealed record UpdateDefaults(ImmutableArray<string> FormerScopes, string Scope, Eligibility? Eligibility) : GroupCommand;

    /// <summary>An official of this city takes a seat in an open group.</summary>
    [Kind("groups.join")]
    public sealed record Join(CityId City) : GroupCommand;

    [Kind("groups.leave")]
    public sealed record Leave : GroupCommand;

    /// <summary>An appointment from a round of applications, which is answered by an event whether or not the seat can be given.</summary>
    [Kind("groups.seat-applicant")]
    public sealed record SeatApplicant(RoundId Round, MemberId Member, Role Role, Appointer By, bool NextTerm) : GroupCommand;

    /// <summary>The term of an election's winners begins. By the hub's rule alone.</summary>
    [Kind("groups.seat-elected")]
    public sealed record SeatElected(ElectionId Election, ImmutableArray<ElectedOfficer> Officers) : GroupCommand;

    /// <summary>A meeting's winners take office, or its result was corrected. By the hub's rule alone.</summary>
    [Kind("groups.seat-from-meeting")]
    public sealed record SeatFromMeeting(MeetingId Meeting, MeetingElections Now, MeetingElections Was) : GroupCommand;

    /// <summary>Takes someone off the roster that the next term begins with.</summary>
    [Kind("groups.vacate-next")]
    public sealed record VacateNext(MemberId Member) : GroupCommand;

    /// <summary>The next term ("2026–27") begins then, at the close of the Annual Conference; said again, it moves.</summary>
    [Kind("groups.plan-term")]
    public sealed record PlanTerm(string Name, DateTimeOffset Begins) : GroupCommand;

    /// <summary>Says whether the next term's roster is complete. Until it is, members hold over. If its day has come, it begins.</summary>
    [Kind("groups.mark-next-roster")]
    public sealed record MarkNextRoster(bool IsComplete) : GroupCommand;

    /// <summary>The time has come; sent by the deadline that the plan has set.</summary>
    [Kind("groups.begin-term")]
    public sealed record BeginTerm(string Name) : GroupCommand
    {
        /// <summary>For when it was planned; not told by deadlines that were set before 2026-12-17.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateTimeOffset? Begins { get; init; }
    }

    /// <summary>It goes into another group: its seats end, what it wrote stays under its name.</summary>
    [Kind("groups.merge")]
    public sealed record Merge(GroupId Into) : GroupCommand;

    [Kind("groups.retire")]
    public sealed record Retire(string Reason) : GroupCommand;

    /// <summary>A meeting of the group has opened its roll, or needs it no more.</summary>
    [Kind("groups.note-meeting")]
    public sealed record NoteMeeting(MeetingId Meeting, bool IsSitting) : GroupCommand;

    /// <summary>An election of the group has a new plan, or has ended. By the hub's rule alone.</summary>
    [Kind("groups.note-election")]
    public sealed record NoteElection(ElectionId Election) : GroupCommand;
}

/// <summary>What a body does with positions (docs/domain/league.md).</summary>
public enum GroupPower
{
    /// <summary>Talks and votes on its own business, and on no positions (a division, the Coastal Cities Group).</summary>
    Discusses = 0,
    /// <summary>Recommends positions to the Board (a policy committee).</summary>
    Recommends = 1,
    /// <summary>Decides them (the Board, the General Assembly).</summary>
    Decides = 2,
    /// <summary>Shares what it knows and votes on nothing (the Rural City Information Exchange).</summary>
    Shares = 3,
}
