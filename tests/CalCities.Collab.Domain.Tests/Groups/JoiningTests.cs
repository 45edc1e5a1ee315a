using System.Collections.Immutable;
using CalCities.Collab.Cities;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;

namespace CalCities.Collab.Groups;

using FakeGroup = FakeAggregate<GroupDecider, Body, GroupCommand, GroupEvent>;

public sealed class JoiningTests
{
    private static readonly Actor Official = By.Person("davis"), Staff = By.Person("staff", Duty.Staff);
    private static readonly GroupCommand.Join Join = new(new("davis"));
    private static readonly CityFact Davis = new("Davis", new("valley"), IsMember: true, ImmutableSortedDictionary<string, int>.Empty);

    [Fact]
    public void An_official_joins_and_leaves_a_caucus_once_staff_have_opened_it()
    {
        var closed = Group("latino", GroupKind.Caucus);
        closed.When(Join, Official).ThenRefused(GroupRefusals.NotOpen);
        closed.When(new GroupCommand.SetOpen(true), Official).ThenRefused(GroupRefusals.OnlyTheHub);

        var joined = closed.When(new GroupCommand.SetOpen(true), Staff).After
            .When(Join, Official).ThenRecorded(new GroupEvent.SeatFilled(new("davis"), Role.Member));
        joined.When(Join, Official).ThenNothing();
        joined.When(new GroupCommand.Leave(), Official).ThenRecorded(new GroupEvent.SeatVacated(new("davis")));
    }

    [Fact]
    public void Nobody_seats_themselves_in_a_committee_in_another_division_or_for_a_city_that_is_not_theirs_or_no_member()
    {
        Group("eq", GroupKind.PolicyCommittee).When(new GroupCommand.SetOpen(true), Staff).ThenRefused(GroupRefusals.NeverOpen);
        Open("peninsula").When(Join, Official).ThenRefused(GroupRefusals.OtherDivision);
        var follower = new Actor.Person(new("follower"), new("Resident", "Davis", Duty.Follower, []));
        var ofOjai = new Actor.Person(new("ojai"), new("Mayor", "Ojai", Duty.None, []));
        foreach (var other in new[] { follower, ofOjai, Staff, By.TheHub })
            Open("valley").When(Join, other).ThenRefused(GroupRefusals.OnlyOfficials);
        Open("valley").KnowingNow(Join.City.Stream, Davis with { IsMember = false })
            .When(Join, Official).ThenRefused(GroupRefusals.OnlyOfficials);
    }

    [Fact]
    public void An_office_is_lost_neither_by_joining_nor_by_leaving()
    {
        var led = Open("valley").Given(new GroupEvent.SeatFilled(new("davis"), Role.Chair));
        led.When(Join, Official).ThenNothing();
        led.When(new GroupCommand.Leave(), Official).ThenRefused(GroupRefusals.AskToLeave);
    }

    private static FakeGroup Open(string division) => Group(division, GroupKind.Division).Given(new GroupEvent.OpenSet(true));

    private static FakeGroup Group(string slug, GroupKind kind) =>
        new FakeGroup(new GroupId(slug).Stream).Given(new GroupEvent.Founded(slug, kind, "")).Knowing(Join.City.Stream, Davis);
}
