using CalCities.Collab.Threads;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>The hub records an item's first discussion. Only a chair or staff replace it.</summary>
internal static class DiscussionRules
{
    public static Decision<MeetingEvent> Set(MeetingContext context, MeetingCommand.SetDiscussion c)
    {
        var plan = context.Plan;
        if (DiscussionRights.Choose.Validate(context.By.Profile.To(plan.Group)) is { } refusal)
            return refusal;
        if (plan.Find(c.Item) is not { } item)
            return MeetingRefusals.NoSuchItem;
        if (context.Meeting.ItsSession?.Roll.RecusalOf(context.By.Member, c.Item) is not null)
            return DiscussionRefusals.RecusedFromChoosing;
        var thread = context.Decision.GetFact<ThreadFact>(c.Thread.Stream);
        if (thread is not { IsRemoved: false, IsDuplicate: false } || thread.Group != plan.Group)
            return DiscussionRefusals.NotTheGroupsDiscussion;
        if (!ItemDiscussions.Suits(item, thread.Bill))
            return DiscussionRefusals.DiscussionOfAnotherBill;
        if (plan.DiscussionOf(c.Item) == c.Thread)
            return Decision<MeetingEvent>.Accept();
        if (plan.DiscussionOf(c.Item) != c.Replaces)
            return DiscussionRefusals.DiscussionChosenMeanwhile;
        return new MeetingEvent.DiscussionSet(c.Item, c.Thread);
    }

    public static Decision<MeetingEvent> Find(Meeting meeting, MeetingCommand.FindDiscussions c, DecisionContext context)
    {
        if (meeting is Meeting.Unscheduled || meeting.HasEnded || context.GetFact<DiscussionsFact>(context.To) is not { } found)
            return Decision<MeetingEvent>.Accept();
        var plan = meeting.ItsPlan;
        return Decision<MeetingEvent>.Accept(
        [
            .. from item in plan.Items
               where (c.Item is null || c.Item == item.Item) && plan.DiscussionOf(item.Item) is null
               let thread = ItemDiscussions.Find(MeetingId.Of(context.To), plan, item, found, isBeingWritten: c.Item is not null)
               where thread is not null
               select new MeetingEvent.DiscussionSet(item.Item, thread),
        ]);
    }

    /// <summary>A post that was begun in the room may be sent after the adjournment, so an ended meeting records it too.</summary>
    public static Decision<MeetingEvent> Note(Meeting meeting, MeetingCommand.NoteDiscussion c)
    {
        if (meeting is Meeting.Unscheduled || meeting.ItsPlan.Find(c.Item) is null || meeting.ItsPlan.DiscussionOf(c.Item) is not null)
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.DiscussionSet(c.Item, c.Thread);
    }

    /// <summary>An item that a person gives another bill loses the discussion of the old one.</summary>
    public static Decision<MeetingEvent> UnlinkDiscussionIfBillChanges(Meeting before, Decision<MeetingEvent> decision)
    {
        if (decision.Refusal is not null || decision.Events is not [MeetingEvent.ItemChanged { Item: var now }, ..])
            return decision;
        var plan = before.ItsPlan;
        if (plan.DiscussionOf(now.Item) is null || plan.Find(now.Item)?.Text.Bill is not { } bill || bill == now.Text.Bill)
            return decision;
        return Decision<MeetingEvent>.Accept([.. decision.Events, new MeetingEvent.DiscussionSet(now.Item, Thread: null)]);
    }
}
