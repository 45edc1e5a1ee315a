using System.Diagnostics;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Applications;

/// <summary>The rules of applying: one application a person, one desk at a time, and an answer for everyone.</summary>
public sealed class RoundDecider : IDecider<RoundView, RoundCommand, RoundEvent>
{
    public const int MaxTitleLength = 80;

    public const int MaxChoices = 3;

    /// <summary>Half a page: a president reads a hundred of them.</summary>
    public const int MaxWordsLength = 2_000;

    /// <summary>Over four times the seats of all policy committees.</summary>
    public const int MaxApplicants = 1_900;

    public static RoundView Initial { get; } =
        new(null, IsFinished: false, ImmutableSortedDictionary.Create<string, Applicant>(StringComparer.Ordinal));

    public static Decision<RoundEvent> Decide(RoundView state, RoundCommand command, DecisionContext context)
    {
        if (Forbidden(state.Plan, command, context.Actor) is { } refusal)
            return refusal;
        if (command is RoundCommand.AskToJoin ask)
            return JoinRequests.Ask(state, ask, context);
        if (state.Plan is not { } plan)
            return command is RoundCommand.Open open ? Open(open.Plan, context) : RoundRefusals.NoSuchRound;
        return command switch
        {
            RoundCommand.Open => RoundRefusals.AlreadyOpened,
            RoundCommand.MoveDeadline or RoundCommand.Apply or RoundCommand.Finish when plan.IsForJoining() => RoundRefusals.ForJoining,
            RoundCommand.MoveDeadline or RoundCommand.Apply when state.IsFinished => RoundRefusals.NotOpen,
            RoundCommand.MoveDeadline c when !HasDaysAhead(plan with { LastDay = c.LastDay }, context) => RoundRefusals.BadDays,
            RoundCommand.MoveDeadline c => new RoundEvent.DeadlineMoved(c.LastDay),
            RoundCommand.Apply c => Apply(state, plan, c, context),
            RoundCommand.Withdraw => Withdraw(state, ((Actor.Person)context.Actor).Member),
            RoundCommand.WithdrawDeparted c => WithdrawDeparted(state, c.Member),
            RoundCommand.Pass c => Pass(state.Find(c.Member), c),
            RoundCommand.Appoint c => Appoint(plan, state.Find(c.Member), c, context.Time),
            RoundCommand.UndoApproval c => JoinRequests.UndoApproval(state.Find(c.Member), c, context),
            RoundCommand.Settle c => Settle(state.Find(c.Member), c),
            RoundCommand.Finish => Finish(state),
            RoundCommand.AskToJoin => throw new UnreachableException($"{command.GetType().Name} is decided earlier."),
        };
    }

    public static RoundView Fold(RoundView state, Recorded<RoundEvent> recorded) => RoundView.Fold(state, recorded);

    private static Refusal? Forbidden(RoundPlan? plan, RoundCommand command, Actor actor) => (command, actor) switch
    {
        (RoundCommand.WithdrawDeparted, _) => RoundRights.WithdrawDeparted.Validate(Relations.Of(actor)),
        (RoundCommand.Settle, _) => RoundRights.Settle.Validate(Relations.Of(actor)),
        (RoundCommand.Apply c, Actor.Person person) => RoundRights.Apply.Validate(person.Profile.To(c.City)),
        (RoundCommand.AskToJoin c, Actor.Person person) => RoundRights.Apply.Validate(person.Profile.To(c.City)),
        (RoundCommand.Withdraw, Actor.Person) => RoundRights.Withdraw.Validate(ActorKinds.Oneself),
        (RoundCommand.Pass c, Actor.Person person) => ValidateDeciding(plan, person, c.Member, c.By),
        (RoundCommand.Appoint c, Actor.Person person) => ValidateDeciding(plan, person, c.Member, c.By),
        (RoundCommand.UndoApproval c, Actor.Person person) => ValidateDeciding(plan, person, c.Member, new(c.Group.Value)),
        _ => RoundRights.Manage.Validate(Relations.Of(actor)),
    };

    private static Refusal? ValidateDeciding(RoundPlan? plan, Actor.Person officer, MemberId applicant, Appointer by) =>
        officer.Member == applicant ? RoundRefusals.NotOneself : RoundRights.Decide.Validate(RoundRights.To(officer.Profile, by, plan));

    private static bool HasDaysAhead(RoundPlan plan, DecisionContext context) =>
        plan.FirstDay >= California.Statehood && plan.FirstDay <= plan.LastDay && plan.LastDay >= California.Day(context.Time);

    private static Decision<RoundEvent> Open(RoundPlan asked, DecisionContext context)
    {
        var plan = asked with { Title = PlainText.Line(asked.Title), Groups = [.. asked.Groups.Distinct()] };
        var groups = plan.Groups.Select(group => context.GetFact<GroupFact>(group.Stream)).ToList();
        if (plan.IsForJoining() || context.To.Key.StartsWith(RoundId.JoinPrefix, StringComparison.Ordinal))
            return RoundRefusals.ForJoining;
        if (!PlainText.Fits(plan.Title, MaxTitleLength))
            return RoundRefusals.BadTitle;
        if (!HasDaysAhead(plan, context))
            return RoundRefusals.BadDays;
        if (groups.Count == 0 || groups.Exists(group => group is not { HasEnded: false } || group.Kind != plan.Purpose.Fills()))
            return RoundRefusals.BadGroups;
        if (plan.ForNextTerm && groups.Exists(group => !group!.HasNextTerm))
            return RoundRefusals.NoTermPlanned;
        return new RoundEvent.Opened(plan);
    }

    private static Decision<RoundEvent> Apply(RoundView state, RoundPlan plan, RoundCommand.Apply sent, DecisionContext context)
    {
        var (member, profile) = (Actor.Person)context.Actor;
        var choices = sent.Choices.Distinct().Select(id => (Id: id, Known: context.GetFact<GroupFact>(id.Stream))).ToList();
        var brings = PlainText.Lines(sent.Brings);
        if (context.GetFact<CityFact>(sent.City.Stream) is not { IsMember: true } city)
            return RoundRefusals.OnlyOfficials;
        if (state.Find(member) is { Progress: not Progress.Withdrawn })
            return RoundRefusals.AlreadyApplied;
        if (!plan.IsOpenAt(context.Time))
            return RoundRefusals.NotOpen;
        var areOffered = choices.TrueForAll(choice => plan.Groups.Contains(choice.Id) && choice.Known is { HasEnded: false });
        if (choices.Count is 0 or > MaxChoices || !areOffered)
            return RoundRefusals.BadChoices;
        if (choices.Exists(choice => plan.IsMetBy(choice.Known!.Seats.GetValueOrDefault(member.Value))))
            return RoundRefusals.AlreadySeated;
        if (Purposes.Route(plan.Purpose, sent, member, context) is not { } route)
            return RoundRefusals.BadRoute;
        if (!PlainText.Fits(brings, MaxWordsLength))
            return RoundRefusals.BadWords;
        if (state.Find(member) is null && state.Applicants.Count >= MaxApplicants)
            return RoundRefusals.Full;
        return new RoundEvent.Applied(new(
            member, profile.DisplayName, city.Division, IsElected: profile.Body is not null, sent.HasServed, brings,
            [.. choices.Select(choice => new Wish(choice.Id, plan.Purpose.NameOf(choice.Known!.Name)))], route));
    }

    private static Decision<RoundEvent> Withdraw(RoundView state, MemberId member) =>
        state.Find(member) is { Progress: Progress.Waiting } ? new RoundEvent.Withdrawn(member) : RoundRefusals.MovedOn;

    private static Decision<RoundEvent> WithdrawDeparted(RoundView state, MemberId member) =>
        state.Find(member) is { Progress: Progress.Waiting }
            ? new RoundEvent.Withdrawn(member) { HasLeft = true }
            : Decision<RoundEvent>.Accept();

    private static Decision<RoundEvent> Pass(Applicant? applicant, RoundCommand.Pass c)
    {
        if (applicant is null || !applicant.WaitsFor(c.By))
            return RoundRefusals.MovedOn;
        if (applicant.Next is not { } next)
            return new RoundEvent.NotPlaced(c.Member);
        return new RoundEvent.PassedOn(c.Member, next);
    }

    private static Decision<RoundEvent> Appoint(RoundPlan plan, Applicant? applicant, RoundCommand.Appoint c, DateTimeOffset now)
    {
        if (applicant is null || applicant.With.By != c.By)
            return RoundRefusals.MovedOn;
        var isCorrection = plan.IsForJoining() && applicant.Progress is Progress.NotPlaced;
        if (isCorrection && !JoinRequests.IsRecent(applicant, now))
            return RoundRefusals.TooLateToCorrect;
        if (!isCorrection && applicant.Progress is not Progress.Waiting)
            return RoundRefusals.MovedOn;
        var isWished = plan.Purpose.OpenTo(applicant.Application, c.By).Any(wish => wish.Group == c.Offer.Group);
        if (!isWished || !plan.Purpose.Roles().Contains(c.Offer.Role) || (c.Offer.NextTerm && !plan.ForNextTerm))
            return RoundRefusals.NotAskedFor;
        return new RoundEvent.Chosen(c.Member, c.By, c.Offer);
    }

    private static Decision<RoundEvent> Settle(Applicant? applicant, RoundCommand.Settle c)
    {
        if (applicant is not { Progress: Progress.Chosen { Offer: var offer } })
            return RoundRefusals.MovedOn;
        if (c.Hindrance is { } hindrance)
            return new RoundEvent.Returned(c.Member, hindrance);
        return new RoundEvent.Appointed(c.Member, offer, applicant.Application.NameOf(offer.Group));
    }

    private static Decision<RoundEvent> Finish(RoundView state)
    {
        if (state.IsFinished)
            return Decision<RoundEvent>.Accept();
        if (state.Applicants.Values.Any(one => one.Progress is Progress.Chosen))
            return RoundRefusals.StillSeating;
        var waiting = state.Applicants.Values.Where(one => one.Progress is Progress.Waiting);
        return Decision<RoundEvent>.Accept(
            [.. waiting.Select(one => new RoundEvent.NotPlaced(one.Application.Member)), new RoundEvent.Finished()]);
    }
}
