using CalCities.Collab.Elections;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;

namespace CalCities.Collab.Groups;

using FakeGroup = FakeAggregate<GroupDecider, Body, GroupCommand, GroupEvent>;

public sealed class ElectedOfficerTests
{
    private static readonly FakeGroup Caucus = new FakeGroup(new GroupId("caucus").Stream).Given(
        new GroupEvent.Founded("Caucus", GroupKind.Caucus, ""), new GroupEvent.SeatFilled(new("a"), Role.Chair),
        new GroupEvent.SeatFilled(new("b"), Role.ViceChair), new GroupEvent.SeatFilled(new("c"), Role.Member));

    [Theory]
    [InlineData("c", Role.Chair, new[] { Role.Member, Role.ViceChair, Role.Chair })]
    [InlineData("b", Role.Chair, new[] { Role.Member, Role.Chair, Role.Member })]
    [InlineData("a", Role.Chair, new[] { Role.Chair, Role.ViceChair, Role.Member })]
    [InlineData("c", Role.ViceChair, new[] { Role.Chair, Role.Member, Role.ViceChair })]
    [InlineData("c", Role.Member, new[] { Role.Chair, Role.ViceChair, Role.Member })]
    [InlineData("gone", Role.Chair, new[] { Role.Chair, Role.ViceChair, Role.Member })]
    public void A_winner_relieves_the_predecessor_and_everyone_keeps_a_seat(string winner, Role role, Role[] after)
    {
        var seated = Caucus.When(Seat(winner, role), By.Rule).After;

        Assert.Equal(after, Assert.IsType<Body.Founded>(seated.State).Seats.Values.Select(seat => seat.Role));
    }

    [Fact]
    public void Only_the_hub_seats_winners_and_on_the_day_their_term_begins()
    {
        var day = new DateOnly(2025, 7, 1);
        var finished = SomeElection.Blank().Given(new ElectionEvent.Finished(new("caucus"), null, Seat("c", Role.Chair).Officers, day, ""));

        Caucus.When(Seat("c", Role.Chair), SomeElection.Staff).ThenRefused(GroupRefusals.OnlyTheHub);
        Assert.Equal(California.At(day, TimeOnly.MinValue), Assert.Single(SeatWhenElected.When(finished.Log[0])).At);
    }

    private static GroupCommand.SeatElected Seat(string winner, Role role) =>
        new(new("officers"), [new(new(winner), role, "Office", true)]);
}
