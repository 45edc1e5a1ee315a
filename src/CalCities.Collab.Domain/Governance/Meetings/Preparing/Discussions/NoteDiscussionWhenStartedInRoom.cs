using CalCities.Collab.Threads;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>The discussion that a first post in the room starts becomes its item's.</summary>
public sealed class NoteDiscussionWhenStartedInRoom : IPolicy<ThreadEvent, MeetingCommand>
{
    public static string Name => "note-discussion-when-started-in-room";

    public static ImmutableArray<PolicyCommand<MeetingCommand>> When(Recorded<ThreadEvent> recorded) =>
        recorded.Event is ThreadEvent.Opened { ForItem: { } place }
            ? [new(place.Meeting.Stream, new MeetingCommand.NoteDiscussion(place.Item, new(recorded.Stream.Key)))]
            : [];
}
