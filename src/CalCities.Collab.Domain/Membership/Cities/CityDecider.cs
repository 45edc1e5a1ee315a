using System.Diagnostics;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Cities;

/// <summary>A city, as deciding needs it.</summary>
public closed record City
{
    public sealed record Unregistered : City;

    /// <summary>Since is the day on which membership last began or ended, null when it never did; Before: what that was until it last began.</summary>
    public sealed record Registered(CityId Id, CityFact Known, DateOnly? Since, Delegation? Delegation, DateOnly? Before) : City;
}

/// <summary>Who speaks for a city in the General Assembly, and when its council said so.</summary>
public sealed record Delegation(MemberId Delegate, ImmutableArray<MemberId> Alternates, DateOnly CouncilActedOn)
{
    public ImmutableArray<MemberId> All => [Delegate, .. Alternates];
}

/// <summary>The rules of a city: registered once, a member for dated times, with a council of a size, and a delegation by its council's action.</summary>
public sealed class CityDecider : IDecider<City, CityCommand, CityEvent>
{
    /// <summary>"Rancho Santa Margarita" is 22 characters.</summary>
    public const int MaxNameLength = 60;

    /// <summary>A council names up to two alternates (docs/domain/league.md).</summary>
    public const int MaxAlternates = 2;

    public const int MinSize = 3;

    /// <summary>Los Angeles, the largest council, has 15 seats.</summary>
    public const int MaxSize = 30;

    /// <summary>A large city's commissions.</summary>
    public const int MaxBodies = 50;

    public static City Initial => new City.Unregistered();

    public static Decision<CityEvent> Decide(City state, CityCommand command, DecisionContext context)
    {
        var decided = Rule(state, command, context);
        if (command.Replaces is null || decided.Events.IsEmpty || state is not City.Registered city)
            return decided;
        var entered = Edits.TextOf(command with { Replaces = null });
        return Edits.WouldOverwrite(command.Replaces, Edits.TextOf(Saved(city, command)), entered) ? Edits.SavedMeanwhile : decided;
    }

    /// <summary>The saved setting that a command replaces, as the command that would set it; null where none is saved.</summary>
    private static CityCommand? Saved(City.Registered city, CityCommand command) => command switch
    {
        CityCommand.Rename => new CityCommand.Rename(city.Known.Name),
        CityCommand.Move => new CityCommand.Move(city.Known.Division),
        CityCommand.Designate when city.Delegation is { } now =>
            new CityCommand.Designate(now.Delegate, now.Alternates, now.CouncilActedOn),
        _ => null,
    };

    private static Decision<CityEvent> Rule(City state, CityCommand command, DecisionContext context) =>
        (state, command) switch
        {
            (_, not CityCommand.Designate) when CityRights.Manage.Validate(Relations.Of(context.Actor)) is { } refusal => refusal,
            (City.Registered s, CityCommand.Designate) when CityRights.Designate.Validate(To(context.Actor, s.Id)) is { } refusal =>
                refusal,

            (City.Unregistered, CityCommand.Register c) => IsName(c.Name) && IsName(c.County) ? new CityEvent.Registered(c.Name, c.County, c.Division) : CityRefusals.BadName,
            (_, CityCommand.Register) => CityRefusals.AlreadyRegistered,
            (City.Unregistered, _) => CityRefusals.NotRegistered,

            (City.Registered s, CityCommand.Rename c) => Rename(s, c),
            (City.Registered s, CityCommand.Move c) => Move(s, c, context),
            (City.Registered s, CityCommand.Admit c) => s.Known.IsMember ? Decision<CityEvent>.Accept() : Misdated(s, c.From, context) is { } refusal ? refusal : new CityEvent.Admitted(c.From),
            (City.Registered s, CityCommand.Withdraw c) => !s.Known.IsMember ? Decision<CityEvent>.Accept() : Misdated(s, c.From, context) is { } refusal ? refusal : new CityEvent.Withdrawn(c.From),
            (City.Registered s, CityCommand.SizeBody c) => SizeBody(s, c),
            (City.Registered s, CityCommand.Designate c) => Designate(s, c, context),
        };

    public static City Fold(City state, Recorded<CityEvent> recorded) =>
        (state, recorded.Event) switch
        {
            (City.Unregistered, CityEvent.Registered e) => new City.Registered(new CityId(recorded.Stream.Key),
                new CityFact(e.Name, e.Division, false, ImmutableSortedDictionary.Create<string, int>(StringComparer.Ordinal)), null, null, null),
            (City.Registered s, CityEvent.Renamed e) => s with { Known = s.Known with { Name = e.Name } },
            (City.Registered s, CityEvent.Moved e) => s with { Known = s.Known with { Division = e.Division } },
            (City.Registered s, CityEvent.Admitted e) => s with { Known = s.Known with { IsMember = true }, Before = s.Since, Since = e.From },
            // One that ends on its first day never was, so the right day may be an earlier one. The delegates lose their seats with the city's vote.
            (City.Registered s, CityEvent.Withdrawn e) => s with { Known = s.Known with { IsMember = false }, Since = e.From == s.Since ? s.Before : e.From, Delegation = null },
            (City.Registered s, CityEvent.BodySized e) => s with { Known = Sized(s.Known, e, recorded.Actor) },
            (City.Registered s, CityEvent.Designated e) => s with { Delegation = new Delegation(e.Delegate, e.Alternates, e.CouncilActedOn) },
            (City.Unregistered, _) or (_, CityEvent.Registered) =>
                throw new UnreachableException($"{recorded.Event.GetType().Name} can't follow {state.GetType().Name}."),
        };

    public static Fact? GetFact(City state) => state is City.Registered s ? s.Known : null;

    private static Decision<CityEvent> Rename(City.Registered s, CityCommand.Rename c)
    {
        if (!IsName(c.Name))
            return CityRefusals.BadName;
        return s.Known.Name == c.Name ? Decision<CityEvent>.Accept() : new CityEvent.Renamed(c.Name);
    }

    private static Decision<CityEvent> Move(City.Registered s, CityCommand.Move c, DecisionContext context)
    {
        if (context.GetFact<GroupFact>(c.Division.Stream) is not { Kind: GroupKind.Division })
            return CityRefusals.NoSuchDivision;
        return s.Known.Division == c.Division ? Decision<CityEvent>.Accept() : new CityEvent.Moved(c.Division);
    }

    private static CityFact Sized(CityFact city, CityEvent.BodySized e, ActorName by) => city with
    {
        Bodies = city.Bodies.SetItem(e.Body, e.Size),
        IsCouncilAssumed = e.Body == LocalBody.Council ? AssumedCouncil.IsAssumed(e, by) : city.IsCouncilAssumed,
    };

    /// <summary>Entering an assumed size confirms it.</summary>
    private static bool IsKnown(CityFact city, CityCommand.SizeBody c) =>
        city.Bodies.GetValueOrDefault(c.Body) == c.Size && !(c.Body == LocalBody.Council && city.IsCouncilAssumed);

    private static ActorKinds To(Actor actor, CityId city) => actor is Actor.Person person ? person.Profile.To(city) : Relations.Of(actor);

    private static bool IsName(string? name) => name is { Length: > 0 and <= MaxNameLength } && !name.Any(char.IsControl);

    /// <summary>A city's vote comes and goes when its membership is entered, so no day is still to come.</summary>
    private static Refusal? Misdated(City.Registered s, DateOnly from, DecisionContext context) =>
        from < s.Since ? CityRefusals.BadDate : from > California.Day(context.Time) ? CityRefusals.NotYet : null;

    private static Decision<CityEvent> SizeBody(City.Registered s, CityCommand.SizeBody c) =>
        c.Size is < MinSize or > MaxSize || !new LocalBody(s.Id, c.Body).IsAcceptable ? CityRefusals.BadSize
        : IsKnown(s.Known, c) ? Decision<CityEvent>.Accept()
        : s.Known.Bodies.Count >= MaxBodies && !s.Known.Bodies.ContainsKey(c.Body) ? CityRefusals.TooManyBodies
        : new CityEvent.BodySized(c.Body, c.Size);

    private static Decision<CityEvent> Designate(City.Registered s, CityCommand.Designate c, DecisionContext context)
    {
        ImmutableArray<MemberId> alternates = c.Alternates.IsDefault ? [] : c.Alternates;
        // The same delegation is entered again to seat someone whose seat has ended since.
        var areSeated = context.GetFact<GroupFact>(GroupId.Assembly.Stream) is not { } assembly
            || c.All.All(member => member.Value is { } key && assembly.Seats.ContainsKey(key));
        return !s.Known.IsMember ? CityRefusals.NotAMember
            : alternates.Length > MaxAlternates || c.All.Distinct().Count() != c.All.Length ? CityRefusals.TooManyAlternates
            : c.All.Any(member => context.GetFact<MemberFact>(member.Stream)?.Profile.Home != s.Id) ? CityRefusals.NotOfTheCity
            : c.CouncilActedOn > California.Day(context.Time) ? CityRefusals.CouncilActsFirst
            : areSeated && s.Delegation is { } now && now.Delegate == c.Delegate && now.Alternates.SequenceEqual(alternates)
                && now.CouncilActedOn == c.CouncilActedOn ? Decision<CityEvent>.Accept()
            : new CityEvent.Designated(c.Delegate, alternates, c.CouncilActedOn, [.. (s.Delegation?.All ?? []).Except(c.All)]);
    }
}
