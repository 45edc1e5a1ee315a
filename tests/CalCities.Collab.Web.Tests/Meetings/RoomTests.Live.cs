using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Live.SharedViews;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Meetings.Floor;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>When a page is drawn anew while a roll call is hidden: never for what it may not show, always for what it has not shown yet.</summary>
public sealed partial class RoomTests
{
    private readonly MemoryLog log = new();

    [Fact]
    public async Task A_hidden_ballot_sends_nothing_to_a_page_and_the_close_does()
    {
        var meeting = Logged(VoteOpen(TallyPolicy.AfterClose));
        var (looksOn, presides) = (await Page(log.Join("onlooker")), await Page(log.Join("chair", new Seat(Eq, Role.Chair))));
        foreach (var (person, choice) in new[] { (Ana, Choice.No), (Ben, Choice.Yes), (Ana, Choice.Yes), (Chair, Choice.Yes) })
        {
            var before = presides.Drawn;
            meeting = Happens(meeting, person, new MeetingCommand.Cast(1, person.Member, choice, 1));
            await Told(() => presides.Drawn > before);   // who presides sees whom to call still
        }

        Assert.Equal((0, 1), (looksOn.Drawn, looksOn.Watch.View!.Session!.Vote!.Vote));
        Happens(meeting, Chair, new MeetingCommand.CloseVote(1));
        await Told(() => looksOn.Drawn == 1);
        Assert.Single(looksOn.Watch.View!.Session!.Results);
    }

    [Fact]
    public async Task Ones_own_ballot_is_drawn_though_the_page_has_caught_up_with_it_before()
    {
        var meeting = Logged(VoteOpen(TallyPolicy.AfterClose));
        var page = await Page(log.Join("ana", new Seat(Eq, Role.Member)));
        var cast = meeting.When(new MeetingCommand.Cast(1, Ana.Member, Choice.No, 1), Ana).After;
        var outcome = log.Of<MeetingEvent>(meeting.Stream).Append(Ana.Member, cast.Log[^1].Event);
        Assert.True(await page.Watch.CatchUp(outcome, Xunit.TestContext.Current.CancellationToken));
        Assert.NotNull(page.Watch.View!.BallotOf(1, Ana.Member));

        await Told(() => page.Drawn == 1);
        Assert.Equal(outcome.Version, page.Watch.Version);
        // Another's moves the turnout. When he changes it, neither her page nor its version moves, by which ballots could be counted.
        var presides = await Page(log.Join("chair", new Seat(Eq, Role.Chair)));
        var both = Happens(cast, Ben, new MeetingCommand.Cast(1, Ben.Member, Choice.No, 1));
        await Told(() => presides.Drawn == 1 && page.Drawn == 2);
        Happens(both, Ben, new MeetingCommand.Cast(1, Ben.Member, Choice.Yes, 1));
        await Told(() => presides.Drawn == 2);
        Assert.Equal((2, outcome.Version + 1), (page.Drawn, page.Watch.Version));
    }

    [Fact]
    public async Task Another_standing_is_drawn_while_a_roll_call_is_hidden()
    {
        Logged(VoteOpen(TallyPolicy.AfterClose));
        var onlooker = log.Join("onlooker");
        var page = await Page(onlooker);
        Assert.Empty(page.Watch.View!.Awaited);

        log.Of<MemberEvent>(onlooker.Stream).Append(onlooker, new MemberEvent.Seated(Eq, Role.ViceChair));

        await Told(() => page.Drawn == 1);
        Assert.Equal(3, page.Watch.View!.Awaited.Length);   // a vice chair may call the roll
    }

    private FakeMeeting Logged(FakeMeeting meeting)
    {
        foreach (var recorded in meeting.Log)
            log.Of<MeetingEvent>(meeting.Stream).Append(recorded.Actor.Member!.Value, recorded.Event);
        return meeting;
    }

    private FakeMeeting Happens(FakeMeeting meeting, Actor.Person person, MeetingCommand command)
    {
        var after = Do(meeting, person, command);
        log.Of<MeetingEvent>(meeting.Stream).Append(person.Member, [.. after.Log.Skip(meeting.Log.Length).Select(recorded => recorded.Event)]);
        return after;
    }

    private async Task<LookedAt> Page(MemberId member)
    {
        var page = new LookedAt();
        page.Watch = await log.Topics.Watch(new MeetingId("june"), member, page.Draw, cancel: Xunit.TestContext.Current.CancellationToken);
        return page;
    }

    /// <summary>Waits while the clock goes on in the steps in which pages are told.</summary>
    private Task Told(Func<bool> reached) => MemoryLog.Until(() =>
    {
        log.Clock.Advance(ChangeNotifier.Interval);
        return reached();
    });

    /// <summary>A page that takes each step at once and counts how often it is drawn.</summary>
    private sealed class LookedAt
    {
        private int drawn;

        public int Drawn => Volatile.Read(ref drawn);

        public Watch<MeetingView> Watch { get; set; } = null!;

        public Task Draw(Action step)
        {
            step();
            Interlocked.Increment(ref drawn);
            return Task.CompletedTask;
        }
    }
}
