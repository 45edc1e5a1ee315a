using System.Diagnostics;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Elections;

/// <summary>The rules of an election: planned, nominated, voted in rounds, and declared.</summary>
public sealed class ElectionDecider : IDecider<Election, ElectionCommand, ElectionEvent>
{
    internal static readonly Decision<ElectionEvent> Unchanged = Decision<ElectionEvent>.Accept();

    public static Election Initial => Election.Unplanned;

    public static Decision<ElectionEvent> Decide(Election state, ElectionCommand command, DecisionContext context)
    {
        if ((state.Plan ?? (command as ElectionCommand.Plan)?.Terms) is not { } plan)
            return ElectionRefusals.NoSuchElection;
        if (command is ElectionCommand.Close or ElectionCommand.Remind && context.Actor is Actor.Policy)
            return RoundRules.WhenDue(state, command, context);
        if (command is ElectionCommand.WithdrawDeparted departed)
            return NominationRules.WithdrawDeparted(state, departed.Member, context.Actor);
        if (context.Actor is not Actor.Person by)
            return ElectionRefusals.OnlyOfficers;
        if (Validate(state, command, by, plan, context) is { } refusal)
            return refusal;
        if (state.Report is not null && command is not ElectionCommand.Plan)
            return command is ElectionCommand.Cast or ElectionCommand.CastSecret ? ElectionRefusals.NotOpen : ElectionRefusals.HasEnded;
        if (StepsInMeeting.Validate(state, command, context) is { } notNow)
            return notNow;
        var line = Byline.Of(by.Profile, plan.Group);
        Decision<ElectionEvent> decision = command switch
        {
            ElectionCommand.Plan c => PlanRules.Plan(state, c.Terms, line, context),
            ElectionCommand.Nominate c => NominationRules.Nominate(state, c, by, context),
            ElectionCommand.Accept c => NominationRules.Accept(state, c, by),
            ElectionCommand.Withdraw c => NominationRules.Withdraw(state, c, by),
            ElectionCommand.Acclaim c => ResultRules.Acclaim(state, c, line),
            ElectionCommand.Open c => RoundRules.Open(state, c, line, context),
            ElectionCommand.Cast c => RoundRules.Cast(state, c, by, context),
            ElectionCommand.MakeKey c => SecretRules.MakeKey(state, c, by, context),
            ElectionCommand.PassTrial c => SecretRules.PassTrial(state, c, by),
            ElectionCommand.CastSecret c => SecretRules.Cast(state, c, by, context),
            ElectionCommand.EnterShare c => SecretRules.EnterShare(state, c, by, context),
            ElectionCommand.Remind => RoundRules.WhenDue(state, command, context),
            ElectionCommand.Close c => RoundRules.Close(state, c, context),
            ElectionCommand.MoveClose c => RoundRules.MoveClose(state, c, line, context.Time),
            ElectionCommand.EnterPapers c => RoundRules.EnterPapers(state, c, context),
            ElectionCommand.VoidRound c => RoundRules.Void(state, c, by.Member, line),
            ElectionCommand.EnterLot c => ResultRules.EnterLot(state, c, line),
            ElectionCommand.Declare c => ResultRules.Declare(state, c, line),
            ElectionCommand.EndEarly => state.Current is null ? ResultRules.Finished(state) : ElectionRefusals.Changed,
            ElectionCommand.WithdrawDeparted => throw new UnreachableException($"{command.GetType().Name} is decided earlier."),
        };
        if (decision.Events is [var first, ..] && NominationRules.ValidateAccounts(state, first, context) is { } suspended)
            return suspended;
        if (decision.Events is [var step, ..]
            && (OfficeRules.Validate(state, step, context) ?? SecondVoteRules.ValidateBypassing(state, step, context)) is { } unfair)
            return unfair;
        return StepsInMeeting.Reported(state, decision);
    }

    public static Election Fold(Election state, Recorded<ElectionEvent> recorded) => Election.Fold(state, recorded);

    public static Fact? GetFact(Election state) => state.Plan is { } plan ? OfficeRules.FactOf(state, plan) : null;

    /// <summary>A ballot, an acceptance and a withdrawal are judged by their own rules, which know whose they are.</summary>
    private static Refusal? Validate(Election state, ElectionCommand command, Actor.Person by, ElectionPlan plan, DecisionContext context)
    {
        var asCandidate = state.HaveStood.Contains(by.Member) ? ElectionRefusals.OwnElection : null;
        var officers = context.GetFact<GroupFact>(plan.Group.Stream)?.Officers ?? [];
        return command switch
        {
            ElectionCommand.Cast or ElectionCommand.CastSecret or ElectionCommand.Accept or ElectionCommand.Withdraw => null,
            ElectionCommand.MakeKey or ElectionCommand.PassTrial or ElectionCommand.EnterShare =>
                ElectionRights.MayHoldKey(by.Member, by.Profile, plan) ? null : SecretRefusals.OnlyKeyHolders,
            ElectionCommand.Nominate { IsSlate: false } => ElectionRights.Nominate.Validate(by.Profile.To(plan.Group)),
            ElectionCommand.EnterPapers or ElectionCommand.EnterLot =>
                ElectionRights.MayInspect(by.Member, by.Profile, state) ? null : asCandidate ?? ElectionRefusals.OnlyInspectors,
            ElectionCommand.VoidRound c when state.Current?.VoidRequest?.Reason == c.Reason
                && ElectionRights.MaySecondVoid(by.Member, state) => null,
            _ => ElectionRights.MayPlan(by.Member, by.Profile, plan.Group, officers) ? asCandidate : ElectionRefusals.OnlyOfficers,
        };
    }
}
