using System.Diagnostics;
using CalCities.Collab.Applications;
using CalCities.Collab.Cities;
using CalCities.Collab.Meetings;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Groups;

/// <summary>A seat that someone holds: appointed by whom (null: counted by no appointer), and for an alternate whose holder's.</summary>
public sealed record Held(Role Role, Appointer? By, MemberId? AlternateFor)
{
    /// <summary>Whether it fills one of the appointer's seats; alternates, partners, guests and clerks sit beside them.</summary>
    public bool Counts => Role is Role.Member or Role.Chair or Role.ViceChair or Role.Delegate;
}

/// <summary>A group, as deciding needs it.</summary>
public closed record Body
{
    public sealed record Unfounded : Body;

    /// <summary>Seats by member; allotments by appointer.</summary>
    public sealed record Founded(GroupId Id, GroupFact Known, GroupPower Power, ImmutableSortedDictionary<string, Held> Seats, ImmutableSortedDictionary<string, int> Allotments, NextTerm? Next) : Body
    {
        /// <summary>Its meetings under way, whose rolls follow its seats.</summary>
        public ImmutableArray<MeetingId> Sitting { get; init; } = [];

        public string Scope { get; init; } = "";

        public ImmutableArray<ElectedOfficer> Officers { get; init; } = [];

        /// <inheritdoc cref="GroupView.IsQuorumChosen" />
        public bool IsQuorumChosen { get; init; }

        /// <summary>Set from the seating of a meeting's winners until an office changes hands for another reason.</summary>
        public FormerOfficers? Former { get; init; }

        /// <summary>What those who left office held here, in case that was a mistake.</summary>
        public ImmutableDictionary<MemberId, FormerSeats> Departed { get; init; } = [];

        /// <inheritdoc cref="GroupView.Lobbyist" />
        public Lobbyist? Lobbyist { get; init; }
    }

    public sealed record Ended(GroupFact Known) : Body;
}

/// <summary>The rules of a group: founded once, its seats filled by their appointers (docs/domain/league.md), its terms taking over by themselves, until it is merged or retired.</summary>
public sealed class GroupDecider : IDecider<Body, GroupCommand, GroupEvent>
{
    /// <summary>The longest name; "Governance, Transparency, and Labor Relations" is 46 characters.</summary>
    public const int MaxNameLength = 120;

    /// <summary>What a group deals with, in a sentence or two.</summary>
    public const int MaxScopeLength = 300;

    /// <summary>Divisions hold every official of their cities: Los Angeles County's 86 cities have some 450; the General Assembly three a city.</summary>
    public const int MaxSeats = 5_000;

    /// <summary>The president appoints up to sixteen to a committee; the Board's at-large list is twelve.</summary>
    public const int MaxAllotment = 500;

    public const int MaxTermLength = 40;
    public const int MaxReasonLength = 300;

    private static readonly ImmutableSortedDictionary<string, Held> NoSeats = ImmutableSortedDictionary.Create<string, Held>(StringComparer.Ordinal);

    public static Body Initial => new Body.Unfounded();

    public static Decision<GroupEvent> Decide(Body state, GroupCommand command, DecisionContext context)
    {
        var decided = GroupSettings.UnlessSavedMeanwhile(state, command, Rule(state, command, context));
        return SittingMeetings.Tell(state, Secretaries.Follow(state, command, decided));
    }

    private static Decision<GroupEvent> Rule(Body state, GroupCommand command, DecisionContext context) =>
        (state, command) switch
        {
            _ when Forbidden(state, command, context.Actor) is { } refusal => refusal,

            (Body.Unfounded, GroupCommand.Found c) => Found(c),
            (_, GroupCommand.Found) => GroupRefusals.AlreadyFounded,
            (Body.Unfounded, _) => GroupRefusals.NotFounded,
            (_, GroupCommand.SeatApplicant c) => Answer(c, SeatApplicant(state, c, context)),
            (_, GroupCommand.NoteMeeting c) => SittingMeetings.Note(state, c),
            (_, GroupCommand.NoteElection c) => OfficeClaims.Note(state, c.Election, context),
            (Body.Founded g, GroupCommand.ApplyPrivacyDefaults) => Decision<GroupEvent>.Accept(SeatPrivacyRules.Defaults(g.Known)),
            (Body.Ended g, GroupCommand.ApplyPrivacyDefaults) => Decision<GroupEvent>.Accept(SeatPrivacyRules.Defaults(g.Known)),
            (Body.Ended, _) => GroupRefusals.Ended,

            (Body.Founded, GroupCommand.Rename c) => Unnamed(c.Name, c.Scope) is { } refusal ? refusal : new GroupEvent.Renamed(c.Name, c.Scope),
            (Body.Founded g, GroupCommand.Empower c) => g.Power == c.Power ? Decision<GroupEvent>.Accept() : new GroupEvent.Empowered(c.Power),
            (Body.Founded g, GroupCommand.SetGuard c) => g.Known.Guard == c.Mode ? Decision<GroupEvent>.Accept() : new GroupEvent.GuardSet(c.Mode),
            (Body.Founded g, GroupCommand.AllowTextInEmail c) =>
                g.Known.KeepsTextOutOfEmail == c.Allowed ? new GroupEvent.TextInEmailAllowed(c.Allowed) : Decision<GroupEvent>.Accept(),
            (Body.Founded g, GroupCommand.AllowSoundings c) =>
                g.Known.SoundingsAreOff == c.Allowed ? new GroupEvent.SoundingsAllowed(c.Allowed) : Decision<GroupEvent>.Accept(),
            (Body.Founded g, GroupCommand.ChooseQuorum c) => QuorumChoice.Choose(g, c),
            (Body.Founded g, GroupCommand.SetRules c) =>
                SetRules(g, c.Rules with { HasPrivateRoll = false, IsInformal = g.Known.Rules.IsInformal }),
            (Body.Founded g, GroupCommand.SetInformal c) => g.Id.KeepsOwnRecord()
                ? SetRules(g, g.Known.Rules with { HasPrivateRoll = false, IsInformal = c.IsInformal })
                : GroupRefusals.MeetsFormally,
            (Body.Founded g, GroupCommand.SetRosterPrivacy c) => SeatPrivacyRules.SetRoster(g.Known, c.IsPrivate),
            (Body.Founded g, GroupCommand.SetSeatPrivacy c) => SeatPrivacyRules.SetSeat(g.Known, Sender(context), c.IsHidden),
            (Body.Founded g, GroupCommand.ShowOffice c) => SeatPrivacyRules.ShowOffice(g, Sender(context), c.IsShown),
            (Body.Founded g, GroupCommand.AgreeToBeNamed c) => SeatPrivacyRules.AgreeToBeNamed(g.Known, Sender(context), c.Thread),
            (Body.Founded g, GroupCommand.NameSecretary c) => Secretaries.Name(g, c.Member, context),
            (Body.Founded g, GroupCommand.Allot c) => Allot(g, c),
            (Body.Founded g, GroupCommand.SetOpen c) => Joining.SetOpen(g.Known, c.IsOpen),
            (Body.Founded g, GroupCommand.RequireApproval c) => Joining.RequireApproval(g.Known, c.Required),
            (Body.Founded, GroupCommand.NameLobbyist c) => Lobbyist.Name(c.Lobbyist, context),
            (Body.Founded g, GroupCommand.SetEligibility c) => Joining.SetEligibility(g.Known, c.Eligibility),
            (Body.Founded g, GroupCommand.UpdateDefaults c) => UpdateDefaults(g, c),
            (Body.Founded g, GroupCommand.Join c) => Joining.Join(g, (Actor.Person)context.Actor, context.GetFact<CityFact>(c.City.Stream)),
            (Body.Founded g, GroupCommand.Leave) => Joining.Leave(g, Sender(context)),

            (Body.Founded g, GroupCommand.FillSeat c)
                when Departures.ValidateGaining(c.Member, SeatOf(g, c.Member), c.Role, context) is { } refusal => refusal,
            (Body.Founded g, GroupCommand.FillSeat c) when SeatOf(g, c.Member) is { } held && held.Role == c.Role => Decision<GroupEvent>.Accept(),
            (Body.Founded { Known.Kind: GroupKind.GeneralAssembly }, GroupCommand.FillSeat c) when new Held(c.Role, null, null).Counts => GroupRefusals.OnlyCitiesVote,
            (Body.Founded { Seats.Count: >= MaxSeats } g, GroupCommand.FillSeat c) when SeatOf(g, c.Member) is null => GroupRefusals.Full,
            (Body.Founded, GroupCommand.FillSeat c) => new GroupEvent.SeatFilled(c.Member, c.Role),

            (Body.Founded g, GroupCommand.SeatDelegation c) => SeatDelegation(g, c),
            (Body.Founded g, GroupCommand.SeatElected c) => ElectedOfficers.Seat(g, c, context),
            (Body.Founded g, GroupCommand.SeatFromMeeting c) => ElectedOfficers.Seat(g, c, context),
            (Body.Founded g, GroupCommand.MoveSeat c) => SeatMoves.Move(g, c),
            (Body.Founded g, GroupCommand.EndSeats c) => Departures.End(g, c.Member, context),
            (Body.Founded g, GroupCommand.RestoreSeats c) => Departures.Restore(g, c),

            (Body.Founded { Next: null }, GroupCommand.Appoint { NextTerm: true } or GroupCommand.VacateNext) => GroupRefusals.NoTermPlanned,
            (Body.Founded g, GroupCommand.Appoint c) => AppointUnlessSuspended(g, c, context),
            (Body.Founded g, GroupCommand.VacateSeat c) => SeatOf(g, c.Member) is null
                ? GroupRefusals.SeatVacant
                : Decision<GroupEvent>.Accept(Departures.Vacate(g, c.Member, context)),
            (Body.Founded g, GroupCommand.VacateNext c) => NextSeatOf(g, c.Member) is null ? GroupRefusals.SeatVacant : new GroupEvent.NextVacated(c.Member),

            (Body.Founded g, GroupCommand.PlanTerm c) => Terms.Plan(g, c, context),
            (Body.Founded g, GroupCommand.MarkNextRoster c) => Terms.MarkComplete(g, c.IsComplete, context),
            (Body.Founded g, GroupCommand.BeginTerm c) => Terms.Begin(g, c, context),

            (Body.Founded g, GroupCommand.Merge c) => c.Into == g.Id || !c.Into.Stream.IsWellFormed() ? GroupRefusals.IntoItself
                : context.GetFact<GroupFact>(c.Into.Stream) is not { HasEnded: false } ? GroupRefusals.NotFounded
                : Decision<GroupEvent>.Accept([.. Vacated(g.Seats.Keys), new GroupEvent.Merged(c.Into)]),
            (Body.Founded g, GroupCommand.Retire c) => c.Reason is not { Length: > 0 and <= MaxReasonLength } ? GroupRefusals.ReasonMissing
                : Decision<GroupEvent>.Accept([.. Vacated(g.Seats.Keys), new GroupEvent.Retired(c.Reason)]),
        };

    public static Body Fold(Body state, Recorded<GroupEvent> recorded)
    {
        var seatsBefore = (state as Body.Founded)?.Seats ?? NoSeats;
        if (state is Body.Founded { Former: not null } seated && ElectedOfficers.ChangesOffice(seated, recorded.Event))
            state = seated with { Former = null };
        return After(state, recorded) switch
        {
            Body.Founded { Known.Kind: GroupKind.Caucus } g =>
                g with { Known = WithPrivacy(g.Known, SeatPrivacyRules.OfficersOf(g.Seats, g.Known.Secretary, g.Officers)) },
            Body.Ended { Known.Kind: GroupKind.Caucus } g => new Body.Ended(WithPrivacy(g.Known, [])),
            var other => other,
        };

        GroupFact WithPrivacy(GroupFact known, ImmutableArray<string> officers) => known with
        {
            Privacy = SeatPrivacyRules.After(known.Privacy, recorded.Event, seatsBefore, officers),
            HasPrivacyDefaults = known.HasPrivacyDefaults || recorded.Event is GroupEvent.PrivacyDefaultsApplied,
        };
    }

    private static Body After(Body state, Recorded<GroupEvent> recorded) =>
        (state, recorded.Event) switch
        {
            (Body.Unfounded, GroupEvent.Founded e) => new Body.Founded(
                new GroupId(recorded.Stream.Key), new(e.Name, e.Kind) { Rules = QuorumChoice.RulesOf(e) }, PowerOf(e.Kind), NoSeats,
                ImmutableSortedDictionary.Create<string, int>(StringComparer.Ordinal), null)
            {
                Scope = e.Scope,
                IsQuorumChosen = e.Quorum is not null,
            },
            (Body.Founded g, GroupEvent.Renamed e) => g with { Known = g.Known with { Name = e.Name }, Scope = e.Scope },
            (Body.Founded g, GroupEvent.Empowered e) => g with { Power = e.Power },
            (Body.Founded g, GroupEvent.SoundingsAllowed e) => g with { Known = g.Known with { SoundingsAreOff = !e.Allowed } },
            (Body.Founded g, GroupEvent.TextInEmailAllowed e) => g with { Known = g.Known with { KeepsTextOutOfEmail = !e.Allowed } },
            (Body.Founded g, GroupEvent.GuardSet e) => g with { Known = g.Known with { Guard = e.Mode } },
            (Body.Founded g, GroupEvent.OpenSet e) => g with { Known = g.Known with { IsOpen = e.IsOpen } },
            (Body.Founded g, GroupEvent.ApprovalRequired e) => g with { Known = g.Known with { NeedsApproval = e.Required } },
            (Body.Founded g, GroupEvent.EligibilitySet e) => g with { Known = g.Known with { Eligibility = e.Eligibility } },
            (Body.Founded g, GroupEvent.RulesSet e) => g with { Known = g.Known with { Rules = e.Rules } },
            (Body.Founded g, GroupEvent.QuorumChosen e) =>
                g with { IsQuorumChosen = true, Known = g.Known with { Rules = g.Known.Rules with { Quorum = e.Quorum } } },
            (Body.Founded g, GroupEvent.Allotted e) => g with { Allotments = e.Seats == 0 ? g.Allotments.Remove(e.Appointer.Value) : g.Allotments.SetItem(e.Appointer.Value, e.Seats) },
            (Body.Founded g, GroupEvent.SeatFilled e) => g with { Seats = g.Seats.SetItem(e.Member.Value, new Held(e.Role, null, null)) },
            (Body.Founded g, GroupEvent.Appointed e) => g with { Seats = g.Seats.SetItem(e.Member.Value, new Held(e.Role, e.Appointer, e.AlternateFor)) },
            (Body.Founded g, GroupEvent.SeatVacated e) => g with
            {
                Seats = g.Seats.Remove(e.Member.Value),
                Known = g.Known.Secretary == e.Member ? g.Known with { Secretary = null } : g.Known,
            },
            (Body.Founded g, GroupEvent.SecretaryNamed e) => g with { Known = g.Known with { Secretary = e.Member } },
            (Body.Founded g, GroupEvent.TermPlanned e) => g with { Next = NextTerm.Planned(g.Next, e) },
            (Body.Founded g, GroupEvent.NextRosterMarked e) => WithNext(g, next => next with { IsComplete = e.IsComplete }),
            (Body.Founded g, GroupEvent.TermOverdue) => WithNext(g, next => next with { IsOverdue = true }),
            (Body.Founded g, GroupEvent.NextAppointed e) =>
                WithNext(g, next => next with { Seats = next.Seats.SetItem(e.Member.Value, new(e.Role, e.Appointer, e.AlternateFor)) }),
            (Body.Founded g, GroupEvent.NextVacated e) => WithNext(g, next => next with { Seats = next.Seats.Remove(e.Member.Value) }),
            (_, GroupEvent.ApplicantAnswered or GroupEvent.SeatsChangedInMeeting) => state,
            (Body.Founded, GroupEvent.PassedOver or GroupEvent.DelegateMissing) => state,
            (Body.Founded g, GroupEvent.LobbyistNamed e) => g with { Lobbyist = e.Lobbyist },
            (Body.Founded g, GroupEvent.MemberDeparted e) => g with { Departed = g.Departed.SetItem(e.Member, e.Held) },
            (Body.Founded or Body.Ended, GroupEvent.RosterPrivacySet or GroupEvent.PrivacyDefaultsApplied) => state,
            (Body.Founded, GroupEvent.SeatPrivacySet or GroupEvent.OfficeShown or GroupEvent.NamingAgreed) => state,
            (Body.Founded g, GroupEvent.MeetingNoted { IsSitting: true } e) => g with { Sitting = [.. g.Sitting.Union([e.Meeting])] },
            (Body.Founded g, GroupEvent.MeetingNoted e) => g with { Sitting = g.Sitting.Remove(e.Meeting) },
            (Body.Founded g, GroupEvent.ElectionNoted e) => g with { Known = g.Known with { Claims = e.Claims, Defeats = e.Defeats } },
            (Body.Founded g, GroupEvent.TermBegun e) => g with
            {
                Next = null,
                Departed = g.Departed.ToImmutableDictionary(one => one.Key, one => one.Value.InNextTerm(e.HeldOver)),
            },
            (Body.Founded g, GroupEvent.OfficersSeated e) => g with { Officers = e.Officers, Former = e.Former },
            (Body.Founded g, GroupEvent.DefeatsNoted e) => g with { Known = g.Known with { Defeats = e.Defeats } },
            (Body.Founded g, GroupEvent.TitlesMoved e) => g with { Officers = SeatMoves.TitlesAfter(g.Officers, e) },
            (Body.Founded g, GroupEvent.Merged or GroupEvent.Retired) => new Body.Ended(g.Known with { HasEnded = true }),
            (Body.Unfounded or Body.Ended, _) or (_, GroupEvent.Founded) =>
                throw new UnreachableException($"{recorded.Event.GetType().Name} can't follow {state.GetType().Name}."),
        };

    private static Body.Founded WithNext(Body.Founded group, Func<NextTerm, NextTerm> change)
    {
        var next = group.Next ?? throw new UnreachableException("The next term changes only after it is planned.");
        return group with { Next = change(next) };
    }

    public static Fact? GetFact(Body state) => state switch
    {
        Body.Founded g => g.Known with
        {
            Power = g.Power,
            Rules = g.Known.Privacy.HidesAnyone ? g.Known.Rules with { HasPrivateRoll = true } : g.Known.Rules,
            Officers = ElectedOfficers.Serving(g.Officers, g.Seats),
            HasNextTerm = g.Next is not null,
            Sitting = g.Sitting,
            Seats = g.Seats,
            NextSeats = g.Next?.Seats ?? g.Known.NextSeats,
            Vacancies = VacanciesIn(g.Allotments, g.Seats),
        },
        Body.Ended g => g.Known,
        _ => null,
    };

    /// <summary>Seats that their appointers have not filled; of five hundred cities each appoints one.</summary>
    public static int VacanciesIn(ImmutableSortedDictionary<string, int> allotments, ImmutableSortedDictionary<string, Held> seats)
    {
        var filled = seats.Values.Where(seat => seat is { Counts: true, By: not null }).CountBy(seat => seat.By!.Value.Value, StringComparer.Ordinal).ToDictionary(StringComparer.Ordinal);
        var unfilled = allotments.Sum(allotted => Math.Max(0, allotted.Value - filled.GetValueOrDefault(allotted.Key)));
        return Math.Max(0, unfilled - filled.GetValueOrDefault(Appointer.NotRecorded.Value));
    }

    /// <summary>How many seats an appointer can fill; null for none. In the General Assembly every seat is a named city's.</summary>
    public static int? AllottedTo(Appointer by, GroupKind kind, ImmutableSortedDictionary<string, int> allotments)
    {
        if (allotments.TryGetValue(by.Value, out var seats))
            return seats;
        return by == Appointer.NotRecorded && kind != GroupKind.GeneralAssembly && !allotments.IsEmpty ? allotments.Values.Sum() : null;
    }

    /// <summary>What a body of a kind does until it is said otherwise.</summary>
    public static GroupPower PowerOf(GroupKind kind) => kind switch
    {
        GroupKind.PolicyCommittee or GroupKind.ResolutionsCommittee => GroupPower.Recommends,
        GroupKind.Board or GroupKind.GeneralAssembly => GroupPower.Decides,
        _ => GroupPower.Discusses,
    };

    private static Refusal? Forbidden(Body state, GroupCommand command, Actor actor) => command switch
    {
        GroupCommand.BeginTerm => GroupRights.BeginTerm.Validate(Relations.Of(actor)),
        GroupCommand.UpdateDefaults or GroupCommand.ApplyPrivacyDefaults => GroupRights.UpdateDefaults.Validate(Relations.Of(actor)),
        GroupCommand.Appoint c => GroupRights.Appoint.Validate(GroupRights.To(actor, c.Appointer)),
        GroupCommand.VacateSeat c => GroupRights.Appoint.Validate(GroupRights.To(actor, SeatOf(state, c.Member)?.By)),
        GroupCommand.VacateNext c => GroupRights.Appoint.Validate(GroupRights.To(actor, NextSeatOf(state, c.Member)?.By)),
        GroupCommand.FillSeat or GroupCommand.SeatDelegation => GroupRights.Fill.Validate(Relations.Of(actor)),
        GroupCommand.Allot { Appointer.IsCity: true } => GroupRights.AllotVote.Validate(Relations.Of(actor)),
        GroupCommand.Join c => GroupRights.Join.Validate(actor is Actor.Person person ? person.Profile.To(c.City) : ActorKinds.Nobody),
        GroupCommand.SeatApplicant or GroupCommand.SeatElected or GroupCommand.SeatFromMeeting or GroupCommand.NoteMeeting
            or GroupCommand.NoteElection or GroupCommand.EndSeats or GroupCommand.RestoreSeats =>
            GroupRights.ByRule.Validate(Relations.Of(actor)),
        GroupCommand.Leave => GroupRights.Leave.Validate(actor is Actor.Person ? ActorKinds.Oneself : ActorKinds.Nobody),
        GroupCommand.SetSeatPrivacy or GroupCommand.ShowOffice or GroupCommand.AgreeToBeNamed =>
            GroupRights.HideSeat.Validate(actor is Actor.Person ? ActorKinds.Oneself : ActorKinds.Nobody),
        GroupCommand.AllowSoundings or GroupCommand.AllowTextInEmail or GroupCommand.NameSecretary or GroupCommand.RequireApproval
            or GroupCommand.SetRosterPrivacy or GroupCommand.ChooseQuorum =>
            GroupRights.AllowSoundings.Validate(
                actor is Actor.Person by && state is Body.Founded g ? by.Profile.To(g.Id) : Relations.Of(actor)),
        GroupCommand.SetInformal => GroupRights.SetInformal.Validate(
            actor is Actor.Person officer && state is Body.Founded group ? officer.Profile.To(group.Id) : Relations.Of(actor)),
        _ => GroupRights.Manage.Validate(Relations.Of(actor)),
    };

    private static Decision<GroupEvent> Found(GroupCommand.Found c)
    {
        if (Unnamed(c.Name, c.Scope) is { } refusal)
            return refusal;
        var founded = new GroupEvent.Founded(c.Name, c.Kind, c.Scope)
        {
            Quorum = c.Kind == GroupKind.GeneralAssembly ? null : QuorumRule.MajorityOfFilledSeats,
        };
        if (c.Kind != GroupKind.Caucus)
            return founded;
        return Decision<GroupEvent>.Accept([founded, .. SeatPrivacyRules.Defaults(new(c.Name, c.Kind)), new GroupEvent.OpenSet(true)]);
    }

    private static MemberId Sender(DecisionContext context) => ((Actor.Person)context.Actor).Member;

    private static Decision<GroupEvent> SetRules(Body.Founded g, BodyRules rules)
    {
        if (!rules.IsAcceptable)
            return GroupRefusals.BadRules;
        if (rules.LeavesOutItsChair)
            return GroupRefusals.ChairLeftOut;
        if (g.Known.Kind == GroupKind.GeneralAssembly && rules.Quorum.Of == QuorumOf.FilledSeats)
            return QuorumChoice.CountsCities;
        return g.Known.Rules == rules ? Decision<GroupEvent>.Accept() : new GroupEvent.RulesSet(rules);
    }

    private static Refusal? Unnamed(string? name, string? scope) =>
        name is not { Length: > 0 and <= MaxNameLength } ? GroupRefusals.NameMissing : scope is not { Length: <= MaxScopeLength } ? GroupRefusals.ScopeTooLong : null;

    private static Held? SeatOf(Body state, MemberId member) => member.Value is { } key && state is Body.Founded g ? g.Seats.GetValueOrDefault(key) : null;

    private static Held? NextSeatOf(Body state, MemberId member) => member.Value is { } key && state is Body.Founded { Next: { } next } ? next.Seats.GetValueOrDefault(key) : null;

    private static Decision<GroupEvent> UpdateDefaults(Body.Founded g, GroupCommand.UpdateDefaults c)
    {
        if ((Unnamed(g.Known.Name, c.Scope) ?? c.Eligibility?.Validate(g.Known.Kind)) is { } refusal)
            return refusal;
        List<GroupEvent> events = [];
        if (g.Scope != c.Scope && c.FormerScopes.Contains(g.Scope, StringComparer.Ordinal))
            events.Add(new GroupEvent.Renamed(g.Known.Name, c.Scope));
        if (g.Known.Eligibility is null && c.Eligibility is not null)
            events.Add(new GroupEvent.EligibilitySet(c.Eligibility));
        return Decision<GroupEvent>.Accept([.. events]);
    }

    private static Decision<GroupEvent> Allot(Body.Founded g, GroupCommand.Allot c) =>
        !c.Appointer.IsAcceptable || c.Appointer == Appointer.NotRecorded ? GroupRefusals.BadAppointer
        : c.Seats is < 0 or > MaxAllotment ? GroupRefusals.BadAllotment
        : g.Allotments.GetValueOrDefault(c.Appointer.Value) == c.Seats ? Decision<GroupEvent>.Accept()
        // A city that is no member any more has no voice either.
        : Decision<GroupEvent>.Accept([new GroupEvent.Allotted(c.Appointer, c.Seats), .. Vacated(c is { Seats: 0, Appointer.IsCity: true } ? g.Seats.Where(seat => seat.Value.By == c.Appointer).Select(seat => seat.Key) : [])]);

    private static Decision<GroupEvent> SeatDelegation(Body.Founded g, GroupCommand.SeatDelegation c)
    {
        var by = Appointer.Of(c.City);
        GroupEvent.Appointed[] named = [new(c.Delegate, Role.Delegate, by, null), .. c.Alternates.Select(alternate => new GroupEvent.Appointed(alternate, Role.Alternate, by, c.Delegate))];
        var gone = g.Seats.Where(seat => (seat.Value.By == by || c.Former.Contains(new MemberId(seat.Key))) && named.All(one => one.Member.Value != seat.Key)).Select(seat => seat.Key).ToArray();
        return g.Seats.Count - gone.Length + named.Count(one => SeatOf(g, one.Member) is null) > MaxSeats ? GroupRefusals.Full
            : Decision<GroupEvent>.Accept([.. Vacated(gone), .. named.Where(one => SeatOf(g, one.Member) != new Held(one.Role, one.Appointer, one.AlternateFor))]);
    }

    private static Decision<GroupEvent> AppointUnlessSuspended(Body.Founded g, GroupCommand.Appoint c, DecisionContext context)
    {
        var before = c.NextTerm ? NextSeatOf(g, c.Member) : SeatOf(g, c.Member);
        return Departures.ValidateGaining(c.Member, before, c.Role, context) is { } refusal ? refusal : Appoint(g, c, context.Actor);
    }

    /// <summary>Members without a recorded appointer hold somebody's seats, so an appointer's vacancy may not be one.</summary>
    private static bool WouldAddSeat(Body.Founded g, ImmutableSortedDictionary<string, Held> seats, MemberId member, Held held)
    {
        var hasUnrecorded = held.By == Appointer.NotRecorded || seats.Values.Any(seat => seat.Counts && seat.By == Appointer.NotRecorded);
        var hasVoted = seats.GetValueOrDefault(member.Value) is { Counts: true };
        return held.Counts && !hasVoted && hasUnrecorded && VacanciesIn(g.Allotments, seats) == 0;
    }

    private static Decision<GroupEvent> Appoint(Body.Founded g, GroupCommand.Appoint c, Actor actor)
    {
        var seats = c.NextTerm ? g.Next!.Seats : g.Seats;
        var held = new Held(c.Role, c.Appointer, c.AlternateFor);
        var others = seats.Where(seat => seat.Key != c.Member.Value && seat.Value.By == c.Appointer).ToArray();
        return !c.Appointer.IsAcceptable ? GroupRefusals.BadAppointer
            : AllottedTo(c.Appointer, g.Known.Kind, g.Allotments) is not { } allotted ? GroupRefusals.NoAllotment
            : seats.GetValueOrDefault(c.Member.Value) is { } theirs && GroupRights.Appoint.Validate(GroupRights.To(actor, theirs.By)) is not null ? GroupRefusals.SeatOfAnother
            : !GroupRights.MayGive(actor, c.Appointer, c.Role) || (seats.GetValueOrDefault(c.Member.Value) is { } now && !GroupRights.MayGive(actor, c.Appointer, now.Role)) ? GroupRefusals.OnlyThePresident
            : (c.Role is Role.Alternate or Role.SeatedAlternate) != c.AlternateFor is not null ? GroupRefusals.AlternateForNobody
            : c.AlternateFor is { } holder && !others.Any(seat => seat.Key == holder.Value && seat.Value.Counts) ? GroupRefusals.AlternateForNobody
            : held.Counts && others.Count(seat => seat.Value.Counts) >= allotted ? GroupRefusals.AllotmentFull
            : WouldAddSeat(g, seats, c.Member, held) ? GroupRefusals.NoVacancy
            : seats.Count >= MaxSeats && !seats.ContainsKey(c.Member.Value) ? GroupRefusals.Full
            : seats.TryGetValue(c.Member.Value, out var before) && before == held ? Decision<GroupEvent>.Accept()
            : c.NextTerm ? new GroupEvent.NextAppointed(c.Member, c.Role, c.Appointer, c.AlternateFor)
            : new GroupEvent.Appointed(c.Member, c.Role, c.Appointer, c.AlternateFor);
    }

    private static Decision<GroupEvent> Answer(GroupCommand.SeatApplicant c, Decision<GroupEvent> seating) =>
        Decision<GroupEvent>.Accept([.. seating.Events, new GroupEvent.ApplicantAnswered(c.Round, c.Member, seating.Refusal?.Sentence)]);

    private static Decision<GroupEvent> SeatApplicant(Body state, GroupCommand.SeatApplicant c, DecisionContext context)
    {
        if (state is not Body.Founded g)
            return GroupRefusals.Ended;
        if (c.Round == RoundId.ToJoin(g.Id))
            return context.GetFact<SuspendedFact>(c.Member.Stream) is null ? Joining.Admit(g, c.Member) : GroupRefusals.AccountSuspended;
        if ((c.NextTerm ? g.Next?.Seats : g.Seats) is not { } seats)
            return GroupRefusals.NoTermPlanned;
        if (c.Role != Role.Member && seats.Any(seat => seat.Value.Role == c.Role && seat.Key != c.Member.Value))
            return GroupRefusals.OfficeFilled;

        // Who sits here already keeps their appointer, and loses no office.
        var held = seats.GetValueOrDefault(c.Member.Value) is { Counts: true } counted ? counted : null;
        var role = c.Role == Role.Member ? held?.Role ?? c.Role : c.Role;
        return AppointUnlessSuspended(g, new(c.Member, role, held?.By ?? c.By, null, c.NextTerm), context);
    }

    private static IEnumerable<GroupEvent> Vacated(IEnumerable<string> members) => members.Select(member => new GroupEvent.SeatVacated(new MemberId(member)));
}
