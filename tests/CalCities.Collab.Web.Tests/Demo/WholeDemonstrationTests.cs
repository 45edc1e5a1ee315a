using CalCities.Collab.Demo.Actors;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Positions;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace CalCities.Collab.Demo;

/// <summary>The demonstration with all of its content. The test turns the clock, and lets the actors act a second at a time.</summary>
public sealed class WholeDemonstrationTests : IAsyncDisposable
{
    private static readonly MemberId Visitor = new("eq-member-12");
    private static readonly ThreadId Debate = new("sb594-landfills");

    private readonly HubDatabase database = HubDatabase.WithTables();
    private readonly LaterClock clock = new();
    private readonly DemoAudience audience = new();
    private IServiceProvider services = null!;
    private DemoStage stage = null!;
    private DemoActors actors = null!;
    private string page = "/bills";

    private DateTimeOffset Now => Get<DemoClock>().GetUtcNow();

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    [Fact]
    public async Task It_has_a_past_and_others_act_while_someone_looks_and_a_month_later_there_is_still_something_ahead()
    {
        await using (var first = await Start())
        {
            Assert.InRange(Now, DemoDay.FirstMorning, DemoDay.FirstMorning.AddHours(1));
            await ThePastIsWhole();
            Assert.Equal(1, await HearingsWithTheStorysBillUp());
            await NobodyActsUnseenOrPaused();
            await AFirstVisitHasLittleUnread();
            using (audience.Enter(() => new(Visitor, page), () => { }))
            {
                await AColleagueAnswersOnce();
                await TheDebatesMotionBecomesThePosition();
                await ASecondTourHasItsOwnHearing();
                await AChairsVoteWaitsOnlyForHer();
                await AVoteDoesNotWaitForever();
                await ABillThatWasOnTheAgendaSkipsNoStep();
                await EverythingComesToAnEnd();
            }

            clock.Later += TimeSpan.FromDays(30);
            await Send(FollowingId.Of(Visitor), new FollowingCommand.FollowBills([new("202520260AB1018")]));
            Assert.Equal(new DateOnly(2026, 4, 10), California.Day((await Get<LogQueries>().LastTime(Cancel))!.Value));
        }

        clock.Later += TimeSpan.FromDays(1000);
        await using var later = await Start();
        Assert.Equal(new DateOnly(2026, 4, 10), California.Day(Now));
        var meetings = (await Get<MeetingQueries>().Current(Cancel)).Coming(Now);
        Assert.DoesNotContain(meetings, row => California.Day(row.Starts) < California.Day(Now));
        var groups = Personas.All.SelectMany(persona => persona.Seats).Select(seat => seat.Group);
        Assert.Empty(groups.Except(meetings.Where(row => row.Stage == MeetingStage.Planned).Select(row => row.Group)));
        var hearing = Content().Hearings.First(one => one.IsLive);
        Assert.NotNull((await stage.Read(hearing.Id, Cancel)).View?.UpNow);
    }

    public async ValueTask DisposeAsync()
    {
        actors?.Dispose();
        await database.DisposeAsync();
    }

    private async Task ThePastIsWhole()
    {
        var (content, player) = (Content(), Get<DemoPlayer>());
        var held = content.Meetings.Where(meeting => meeting.Starts < content.Now).SelectMany(meeting => meeting.Items).ToList();
        Assert.InRange(held.Count(item => item.Approves is not null), 8, 100);
        foreach (var minutes in held.Select(item => item.Approves).OfType<MeetingId>())
            Assert.True(await player.Ask(minutes.Stream) is { Fact: MeetingFact { HasApprovedMinutes: true } }, minutes.Value);
        var amended = held.Single(item => item is { Docket: true, Moved.Policy: not null }).Moved!;
        Assert.Equal(amended.Text, (await stage.Read(amended.Policy!.Book, Cancel)).View!.Book.WordsOf(amended.Policy.Number));
        foreach (var item in held.Where(item => item is { Docket: true, Bill: not null }))
            Assert.Equal(item.Moved, ((PositionFact?)(await player.Ask(PositionId.Of(item.Bill!.Value).Stream)).Fact)?.Words);
        foreach (var hearing in content.Hearings.Where(hearing => !hearing.IsLive))
            Assert.NotEqual(0, (await player.Ask(hearing.Stream)).Version);
    }

    private async Task NobodyActsUnseenOrPaused()
    {
        var head = await Head();
        await Pass(seconds: 3);
        audience.Pause(true);
        using (audience.Enter(() => new(Visitor, $"/threads/{Debate}"), () => { }))
            await Pass(seconds: 10);
        audience.Pause(false);
        Assert.Equal((head, null), (await Head(), audience.News));
    }

    private async Task AFirstVisitHasLittleUnread()
    {
        var (inbox, marks) = (Get<InboxQueries>(), Get<IGrainFactory>().GetGrain<IInboxGrain>(Visitor.Value));
        var rows = (await inbox.Of(Visitor, Cancel)).Rows.DistinctBy(row => row.ReadKey, StringComparer.Ordinal).ToList();
        await Get<DemoArrival>().Calm(Visitor, Cancel);

        var upTo = (await marks.Marks()).UpTo;
        Assert.InRange(rows.Count, 10, 200);
        Assert.InRange(rows.Count(row => row.Position > upTo), 1, 5);
    }

    private async Task AColleagueAnswersOnce()
    {
        page = $"/threads/{Debate}";
        await Send(Debate, new ThreadCommand.Post(new("mine"), null, null, Stance.For, "Our council would support this.", []));
        await Pass(seconds: 260);

        var view = (await stage.Read(Debate, Cancel)).View!;
        var mine = view.Find(new("mine"))!;
        Assert.Single(view.Posts, post => post.InReplyTo == mine.Id);
        Assert.NotEmpty(mine.Agreements);
        Assert.Equal(mine.Number + 1 + Content().Threads.Single(thread => thread.Id == Debate).Later.Length, view.Posts.Count);
        Assert.Single(view.Posts, post => post.Author == Visitor);
    }

    private async Task TheDebatesMotionBecomesThePosition()
    {
        await actors.Prepare(Tour.Story, Cancel);
        var (meeting, proposed) = (audience.Meeting!.Value, (await stage.Read(Debate, Cancel)).View!.Proposals[0].Words);
        clock.Later += TimeSpan.FromMinutes(8);
        await Pass(seconds: 30);
        Assert.Equal((proposed, null), ((await Session()).Top?.Words, (await Session()).Vote));
        Assert.All((await Session()).Results, done => Assert.False(done.Vote.HasAnswered(Visitor)));

        page = $"/meetings/{meeting}";
        await Pass(seconds: 100);
        var waiting = await Session();
        Assert.Equal([Visitor], waiting.Taking.Select(seat => seat.Holder).Where(seat => !waiting.Vote!.HasAnswered(seat)));
        await Send(meeting, new MeetingCommand.Cast(waiting.Vote!.Vote, Visitor, Choice.No, waiting.Vote.Wording));
        await Pass(seconds: 10);
        Assert.Equal(waiting.Vote.Vote, (await Session()).Vote?.Vote);
        await Pass(seconds: 6);
        Assert.Null((await Session()).Vote);
        Assert.True((await Session()).Results[^1].IsAdopted);

        page = Story.BillPage;
        await Pass(seconds: 6);
        Assert.Equal(proposed, (await stage.Read(PositionId.Of(Story.Bill), Cancel)).View!.InForce?.Words);
    }

    private async Task ASecondTourHasItsOwnHearing()
    {
        var first = audience.StoryHearing!.Value;
        page = $"/hearings/{first}";
        await Pass(seconds: 30);
        await actors.Prepare(Tour.Story, Cancel);

        Assert.True((await stage.Read(first, Cancel)).View!.Find(Story.Bill)!.HasReportedResult);
        Assert.Equal(Story.Bill, (await stage.Read(audience.StoryHearing!.Value, Cancel)).View!.UpNow?.Bill);
        Assert.Equal(1, await HearingsWithTheStorysBillUp());
    }

    private async Task<int> HearingsWithTheStorysBillUp()
    {
        var hearings = await Task.WhenAll(Content().Hearings.Where(one => one.IsLive).Select(one => stage.Read(one.Id, Cancel)));
        return hearings.Count(hearing => hearing.View?.UpNow?.Bill == Story.Bill);
    }

    private async Task AChairsVoteWaitsOnlyForHer()
    {
        await actors.Prepare(Tour.Chair, Cancel);
        var (meeting, chair) = (audience.Meeting!.Value, new MemberId(Tour.Chair.Persona));
        page = $"/meetings/{meeting}";
        await Send(meeting, new MeetingCommand.OpenVote((await Session()).Top!.Motion, VoteMethod.RollCall), chair);
        await Pass(seconds: 15);

        var waiting = await Session();
        Assert.DoesNotContain(new MemberId("eq-chair"), waiting.Taking.Select(seat => seat.Holder));
        Assert.Equal([chair], waiting.Taking.Select(seat => seat.Holder).Where(seat => !waiting.Vote!.HasAnswered(seat)));
    }

    private async Task AVoteDoesNotWaitForever()
    {
        await actors.Prepare(Tour.Vote, Cancel);
        var (meeting, vote) = (audience.Meeting!.Value, (await Session()).Vote!.Vote);
        page = $"/meetings/{meeting}";
        await Pass(seconds: 95);

        var results = (await Session()).Results;
        Assert.DoesNotContain(Visitor.Value, results.Single(done => done.Vote.Vote == vote).Vote.Ballots.Keys);
        Assert.Distinct(results.Select(done => done.Vote.Ballots.Values.Count(choice => choice == Choice.No)));
    }

    private async Task ABillThatWasOnTheAgendaSkipsNoStep()
    {
        var (meeting, progress) = (new MeetingId("eq-next"), new TourProgress());
        var view = (await stage.Read(meeting, Cancel)).View!;
        var plan = view.Plan! with { IsChanged = false, Absences = view.Plan.Absences with { AskedForStancesAt = Now.AddSeconds(1) } };
        view = view with { State = new Meeting.Planned(plan) };

        var step = progress.Advance(new(Tour.Staff, Now, null, null), Cast.Staff, "/admin/agenda", steps => steps.OfStaff([view], null));
        Assert.Equal(("Step 2 of 4", TourSteps.ReviewPage), (step.Lead, step.Link?.Page));
    }

    private async Task<Session> Session() => (await stage.Read(audience.Meeting!.Value, Cancel)).View!.Session!;

    /// <summary>The hearing is heard to its last bill, and the meeting adjourns once it is deserted.</summary>
    private async Task EverythingComesToAnEnd()
    {
        var hearing = Content().Hearings.First(one => one.IsLive);
        page = "/hearings";
        await Pass(seconds: 120);
        Assert.All((await stage.Read(hearing.Id, Cancel)).View!.Bills,
            bill => Assert.True(bill.HasReportedResult));

        clock.Later += TimeSpan.FromMinutes(11);
        audience.Pause(true);
        await Pass(seconds: 1);
        Assert.DoesNotContain((await Get<MeetingQueries>().Of(new GroupId("eq"), Cancel)).Rows, row => row.IsLive);
    }

    private async Task Pass(int seconds)
    {
        for (var second = 0; second < seconds; second++)
        {
            clock.Later += TimeSpan.FromSeconds(1);
            await actors.Act(Cancel);
        }

        await Get<DemoPlayer>().CatchUp(Cancel);
    }

    private async Task Send<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command, MemberId? by = null)
        where TCommand : class, ICommand =>
        Assert.IsType<Outcome.Recorded>(await Get<ICommandDispatcher>()
            .Execute(Caller.InProcess(by ?? Visitor), to, new(Guid.NewGuid().ToString("N")), command, Cancel));

    private T Get<T>() where T : notnull => services.GetRequiredService<T>();

    /// <summary>Counts only what people can send, since deadlines pass by themselves.</summary>
    private async Task<long> Head() => (await Get<DemoPlayer>().Ask(Debate.Stream)).Version
        + (await Get<DemoPlayer>().Ask(Content().Hearings.First(hearing => hearing.IsLive).Stream)).Version;

    private DemoContent Content() => Get<DemoFiles>().Read(new(California.Day(Now), Now));

    private async Task<WholeHost> Start()
    {
        var turned = new DemoClock(clock);
        var host = await WholeHost.Start(new WholeHostOptions
        {
            Database = database,
            Settings = ["--Demo:Enabled=true", "--Demo:Actors=false"],
            Exchange = all => all.RemoveAll<TimeProvider>().AddSingleton<TimeProvider>(turned).AddSingleton(turned),
        });
        services = host.Services;
        stage = ActivatorUtilities.CreateInstance<DemoStage>(services, audience);
        actors?.Dispose();
        actors = ActivatorUtilities.CreateInstance<DemoActors>(services, audience, stage);
        return host;
    }
}
