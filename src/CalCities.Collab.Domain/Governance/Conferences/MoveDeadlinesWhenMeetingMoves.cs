using CalCities.Collab.Meetings;

namespace CalCities.Collab.Conferences;

/// <summary>A conference learns that one of its meetings has another start.</summary>
public sealed class MoveDeadlinesWhenMeetingMoves : IPolicy<MeetingEvent, ConferenceCommand>
{
    public static string Name => "move-deadlines-when-meeting-moves";

    public static ImmutableArray<PolicyCommand<ConferenceCommand>> When(Recorded<MeetingEvent> recorded)
    {
        if (recorded.Event is not MeetingEvent.Rearranged { Move: { } move })
            return [];
        var follow = new ConferenceCommand.FollowMeeting(new(recorded.Stream.Key), move.From);
        return [.. move.Conferences.Select(conference => new PolicyCommand<ConferenceCommand>(conference.Stream, follow))];
    }
}
