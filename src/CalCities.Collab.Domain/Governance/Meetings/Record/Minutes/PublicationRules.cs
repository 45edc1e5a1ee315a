using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Minutes are published one meeting at a time, so that no setting can open a body's whole past by mistake.</summary>
internal static class PublicationRules
{
    public static Decision<MeetingEvent> Publish(MeetingContext context, MeetingCommand.PublishMinutes c)
    {
        if (context.LacksInGroup(MeetingRights.Publish) is { } refusal)
            return refusal;
        if (context.Meeting is not Meeting.Adjourned)
            return MeetingRefusals.NoMinutesYet;
        if (context.Plan.Minutes.AreTheLog)
            return MinutesRefusals.LogIsForMembers;
        if (context.Plan.Minutes.Publication == (c.IncludesDraft ? Publication.AlsoAsDraft : Publication.OnceFinal))
            return Decision<MeetingEvent>.Accept();
        if (NamesHiddenSeat(context))
            return MinutesRefusals.NamesHiddenSeats;
        return new MeetingEvent.MinutesPublished(c.IncludesDraft, context.Byline);
    }

    public static Decision<MeetingEvent> Withdraw(MeetingContext context)
    {
        if (context.LacksInGroup(MeetingRights.Publish) is { } refusal)
            return refusal;
        if (context.Plan.Minutes.Publication == Publication.Never)
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.MinutesWithdrawn(context.Byline);
    }

    /// <summary>Minutes list everyone on the roll, present or absent.</summary>
    private static bool NamesHiddenSeat(MeetingContext context)
    {
        if (context.Decision.GetFact<GroupFact>(context.Plan.Group.Stream) is not { Privacy: { HidesAnyone: true } privacy })
            return false;
        var steps = context.Meeting.Journal.Steps;
        var rolls = steps.Select(step => step.Event).OfType<MeetingEvent.RollOpened>().SelectMany(roll => roll.Seats);
        var lastRoll = ((Meeting.Adjourned)context.Meeting).Session?.Roll.Seats.Values.Select(seat => seat.Seat) ?? [];
        var actors = steps.Select(step => step.Actor.Member).OfType<MemberId>();
        return rolls.Concat(lastRoll).SelectMany(seat => seat.Alternates.Add(seat.Holder)).Concat(actors).Any(privacy.Hides);
    }
}
