using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;
using CalCities.Collab.Threads;
using static System.FormattableString;

namespace CalCities.Collab.Demo;

/// <summary>While someone is looking at a demonstration, other personas write, report from a hearing and vote.</summary>
internal sealed class DemoActors(
    DemoAudience audience, DemoStage stage, DemoFiles files, MeetingQueries meetings, IGrainFactory grains, TimeProvider clock,
    Broadcasts broadcasts, ILogger<DemoActors> logger) : PeriodicJob(TimeSpan.FromSeconds(1), clock, logger)
{
    private const int MeetingsADay = 3, ThreadsAtOnce = 8;

    private static readonly TimeSpan Typing = TimeSpan.FromSeconds(5), BetweenOtherThreads = TimeSpan.FromSeconds(45);

    /// <summary>Time enough to post the live meeting's agenda before it starts.</summary>
    private static readonly TimeSpan Notice = TimeSpan.FromSeconds(20);

    /// <summary>The live meeting adjourns when nobody has looked for this long.</summary>
    private static readonly TimeSpan Deserted = TimeSpan.FromMinutes(10);

    /// <summary>For so long after a visitor's last live page, nobody writes or votes as their persona.</summary>
    private static readonly TimeSpan Reserved = TimeSpan.FromHours(1);

    private readonly Dictionary<MemberId, DateTimeOffset> lastSeen = [];
    private readonly Dictionary<ThreadId, DateTimeOffset> typingSince = [];
    private DemoContent? today;
    private DateTimeOffset lastLook, nextOtherThread;
    private bool mayBeInSession = true;
    private int otherThreads;

    protected override Task RunOnce(CancellationToken cancel) => Act(cancel);

    /// <summary>Does what is due this second.</summary>
    internal async Task Act(CancellationToken cancel)
    {
        var watching = broadcasts.Members().Select(one => new DemoVisitor(one.Member, $"/{one.Stream.Type}s/{one.Stream.Key}"));
        var moment = new DemoMoment(Clock.GetUtcNow(), [.. audience.Visitors, .. watching]);
        foreach (var visitor in moment.Visitors)
            lastSeen[visitor.Member] = moment.Now;
        moment = moment with { Recent = [.. lastSeen.Where(seen => moment.Now - seen.Value < Reserved).Select(seen => seen.Key)] };
        var day = California.Day(moment.Now);
        if (mayBeInSession && moment.Now - lastLook > Deserted)
            await EndMeetings(Content(), moment, cancel);
        if (moment.Visitors.IsEmpty)
            return;
        lastLook = moment.Now;
        if (audience.IsPaused)
            return;
        var content = Content() with { Now = moment.Now };
        await Hear(content, moment, cancel);
        await Meet(content, moment, cancel);
        await Discuss(content, moment, cancel);

        DemoContent Content() => today = today?.FirstDay == day ? today : files.Read(new(day, moment.Now));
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

    private static IEnumerable<ThreadId> ThreadsOn(string page, DemoContent content) => page.Split('/') switch
    {
        ["", "threads", var thread] => [new ThreadId(thread)],
        ["", "bills", var bill] => content.Threads.Where(thread => thread.Bill?.Value == bill).Select(thread => thread.Id),
        _ => [],
    };

    private async Task Write(ThreadId thread, DemoContent content, DemoMoment moment, bool isWatched, CancellationToken cancel)
    {
        if (stage.IsResting(thread.Stream, moment))
            return;
        var (view, version, _) = await stage.Read(thread, cancel);
        var script = content.Threads.FirstOrDefault(one => one.Id == thread);
        if (view is null || ThreadCues.Next(view, script, content.Replies, moment) is not { } cue)
            return;
        typingSince.TryAdd(thread, moment.Now);
        if (isWatched && cue.Acts is [(var writer, ThreadCommand.Post)] && moment.Now - typingSince[thread] < Typing)
        {
            await grains.GetGrain<IThreadGrain>(thread.Value).Signal(new Passing(writer, Passing.Writing));
            return;
        }

        typingSince.Remove(thread);
        await stage.Play(cue, thread.Stream, version, $"/threads/{thread}", moment, cancel);
    }

    /// <summary>Goes on with the first of today's hearings that isn't over.</summary>
    private async Task Hear(DemoContent content, DemoMoment moment, CancellationToken cancel)
    {
        foreach (var hearing in content.Hearings.Where(one => one.IsLive).TakeWhile(one => !stage.IsResting(one.Stream, moment)))
        {
            var (view, version, _) = await stage.Read(hearing.Id, cancel);
            if (view is null)
            {
                await stage.Play(DemoAct.Numbered("live", [hearing], content), hearing.Stream, moment, cancel);
                return;
            }

            if (HearingCues.Next(hearing.Id, view, await stage.MadeUpLegislature(), moment) is { } cue)
            {
                await stage.Play(cue, hearing.Stream, version, $"/hearings/{hearing.Id}", moment, cancel);
                return;
            }
        }
    }

    /// <summary>Goes on with the first of today's meetings that isn't over.</summary>
    private async Task Meet(DemoContent content, DemoMoment moment, CancellationToken cancel)
    {
        if (content.LiveMeeting is not { } plan)
            return;
        mayBeInSession = true;
        var ids = Enumerable.Range(1, MeetingsADay)
            .Select(number => new MeetingId(Invariant($"{plan.Id}-{content.FirstDay:yyyyMMdd}-{number}")));
        foreach (var id in ids.TakeWhile(id => !stage.IsResting(id.Stream, moment)))
        {
            var (view, version, _) = await stage.Read(id, cancel);
            if (view is { IsSitting: false })
                continue;
            if (view is null)
                await Begin(plan with { Id = id, Starts = moment.Now + Notice }, moment, cancel);
            else if (MeetingCues.Next(view, moment) is { } cue)
                await stage.Play(cue, id.Stream, version, $"/meetings/{id}", moment, cancel);
            return;
        }
    }

    private async Task Begin(DemoMeeting meeting, DemoMoment moment, CancellationToken cancel)
    {
        var present = Cast.Of(meeting.Group).Where(moment.IsFree).Where((_, place) => place % 8 != 7);
        var acts = meeting.Planned(moment.Now, moment.Now).Concat(meeting.Opened(present))
            .Select((act, place) => act with { Id = new(Invariant($"begin-{place}")) });
        if (moment.IsFree(meeting.Presides))
            await stage.Play(acts, meeting.Stream, moment, cancel);
    }

    private async Task EndMeetings(DemoContent content, DemoMoment moment, CancellationToken cancel)
    {
        mayBeInSession = false;
        if (content.LiveMeeting is not { } plan)
            return;
        var rows = (await meetings.Of(plan.Group, cancel)).Rows;
        foreach (var row in rows.Where(row => row.IsLive && row.Meeting.Value.StartsWith(plan.Id.Value, StringComparison.Ordinal)))
        {
            var (view, version, _) = await stage.Read(row.Meeting, cancel);
            if (view is not null && MeetingCues.End(view) is { } cue)
                await stage.Play(cue, row.Meeting.Stream, version, "", moment, cancel);
        }
    }
}
