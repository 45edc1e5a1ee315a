using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Posts;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Preparing.Debates;

/// <summary>Where a thread's motions are and what came of its subject, worked out once for all its pages.</summary>
internal sealed record DebateTrail(ImmutableArray<MotionPlace> Places, ImmutableArray<OutcomeStep> Steps)
{
    public ThreadProgress Progress { get; private init; } = new(null, []);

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
        var found = await Task.WhenAll(
            thread.BillNumbers().Cast<BillNumbers.BillId?>().DefaultIfEmpty()
                .Select(bill => debates.MeetingsOn(bill, id, head.Group, cancel)));
        foreach (var meeting in found.SelectMany(ids => ids).Distinct())
            meetings.Add(await reading.Meeting(meeting));

        // Outsiders read this trail too.
        var isKept = head.Readers == Readers.AllMembers && (await reading.Group(head.Group)).Privacy.IsRosterPrivate;
        if (isKept)
            meetings.RemoveAll(meeting => meeting.Plan?.Group == head.Group);

        var position = await reading.Position(head.Bill);
        var steps = OutcomeSteps.WithoutRepeats(OutcomeSteps.Of(thread, meetings, position));
        ImmutableArray<PostInsert> results =
            [.. steps.Select(step => new PostInsert(step.At, $"{step.Heading} {step.Words} ({step.Source})", step.Address))];
        ImmutableArray<MotionPlace> places = [.. motions.Select(motion => MotionPlaces.InPrivate(motion.Sent))];
        if (motions.Count > 0 && !isKept)
        {
            var finder = new MotionPlaces(thread, await reading.Docket(head.Group), meetings, await schedule.Of(head.Group, cancel));
            places = [.. motions.Select(motion => finder.Of(motion.Sent, motion.Reached))];
        }

        var decided = places.Where(place => place.IsDecided).Select(place => place.Proposal).Concat(Overtaken(thread, position));
        var progress = new ThreadProgress(Headline(id, steps, Upcoming(thread, meetings)), results) { Decided = [.. decided] };
        return new(places, steps) { Progress = progress };
    }

    /// <summary>Motions for a position that were never sent, and whose group has taken one since they were proposed.</summary>
    private static IEnumerable<int> Overtaken(ThreadView thread, Positions.PositionView position) =>
        from motion in thread.Proposals
        where motion.Words.Position is not null && thread.Submissions.All(sent => sent.Proposal != motion.Number)
        where position.Entries.Any(vote =>
            vote.By?.Group == thread.Head!.Group && vote.Standing == ResolutionStatus.Adopted && vote.At > motion.Wordings[0].At)
        select motion.Number;

    /// <summary>The next meeting of the thread's group or the Board that has its subject on the agenda and hasn't dealt with it.</summary>
    private static PostInsert? Upcoming(ThreadView thread, List<MeetingView> meetings) =>
        (from meeting in meetings
         where meeting is { Plan: not null, State: not (Meeting.Adjourned or Meeting.Cancelled) }
         let plan = meeting.Plan!
         where plan.Group == thread.Head!.Group || plan.Group == GroupId.Board
         where OutcomeSteps.ItemsOf(thread, plan, meetings)
             .Any(item => plan.Items.Contains(item) && (meeting.Session is not { } session || !ItemResults.IsSettled(plan, session, item)))
         orderby plan.Starts
         let whose = plan.Group == thread.Head!.Group ? "the" : "the Board’s"
         let text = $"On {whose} agenda for {California.Date(plan.Starts)}"
         select new PostInsert(plan.Starts, text, $"/meetings/{meeting.Meeting}")).FirstOrDefault();

    private static PostInsert? Headline(ThreadId thread, ImmutableArray<OutcomeStep> steps, PostInsert? upcoming)
    {
        var leading = OutcomeSteps.Headline(steps).ToList();
        if (leading.Count == 0 || (upcoming is not null && !leading[0].IsAdopted))
            return upcoming;
        var parts = leading.Select(step => $"{step.Heading} {step.Words}").Concat(upcoming is null ? [] : [upcoming.Text]);
        return new(leading[^1].At, string.Join(" · ", parts), $"/threads/{thread}#what-happened");
    }
}

public sealed class DecidedMotions(LiveTopics topics, DebateQueries debates, MeetingQueries schedule) : IDecidedMotions
{
    public async Task<ImmutableArray<int>> In(ThreadId thread) =>
        (await DebateTrail.Read(topics, debates, schedule, thread, CancellationToken.None)).Progress.Decided;
}
