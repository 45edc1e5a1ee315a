using CalCities.Collab.Elections;

namespace CalCities.Collab.Meetings.Record;

/// <summary>The steps and the result of an election that is held in a meeting go into its minutes.</summary>
public sealed class ReportWhenElected : IPolicy<ElectionEvent, MeetingCommand>
{
    public static string Name => "report-when-elected";

    public static ImmutableArray<PolicyCommand<MeetingCommand>> When(Recorded<ElectionEvent> recorded) =>
        recorded.Event switch
        {
            ElectionEvent.StepReported e => [new(e.Meeting.Stream, new MeetingCommand.ReportElection(e.Words))],
            ElectionEvent.Finished { Meeting: { } meeting } e =>
            [new(meeting.Stream, new MeetingCommand.ReportElection(e.ForMinutes ?? e.Report) { Winners = e.Winners })],
            _ => [],
        };
}
