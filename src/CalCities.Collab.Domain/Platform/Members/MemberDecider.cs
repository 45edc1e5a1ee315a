using System.Diagnostics;
using CalCities.Collab.Cities;

namespace CalCities.Collab.Members;

/// <summary>An account, as deciding needs it.</summary>
public closed record Member
{
    public sealed record Absent : Member;

    public sealed record Joined(MemberId Self, Profile Profile) : Member;

    /// <summary>Goes on to know its seats, and gives no right.</summary>
    public sealed record Suspended(MemberId Self, Profile Profile) : Member
    {
        /// <summary>Set once the person has left office.</summary>
        public Departure? Departure { get; init; }
    }
}

/// <summary>The rules of an account: it joins once, is described by the league's staff, and holds the seats that groups have given it.</summary>
public sealed class MemberDecider : IDecider<Member, MemberCommand, MemberEvent>
{
    /// <summary>The longest name, office or city: "Council Member, Rancho Santa Margarita" is 40 characters, and rows must hold it.</summary>
    public const int MaxNameLength = 80;

    /// <summary>A sentence or two.</summary>
    public const int MaxReasonLength = 300;

    public static Member Initial => new Member.Absent();

    public static Decision<MemberEvent> Decide(Member state, MemberCommand command, DecisionContext context) =>
        (state, command) switch
        {
            _ when FollowsRoster(command) && MemberRights.Follow.Validate(Relations.Of(context.Actor)) is { } refusal => refusal,
            _ when !FollowsRoster(command) && NotToBeKept(state, command, context.Actor) is { } refusal => refusal,

            (Member.Absent, MemberCommand.Join { Office.Length: 0 or > MaxNameLength }) => MemberRefusals.OfficeMissing,
            (Member.Absent, MemberCommand.Join c) when !IsHome(c.HomeId, c.City) => MemberRefusals.BadHome,
            (Member.Absent, MemberCommand.Join c) => new MemberEvent.Joined(c.Office, c.City, c.Duty) { HomeId = c.HomeId },
            (_, MemberCommand.Join) => MemberRefusals.AlreadyJoined,
            (Member.Absent, _) => MemberRefusals.NotJoined,

            (Member.Joined m, MemberCommand.TakeSeat c) => TakeSeat(m.Profile, c),
            (Member.Suspended m, MemberCommand.TakeSeat c) => TakeSeat(m.Profile, c),
            (Member.Joined m, MemberCommand.LeaveSeat c) => LeaveSeat(m.Profile, c),
            (Member.Suspended m, MemberCommand.LeaveSeat c) => LeaveSeat(m.Profile, c),
            (Member.Joined m, MemberCommand.SetSecretary c) => SetSecretary(m.Profile, c),
            (Member.Suspended m, MemberCommand.SetSecretary c) => SetSecretary(m.Profile, c),

            (_, MemberCommand.MergeInto c) => Merge(state, c, context),
            (Member.Joined m, MemberCommand.LeaveOffice c) => Leaving.Leave(m.Profile, isSuspended: false, c),
            (Member.Suspended m, MemberCommand.LeaveOffice c) => Leaving.Leave(m.Profile, isSuspended: true, c),
            (_, MemberCommand.UndoLeaving) => Leaving.Undo(state),
            (Member.Suspended, MemberCommand.Reinstate) => new MemberEvent.Reinstated(),
            (Member.Joined, MemberCommand.Reinstate) => Decision<MemberEvent>.Accept(),
            (Member.Joined, MemberCommand.Suspend c) => Suspend(c),
            (Member.Suspended, MemberCommand.Suspend) => Decision<MemberEvent>.Accept(),

            (Member.Suspended, _) => MemberRefusals.IsSuspended,
            (Member.Joined m, MemberCommand.Describe c) => Describe(m.Profile, c),
            (Member.Joined m, MemberCommand.Sit c) => Sit(m.Profile, c),
            (Member.Joined { Profile.Body: null }, MemberCommand.Rise) => Decision<MemberEvent>.Accept(),
            (Member.Joined, MemberCommand.Rise) => new MemberEvent.Rose(),
        };

    public static Member Fold(Member state, Recorded<MemberEvent> recorded) =>
        (state, recorded.Event) switch
        {
            (Member.Absent, MemberEvent.Joined e) => new Member.Joined(new MemberId(recorded.Stream.Key), new Profile(e.Office, e.City, e.Duty, []) { HomeId = e.HomeId }),
            (Member.Joined m, MemberEvent.Suspended) => new Member.Suspended(m.Self, m.Profile),
            (Member.Suspended m, MemberEvent.Reinstated) => new Member.Joined(m.Self, m.Profile),
            (Member.Joined m, _) => m with { Profile = After(m.Profile, recorded.Event) },
            (Member.Suspended m, MemberEvent.Seated or MemberEvent.Unseated or MemberEvent.SecretarySet) =>
                m with { Profile = After(m.Profile, recorded.Event) },
            (Member.Suspended m, MemberEvent.Sits or MemberEvent.Rose) => m with { Profile = After(m.Profile, recorded.Event) },
            (Member.Suspended m, MemberEvent.LeftOffice e) => m with { Departure = Leaving.After(m.Departure, e) },
            (Member.Suspended m, MemberEvent.LeavingUndone or MemberEvent.Merged) => m with { Departure = null },
            (Member.Absent or Member.Suspended, _) =>
                throw new UnreachableException($"{recorded.Event.GetType().Name} can't follow {state.GetType().Name}."),
        };

    public static Fact? GetFact(Member state) => state switch
    {
        Member.Joined m => new MemberFact(m.Profile),
        Member.Suspended m => new SuspendedFact(m.Profile.DisplayName, m.Profile.City),
        _ => null,
    };

    /// <summary>The address that moves will sign in to the account that stays, so an admin's takes an admin.</summary>
    /// <param name="kept">The profile of the account that stays; null if it has none.</param>
    public static Refusal? ValidateMerge(Actor actor, MemberId from, Duty duty, MemberId into, Profile? kept)
    {
        if (MemberRights.Manage.Validate(Relations.Of(actor)) is { } refusal)
            return refusal;
        if (kept is null || from == into)
            return MemberRefusals.BadMerge;
        if (actor is Actor.Person person && (person.Member == from || person.Member == into))
            return MemberRefusals.MergesOwn;
        return duty == Duty.Admin || kept.Duty == Duty.Admin ? MemberRights.KeepAdmin.Validate(Relations.Of(actor)) : null;
    }

    private static Decision<MemberEvent> Merge(Member state, MemberCommand.MergeInto c, DecisionContext context)
    {
        var kept = context.GetFact<MemberFact>(c.Into.Stream)?.Profile;
        var duty = (state is Member.Joined joined ? joined.Profile : ((Member.Suspended)state).Profile).Duty;
        if (ValidateMerge(context.Actor, new(context.To.Key), duty, c.Into, kept) is { } refusal)
            return refusal;
        MemberEvent[] suspension = state is Member.Joined ? [new MemberEvent.Suspended("Merged into another account.")] : [];
        return Decision<MemberEvent>.Accept([.. suspension, new MemberEvent.Merged(c.Into)]);
    }

    private static Profile After(Profile profile, MemberEvent happened) => happened switch
    {
        MemberEvent.Described e => profile with { Name = e.Name, Office = e.Office, City = e.City, Duty = e.Duty, HomeId = e.HomeId },
        MemberEvent.Sits e => profile with { Body = e.Body },
        MemberEvent.Rose => profile with { Body = null },
        MemberEvent.Seated e => With(profile, new(e.Group, e.Role) { IsSecretary = profile.SeatIn(e.Group) is { IsSecretary: true } }),
        MemberEvent.SecretarySet e => With(profile, profile.SeatIn(e.Group)! with { IsSecretary = e.IsSecretary }),
        MemberEvent.Unseated e => profile with { Seats = Without(profile, e.Group) },
        MemberEvent.Joined or MemberEvent.Suspended or MemberEvent.Reinstated
            or MemberEvent.LeftOffice or MemberEvent.LeavingUndone or MemberEvent.Merged =>
            throw new UnreachableException($"{happened.GetType().Name} changes no profile."),
    };

    private static bool FollowsRoster(MemberCommand command) =>
        command is MemberCommand.TakeSeat or MemberCommand.LeaveSeat or MemberCommand.SetSecretary;

    /// <summary>What stands against someone who would keep this account.</summary>
    private static Refusal? NotToBeKept(Member state, MemberCommand command, Actor actor)
    {
        var who = Relations.Of(actor);
        var (self, duty) = state switch
        {
            Member.Joined m => ((MemberId?)m.Self, m.Profile.Duty),
            Member.Suspended m => (m.Self, m.Profile.Duty),
            _ => (null, Duty.None),
        };
        var becomes = command switch
        {
            MemberCommand.Join c => c.Duty,
            MemberCommand.Describe c => c.Duty,
            _ => duty,
        };
        var changesAccess = command
            is MemberCommand.Suspend or MemberCommand.Reinstate or MemberCommand.LeaveOffice or MemberCommand.UndoLeaving;
        return MemberRights.Manage.Validate(who)
            ?? (duty == Duty.Admin || becomes == Duty.Admin ? MemberRights.KeepAdmin.Validate(who) : null)
            ?? (actor is Actor.Person person && person.Member == self && (becomes != duty || changesAccess)
                ? MemberRights.KeepOwn.Validate(ActorKinds.Oneself)
                : null);
    }

    private static Decision<MemberEvent> TakeSeat(Profile profile, MemberCommand.TakeSeat c) =>
        profile.RoleIn(c.Group) == c.Role ? Decision<MemberEvent>.Accept() : new MemberEvent.Seated(c.Group, c.Role);

    private static Decision<MemberEvent> LeaveSeat(Profile profile, MemberCommand.LeaveSeat c) =>
        profile.RoleIn(c.Group) is null ? Decision<MemberEvent>.Accept() : new MemberEvent.Unseated(c.Group);

    private static Decision<MemberEvent> SetSecretary(Profile profile, MemberCommand.SetSecretary c) =>
        profile.SeatIn(c.Group) is { } seat && seat.IsSecretary != c.IsSecretary
            ? new MemberEvent.SecretarySet(c.Group, c.IsSecretary)
            : Decision<MemberEvent>.Accept();

    private static Decision<MemberEvent> Suspend(MemberCommand.Suspend c) =>
        c.Reason is { Length: > 0 and <= MaxReasonLength } ? new MemberEvent.Suspended(c.Reason) : MemberRefusals.ReasonMissing;

    private static Decision<MemberEvent> Describe(Profile profile, MemberCommand.Describe c)
    {
        if (c.Office is not { Length: > 0 and <= MaxNameLength } || c.City is { Length: 0 or > MaxNameLength })
            return MemberRefusals.OfficeMissing;
        if (c.Name is { Length: 0 or > MaxNameLength })
            return MemberRefusals.NameTooLong;
        if (!IsHome(c.HomeId, c.City))
            return MemberRefusals.BadHome;
        var seat = SeatAfter(profile, c);
        if (seat == LocalSeatOutcome.Unclear)
            return MemberRefusals.SeatUnclear;

        List<MemberEvent> events = [];
        if ((profile.Name, profile.Office, profile.City, profile.Duty, profile.HomeId) != (c.Name, c.Office, c.City, c.Duty, c.HomeId))
            events.Add(new MemberEvent.Described(c.Name, c.Office, c.City, c.Duty) { HomeId = c.HomeId });
        if (seat == LocalSeatOutcome.Ends)
            events.Add(new MemberEvent.Rose());
        return Decision<MemberEvent>.Accept([.. events]);
    }

    private static LocalSeatOutcome SeatAfter(Profile profile, MemberCommand.Describe c) => (profile.Body, c.KeepsBody) switch
    {
        (null, _) or (_, true) => LocalSeatOutcome.Stays,
        (_, false) => LocalSeatOutcome.Ends,
        ({ } seat, null) => LocalSeat.After(seat, (profile.Office, profile.Home), (c.Office, Profile.HomeOf(c.HomeId, c.City))),
    };

    /// <summary>Whether an id given beside a city's name can be one: none, or a city's that is named.</summary>
    private static bool IsHome(CityId? home, string? city) => home is not { } id || (city is not null && LocalBody.IsSlug(id.Value, CityId.MaxLength));

    private static Decision<MemberEvent> Sit(Profile profile, MemberCommand.Sit c) =>
        !c.Body.IsAcceptable ? MemberRefusals.BadBody
        : profile.Body == c.Body ? Decision<MemberEvent>.Accept()
        : new MemberEvent.Sits(c.Body);

    private static Profile With(Profile profile, Seat seat) => profile with { Seats = Without(profile, seat.Group).Add(seat) };

    private static ImmutableArray<Seat> Without(Profile profile, Groups.GroupId group) => profile.Seats.RemoveAll(seat => seat.Group == group);
}
