using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>The group seats those whom its meeting elected, and follows a correction of that.</summary>
public sealed class SeatWhenSettled : IPolicy<MeetingEvent, GroupCommand>
{
    public static string Name => "seat-when-settled";

    public static ImmutableArray<PolicyCommand<GroupCommand>> When(Recorded<MeetingEvent> recorded) =>
        recorded.Event is MeetingEvent.OfficesSettled e
            ? [new(e.Group.Stream, new GroupCommand.SeatFromMeeting(MeetingId.Of(recorded.Stream), e.Now, e.Was))]
            : [];
}
