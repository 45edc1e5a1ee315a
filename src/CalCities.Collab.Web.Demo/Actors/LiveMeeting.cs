using CalCities.Collab.Demo.FirstPage;
using CalCities.Collab.Demo.Scenes;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using static System.FormattableString;

namespace CalCities.Collab.Demo.Actors;

/// <summary>Plays the live meeting, and begins another when it has adjourned. It takes one call at a time.</summary>
internal sealed class LiveMeeting(DemoStage stage, DemoAudience audience, MeetingQueries meetings)
{
    /// <summary>About four hours of watching.</summary>
    private const int MaxMeetingsADay = 40;

    /// <summary>Of 42 members. The quorum is 22, and a visitor's personas come and go.</summary>
    private const int ActorsPresent = 35;

    /// <summary>More cues than it takes to end one meeting and reach a vote in the next.</summary>
    private const int MaxHurriedCues = 16;

    /// <summary>Time enough to post the agenda before the meeting starts.</summary>
    private static readonly TimeSpan Notice = TimeSpan.FromSeconds(20);

    /// <summary>The meeting waits this long for a tour's visitor, and longer while she reads.</summary>
    private static readonly TimeSpan OnHerWay = TimeSpan.FromMinutes(1), Reading = TimeSpan.FromMinutes(30);

    private (Tour? Tour, DateTimeOffset Since) latest;
    private (MeetingId Meeting, int Vote, int Count) visitorsBallots;
    private DateTimeOffset lastBallot;
    private bool mayBeInSession = true;

    /// <summary>The bill of the item that is up.</summary>
    public BillNumbers.BillId? Bill { get; private set; }

    public async Task GoOn(DemoContent content, DemoMoment moment, CancellationToken cancel)
    {
        if (await Current(content, cancel) is not var (script, view, version) || stage.IsResting(script.Stream, moment))
            return;
        NoteBallots(script, view?.Session?.Vote, moment);
        await Play(script, view, version, moment with { Expected = Expected(moment), LastBallot = lastBallot }, cancel);
    }

    public void StopWaiting() => latest = default;

    /// <summary>Hurries to where the tour begins, and checks its persona in.</summary>
    public async Task Prepare(Tour tour, DemoContent content, DemoMoment moment, CancellationToken cancel)
    {
        StopWaiting();
        if (tour != Tour.Story && tour != Tour.Vote && tour != Tour.Chair)
            return;
        var member = new MemberId(tour.Persona);
        moment = moment with { IsHurried = true, Wanted = tour == Tour.Story ? Story.Bill : null };
        latest = (tour, moment.Now);
        for (var cues = 0; cues < MaxHurriedCues && await Current(content, cancel) is var (script, view, version); cues++)
        {
            if (IsReady(tour, view, member))
            {
                // Only now, or the votes that were hurried through would list her as not voting.
                await stage.Play(Seat(member, view!.Session!, script, moment), script.Stream, version, "", moment, cancel);
                return;
            }

            if (!await Play(script, view, version, moment, cancel))
                return;
        }
    }

    /// <summary>Adjourns what everybody has left.</summary>
    public async Task End(DemoContent content, DemoMoment moment, CancellationToken cancel)
    {
        if (!mayBeInSession || content.LiveMeeting is not { } plan)
            return;
        mayBeInSession = false;
        var rows = (await meetings.Of(plan.Group, cancel)).Rows;
        foreach (var row in rows.Where(row => row.IsLive && row.Meeting.Value.StartsWith(plan.Id.Value, StringComparison.Ordinal)))
        {
            var (view, version, _) = await stage.Read(row.Meeting, cancel);
            if (view is not null && MeetingCues.End(view) is { } cue)
                await stage.Play(cue, row.Meeting.Stream, version, "", moment, cancel);
        }
    }

    /// <summary>A ballot box doesn't say when a ballot was cast.</summary>
    private void NoteBallots(DemoMeeting script, BallotBox? vote, DemoMoment moment)
    {
        var count = vote?.Ballots.Keys.Select(seat => new MemberId(seat)).Count(seat => seat != script.Presides && !moment.IsFree(seat));
        if (count is > 0 && visitorsBallots != (script.Id, vote!.Vote, count))
            (visitorsBallots, lastBallot) = ((script.Id, vote.Vote, count.Value), moment.Now);
    }

    /// <summary>The chair stays away, since the vice chair presides.</summary>
    private static IEnumerable<MemberId> Actors(DemoMeeting script, DemoMoment moment) =>
        Cast.Of(script.Group, Role.Member).Where(moment.IsFree);

    /// <summary>A visitor who has gone back to the first page has left her tour.</summary>
    private Tour? Expected(DemoMoment moment)
    {
        if (latest is not ({ } tour, var since))
            return null;
        var hasLeft = moment.IsOpen(DemoFront.Path) && !moment.IsVisitor(new(tour.Persona));
        return moment.Now - since < (tour == Tour.Vote || hasLeft ? OnHerWay : Reading) ? tour : null;
    }

    /// <summary>Checks the tour's persona in. The visitor's earlier personas give way to actors, or votes would wait for them.</summary>
    private static DemoCue Seat(MemberId member, Session session, DemoMeeting script, DemoMoment moment)
    {
        var present = session.Taking.Select(seat => seat.Holder).ToList();
        var leaving = present.FindAll(seat => session.Vote is null && seat != member && seat != script.Presides && !moment.IsFree(seat));
        var coming = Actors(script, moment).Except(present).Take(leaving.Count).Append(member).Except(present);
        return new(
        [
            .. coming.Select(seat => (seat, (ICommand)new MeetingCommand.CheckIn(seat, seat, IsRemote: false))),
            .. leaving.Select(seat => (seat, (ICommand)new MeetingCommand.Leave(seat))),
        ], Rest: 0);
    }

    private static bool IsReady(Tour tour, MeetingView? view, MemberId member)
    {
        if (view is not { Session: { Top: { } motion } session, Plan: { } plan })
            return false;
        if (tour == Tour.Vote)
            return session.Vote?.HasAnswered(member) is false;
        return session.Vote is null && (tour == Tour.Chair || plan.Find(motion.Item ?? 0)?.Text.Bill == Story.Bill);
    }

    /// <summary>The first of today's meetings that isn't over. Its view is null until it has begun.</summary>
    private async Task<(DemoMeeting Script, MeetingView? View, long Version)?> Current(DemoContent content, CancellationToken cancel)
    {
        if (content.LiveMeeting is not { } plan)
            return null;
        mayBeInSession = true;
        var ids = Enumerable.Range(1, MaxMeetingsADay).Select(n => new MeetingId(Invariant($"{plan.Id}-{content.FirstDay:yyyyMMdd}-{n}")));
        foreach (var id in ids.Skip(Math.Max(0, ids.ToList().FindIndex(one => one == audience.Meeting))))
        {
            var (view, version, _) = await stage.Read(id, cancel);
            if (view is { IsSitting: false })
                continue;
            (audience.Meeting, Bill) = (id, view?.Plan?.Find(view.Session?.Item ?? 0)?.Text.Bill);
            return (await WithMotionOfDebate(plan with { Id = id }, cancel), view, version);
        }

        return null;
    }

    /// <summary>The story's bill is moved in the words that its debate has reached.</summary>
    private async Task<DemoMeeting> WithMotionOfDebate(DemoMeeting script, CancellationToken cancel)
    {
        var words = (await stage.Read(Story.Debate, cancel)).View?.Proposals.FirstOrDefault()?.Words;
        return script with { Items = [.. script.Items.Select(item => item.Bill == Story.Bill ? item with { Moved = words } : item)] };
    }

    /// <summary>False if nothing was done.</summary>
    private async Task<bool> Play(DemoMeeting script, MeetingView? view, long version, DemoMoment moment, CancellationToken cancel)
    {
        if (view is not null)
        {
            return MeetingCues.Next(view, script, moment) is { } cue
                && await stage.Play(cue, script.Stream, version, $"/meetings/{script.Id}", moment, cancel);
        }

        var meeting = script with { Starts = moment.Now + Notice };
        var present = Actors(meeting, moment).Index().OrderBy(seat => seat.Index % 8 == 7).Take(ActorsPresent)
            .Select(seat => seat.Item).Prepend(meeting.Presides);
        var acts = meeting.Planned(moment.Now, moment.Now).Concat(meeting.Opened(present))
            .Select((act, place) => act with { Id = new(Invariant($"begin-{place}")) });
        return await stage.Play(acts, meeting.Stream, moment, cancel);
    }
}
