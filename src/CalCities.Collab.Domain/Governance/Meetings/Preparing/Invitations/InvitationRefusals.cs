namespace CalCities.Collab.Meetings.Preparing;

public static class InvitationRefusals
{
    public static readonly Refusal MeetingWasMoved =
        new("MeetingWasMoved", "The meeting was moved to another time. Check the new time, then try again.");

    public static readonly Refusal RemindedLately =
        new("RemindedLately", "They were reminded less than 12 hours ago. Give them some time, or send an announcement.");

    public static readonly Refusal TooLateToRemind =
        new("TooLateToRemind", "The meeting has begun or its time has passed. Send an announcement from the group’s page instead.");

    public static readonly Refusal NoDiscussions =
        new("NoDiscussions", "No item of this agenda has a discussion yet. Put bills on the agenda, or start a discussion of one.");
}
