using CalCities.Collab.Demo.FirstPage;
using CalCities.Collab.Demo.Scenes;
using CalCities.Collab.Live.Watching;
using CalCities.Collab.Meetings;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Demo.Actors;

/// <summary>While someone is looking at a demonstration, other personas write, report from a hearing and vote.</summary>
internal sealed class DemoActors(
    DemoAudience audience, DemoStage stage, DemoFiles files, MeetingQueries meetings, IGrainFactory grains, TimeProvider clock,
    Broadcasts broadcasts, ILogger<DemoActors> logger) : PeriodicJob(TimeSpan.FromSeconds(1), clock, logger)
{
    private const int ThreadsAtOnce = 8;

    /// <summary>More than the members of a committee that hears the story's bill.</summary>
    private const int MaxCuesOfRoll = 16;

    private static readonly TimeSpan Typing = TimeSpan.FromSeconds(5), BetweenOtherThreads = TimeSpan.FromSeconds(45);

    /// <summary>The first page reports its watchers once a second.</summary>
    private static readonly TimeSpan FrontStays = TimeSpan.FromSeconds(3);

    /// <summary>The live meeting adjourns when nobody has looked for this long.</summary>
    private static readonly TimeSpan Deserted = TimeSpan.FromMinutes(10);

    /// <summary>For so long after a visitor's last live page, nobody writes or votes as their persona.</summary>
    private static readonly TimeSpan Reserved = TimeSpan.FromHours(1);

    private readonly Dictionary<MemberId, DateTimeOffset> lastSeen = [];
    private readonly Dictionary<ThreadId, DateTimeOffset> typingSince = [];
    private readonly LiveMeeting meeting = new(stage, audience, meetings);
    private readonly SemaphoreSlim turn = new(1);
    private DemoContent? today;
    private DateTimeOffset lastLook, nextOtherThread;
    private int otherThreads;

    protected override Task RunOnce(CancellationToken cancel) => Act(cancel);

    /// <summary>Does what is due this second.</summary>
    internal Task Act(CancellationToken cancel) => InTurn(async moment =>
    {
        if (moment.Now - lastLook > Deserted)
            await meeting.End(Content(moment), moment, cancel);
        if (moment.Visitors.IsEmpty)
            return;
        lastLook = moment.Now;
        if (audience.IsPaused)
            return;
        var content = Content(moment);
        await Hear(content, moment, cancel);
        await meeting.GoOn(content, moment, cancel);
        await Discuss(content, moment, cancel);
        await TakePosition(moment, cancel);
    }, cancel);

    /// <summary>Brings the meeting to where this tour begins, and lets paused actors go on.</summary>
    internal Task Prepare(Tour tour, CancellationToken cancel) => InTurn(async moment =>
    {
        lastLook = lastSeen[new(tour.Persona)] = moment.Now;
        audience.Pause(false);
        await Hear(Content(moment), moment, cancel);
        if (tour == Tour.Story)
            await BeginStoryHearing(Content(moment), moment, cancel);
        await meeting.Prepare(tour, Content(moment), moment, cancel);
    }, cancel);

    internal Task EndTour(CancellationToken cancel) => InTurn(_ =>
    {
        meeting.StopWaiting();
        return Task.CompletedTask;
    }, cancel);

    public override void Dispose()
    {
        turn.Dispose();
        base.Dispose();
    }

    private async Task InTurn(Func<DemoMoment, Task> act, CancellationToken cancel)
    {
        await turn.WaitAsync(cancel);
        try
        {
            await act(Look());
        }
        finally
        {
            turn.Release();
        }
    }

    private DemoMoment Look()
    {
        var now = Clock.GetUtcNow();
        var watching = broadcasts.Members().Select(one => new DemoVisitor(one.Member, $"/{one.Stream.Type}s/{one.Stream.Key}"));
        DemoVisitor[] atFront = now - audience.FrontSeen < FrontStays ? [new(new(""), DemoFront.Path)] : [];
        var moment = new DemoMoment(now, [.. audience.Visitors, .. watching, .. atFront]);
        foreach (var visitor in moment.Visitors)
            lastSeen[visitor.Member] = now;
        return moment with { Recent = [.. lastSeen.Where(seen => now - seen.Value < Reserved).Select(seen => seen.Key)] };
    }

    private DemoContent Content(DemoMoment moment)
    {
        var day = California.Day(moment.Now);
        today = today?.FirstDay == day ? today : files.Read(new(day, moment.Now));
        return today with { Now = moment.Now };
    }

    /// <summary>After the committee's vote on the story's bill, staff take its position when a visitor opens the bill's page.</summary>
    private async Task TakePosition(DemoMoment moment, CancellationToken cancel)
    {
        var id = PositionId.Of(Story.Bill);
        if (!moment.IsOpen(Story.BillPage) || stage.IsResting(id.Stream, moment))
            return;
        var (view, version, _) = await stage.Read(id, cancel);
        if (Story.Vote(view) is not { Standing: ResolutionStatus.Adopted } vote || view!.InForce?.Words == vote.Words)
            return;
        var take = new PositionCommand.TakeUnderPolicy(vote.Words, "Neighbors should be heard in public before a landfill is permitted");
        await stage.Play(DemoCue.Of(Cast.Staff, take, rest: 3), id.Stream, version, Story.BillPage, moment, cancel);
    }

    private async Task Discuss(DemoContent content, DemoMoment moment, CancellationToken cancel)
    {
        foreach (var thread in moment.Visitors.SelectMany(visitor => ThreadsOn(visitor.Page, content)).Distinct().Take(ThreadsAtOnce))
            await Write(thread, content, moment, isWatched: true, cancel);

        var others = content.Threads.Where(thread => thread is { Readers: Readers.AllMembers, Later.IsEmpty: false }).ToList();
        if (moment.Now < nextOtherThread || others.Count == 0)
            return;
        nextOtherThread = moment.Now + BetweenOtherThreads;
        await Write(others[otherThreads++ % others.Count].Id, content, moment, isWatched: false, cancel);
    }

    private IEnumerable<ThreadId> ThreadsOn(string page, DemoContent content) => page.Split('/') switch
    {
        ["", "threads", var thread] => [new ThreadId(thread)],
        ["", "bills", var bill] => content.Threads.Where(thread => thread.Bill?.Value == bill).Select(thread => thread.Id),
        ["", "meetings", var id] when id == audience.Meeting?.Value =>
            content.Threads.Where(thread => IsInTheRoom(thread, content)).Select(thread => thread.Id),
        _ => page == DemoFront.Path ? [Story.Debate] : [],
    };

    private bool IsInTheRoom(DemoThread? thread, DemoContent content) =>
        thread?.Bill is { } bill && bill == meeting.Bill && thread.Group == content.LiveMeeting?.Group;

    private async Task Write(ThreadId thread, DemoContent content, DemoMoment moment, bool isWatched, CancellationToken cancel)
    {
        if (stage.IsResting(thread.Stream, moment))
            return;
        var (view, version, _) = await stage.Read(thread, cancel);
        var script = content.Threads.FirstOrDefault(one => one.Id == thread);
        if (view is null)
            return;
        var cue = ThreadCues.Next(view, script, content.Replies, moment);
        if (cue is null && IsInTheRoom(script, content) && moment.IsOpen($"/meetings/{audience.Meeting}"))
            cue = ThreadCues.Remark(view, content.Remarks, moment);
        if (cue is null)
            return;
        if (IsInTheRoom(script, content) && cue.Acts is [(var by, ThreadCommand.Post post)])
            cue = cue with { Acts = [(by, post with { During = audience.Meeting })] };
        typingSince.TryAdd(thread, moment.Now);
        if (isWatched && cue.Acts is [(var writer, ThreadCommand.Post)] && moment.Now - typingSince[thread] < Typing)
        {
            await grains.GetGrain<IThreadGrain>(thread.Value).Signal(new PresenceSignal(writer, PresenceSignal.Writing));
            return;
        }

        typingSince.Remove(thread);
        await stage.Play(cue, thread.Stream, version, $"/threads/{thread}", moment, cancel);
    }

    /// <summary>Goes on with the first of today's hearings that isn't over, and with the story's while its page is open.</summary>
    private async Task Hear(DemoContent content, DemoMoment moment, CancellationToken cancel)
    {
        var live = content.Hearings.Where(one => one.IsLive).ToLookup(IsOfStory);
        foreach (var (place, hearing) in live[true].Index().Where(one => !stage.IsResting(one.Item.Stream, moment)))
        {
            if (place == 0 || (await stage.Read(hearing.Id, cancel)).View is not null)
                await GoOn(hearing, content, moment, isDue: moment.IsOpen($"/hearings/{hearing.Id}"), cancel);
        }

        foreach (var hearing in live[false])
        {
            audience.Hearing = hearing.Id;
            if (stage.IsResting(hearing.Stream, moment) || await GoOn(hearing, content, moment, isDue: true, cancel))
                return;
        }
    }

    /// <summary>Each tour takes the bill to its next committee. After the last one, a tour ends at that result.</summary>
    private async Task BeginStoryHearing(DemoContent content, DemoMoment moment, CancellationToken cancel)
    {
        foreach (var hearing in content.Hearings.Where(one => one.IsLive && IsOfStory(one)))
        {
            audience.StoryHearing = hearing.Id;
            await GoOn(hearing, content, moment, isDue: false, cancel);
            // The last visitor may have left in the middle of the roll.
            for (var cues = 0; cues < MaxCuesOfRoll && await Heard(hearing) is { HasReportedResult: false, Marks.IsEmpty: false }; cues++)
                await GoOn(hearing, content, moment, isDue: true, cancel);
            if (await Heard(hearing) is not { HasReportedResult: true })
                return;
        }

        async Task<Hearings.BillHeard?> Heard(DemoHearing hearing) => (await stage.Read(hearing.Id, cancel)).View?.Find(Story.Bill);
    }

    private static bool IsOfStory(DemoHearing hearing) => hearing.Bills.Contains(Story.Bill);

    /// <summary>False if nothing was to be done.</summary>
    private async Task<bool> GoOn(DemoHearing hearing, DemoContent content, DemoMoment moment, bool isDue, CancellationToken cancel)
    {
        var (view, version, _) = await stage.Read(hearing.Id, cancel);
        if (view is null)
            return await stage.Play(DemoAct.Numbered("live", [hearing], content), hearing.Stream, moment, cancel);
        if (!isDue || HearingCues.Next(hearing.Id, view, await stage.MadeUpLegislature(), moment) is not { } cue)
            return false;
        await stage.Play(cue, hearing.Stream, version, $"/hearings/{hearing.Id}", moment, cancel);
        return true;
    }
}
