namespace CalCities.Collab.Meetings.Floor;

/// <summary>A chair who lost must not be able to stay in office by never adjourning.</summary>
public sealed class HandOverWhenDayEnds : IDeadline<MeetingEvent, MeetingCommand>
{
    public static string Name => "hand-over-when-day-ends";

    public static ImmutableArray<Deadline<MeetingCommand>> When(Recorded<MeetingEvent> recorded)
    {
        if (recorded.Event is not (MeetingEvent.CandidatePut or MeetingEvent.Reported { Winners: not null }
            or MeetingEvent.OfficesSettled { Now.Winners.IsEmpty: true }))
            return [];
        var midnight = California.At(California.Day(recorded.Time).AddDays(1), TimeOnly.MinValue);
        return [new(recorded.Stream.Key, midnight, new(recorded.Stream, new MeetingCommand.HandOverOffices()))];
    }
}
