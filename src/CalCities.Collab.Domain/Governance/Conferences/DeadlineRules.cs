using CalCities.Collab.Meetings;

namespace CalCities.Collab.Conferences;

/// <summary>The deadline for resolutions moves with the committee's meeting, and that for petitions with the Assembly.</summary>
public static class DeadlineRules
{
    public static DateTimeOffset SubmitBy(DateOnly lastDay) => California.EndOf(lastDay).AddMinutes(-1);

    /// <summary>A deadline at midnight belongs to the day that ends then.</summary>
    public static DateOnly LastDayOf(ConferencePlan plan) => California.Day(plan.SubmitBy.AddTicks(-1));

    public static int DaysBefore(DateTimeOffset meeting, DateOnly lastDay) => California.Day(meeting).DayNumber - lastDay.DayNumber;

    public static int HoursBefore(DateTimeOffset assembly, DateTimeOffset signBy) =>
        (int)Math.Max(0, (assembly - signBy).Ticks / TimeSpan.TicksPerHour);

    internal static Decision<ConferenceEvent> FollowMeeting(Conference state, ConferenceCommand.FollowMeeting c, DecisionContext context)
    {
        if (ConferenceRights.Record.Validate(Relations.Of(context.Actor)) is { } refusal)
            return refusal;
        if (state.Plan is not { } before)
            return ConferenceRefusals.NoSuchConference;
        if (c.Meeting != before.CommitteeMeeting && c.Meeting != before.AssemblyMeeting)
            return ConferenceDecider.Unchanged;

        var plan = WithDistance(before, c);
        if (plan.PetitionHours is { } hours && context.GetFact<MeetingFact>(plan.AssemblyMeeting.Stream) is { } assembly)
            plan = plan with { SignBy = assembly.Starts.AddHours(-hours) };
        if (plan.SubmitDays is { } days && context.GetFact<MeetingFact>(plan.CommitteeMeeting.Stream) is { } committee)
            plan = plan with { SubmitBy = SubmitBy(California.Day(committee.Starts).AddDays(-days)) };
        if (plan.SubmitBy > plan.SignBy)
            plan = plan with { SubmitBy = plan.SignBy };
        return plan == before ? ConferenceDecider.Unchanged : new ConferenceEvent.DeadlinesMoved(plan);
    }

    /// <summary>An earlier release's plan has only dates, so the first move of a meeting records the distance.</summary>
    private static ConferencePlan WithDistance(ConferencePlan plan, ConferenceCommand.FollowMeeting c) => c.Meeting == plan.AssemblyMeeting
        ? plan with { PetitionHours = plan.PetitionHours ?? HoursBefore(c.From, plan.SignBy) }
        : plan with { SubmitDays = plan.SubmitDays ?? DaysBefore(c.From, LastDayOf(plan)) };
}
