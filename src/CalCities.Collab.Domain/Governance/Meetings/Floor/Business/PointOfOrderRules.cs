using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Points of order, and the chair's rulings.</summary>
internal static class PointOfOrderRules
{
    public static Decision<MeetingEvent> RaisePoint(MeetingContext context, MeetingCommand.RaisePoint c)
    {
        if (context.SeatMayNot(c.Seat, context.ToEnterFor(c.Seat), Move.Of(Act.RaisePointOfOrder)) is { } refusal)
            return refusal;
        if (Cleaned.Reason(c.Words) is not { } words)
            return MeetingRefusals.BadReason;
        return new MeetingEvent.PointRaised(c.Seat, words);
    }

    public static Decision<MeetingEvent> RuleOnPoint(MeetingContext context, MeetingCommand.RuleOnPoint c)
    {
        if (context.ChairMayNot(Act.RuleOnPoint) is { } refusal)
            return refusal;
        if (Cleaned.Reason(c.Reason) is not { } reason)
            return MeetingRefusals.BadReason;
        return new MeetingEvent.PointRuledOn(c.IsWellTaken, reason, context.OfficersByline);
    }

    /// <summary>
    /// The software never overrules the body: what its rules of order refuse, the chair may rule in order, with a reason and subject to
    /// appeal.
    /// </summary>
    public static Decision<MeetingEvent> RuleInOrder(MeetingContext context, MeetingCommand.RuleInOrder c)
    {
        if (context.NotPresiding() is { } refusal)
            return refusal;
        if (context.Session.Vote is not null || context.Business.Point is not null || !Move.All.Contains(c.Move))
            return MeetingRefusals.NotNow;
        var against = Parliamentarian.Validate(context.Session, c.Move) ?? Parliamentarian.ValidatePosition(context.Session, c.Move);
        if (against is null)
            return Decision<MeetingEvent>.Accept();
        if (!against.Yields)
            return against.Refusal;
        if (Cleaned.Reason(c.Reason) is not { } reason)
            return MeetingRefusals.BadReason;
        if (c.Move.Motion is { } kind)
            return new MeetingEvent.RuledInOrder(kind, reason, context.OfficersByline);
        return new MeetingEvent.ActRuledInOrder(c.Move.Act, reason, context.OfficersByline);
    }
}
