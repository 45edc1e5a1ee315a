using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Dockets;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Positions;

/// <summary>From a committee's vote to the league's position, through the real dispatcher, log, feed and rules of the hub, with the host ended in between.</summary>
public abstract class PositionsFromVotesContract(string database) : IAsyncLifetime
{
    private static readonly GroupId Eq = new("eq"), Board = new("board");
    private static readonly MeetingId EqJune = new("eq-june"), BoardJuly = new("board-july"), BoardAugust = new("board-august"), BoardSeptember = new("board-september");
    private static readonly BillId Bill = SomeBills.Number.Id;
    private static readonly Place Hall = new("1400 K Street, Sacramento", "First floor", "", "", true);
    private static readonly DateTimeOffset Soon = TestClock.Now.AddDays(7);
    private static readonly MotionWords Support = new(Position.Support, "", "Meet with the author.");
    private KeptDatabase kept = null!;
    private GrainHost? hub;
    private MemberId clerk, chair, member, third, president, director, another;
    private int sent;

    public async ValueTask InitializeAsync()
    {
        kept = await KeptDatabase.New(database);
        hub = await GrainHost.Start(kept.ConnectionString);
        await hub.Found("eq", "Environmental Quality");
        await hub.Found("board", "Board of Directors", GroupKind.Board);
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(new Actor.Program("import"), Bill, new("observe"), new BillCommand.Observe(SomeBills.Observed)));
        clerk = await hub.Join("clerk", "Clerk", null, Duty.Clerk);
        chair = await hub.Join("eq-chair", "Mayor", "Davis", Duty.None, (Eq, Role.Chair));
        member = await hub.Join("eq-1", "Council Member", "Arcata", Duty.None, (Eq, Role.Member));
        third = await hub.Join("eq-2", "Council Member", "Biggs", Duty.None, (Eq, Role.Member));
        president = await hub.Join("president", "Mayor", "Ojai", Duty.None, (Board, Role.Chair));
        director = await hub.Join("director-1", "Mayor", "Colusa", Duty.None, (Board, Role.Member));
        another = await hub.Join("director-2", "Mayor", "Fresno", Duty.None, (Board, Role.Member));
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        if (hub is not null)
            await hub.DisposeAsync();
        if (kept is not null)
            await kept.DisposeAsync();
    }

    [Fact, Everyday]
    public async Task A_committee_recommends_the_Board_finds_it_on_its_agenda_and_decides()
    {
        await Decide(Eq, EqJune, Choice.Yes, [chair, member, third]);
        await Restart();

        Assert.Null((await OfTheBill()).InForce);
        Assert.Equal((Eq, Support.Position, ResolutionStatus.Adopted), (await OfTheBill()).OfCommittees.Select(word => (word.By!.Group, word.Words.Position, word.Standing)).Single());
        Assert.Equal("AB 9001: recommendation of Environmental Quality", Assert.Single((await Docket()).Waiting).Item.Title);

        await Do(clerk, BoardJuly, new MeetingCommand.Schedule(Board, "July meeting", false, Soon.AddDays(20), Hall));
        await Restart();
        await hub!.CaughtUp();
        var item = Assert.Single((await Meeting(BoardJuly)).Plan!.Items);
        Assert.Equal((Bill, Support), (item.Text.Bill, item.Text.Recommends));
        Assert.Empty((await Docket()).Waiting);

        await Hold(Board, BoardJuly, item.Item, Choice.Yes, [president, director, another]);
        await hub.CaughtUp();
        var position = await OfTheBill();
        Assert.Equal((Board, Support), (position.InForce!.By!.Group, position.InForce.Words));
        Assert.Equal(SomeBills.Observed.Versions!.Value.MinBy(version => version.Order)!.Id, position.InForce.Print);
    }

    [Fact]
    public async Task What_was_placed_on_a_meeting_that_is_cancelled_comes_to_the_next_once()
    {
        await Do(clerk, BoardJuly, new MeetingCommand.Schedule(Board, "July meeting", false, Soon.AddDays(20), Hall));
        await Decide(Eq, EqJune, Choice.Yes, [chair, member, third]);
        await hub!.CaughtUp();
        Assert.Single((await Meeting(BoardJuly)).Plan!.Items);

        await Do(clerk, BoardJuly, new MeetingCommand.Cancel("No quorum expected."));
        await Do(clerk, BoardAugust, new MeetingCommand.Schedule(Board, "August meeting", false, Soon.AddDays(50), Hall));
        await Restart();
        await hub.CaughtUp();

        Assert.Single((await Meeting(BoardAugust)).Plan!.Items);
    }

    [Fact]
    public async Task What_the_Board_did_not_reach_comes_to_its_next_agenda_once_by_itself()
    {
        await Decide(Eq, EqJune, Choice.Yes, [chair, member, third]);
        await Do(clerk, BoardJuly, new MeetingCommand.Schedule(Board, "July meeting", false, Soon.AddDays(20), Hall));
        await hub!.CaughtUp();
        await Begin(Board, BoardJuly, [president, director, another]);
        await Do(president, BoardJuly, new MeetingCommand.Adjourn());
        await Restart();
        await hub.CaughtUp();
        Assert.Single((await Docket()).Waiting);

        await Do(clerk, BoardAugust, new MeetingCommand.Schedule(Board, "August meeting", false, Soon.AddDays(50), Hall));
        await hub.CaughtUp();
        await Do(clerk, BoardAugust, new MeetingCommand.PostAgenda());
        await hub.CaughtUp();
        await Do(clerk, BoardAugust, new MeetingCommand.Cancel("No quorum expected."));
        await Do(clerk, BoardSeptember, new MeetingCommand.Schedule(Board, "September meeting", false, Soon.AddDays(80), Hall));
        await Restart();
        await hub.CaughtUp();

        var item = Assert.Single((await Meeting(BoardSeptember)).Plan!.Items);
        Assert.Equal((Bill, Support), (item.Text.Bill, item.Text.Recommends));
        Assert.Empty((await Docket()).Waiting);
        await Hold(Board, BoardSeptember, item.Item, Choice.Yes, [president, director, another]);
        await Do(president, BoardSeptember, new MeetingCommand.Adjourn());
        await hub.CaughtUp();
        Assert.Empty((await Docket()).Entries);
    }

    [Fact]
    public async Task A_recommendation_that_is_reconsidered_is_shown_as_suspended_on_the_Board_s_agenda()
    {
        await Do(clerk, BoardJuly, new MeetingCommand.Schedule(Board, "July meeting", false, Soon.AddDays(20), Hall));
        await Decide(Eq, EqJune, Choice.Yes, [chair, member, third]);
        await hub!.CaughtUp();
        await Do(clerk, BoardJuly, new MeetingCommand.PostAgenda());
        await hub.CaughtUp();

        await Do(member, EqJune, new MeetingCommand.MakeMotion(member, MotionKind.Reconsider, new MotionWords(null, "", "Reconsider it")));
        await Do(third, EqJune, new MeetingCommand.SecondMotion(2, third));
        await Vote(EqJune, 2, Choice.Yes, [chair, member, third]);
        await hub.CaughtUp();
        var suspended = Assert.Single((await Meeting(BoardJuly)).Plan!.Items).Text;
        Assert.Equal(("AB 9001: recommendation of Environmental Quality, suspended while it is reconsidered", null), (suspended.Title, suspended.Recommends));

        await Do(chair, EqJune, new MeetingCommand.VoidVote(2, "It was out of order."));
        await hub.CaughtUp();
        Assert.Equal(Support, Assert.Single((await Meeting(BoardJuly)).Plan!.Items).Text.Recommends);
    }

    [Fact]
    public async Task A_motion_that_fails_recommends_nothing_and_a_vote_that_is_voided_takes_it_back()
    {
        await Decide(Eq, EqJune, Choice.No, [chair, member, third]);
        await hub!.CaughtUp();
        Assert.Equal(ResolutionStatus.Rejected, Assert.Single((await OfTheBill()).OfCommittees).Standing);
        Assert.Empty((await Docket()).Entries);

        await Do(chair, EqJune, new MeetingCommand.VoidVote(1, "The wrong words were read."));
        await hub.CaughtUp();
        Assert.Empty((await OfTheBill()).OfCommittees);
        Assert.Equal(ResolutionStatus.TakenBack, Assert.Single((await OfTheBill()).Entries).Standing);
    }

    private async Task Decide(GroupId group, MeetingId meeting, Choice choice, MemberId[] seats)
    {
        await Do(clerk, meeting, new MeetingCommand.Schedule(group, "Meeting", false, Soon, Hall));
        await Do(clerk, meeting, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "A bill", Bill, Support, [])));
        await Hold(group, meeting, 1, choice, seats);
    }

    private async Task Begin(GroupId group, MeetingId meeting, MemberId[] seats)
    {
        await Do(clerk, meeting, new MeetingCommand.PostAgenda());
        await Do(clerk, meeting, new MeetingCommand.OpenRoll(group));
        foreach (var seat in seats)
            await Do(seat, meeting, new MeetingCommand.CheckIn(seat, seat, false));
        await Do(seats[0], meeting, new MeetingCommand.CallToOrder());
    }

    private async Task Hold(GroupId group, MeetingId meeting, int item, Choice choice, MemberId[] seats)
    {
        await Begin(group, meeting, seats);
        await Do(seats[0], meeting, new MeetingCommand.CallItem(item));
        await Do(seats[1], meeting, new MeetingCommand.MakeMotion(seats[1], MotionKind.Main, Support));
        await Do(seats[2], meeting, new MeetingCommand.SecondMotion(1, seats[2]));
        await Vote(meeting, 1, choice, seats);
    }

    /// <summary>The motion's number is the vote's too: each is voted on once.</summary>
    private async Task Vote(MeetingId meeting, int motion, Choice choice, MemberId[] seats)
    {
        await Do(seats[0], meeting, new MeetingCommand.OpenVote(motion, VoteMethod.RollCall));
        foreach (var seat in seats)
            await Do(seat, meeting, new MeetingCommand.Cast(motion, seat, choice, 1));
        await Do(seats[0], meeting, new MeetingCommand.CloseVote(motion));
    }

    /// <summary>The host ends, and another goes on from the log.</summary>
    private async Task Restart()
    {
        await hub!.DisposeAsync();
        hub = await GrainHost.Start(kept.ConnectionString);
        await hub.CaughtUp();
    }

    private async Task Do(MemberId by, MeetingId meeting, MeetingCommand command) =>
        Assert.IsType<Outcome.Recorded>(await hub!.Dispatcher.Execute(by, meeting, new CommandId($"c{++sent}"), command, TestContext.Current.CancellationToken));

    private async Task<PositionView> OfTheBill() =>
        (await hub!.Grains.GetGrain<IPositionGrain>(Bill.Value).ReadAfter(0)).Events.Aggregate(PositionView.Nothing, PositionView.Fold);

    private async Task<DocketView> Docket() =>
        (await hub!.Grains.GetGrain<IDocketGrain>(Board.Value).ReadAfter(0)).Events.Aggregate(DocketView.Nothing, DocketView.Fold);

    private async Task<MeetingView> Meeting(MeetingId meeting) =>
        (await hub!.Grains.GetGrain<IMeetingGrain>(meeting.Value).ReadAfter(0)).Events.Aggregate(MeetingView.Blank(meeting.Stream), MeetingView.Fold);
}

public sealed class SqlitePositionsFromVotesTests() : PositionsFromVotesContract("SQLite");

public sealed class PostgresPositionsFromVotesTests() : PositionsFromVotesContract("PostgreSQL");
