namespace CalCities.Collab.Meetings.Record;

/// <summary>
/// When a meeting has adopted an earlier one's minutes, they are approved in that one's own record; when the vote is voided or taken up
/// again, they are a draft again.
/// </summary>
public sealed class ApproveMinutesWhenAdopted : IPolicy<MeetingEvent, MeetingCommand>
{
    public static string Name => "approve-minutes-when-adopted";

    public static ImmutableArray<PolicyCommand<MeetingCommand>> When(Recorded<MeetingEvent> recorded) => recorded.Event switch
    {
        MeetingEvent.MinutesAdopted e =>
            [new(e.Of.Stream,
                new MeetingCommand.ApproveMinutes(new MeetingId(recorded.Stream.Key), e.Vote, e.Group, e.Title, e.At ?? recorded.Time)
                {
                    AsCorrected = e.AsCorrected,
                })],
        MeetingEvent.AdoptionUndone e => [new(e.Of.Stream, new MeetingCommand.UndoApproval(new MeetingId(recorded.Stream.Key), e.Vote))],
        _ => [],
    };
}
