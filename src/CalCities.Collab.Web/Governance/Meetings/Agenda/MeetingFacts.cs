using CalCities.Collab.Kernel;

namespace CalCities.Collab.Meetings;

internal static class MeetingFacts
{
    /// <summary>What a meeting tells of itself right now; null if nobody has scheduled it.</summary>
    public static async Task<MeetingFact?> Of(IGrainFactory grains, MeetingId meeting) =>
        (await grains.GetGrain<ITellingGrain>(GrainId.Create(meeting.Stream.Type, meeting.Stream.Key)).Tell()).Fact as MeetingFact;
}
