using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A seat that is vacated or filled while a meeting sits comes into that meeting's own record: no ballot asks the group.</summary>
public sealed class ReviseRollWhenSeatsChange : IPolicy<GroupEvent, MeetingCommand>
{
    public static string Name => "revise-roll-when-seats-change";

    public static ImmutableArray<PolicyCommand<MeetingCommand>> When(Recorded<GroupEvent> recorded)
    {
        return recorded.Event switch
        {
            GroupEvent.MeetingNoted { IsSitting: true } e => [Revise(e.Meeting)],
            GroupEvent.SeatsChangedInMeeting e => [.. e.Meetings.Select(Revise)],
            _ => [],
        };

        PolicyCommand<MeetingCommand> Revise(MeetingId meeting) =>
            new(meeting.Stream, new MeetingCommand.ReviseRoll(new(recorded.Stream.Key)));
    }
}
