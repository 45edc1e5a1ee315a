using CalCities.Collab.Kernel;

namespace CalCities.Collab.Meetings;

/// <summary>An item put off to a given later meeting leaves the one agenda, and comes to the other exactly once.</summary>
internal static class TablingRules
{
    public static Decision<MeetingEvent> TableItem(Turn turn, MeetingCommand.TableItem c)
    {
        var plan = turn.Plan;
        if (turn.LacksInGroup(MeetingRights.Keep) is { } refusal)
            return refusal;
        if (plan.Find(c.Item) is not { } item)
            return MeetingRefusals.NoSuchItem;
        if (turn.Meeting is Meeting.Sitting && turn.Business.HasTakenUp(c.Item) && !turn.Session.IsPutOff(c.Item))
            return MeetingRefusals.ItemDone;
        if (plan.Tabled.Length >= MeetingLimits.MaxItems)
            return MeetingRefusals.TooManyItems;
        if (!c.To.IsAcceptable || turn.Given.Fact<MeetingFact>(c.To.Stream) is not { HasEnded: false } to)
            return MeetingRefusals.NoSuchLaterMeeting;
        if (to.Group != plan.Group || to.Starts <= plan.Starts || to.Starts <= turn.Time)
            return MeetingRefusals.NoSuchLaterMeeting;
        return new MeetingEvent.ItemTabled(item, c.To, to.Title, to.Starts, turn.Byline)
        {
            Group = item.Source is null ? null : plan.Group,
        };
    }

    public static Decision<MeetingEvent> TakeOver(Meeting meeting, MeetingCommand.TakeOver c)
    {
        if (meeting is Meeting.Unscheduled)
            return MeetingRefusals.NoSuchMeeting;
        if (meeting.HasEnded)
            return MeetingRefusals.HasEnded;
        var plan = meeting.ItsPlan;
        if (plan.TakenOver.Contains(new TakenItem(c.From, c.Item.Item)))
            return Decision<MeetingEvent>.Accept();
        if (plan.Items.Length >= MeetingLimits.MaxItems)
            return MeetingRefusals.TooManyItems;
        return new MeetingEvent.ItemTakenOver(c.Item with { Item = plan.LastItem + 1 }, c.From, c.Item.Item, c.By);
    }
}
