using System.Collections.Immutable;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Threads;

/// <summary>Where a thread's motions are and what came of its subject, worked out once for all its pages.</summary>
internal sealed record DebateTrail(ImmutableArray<MotionPlace> Places, ImmutableArray<OutcomeStep> Steps)
{
    public static async Task<DebateTrail> Read(
        LiveTopics topics, DebateQueries debates, MeetingQueries schedule, ThreadId id, CancellationToken cancel)
    {
        var reading = new DebateReading(topics, cancel);
        if (await reading.Thread(id) is not { Head: { } head } thread)
            return new([], []);

        // The index first: what it says has arrived is then in the streams too.
        List<(Submission Sent, MotionReached Reached)> motions = [];
        foreach (var sent in thread.Submissions)
            motions.Add((sent, await debates.Reached(DebatedMotion.SourceOf(id, sent.Proposal), cancel)));
        List<MeetingView> meetings = [];
        foreach (var meeting in await debates.MeetingsOn(head.Bill, id, head.Group, cancel))
            meetings.Add(await reading.Meeting(meeting));

        var steps = OutcomeSteps.Of(thread, meetings, await reading.Position(head.Bill));
        if (motions.Count == 0)
            return new([], steps);
        var places = new MotionPlaces(thread, await reading.Docket(head.Group), meetings, await schedule.Of(head.Group, cancel));
        return new([.. motions.Select(motion => places.Of(motion.Sent, motion.Reached))], steps);
    }
}
