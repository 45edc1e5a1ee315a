using System.Collections.Immutable;
using System.Diagnostics;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Elections;

/// <summary>What an election belongs to.</summary>
[GenerateSerializer, Immutable, Alias("elections.fact")]
public sealed record ElectionFact(GroupId Group, MeetingId? Meeting) : Fact
{
    public override ImmutableArray<StreamId> Parents() => Meeting is { } meeting ? [Group.Stream, meeting.Stream] : [Group.Stream];
}

/// <summary>The rules of an election: planned, nominated, voted in rounds, and declared.</summary>
public sealed class ElectionDecider : IDecider<Election, ElectionCommand, ElectionEvent>
{
    internal static readonly Decision<ElectionEvent> Unchanged = Decision<ElectionEvent>.Accept();

    public static Election Initial => Election.Unplanned;

    public static int FoldVersion => 2;

    public static Decision<ElectionEvent> Decide(Election state, ElectionCommand command, Circumstances given)
    {
        if ((state.Plan ?? (command as ElectionCommand.Plan)?.Terms) is not { } plan)
            return ElectionRefusals.NoSuchElection;
        if (command is ElectionCommand.Close or ElectionCommand.Remind && given.Actor is Actor.Policy)
            return RoundRules.WhenDue(state, command, given);
        if (given.Actor is not Actor.Person by)
            return ElectionRefusals.OnlyOfficers;
        if (Against(command, by, plan) is { } refusal)
            return refusal;
        if (state.Report is not null)
            return command is ElectionCommand.Cast or ElectionCommand.CastSecret ? ElectionRefusals.NotOpen : ElectionRefusals.HasEnded;
        var line = Byline.Of(by.Standing, plan.Group);
        return command switch
        {
            ElectionCommand.Plan c => Plan(state, c.Terms.Cleaned(), line, given),
            ElectionCommand.Nominate c => NominationRules.Nominate(state, c, by, given),
            ElectionCommand.Accept c => NominationRules.Accept(state, c, by),
            ElectionCommand.Withdraw c => NominationRules.Withdraw(state, c, by),
            ElectionCommand.Acclaim c => ResultRules.Acclaim(state, c, line),
            ElectionCommand.Open c => RoundRules.Open(state, c, line, given),
            ElectionCommand.Cast c => RoundRules.Cast(state, c, by, given),
            ElectionCommand.MakeKey c => SecretRules.MakeKey(state, c, by, given),
            ElectionCommand.PassTrial c => SecretRules.PassTrial(state, c, by),
            ElectionCommand.CastSecret c => SecretRules.Cast(state, c, by, given),
            ElectionCommand.EnterShare c => SecretRules.EnterShare(state, c, by, given),
            ElectionCommand.Remind => RoundRules.WhenDue(state, command, given),
            ElectionCommand.Close c => RoundRules.Close(state, c, given),
            ElectionCommand.EnterPapers c => RoundRules.EnterPapers(state, c),
            ElectionCommand.VoidRound c => RoundRules.Void(state, c, line),
            ElectionCommand.EnterLot c => ResultRules.EnterLot(state, c, line),
            ElectionCommand.Declare c => ResultRules.Declare(state, c, line),
            ElectionCommand.EndEarly => state.Current is null ? ResultRules.Finished(state) : ElectionRefusals.Changed,
            _ => throw new UnreachableException($"No rule for {command.GetType().Name}."),
        };
    }

    public static Election Fold(Election state, Recorded<ElectionEvent> recorded) => Election.Fold(state, recorded);

    public static Fact? Tell(Election state) => state.Plan is { } plan ? new ElectionFact(plan.Group, plan.Meeting) : null;

    /// <summary>A ballot, an acceptance and a withdrawal are judged by their own rules, which know whose they are.</summary>
    private static Refusal? Against(ElectionCommand command, Actor.Person by, ElectionPlan plan) => command switch
    {
        ElectionCommand.Cast or ElectionCommand.CastSecret or ElectionCommand.Accept or ElectionCommand.Withdraw => null,
        ElectionCommand.MakeKey or ElectionCommand.PassTrial or ElectionCommand.EnterShare =>
            ElectionRights.MayHoldKey(by.Member, by.Standing, plan) ? null : SecretRefusals.OnlyKeyHolders,
        ElectionCommand.Nominate { IsSlate: false } => ElectionRights.Nominate.Against(by.Standing.To(plan.Group)),
        ElectionCommand.EnterPapers or ElectionCommand.EnterLot =>
            ElectionRights.MayInspect(by.Member, by.Standing, plan) ? null : ElectionRefusals.OnlyInspectors,
        _ => ElectionRights.Run.Against(by.Standing.To(plan.Group)),
    };

    private static Decision<ElectionEvent> Plan(Election state, ElectionPlan plan, Byline by, Circumstances given)
    {
        if (given.Fact<GroupFact>(plan.Group.Stream) is not { HasEnded: false } group)
            return ElectionRefusals.NoSuchElection;
        if ((plan.Against(group) ?? (plan.IsSecret ? SecretRules.AgainstPlan(plan, given) : null)) is { } refusal)
            return refusal;
        if (plan.Meeting is { } meeting && given.Fact<MeetingFact>(meeting.Stream)?.Group != plan.Group)
            return ElectionRefusals.NotInSession;
        if (state.Nominees.Any(one => one.State != NomineeState.Withdrawn && plan.Inspectors.Contains(one.Member)))
            return ElectionRefusals.BadInspectors;
        if (state.Plan is { } before && (before.Group != plan.Group || IsFrozen(state, plan)))
            return ElectionRefusals.Frozen;
        return new ElectionEvent.Planned(plan, group.Name, by);
    }

    /// <summary>A nominee's office is known by its place in the list, so titles can be corrected and offices added at the end.</summary>
    private static bool IsFrozen(Election state, ElectionPlan plan) => !state.Rounds.IsEmpty || state.Nominees.Any(one =>
        one.State == NomineeState.Elected || plan.Offices.ElementAtOrDefault(one.Office)?.Role != state.Plan!.Offices[one.Office].Role
        || plan.Offices.Length < state.Plan.Offices.Length);
}
