using System.Collections.Immutable;
using CalCities.Collab.Elections;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Meetings;

/// <summary>The result of an election that was held in a meeting goes into its minutes.</summary>
public sealed class ReportWhenElected : IPolicy<ElectionEvent, MeetingCommand>
{
    public static string Name => "report-when-elected";

    public static ImmutableArray<PolicyCommand<MeetingCommand>> When(Recorded<ElectionEvent> recorded) =>
        recorded.Event is ElectionEvent.Finished { Meeting: { } meeting } e
            ? [new(meeting.Stream, new MeetingCommand.ReportElection(e.Report))]
            : [];
}
