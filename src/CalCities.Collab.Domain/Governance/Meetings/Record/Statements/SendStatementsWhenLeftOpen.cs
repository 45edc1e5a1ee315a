namespace CalCities.Collab.Meetings.Record;

/// <summary>Results count before the adjournment, so a chair must not be able to hold the statements back by never adjourning.</summary>
public sealed class SendStatementsWhenLeftOpen : IDeadline<MeetingEvent, MeetingCommand>
{
    /// <summary>Longer than a meeting goes without a vote.</summary>
    public static readonly TimeSpan Idle = TimeSpan.FromHours(6);

    public static string Name => "send-statements-when-left-open";

    public static ImmutableArray<Deadline<MeetingCommand>> When(Recorded<MeetingEvent> recorded) => recorded.Event switch
    {
        MeetingEvent.CalledToOrder or MeetingEvent.VoteClosed or MeetingEvent.RecordCorrected { Status.Phase: not null } =>
            [new(recorded.Stream.Key, recorded.Time + Idle, new(recorded.Stream, new MeetingCommand.SendStatements()))],
        MeetingEvent.Adjourned or MeetingEvent.LateRecordEnded => [Deadline<MeetingCommand>.TakenBack(recorded.Stream.Key)],
        _ => [],
    };
}
