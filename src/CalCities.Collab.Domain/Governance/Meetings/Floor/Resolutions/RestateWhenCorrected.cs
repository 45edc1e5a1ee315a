namespace CalCities.Collab.Meetings.Floor;

/// <summary>A resolution's trail has its count, so a corrected ballot must reach it.</summary>
public sealed class RestateWhenCorrected : IPolicy<MeetingEvent, MeetingCommand>
{
    public static string Name => "restate-resolution-when-corrected";

    /// <summary>Released hubs left the old count in the trail.</summary>
    public static bool CoversWholeLog => true;

    public static ImmutableArray<PolicyCommand<MeetingCommand>> When(Recorded<MeetingEvent> recorded) =>
        recorded.Event is MeetingEvent.BallotCorrected e ? [new(recorded.Stream, new MeetingCommand.RestateResolution(e.Vote))] : [];
}
