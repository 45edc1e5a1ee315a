using Bunit;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.Members;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;
using CalCities.Collab.Today;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;
using static CalCities.Collab.Meetings.MeetingCommand;

namespace CalCities.Collab.Meetings;

/// <summary>A position is taken by the usual rules, and its measure turns out to be a proposition.</summary>
public sealed class RenumberedMeasureTests : PagesOnAHub
{
    private static readonly BillId Item = new("202520260ITEM1"), Proposition = new("202520260PROP999");
    private static readonly MotionWords Oppose = new(Position.Oppose, "", "");
    private MemberId staff;

    protected override async Task Begin() => staff = await Hub.Join("staff", "Legislative staff", null, Duty.Staff);

    [Fact]
    public async Task Staff_see_a_position_that_they_took_alone_and_then_a_vote_that_fell_short()
    {
        await Send(staff, Item, new BillCommand.Enter(Item.Number!, "Local taxes", new("Proponents", "", null, "")));
        await Send(staff, PositionId.Of(Item), new PositionCommand.TakeUnderPolicy(Oppose, "Local revenue"));
        await Send(staff, Item, new BillCommand.Renumber(Proposition));
        await SignIn(staff);
        var list = Render<ToDoList>();
        await Says("The position on Proposition 999");
        await Says("Staff took the position alone.");

        await Send(staff, Proposition, new BillCommand.Renumber(Item));
        await BoardVotesThreeToTwo();
        await Send(staff, Item, new BillCommand.Renumber(Proposition));

        await Says("It was adopted 3–2, and needs at least two thirds of the members present.");

        Task Says(string text) => list.WaitForAssertionAsync(() => Assert.Contains(text, list.Markup, StringComparison.Ordinal), Patience);
    }

    [Fact]
    public async Task Its_discussion_keeps_the_vote_that_was_taken_under_the_old_number()
    {
        var thread = new ThreadId("taxes");
        await Send(staff, Item, new BillCommand.Enter(Item.Number!, "Local taxes", new("Proponents", "", null, "")));
        await BoardVotesThreeToTwo();
        await Send(staff, thread, new ThreadCommand.Open(GroupId.Board, Item, "Taxes", Readers.AllMembers));

        await Send(staff, Item, new BillCommand.Renumber(Proposition));
        await Hub.CaughtUp();

        var trail = await DebateTrail.Read(Services.GetRequiredService<LiveTopics>(), Hub.Services.GetRequiredService<DebateQueries>(),
            Hub.Services.GetRequiredService<MeetingQueries>(), thread, Xunit.TestContext.Current.CancellationToken);
        Assert.Equal("“Oppose”", Assert.Single(trail.Steps).Words);
    }

    private async Task BoardVotesThreeToTwo()
    {
        var (board, meeting) = (await Hub.Found("board", "Board", GroupKind.Board), new MeetingId("june"));
        List<MemberId> seats = [];
        foreach (var city in new[] { "Davis", "Ojai", "Arcata", "Biggs", "Colusa" })
            seats.Add(await Hub.Join(city.ToLowerInvariant(), "Mayor", city, seats: (board, seats is [] ? Role.Chair : Role.Member)));
        await Chair(new Schedule(board, "June meeting", false, TestClock.Now.AddDays(7), new("1400 K Street", "", "", "", false)),
            new AddItem(new(ItemKind.Action, "Local taxes", Item, null, [])), new PostAgenda(), new OpenRoll(board));
        foreach (var seat in seats)
            await Send(seat, meeting, new CheckIn(seat, seat, false));
        await Chair(new CallToOrder(), new CallItem(1),
            new MeetingCommand.MakeMotion(seats[1], MotionKind.Main, Oppose) { SecondedBy = seats[2] },
            new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        foreach (var (place, seat) in seats.Index())
            await Send(seat, meeting, new Cast(1, seat, place < 3 ? Choice.Yes : Choice.No, 1));
        await Chair(new CloseVote(1));

        async Task Chair(params MeetingCommand[] commands)
        {
            foreach (var command in commands)
                await Send(seats[0], meeting, command);
        }
    }

    private async Task Send<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        var (id, cancel) = (new CommandId(Guid.NewGuid().ToString("N")), Xunit.TestContext.Current.CancellationToken);
        Assert.IsType<Outcome.Recorded>(await Hub.Door.Execute(Caller.InProcess(by), to, id, command, cancel));
    }
}
