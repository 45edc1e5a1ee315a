using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Referrals;

/// <summary>Who may ask what of a referral, and staff's part of it. Views and comments have rules of their own.</summary>
public sealed class ReferralDecider : IDecider<ReferralView, ReferralCommand, ReferralEvent>
{
    /// <summary>Of a view's reasons, an answer or a comment: one page of an agenda packet.</summary>
    public const int MaxTextLength = 3_000;

    public const int MaxReasonLength = 300;

    /// <summary>One from every city. Each open page holds them all.</summary>
    public const int MaxComments = 500;

    public static ReferralView Initial => ReferralView.Nothing;

    internal static Decision<ReferralEvent> Unchanged => Decision<ReferralEvent>.Accept();

    public static Decision<ReferralEvent> Decide(ReferralView state, ReferralCommand command, DecisionContext context) => command switch
    {
        _ when Forbidden(command, context.Actor) is { } refusal => refusal,
        ReferralCommand.Refer c => Refer(state, c, context),
        ReferralCommand.TakeBackReferral c when state.ReferralTo(c.Committee) is null => Unchanged,
        ReferralCommand.TakeBackReferral c => new ReferralEvent.ReferralTakenBack(c.Committee, Signed(context, c.Committee)),
        ReferralCommand.Ask c => Ask(state, c, context),
        ReferralCommand.TakeBackRequest c when state.RequestOf(c.Group) is null => Unchanged,
        ReferralCommand.TakeBackRequest c => new ReferralEvent.RequestTakenBack(c.Group, Signed(context, c.Group)),
        ReferralCommand.SendView c => ViewRules.Send(state, c, context),
        ReferralCommand.WithdrawView c => ViewRules.Withdraw(state, c, context),
        ReferralCommand.Answer c => ViewRules.Answer(state, c, context),
        ReferralCommand.CheckMotions c => ViewRules.CheckMotions(state, c, context),
        ReferralCommand.CheckOutcome => ViewRules.CheckOutcome(state, context),
        ReferralCommand.Comment c => CommentRules.Send(state, c, context),
        ReferralCommand.WithdrawComment c => CommentRules.Withdraw(state, c, context),
        ReferralCommand.HideComment c => CommentRules.Hide(state, c, context),
        ReferralCommand.UnhideComment c => CommentRules.Unhide(state, c, context),
    };

    public static ReferralView Fold(ReferralView state, Recorded<ReferralEvent> recorded) => ReferralView.Fold(state, recorded);

    /// <summary>Null where the hub doesn't have the bill.</summary>
    internal static ReferralStage? StageOf(ReferralView state, DecisionContext context) =>
        context.GetFact<BillFact>(new BillId(context.To.Key).Stream) is { } bill ? new(state, bill, DecisionsOf(context)) : null;

    internal static DecisionsFact? DecisionsOf(DecisionContext context) =>
        context.GetFact<DecisionsFact>(new PositionId(context.To.Key).Stream);

    /// <summary>Null for a group that sends no views.</summary>
    internal static GroupFact? Adviser(DecisionContext context, GroupId group) =>
        context.GetFact<GroupFact>(group.Stream) is { HasEnded: false } fact && ReferralRights.SendsViews(fact.Kind, fact.Power)
            ? fact
            : null;

    /// <summary>Only for commands that the rights leave to people.</summary>
    internal static Byline Signed(DecisionContext context, GroupId group) => Byline.Of(((Actor.Person)context.Actor).Profile, group);

    private static Decision<ReferralEvent> Refer(ReferralView state, ReferralCommand.Refer c, DecisionContext context)
    {
        if (StageOf(state, context) is not { } stage)
            return ReferralRefusals.NoSuchBill;
        if (context.GetFact<GroupFact>(c.Committee.Stream) is not { HasEnded: false } committee
            || !ReferralRights.TakesReferrals(committee.Kind, committee.Power))
            return ReferralRefusals.NotACommittee;
        if (state.ReferralTo(c.Committee) is not null)
            return Unchanged;
        if (stage.Closed is { } closed)
            return closed;
        return new ReferralEvent.Referred(stage.Bill.Number, c.Committee, committee.Name, Signed(context, c.Committee));
    }

    private static Decision<ReferralEvent> Ask(ReferralView state, ReferralCommand.Ask c, DecisionContext context)
    {
        if (StageOf(state, context) is not { } stage)
            return ReferralRefusals.NoSuchBill;
        if (stage.Closed is { } closed)
            return closed;
        if (c.Groups.IsDefaultOrEmpty)
            return ReferralRefusals.NoGroupChosen;
        if (c.Groups.Any(id => Adviser(context, id) is null))
            return ReferralRefusals.SendsNoViews;
        var today = California.Day(context.Time);
        if (c.Due < today || c.Due > today.AddYears(1))
            return ReferralRefusals.BadDue;
        return Decision<ReferralEvent>.Accept(
        [
            .. from id in c.Groups.Distinct()
               where state.RequestOf(id)?.Due != c.Due
               let asked = Adviser(context, id)!
               let name = ViewWords.NameOf(asked.Name, asked.Kind)
               select new ReferralEvent.Asked(stage.Bill.Number, id, name, c.Due, [.. OfficersOf(asked)], Signed(context, id)),
        ]);
    }

    private static IEnumerable<MemberId> OfficersOf(GroupFact group) =>
        group.Seats.Where(seat => seat.Value.Role is Role.Chair or Role.ViceChair).Select(seat => new MemberId(seat.Key));

    private static Refusal? Forbidden(ReferralCommand command, Actor actor)
    {
        return command switch
        {
            ReferralCommand.SendView c => ReferralRights.SendView.Validate(In(c.Group)),
            ReferralCommand.WithdrawView c => ReferralRights.SendView.Validate(In(c.Group)),
            ReferralCommand.Answer c => ReferralRights.Answer.Validate(In(c.Committee)),
            ReferralCommand.Comment c => ReferralRights.Comment.Validate(In(c.Committee)),
            ReferralCommand.WithdrawComment c => ReferralRights.WithdrawComment.Validate(In(c.Committee)),
            ReferralCommand.HideComment c => ReferralRights.Hide.Validate(In(c.Committee)),
            ReferralCommand.UnhideComment c => ReferralRights.Hide.Validate(In(c.Committee)),
            ReferralCommand.CheckMotions or ReferralCommand.CheckOutcome => ReferralRights.Check.Validate(Relations.Of(actor)),
            _ => ReferralRights.Refer.Validate(Relations.Of(actor)),
        };

        ActorKinds In(GroupId group) => actor is Actor.Person person ? person.Profile.To(group) : Relations.Of(actor);
    }
}
