namespace CalCities.Collab.Meetings.Record;

/// <summary>Minutes that have become final are stored, and so are those that an earlier release approved.</summary>
public sealed class StoreMinutesWhenFinal : IPolicy<MeetingEvent, MeetingCommand>
{
    public static string Name => "store-minutes-when-final";

    public static bool CoversWholeLog => true;

    public static ImmutableArray<PolicyCommand<MeetingCommand>> When(Recorded<MeetingEvent> recorded) =>
        recorded.Event is MeetingEvent.MinutesApproved { AsCorrected: false } or MeetingEvent.CorrectionsFinished
            ? [new(recorded.Stream, new MeetingCommand.StoreMinutes(recorded.Version))]
            : [];
}
