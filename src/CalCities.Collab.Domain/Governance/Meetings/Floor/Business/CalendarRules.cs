using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A member takes an item out of the consent calendar, or is recorded apart on it.</summary>
internal static class CalendarRules
{
    public static Decision<MeetingEvent> PullItem(MeetingContext context, MeetingCommand.PullItem c)
    {
        if (context.NotTakingPart(c.Seat, context.ToEnterFor(c.Seat)) is { } refusal)
            return refusal;
        if (context.Plan.Find(c.Item) is not { } item)
            return MeetingRefusals.NoSuchItem;
        if (!IsOpenConsent(context, item))
            return MeetingRefusals.NotConsent;
        if (context.Plan.Pulled.Contains(c.Item))
            return Decision<MeetingEvent>.Accept();
        if (IsBeingReconsidered(context.Session))
            return MeetingRefusals.CalendarIsReconsidered;
        var pulled = new MeetingEvent.ItemPulled(c.Item, c.Seat);
        if (context.Business.MotionCovering(c.Item) is not { } calendar)
            return pulled;
        if (context.Session.Vote is not null)
            return MeetingRefusals.NotConsent;
        return calendar.Covers.Length > 1 ? pulled : PullTheLast(context, calendar, pulled);
    }

    public static Decision<MeetingEvent> Except(MeetingContext context, MeetingCommand.Except c)
    {
        var session = context.Session;
        if (context.NotTakingPart(c.Seat, context.ToEnterFor(c.Seat)) is { } refusal)
            return refusal;
        if (context.Plan.Find(c.Item) is not { } item)
            return MeetingRefusals.NoSuchItem;
        if (!IsOpenConsent(context, item) || context.Plan.Pulled.Contains(c.Item) || !Enum.IsDefined(c.Choice))
            return MeetingRefusals.NotExcepted;
        if (context.Roll.IsRecused(c.Seat, c.Item))
            return context.Recused(context.Roll.Find(c.Seat)!);
        if (context.Business.ExceptionOf(c.Item, c.Seat) == c.Choice)
            return Decision<MeetingEvent>.Accept();
        if (c.Choice != Choice.Yes && Teller.IsTieBreaker(session, context.Roll.Find(c.Seat)!))
            return MeetingRefusals.OnlyToBreakATie;
        if (session.Vote is { Method: VoteMethod.HandCount or VoteMethod.Voice })
            return MeetingRefusals.NamesNeeded;
        if (session.Vote is not null && session.Rules.Tally != TallyPolicy.Live)
            return MeetingRefusals.HiddenVote;
        return new MeetingEvent.Excepted(c.Item, c.Seat, c.Choice);
    }

    /// <summary>With its last item the motion has nothing left to adopt.</summary>
    private static Decision<MeetingEvent> PullTheLast(MeetingContext context, StatedMotion calendar, MeetingEvent.ItemPulled pulled)
    {
        if (calendar != context.Session.Top)
            return MeetingRefusals.NotConsent;
        return Decision<MeetingEvent>.Accept(pulled, new MeetingEvent.MotionWithdrawn(calendar.Motion));
    }

    private static bool IsOpenConsent(MeetingContext context, AgendaItem item) =>
        item.Text.Kind == ItemKind.Consent && !context.Business.IsFinished(item.Item);

    /// <summary>Pulling even another item could end the calendar, and leave that motion nothing to reopen.</summary>
    private static bool IsBeingReconsidered(Session session) =>
        session.Business.IsPending(MotionKind.Reconsider) && Decisions.Last(session) is { Motion.Covers.IsEmpty: false };
}
