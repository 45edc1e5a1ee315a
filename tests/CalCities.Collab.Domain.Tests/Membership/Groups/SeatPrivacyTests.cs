using CalCities.Collab.Kernel;
using CalCities.Collab.Members;

namespace CalCities.Collab.Groups;

using FakeGroup = FakeAggregate<GroupDecider, Body, GroupCommand, GroupEvent>;

public sealed class SeatPrivacyTests
{
    private static readonly GroupId Id = new("latino");
    private static readonly MemberId Davis = new("davis"), Ojai = new("ojai");
    private static readonly Actor Staff = By.Person("staff", Duty.Staff), Outsider = By.Person("outsider");
    private static readonly GroupEvent Founded = new GroupEvent.Founded("Latino", GroupKind.Caucus, "");
    private static readonly GroupEvent Closed = new GroupEvent.RosterPrivacySet(true), Opened = new GroupEvent.RosterPrivacySet(false);
    private static readonly GroupEvent Joined = new GroupEvent.SeatFilled(Davis, Role.Member);
    private static readonly GroupEvent Hid = new GroupEvent.SeatPrivacySet(Davis, true);

    [Fact]
    public void A_new_caucus_has_a_private_roster_and_an_older_one_stays_open()
    {
        new FakeGroup(Id.Stream).When(new GroupCommand.Found("Latino", GroupKind.Caucus, ""), Staff)
            .ThenRecorded(Founded, Closed, new GroupEvent.ApprovalRequired(true), new GroupEvent.OpenSet(true));
        Assert.Equal(["davis"], SeenBy(Outsider, Joined));
    }

    [Fact]
    public void Officers_and_staff_choose_who_sees_the_roster_and_each_member_whether_her_seat_is_hidden()
    {
        var (close, hide) = (new GroupCommand.SetRosterPrivacy(true), new GroupCommand.SetSeatPrivacy(true));
        Caucus().When(close, By.Person("vice", new Seat(Id, Role.ViceChair))).ThenRecorded(Closed).When(close, Staff).ThenNothing();
        Caucus().When(close, By.Person("davis", new Seat(Id, Role.Member))).ThenRefused(GroupRefusals.OnlyChairOrStaff);
        Caucus().When(hide, By.Person("davis")).ThenRecorded(Hid).When(hide, By.Person("davis")).ThenNothing();
        Caucus().When(hide, By.TheHub).ThenRefused(GroupRefusals.OnlyOwnSeat);

        var division = new FakeGroup(Id.Stream).Given(new GroupEvent.Founded("North", GroupKind.Division, ""));
        division.When(close, Staff).ThenRefused(GroupRefusals.OnlyCaucusesHide);
        division.When(hide, By.Person("davis")).ThenRefused(GroupRefusals.OnlyCaucusesHide);
    }

    [Fact]
    public void A_hidden_seat_is_seen_by_the_caucus_and_the_leagues_own_people_alone()
    {
        Actor[] inside =
        [
            By.Person("davis"), By.Person("fellow", new Seat(Id, Role.Member)), Staff, By.Person("clerk", Duty.Clerk),
            By.Person("admin", Duty.Admin),
        ];
        Actor[] outside =
        [
            Outsider, By.Person("city-clerk", Duty.CityClerk), By.Person("follower", Duty.Follower),
            By.Person("president", new Seat(GroupId.Board, Role.Chair)),
        ];

        Assert.All(inside, who => Assert.Equal(["davis"], SeenBy(who, Hid, Joined)));
        Assert.All(outside, who => Assert.Empty(SeenBy(who, Hid, Joined)));
        Assert.All(outside, who => Assert.Empty(SeenBy(who, Joined, Closed)));
        Assert.Equal(["davis"], SeenBy(Outsider, Hid, Joined, new GroupEvent.SeatPrivacySet(Davis, false)));
    }

    [Fact]
    public void Opening_the_roster_shows_nobody_who_joined_while_it_was_private()
    {
        var earlier = new GroupEvent.SeatFilled(Ojai, Role.Member);
        Assert.Equal(["ojai"], SeenBy(Outsider, earlier, Closed, Joined, Opened));
    }

    [Fact]
    public void An_office_names_its_holder_only_while_she_holds_it()
    {
        var promoted = new GroupEvent.SeatFilled(Davis, Role.ViceChair);
        Assert.Equal(["davis"], SeenBy(Outsider, Closed, Joined, promoted));
        Assert.Equal(["davis"], SeenBy(Outsider, Closed, Joined, new GroupEvent.SecretaryNamed(Davis, null)));
        Assert.Empty(SeenBy(Outsider, Closed, Joined, promoted, Joined));
    }

    [Fact]
    public void The_groups_past_does_not_name_a_hidden_member_who_has_left()
    {
        GroupEvent[] past = [Joined, Hid, new GroupEvent.SeatVacated(Davis)];
        var view = ViewAfter(past);
        Assert.All(past, happened => Assert.Null(GroupSight.For(Outsider.Looking(), view, RecordOf(happened))));
        Assert.All(past, happened => Assert.NotNull(GroupSight.For(By.Person("davis").Looking(), view, RecordOf(happened))));
    }

    [Fact]
    public void Guests_and_the_public_see_no_seat_and_the_hubs_own_rules_see_all()
    {
        var view = ViewAfter([Joined, Hid, new GroupEvent.SeatFilled(Ojai, Role.Member)]);
        Actor?[] readers = [null, new Actor.Guest("visitor", Id.Stream), Outsider, By.TheHub, new Actor.Program("import")];

        var seen = readers.Select(who => string.Join(' ', GroupSight.For(who, view).Seats.Keys.Order(StringComparer.Ordinal)));

        Assert.Equal(["", "", "ojai", "davis ojai", "davis ojai"], seen);
    }

    [Fact]
    public void A_seat_that_moves_to_her_other_account_stays_hidden() =>
        Caucus(Joined, Hid).When(new GroupCommand.MoveSeat(Davis, Ojai), Staff).ThenRecorded(
            new GroupEvent.SeatPrivacySet(Ojai, true), new GroupEvent.SeatFilled(Ojai, Role.Member), new GroupEvent.SeatVacated(Davis));

    [Fact]
    public void Meetings_have_a_private_roll_exactly_while_a_seat_is_hidden()
    {
        FakeGroup[] groups = [Caucus(Joined), Caucus(Hid), Caucus(Joined, Hid), Caucus(Closed)];
        Assert.Equal([false, false, true, true], groups.Select(one => ((GroupFact)GroupDecider.Tell(one.State)!).Rules.HasPrivateRoll));
        Caucus().When(new GroupCommand.SetRules(BodyRules.OfTheLeague with { HasPrivateRoll = true }), Staff).ThenNothing();
    }

    private static FakeGroup Caucus(params GroupEvent[] past) => new FakeGroup(Id.Stream).Given([Founded, .. past]);

    private static string[] SeenBy(Actor who, params GroupEvent[] past) => [.. GroupSight.For(who.Looking(), ViewAfter(past))!.Seats.Keys];

    private static GroupView ViewAfter(GroupEvent[] past) =>
        past.Prepend(Founded).Select(RecordOf).Aggregate(GroupView.Blank(Id.Stream), GroupView.Fold);

    private static Recorded<GroupEvent> RecordOf(GroupEvent happened) =>
        new(Id.Stream, 1, 1, new("c"), 0, By.TheHub.NameInLog, By.Start, happened);
}
