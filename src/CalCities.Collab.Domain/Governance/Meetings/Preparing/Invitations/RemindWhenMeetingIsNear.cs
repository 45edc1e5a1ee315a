namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Members are reminded two days ahead, when a regular meeting's agenda has been posted for a day.</summary>
public sealed class RemindWhenMeetingIsNear : IDeadline<MeetingEvent, MeetingCommand>
{
    internal static readonly TimeSpan Ahead = TimeSpan.FromHours(48);

    public static string Name => "remind-when-meeting-is-near";

    public static ImmutableArray<Deadline<MeetingCommand>> When(Recorded<MeetingEvent> recorded) => recorded.Event switch
    {
        MeetingEvent.Scheduled e => [Before(e.Starts, recorded)],
        MeetingEvent.Rearranged e => [Before(e.Starts, recorded)],
        MeetingEvent.Cancelled => [Deadline<MeetingCommand>.TakenBack(recorded.Stream.Key)],
        _ => [],
    };

    private static Deadline<MeetingCommand> Before(DateTimeOffset starts, Recorded<MeetingEvent> recorded) => starts - Ahead > recorded.Time
        ? new(recorded.Stream.Key, starts - Ahead, new(recorded.Stream, new MeetingCommand.SendReminder(starts)))
        : Deadline<MeetingCommand>.TakenBack(recorded.Stream.Key);
}
