using System.Diagnostics;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Conferences;

/// <summary>The rules of a conference's resolutions, from the draft to the General Assembly.</summary>
public sealed class ConferenceDecider : IDecider<Conference, ConferenceCommand, ConferenceEvent>
{
    internal static readonly Decision<ConferenceEvent> Unchanged = Decision<ConferenceEvent>.Accept();

    public static Conference Initial => Conference.Unplanned;

    public static Fact? GetFact(Conference state) => state.Plan is { } plan
        ? new ConferenceFact(plan.CommitteeMeeting, plan.AssemblyMeeting) { Meetings = state.Meetings }
        : null;

    public static Decision<ConferenceEvent> Decide(Conference state, ConferenceCommand command, DecisionContext context)
    {
        var decision = (context.Actor, command) switch
        {
            (_, ConferenceCommand.Plan c) => Plan(state, c.Terms with { Title = PlainText.Line(c.Terms.Title) }, context),
            (_, ConferenceCommand.RecordAction c) => ReviewRules.RecordAction(state, c, context.Actor),
            (_, ConferenceCommand.Recheck c) => PlacementRules.Recheck(state, c, context.Actor),
            (_, ConferenceCommand.NoteMeeting c) => PlacementRules.NoteMeeting(state, c.Meeting, context.Actor),
            (_, ConferenceCommand.FollowMeeting c) => DeadlineRules.FollowMeeting(state, c, context),
            _ when state.Plan is null => ConferenceRefusals.NoSuchConference,
            (Actor.Person by, _) => Decide(new ConferenceContext(state, by, context), command),
            _ => ConferenceRefusals.OnlySponsors,
        };
        return decision.Events.IsEmpty ? decision : PlacementRules.WithPlacements(state, decision.Events, context);
    }

    public static Conference Fold(Conference state, Recorded<ConferenceEvent> recorded) => Conference.Fold(state, recorded);

    private static Decision<ConferenceEvent> Decide(ConferenceContext context, ConferenceCommand command) => command switch
    {
        ConferenceCommand.Propose c => DraftRules.Propose(context, c),
        ConferenceCommand.Reword c => context.On(c.Number, one => DraftRules.Reword(context, one, c)),
        ConferenceCommand.Sign c => context.On(c.Number, one => SignatureRules.Sign(context, one, c)),
        ConferenceCommand.TakeBackSignature c => context.On(c.Number, one => SignatureRules.TakeBack(context, one, c)),
        ConferenceCommand.Submit c => context.On(c.Number, one => DraftRules.Submit(context, one, c)),
        ConferenceCommand.Withdraw c => context.On(c.Number, one => DraftRules.Withdraw(context, one)),
        ConferenceCommand.Restore c => context.On(c.Number, one => DraftRules.Restore(context, one)),
        ConferenceCommand.Refer c => context.On(c.Number, one => ReviewRules.Refer(context, one, c)),
        ConferenceCommand.Analyze c => context.On(c.Number, one => ReviewRules.Analyze(context, one, c)),
        ConferenceCommand.Instruct c => context.On(c.Number, one => ReviewRules.Instruct(context, one, c)),
        ConferenceCommand.RecordEdition c => context.On(c.Number, one => ReviewRules.RecordEdition(context, one, c)),
        ConferenceCommand.Plan or ConferenceCommand.RecordAction or ConferenceCommand.Recheck
            or ConferenceCommand.NoteMeeting or ConferenceCommand.FollowMeeting =>
            throw new UnreachableException($"{command.GetType().Name} is decided earlier."),
    };

    private static Decision<ConferenceEvent> Plan(Conference state, ConferencePlan plan, DecisionContext context)
    {
        if (ConferenceRights.Run.Validate(Relations.Of(context.Actor)) is { } refusal)
            return refusal;
        if (!PlainText.Fits(plan.Title, ConferencePlan.MaxTitleLength))
            return ConferenceRefusals.BadName;
        if (context.GetFact<MeetingFact>(plan.AssemblyMeeting.Stream) is not { IsCancelled: false } assembly
            || context.GetFact<MeetingFact>(plan.CommitteeMeeting.Stream) is not { IsCancelled: false } committee
            || context.GetFact<GroupFact>(plan.Committee.Stream)?.Kind != GroupKind.ResolutionsCommittee)
            return ConferenceRefusals.BadMeetings;
        if (assembly.Group != GroupId.Assembly || committee.Group != plan.Committee || committee.Starts >= assembly.Starts)
            return ConferenceRefusals.BadMeetings;
        if (plan.SubmitBy > plan.SignBy || plan.SignBy > assembly.Starts)
            return ConferenceRefusals.BadDeadlines;
        if (!HasGoodNumbers(plan))
            return ConferenceRefusals.BadNumbers;
        if (plan == state.Plan)
            return Unchanged;
        var qualified = from one in state.Resolutions
                        where one is { Draft.IsPetition: true, Submitted: null, Withdrawn: null } && one.Signatures.Count >= plan.Signatures
                        select new ConferenceEvent.Submitted(one.Number);
        return Decision<ConferenceEvent>.Accept([new ConferenceEvent.Planned(plan, committee.GroupName, assembly.GroupName), .. qualified]);
    }

    private static bool HasGoodNumbers(ConferencePlan plan) =>
        plan is { PetitionPercent: >= 1 and <= 100, MemberCities: >= 1 and <= ConferencePlan.MaxCities, Concurrences: >= 0 }
        && plan.Concurrences <= plan.MemberCities
        && plan.BylawsShare is Fraction { IsShare: true } share && 2L * share.Numerator > share.Denominator;
}

/// <summary>A person's command to a conference that is planned.</summary>
internal sealed record ConferenceContext(Conference State, Actor.Person By, DecisionContext Decision)
{
    public ConferencePlan Plan => State.Plan!;

    public Byline Byline => Byline.Of(By.Profile, GroupId.Assembly);

    public bool IsStaff => ConferenceRights.MayRun(By.Profile);

    public Decision<ConferenceEvent> On(int number, Func<ConferenceResolution, Decision<ConferenceEvent>> rule) =>
        State.Find(number) is { } resolution ? rule(resolution) : ConferenceRefusals.NoSuchResolution;

    public bool IsOnTheFloor(ConferenceResolution resolution) => Decision.Facts
        .Select(known => (known.Fact as MeetingFact)?.OnTheFloor)
        .Any(up => up?.Number == resolution.Number && up.Conference.Stream == Decision.To);

    /// <summary>The deadline binds staff too. They can move it, which everyone sees.</summary>
    public Refusal? TooLate(bool isPetition)
    {
        if (Decision.Time < Plan.Deadline(isPetition))
            return null;
        return Decision.Time < Plan.SignBy ? ConferenceRefusals.PastDeadline : ConferenceRefusals.PetitionsClosed;
    }
}
