using CalCities.Collab.Meetings.Floor;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>An item put off to a given later meeting leaves the one agenda, and comes to the other exactly once.</summary>
internal static class TablingRules
{
    public static Decision<MeetingEvent> TableItem(MeetingContext context, MeetingCommand.TableItem c)
    {
        var plan = context.Plan;
        if (context.LacksInGroup(MeetingRights.Manage) is { } refusal)
            return refusal;
        if (plan.Find(c.Item) is not { } item)
            return MeetingRefusals.NoSuchItem;
        if (context.Meeting is Meeting.Sitting && context.Business.HasTakenUp(c.Item) && !context.Session.IsPutOff(c.Item))
            return MeetingRefusals.ItemDone;
        if (plan.Tabled.Length >= MeetingLimits.MaxItems)
            return MeetingRefusals.TooManyItems;
        if (LaterMeeting(context, c.To) is not { } to)
            return MeetingRefusals.NoSuchLaterMeeting;
        item = ResolutionMotionRules.AsLeft((context.Meeting as Meeting.Sitting)?.Session, item);
        return new MeetingEvent.ItemTabled(item, c.To, to.Title, to.Starts, context.Byline) { Group = plan.Group };
    }

    public static Decision<MeetingEvent> ReceivePostponedItem(Meeting meeting, MeetingCommand.TakeOver c)
    {
        if (meeting is Meeting.Unscheduled)
            return MeetingRefusals.NoSuchMeeting;
        var item = c.Item.CarriedFrom(c.From);
        if (meeting.HasEnded)
            return DocketItemRules.Return(meeting, item);
        var plan = meeting.ItsPlan;
        if (TakenOver(plan, c.From, c.Item.Item) is not null)
            return Decision<MeetingEvent>.Accept();
        if (plan.Items.Length >= MeetingLimits.MaxItems)
            return MeetingRefusals.TooManyItems;
        var taken = new MeetingEvent.ItemTakenOver(item with { Item = plan.LastItem + 1 }, c.From, c.Item.Item, c.By);
        return DebatedMotionRules.Regrouped(meeting, taken with { IsPostponed = c.IsPostponed });
    }

    public static Decision<MeetingEvent> HandBack(Meeting meeting, MeetingCommand.HandBack c)
    {
        if (meeting is Meeting.Unscheduled || meeting.HasEnded || TakenOver(meeting.ItsPlan, c.From, c.Item) is not { } taken)
            return Decision<MeetingEvent>.Accept();
        var plan = meeting.ItsPlan;
        var item = plan.Find(taken.Here) ?? plan.Items.FirstOrDefault(known => known.Source is not null && known.Source == c.Source);
        var here = item?.Item ?? taken.Here;
        if (meeting is Meeting.Sitting sitting && sitting.Session.Business.HasTakenUp(here))
            return MeetingRefusals.ItemDone;
        var removed = new[] { taken.Here, here }.Distinct().Select(number => new MeetingEvent.ItemRemoved(number) { IsHandedBack = true });
        var joined = item?.Text.Motions().RemoveAll(motion => (c.Motions ?? []).Any(came => came.Source() == motion.Source())) ?? [];
        if (joined.IsEmpty)
            return Decision<MeetingEvent>.Accept([.. removed]);
        var text = joined[0].AsItem(item!.Text.Bill) with { Proposed = joined };
        var kept = new AgendaItem(plan.LastItem + 1, text, item.BillNumber) { IsForMotions = true };
        return DebatedMotionRules.Regrouped(
            meeting, Decision<MeetingEvent>.Accept([.. removed, new MeetingEvent.ItemAdded(kept, DocketItemRules.HubByline)]));
    }

    /// <summary>That meeting, if it is one of the same group that is still to come.</summary>
    public static MeetingFact? LaterMeeting(MeetingContext context, MeetingId meeting)
    {
        if (!meeting.IsAcceptable || context.Decision.GetFact<MeetingFact>(meeting.Stream) is not { HasEnded: false } later)
            return null;
        return later.Group == context.Plan.Group && later.Starts > context.Plan.Starts && later.Starts > context.Time ? later : null;
    }

    private static TakenItem? TakenOver(MeetingPlan plan, MeetingId from, int item) =>
        plan.TakenOver.FirstOrDefault(taken => (taken.From, taken.Item) == (from, item));
}
