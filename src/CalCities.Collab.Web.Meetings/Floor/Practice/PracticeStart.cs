namespace CalCities.Collab.Meetings.Floor.Practice;

internal static class PracticeStart
{
    /// <summary>Sends the start to the first of today's ids that is still free, also when another browser takes one meanwhile.</summary>
    public static async Task<(MeetingId Meeting, Outcome Outcome)> AtNextId(
        IGrainFactory grains, MemberId chair, DateTimeOffset now, Func<MeetingId, Task<Outcome>> send)
    {
        foreach (var meeting in PracticeIds.For(chair, now))
        {
            if (await grains.GetGrain<IPracticeGrain>(meeting.Stream.Key).CommittedVersion() > 0)
                continue;
            var outcome = await send(meeting);
            if (outcome != new Outcome.Refused(MeetingRefusals.AlreadyScheduled))
                return (meeting, outcome);
        }

        return (default, new Outcome.Refused(PracticeRefusals.TooManyPractices));
    }
}
