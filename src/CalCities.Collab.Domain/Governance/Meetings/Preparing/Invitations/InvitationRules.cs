namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Members say whether they are coming, and are reminded. None of it touches the roll.</summary>
public static class InvitationRules
{
    /// <summary>Two officers who both press the button send one email.</summary>
    private static readonly TimeSpan BetweenReminders = TimeSpan.FromHours(12);

    /// <summary>Someone who is excused is not coming, unless they have accepted since.</summary>
    public static Rsvp AnswerOf(this MeetingPlan plan, MemberId seat)
    {
        if (plan.Absences.Accepted.Contains(new(seat, plan.Starts)))
            return Rsvp.Coming;
        return plan.Absences.Regrets.Contains(seat) || plan.Absences.Excused.Contains(seat) ? Rsvp.NotComing : Rsvp.Undecided;
    }

    internal static Decision<MeetingEvent> Answer(MeetingContext context, MeetingCommand.AnswerInvitation c)
    {
        if (AbsenceRights.ValidateRegrets(context.By.Profile, context.Meeting) is { } refusal)
            return refusal;
        if (!Enum.IsDefined(c.Answer))
            return KernelRefusals.UnknownCommand;
        // Lists and programs keep a time to the millisecond.
        if (c.Starts.ToUnixTimeMilliseconds() != context.Plan.Starts.ToUnixTimeMilliseconds())
            return InvitationRefusals.MeetingWasMoved;
        var seat = context.By.Member;
        var hasSentRegrets = context.Plan.Absences.Regrets.Contains(seat);
        if (c.Answer == Rsvp.NotComing)
            return hasSentRegrets ? Decision<MeetingEvent>.Accept() : new MeetingEvent.RegretsSent(seat, context.Byline);
        ImmutableArray<MeetingEvent> events = hasSentRegrets ? [new MeetingEvent.RegretsTakenBack(seat)] : [];
        return Decision<MeetingEvent>.Accept((c.Answer, context.Plan.AnswerOf(seat)) switch
        {
            (Rsvp.Coming, not Rsvp.Coming) => events.Add(new MeetingEvent.InvitationAccepted(seat, context.Plan.Starts)),
            (Rsvp.Undecided, Rsvp.Coming) => events.Add(new MeetingEvent.AcceptanceTakenBack(seat)),
            _ => events,
        });
    }

    internal static Decision<MeetingEvent> RequestAnswers(MeetingContext context, MeetingCommand.SendReminder c)
    {
        if (context.LacksInGroup(MeetingRights.Manage) is { } refusal)
            return refusal;
        if (context.Meeting is not Meeting.Planned || context.Plan.Starts <= context.Time)
            return InvitationRefusals.TooLateToRemind;
        if (c.Starts != context.Plan.Starts)
            return InvitationRefusals.MeetingWasMoved;
        if (context.Time - context.Plan.Absences.RemindedAt < BetweenReminders)
            return InvitationRefusals.RemindedLately;
        return new MeetingEvent.AnswersRequested();
    }

    internal static Decision<MeetingEvent> AskForStances(MeetingContext context, MeetingCommand.AskForStances c)
    {
        if (context.LacksInGroup(MeetingRights.Manage) is { } refusal)
            return refusal;
        if (context.Meeting is not Meeting.Planned || context.Plan.Starts <= context.Time)
            return InvitationRefusals.TooLateToRemind;
        if (c.Discussions is { IsDefaultOrEmpty: true } or { Length: > MeetingLimits.MaxItems }
            || !c.Discussions.All(thread => thread.Stream.IsWellFormed()))
            return InvitationRefusals.NoDiscussions;
        if (c.IsReminder && context.Time - context.Plan.Absences.RemindedOfStancesAt < BetweenReminders)
            return InvitationRefusals.RemindedLately;
        return new MeetingEvent.StancesRequested([.. c.Discussions.Distinct()], c.IsReminder);
    }

    /// <summary>A reminder that comes too early or too late is no failure: there is nothing to do.</summary>
    internal static Decision<MeetingEvent> Remind(Meeting meeting, MeetingCommand.SendReminder c, DateTimeOffset now) =>
        meeting is Meeting.Planned { Plan.Starts: var starts } && starts == c.Starts && starts > now
        && starts - now <= RemindWhenMeetingIsNear.Ahead
            ? new MeetingEvent.ReminderSent()
            : Decision<MeetingEvent>.Accept();
}
