using Bunit;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor.RollTaking;

namespace CalCities.Collab.Meetings;

public sealed partial class RoomTests
{
    [Fact]
    public async Task Everyone_who_is_missing_is_checked_in_with_one_press()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var roll = ChoosingSeveral();

        await roll.Find(".all input").ChangeAsync(new() { Value = true });
        await roll.Find(".check input").ChangeAsync(new() { Value = true });
        Assert.Equal("Check in 2 members", Words(roll.Find("[type=submit]")));
        await roll.Find("form").SubmitAsync();

        Assert.Equal(
            [new MeetingCommand.CheckIn(Ana.Member, Ana.Member, true), new MeetingCommand.CheckIn(Ben.Member, Ben.Member, true)],
            sent.Select(one => one.Command));
        Assert.Equal("Checked in 2 members.", actions.Said?.Sentence);
    }

    [Fact]
    public async Task A_refused_check_in_of_several_says_where_it_stopped_and_keeps_the_rest_chosen()
    {
        answer.SetResult(new Outcome.Refused(KernelRefusals.TooFast));
        var roll = ChoosingSeveral();

        await roll.Find("form").SubmitAsync();
        Assert.Equal("Check the box beside each member who is here.", Words(roll.Find("[role=alert]")));
        await roll.Find(".all input").ChangeAsync(new() { Value = true });
        await roll.Find("form").SubmitAsync();

        Assert.Single(sent);
        Assert.Equal($"Checked in 0 of 2, and stopped at ana. {KernelRefusals.TooFast.Sentence}", Words(roll.Find("[role=alert]")));
        Assert.Equal("Check in 2 members", Words(roll.Find("[type=submit]")));
    }

    [Fact]
    public void A_secretary_has_the_grid_and_her_own_ballot_and_her_chair_begins_it_with_a_tap()
    {
        var caucus = new GroupId("womens");
        var view = View(VoteOpen(TallyPolicy.Live));
        view = view with { State = new Meeting.Sitting(view.Plan! with { Group = caucus }, view.Session!) };
        Room As(Actor.Person who, Seat seat) =>
            Room.ForLooking(view, new(who.Member, who.Profile with { Seats = [seat] }), By.Start);
        var (secretary, chair) = (As(Ana, new(caucus, Role.Member) { IsSecretary = true }), As(Chair, new(caucus, Role.Chair)));

        Assert.True(
            secretary is { RollCallToEnter: not null, OwesBallot: true, Role: { CanTakeChairsSteps: true, Kind: not RoleKind.Clerk } });
        Assert.NotNull(chair.RollCallToEnter);
        Assert.Equal((true, false), (CallingRoll.BeginsAtOnce(secretary), CallingRoll.BeginsAtOnce(chair)));
    }

    private IRenderedComponent<CheckInSeveral> ChoosingSeveral()
    {
        var alone = new[] { Ana, Ben }.Aggregate(Session(TallyPolicy.Live, [Chair, Ana, Ben]),
            (meeting, person) => Do(meeting, Clerk, new MeetingCommand.Leave(person.Member) { WasMistaken = true }));
        return Render<CheckInSeveral>(p => p.Add(c => c.Room, RoomOf(alone, Clerk)));
    }
}
