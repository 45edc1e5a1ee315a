using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>When and where a meeting is held, or that it is not.</summary>
internal static class ScheduleRules
{
    public static Decision<MeetingEvent> Schedule(MeetingContext context, MeetingCommand.Schedule c)
    {
        if (context.Meeting is not Meeting.Unscheduled)
            return MeetingRefusals.AlreadyScheduled;
        if (context.Decision.GetFact<GroupFact>(c.Group.Stream) is not { HasEnded: false } group)
            return MeetingRefusals.NoSuchGroup;
        if (MeetingRights.Manage.Validate(MeetingRights.ToMeetingsOf(context.By.Profile, c.Group)) is { } refusal)
            return refusal;
        if (Cleaned.Title(c.Title) is not { } title)
            return MeetingRefusals.BadTitle;
        if (Cleaned.Place(c.Place) is not { } place)
            return MeetingRefusals.BadPlace;
        if (c.Starts <= context.Time)
            return MeetingRefusals.InThePast;
        var noticeHours = c.IsSpecial ? group.Rules.SpecialNoticeHours : group.Rules.NoticeHours;
        var by = Byline.Of(context.By.Profile, c.Group);
        return new MeetingEvent.Scheduled(c.Group, group.Name, title, c.IsSpecial, c.Starts, place, noticeHours, by);
    }

    public static Decision<MeetingEvent> Rearrange(MeetingContext context, MeetingCommand.Rearrange c)
    {
        var plan = context.Plan;
        var keepsTitleAndStart = c.Starts == plan.Starts && PlainText.Line(c.Title) == plan.Title;
        if (context.LacksInGroup(MeetingRights.Manage) is { } refusal)
            return refusal;
        if (context.Meeting.HasBegun && !keepsTitleAndStart)
            return MeetingRefusals.BegunAlready;
        if (Cleaned.Title(c.Title) is not { } title)
            return MeetingRefusals.BadTitle;
        if (Cleaned.Place(c.Place) is not { } place)
            return MeetingRefusals.BadPlace;
        if (c.Starts != plan.Starts && c.Starts <= context.Time)
            return MeetingRefusals.InThePast;
        if (keepsTitleAndStart && place == plan.Place)
            return Decision<MeetingEvent>.Accept();
        var saved = MeetingCommand.Rearrange.Outline(plan.Title, plan.Starts, plan.Place);
        if (Edits.WouldOverwrite(c.Replaces, saved, MeetingCommand.Rearrange.Outline(title, c.Starts, place)))
            return Edits.SavedMeanwhile;
        var movesConference = c.Starts != plan.Starts && !plan.Conferences.IsEmpty;
        var rearranged = new MeetingEvent.Rearranged(title, c.Starts, place, context.Byline)
        {
            Group = plan.Group,
            Move = movesConference ? new(plan.Starts, plan.Conferences) : null,
        };
        // Regrets were for the earlier time.
        var outdated = plan.Absences.Regrets.Where(_ => c.Starts != plan.Starts).Select(seat => new MeetingEvent.RegretsTakenBack(seat));
        return Decision<MeetingEvent>.Accept([rearranged, .. outdated]);
    }

    public static Decision<MeetingEvent> Cancel(MeetingContext context, MeetingCommand.Cancel c)
    {
        if (context.LacksInGroup(MeetingRights.Manage) is { } refusal)
            return refusal;
        if (context.Meeting.HasBegun)
            return MeetingRefusals.BegunAlready;
        if (Cleaned.Reason(c.Reason) is not { } reason)
            return MeetingRefusals.BadReason;
        var unfinished = DocketItemRules.Unfinished(MeetingId.Of(context.Decision.To), context.Plan, session: null);
        return new MeetingEvent.Cancelled(reason, context.Byline) { Group = context.Plan.Group, Unfinished = unfinished };
    }
}
