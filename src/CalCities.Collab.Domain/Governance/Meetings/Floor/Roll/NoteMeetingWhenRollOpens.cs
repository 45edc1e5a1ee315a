using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A group hears when one of its meetings begins to sit, and when that is over.</summary>
public sealed class NoteMeetingWhenRollOpens : IPolicy<MeetingEvent, GroupCommand>
{
    public static string Name => "note-meeting-when-roll-opens";

    public static ImmutableArray<PolicyCommand<GroupCommand>> When(Recorded<MeetingEvent> recorded)
    {
        return recorded.Event switch
        {
            MeetingEvent.RollOpened { Group: { } group } => Note(group, isSitting: true),
            MeetingEvent.RollClosed e => Note(e.Group, isSitting: false),
            MeetingEvent.Adjourned { Group: { } group } => Note(group, isSitting: false),
            MeetingEvent.Cancelled { Group: { } group } => Note(group, isSitting: false),
            MeetingEvent.RecordCorrected e => Note(e.Status.Group, isSitting: e.Status.Phase is not null),
            _ => [],
        };

        ImmutableArray<PolicyCommand<GroupCommand>> Note(GroupId group, bool isSitting) =>
            [new(group.Stream, new GroupCommand.NoteMeeting(new(recorded.Stream.Key), isSitting))];
    }
}
