using CalCities.Collab.Kernel;

namespace CalCities.Collab.Meetings;

/// <summary>Minutes are published one meeting at a time, so that no setting can open a body's whole past by mistake.</summary>
internal static class PublicationRules
{
    public static Decision<MeetingEvent> Publish(Turn turn, MeetingCommand.PublishMinutes c)
    {
        if (turn.LacksInGroup(MeetingRights.Publish) is { } refusal)
            return refusal;
        if (turn.Meeting is not Meeting.Adjourned)
            return MeetingRefusals.NoMinutesYet;
        if (turn.Plan.Minutes.AreTheLog)
            return MinutesRefusals.LogIsForMembers;
        if (turn.Plan.Minutes.Publication == (c.IncludesDraft ? Publication.AlsoAsDraft : Publication.OnceFinal))
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.MinutesPublished(c.IncludesDraft, turn.Byline);
    }

    public static Decision<MeetingEvent> Withdraw(Turn turn)
    {
        if (turn.LacksInGroup(MeetingRights.Publish) is { } refusal)
            return refusal;
        if (turn.Plan.Minutes.Publication == Publication.Never)
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.MinutesWithdrawn(turn.Byline);
    }
}
