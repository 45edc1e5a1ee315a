using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>A General Assembly of five member cities: three have named a delegate (one an alternate too), two nobody. The league's president leads it and has no vote.</summary>
public sealed class AssemblyTests
{
    private static readonly Actor.Person
        President = new(new MemberId("president"), new Profile("Mayor", "Fresno", Duty.None, [new Seat(GroupId.Board, Role.Chair)])),
        Davis = Of("davis", "Mayor", "Davis", Role.Delegate), Ojai = Of("ojai", "Council Member", "Ojai", Role.Delegate), Arcata = Of("arcata", "City Manager", "Arcata", Role.Delegate),
        OfDavisToo = Of("davis-2", "Vice Mayor", "Davis", Role.Alternate);

    private static readonly MemberId SeatedBefore = new("seated-before");

    private static readonly MotionWords Resolved = new(null, "", "The cities ask for a fund for roads");

    private static readonly FakeMeeting InSession = Open();

    [Fact]
    public void The_denominator_is_the_member_cities_whether_they_have_a_delegate_or_not()
    {
        var session = InSession.Now();
        Assert.Equal((5, 5, 3, 3), (session.Roll.AllSeats, session.Roll.Filled, session.QuorumNeeded, session.Attending));
        var voted = Put(InSession).Do(Davis, Votes(Davis, Choice.Yes)).Do(Ojai, Votes(Ojai, Choice.Yes)).Do(Arcata, Votes(Arcata, Choice.Abstain)).Do(President, new MeetingCommand.CloseVote(1));

        var why = voted.Now().Results[^1].Why!;
        Assert.Equal((VoteOutcome.Rejected, 5, 3, 2, 2, 0), (why.Outcome, why.Denominator, why.Needed, why.Given, why.Count.Absent, why.Count.Vacant));
        Assert.Contains("2 voted Yes (Davis (Mayor); Ojai (Council Member)).", why.Sentences);
        Assert.Equal("The motion fails.", MotionEffects.Meaning(voted.Plan(), voted.Now(), voted.Now().Results[^1]));
        Assert.Contains(voted.View().Record, line => line.Text == "Roll opened by Committee Clerk: 5 member cities, 2 of them without a delegate");
    }

    [Fact]
    public void The_minutes_name_absent_cities_once_and_give_an_election_its_own_heading()
    {
        var meeting = Put(InSession).AllVote(1, 1, (Davis, Choice.Yes), (Ojai, Choice.Yes), (Arcata, Choice.Yes))
            .Do(By.Rule, new MeetingCommand.ReportElection("The Mayor of Ojai is elected President"))
            .Do(President, new MeetingCommand.CloseVote(1)).Do(President, new MeetingCommand.Adjourn());

        var minutes = ActionMinutesTests.Read(meeting);

        Assert.Equal(["# Election", "The Mayor of Ojai is elected President.", "# Adjournment"], minutes[^4..^1]);
        Assert.EndsWith("Absent (2): The cities that did not attend.", minutes[^5], StringComparison.Ordinal);
    }

    [Fact]
    public void Who_was_seated_before_cities_had_votes_is_not_on_the_roll_beside_them() =>
        Assert.Equal((null, 3), (InSession.Now().Roll.Find(SeatedBefore), InSession.Now().Roll.Seats.Count));

    [Fact]
    public void A_city_has_one_ballot_whoever_sits_for_it_and_a_newcomer_may_only_change_it()
    {
        var open = Put(InSession).Do(Davis, Votes(Davis, Choice.Yes));
        Assert.Equal(MeetingRefusals.HolderSits, open.RefusalOf(OfDavisToo, new MeetingCommand.CheckIn(Davis.Member, OfDavisToo.Member, false)));
        Assert.Equal(MeetingRefusals.NotYourSeat, open.RefusalOf(OfDavisToo, Votes(Davis, Choice.No)));

        var changed = open.Do(Davis, new MeetingCommand.StepOut(Davis.Member)).Do(OfDavisToo, new MeetingCommand.CheckIn(Davis.Member, OfDavisToo.Member, false));
        Assert.Equal([Choice.Yes], changed.Now().Vote!.Ballots.Values);
        Assert.Equal(MeetingRefusals.NotYourSeat, changed.RefusalOf(Davis, Votes(Davis, Choice.No)));
        Assert.Equal([Choice.No], changed.Do(OfDavisToo, Votes(Davis, Choice.No)).Now().Vote!.Ballots.Values);
        Assert.Equal(MeetingRefusals.NotItsAlternate, open.RefusalOf(OfDavisToo, new MeetingCommand.CheckIn(Ojai.Member, OfDavisToo.Member, false)));
    }

    [Fact]
    public void Who_leads_the_Board_presides_without_a_vote_and_a_delegate_does_not()
    {
        var open = Put(InSession);
        Assert.Equal(President.Member, open.Now().Roll.Presiding);
        Assert.Equal(MeetingRefusals.NotYourSeat, open.RefusalOf(President, Votes(Davis, Choice.No)));
        Assert.Equal(MeetingRefusals.NoSuchSeat.Code, open.RefusalOf(Clerk, new MeetingCommand.Cast(1, President.Member, Choice.No, 1))!.Code);
        Assert.Equal(MeetingRefusals.OnlyTheChairPresides, open.RefusalOf(Davis, new MeetingCommand.CloseVote(1)));
    }

    [Fact]
    public void A_president_who_is_her_city_s_delegate_too_leads_while_she_is_there_and_then_the_body_names_another()
    {
        MeetingCommand.NameProTem davis = new(Davis.Member);
        var delegated = President with { Profile = President.Profile with { Seats = [.. President.Profile.Seats, new Seat(GroupId.Assembly, Role.Delegate)] } };
        var led = Open(delegated);
        led.When(davis, Clerk).ThenRefused(MeetingRefusals.ChairIsHere);
        led.Do(delegated, new MeetingCommand.Leave(delegated.Member)).Do(Clerk, davis).Do(Davis, new MeetingCommand.Adjourn());

        // Without a seat nobody can check her out.
        var named = InSession.Do(Clerk, davis);
        named.Do(Davis, new MeetingCommand.Adjourn());
        named.Do(President, new MeetingCommand.TakeTheChair()).Do(President, new MeetingCommand.CallItem(1));
    }

    [Fact]
    public void The_desk_hands_a_city_s_vote_to_its_alternate_in_one_step_but_not_during_a_vote()
    {
        var handOver = new MeetingCommand.HandOver(Davis.Member, Davis.Member, OfDavisToo.Member);
        var handed = InSession.Do(Clerk, handOver);

        Assert.Equal(OfDavisToo.Member, handed.Now().Roll.Find(Davis.Member)!.Occupant);
        Assert.Equal([new HandedVote(Davis.Member, OfDavisToo.Member)], ((MeetingFact)MeetingDecider.GetFact(handed.State)!).HandedVotes);
        handed.When(handOver, Clerk).ThenNothing();
        Put(InSession).When(handOver, Clerk).ThenRefused(CredentialRules.Frozen);
        InSession.When(handOver with { From = null }, Clerk).ThenRefused(CredentialRules.ChangedHands);
        InSession.When(handOver, Ojai).ThenRefused(CredentialRules.OnlyTheDesk);
        InSession.When(handOver with { To = Ojai.Member }, Clerk).ThenRefused(MeetingRefusals.NotItsAlternate);
        Assert.EndsWith("Represented: 3 of 5 member cities, 1 of them by an alternate. A quorum is 3, and is present.",
            handed.Do(Clerk, new MeetingCommand.ReportCredentials()).View().Record[^1].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_desk_cannot_hand_over_a_seat_that_is_not_on_the_roll() =>
        InSession.When(new MeetingCommand.HandOver(SeatedBefore, null, OfDavisToo.Member), Clerk).ThenRefused(MeetingRefusals.NoSuchSeat);

    [Fact]
    public void The_desk_does_not_hand_a_vote_back_to_a_delegate_who_is_recused_from_the_item() =>
        InSession.Do(President, new MeetingCommand.CallItem(1)).Do(Davis, new MeetingCommand.Recuse(Davis.Member, 1, "Owns a paving firm"))
            .Do(Clerk, new MeetingCommand.HandOver(Davis.Member, Davis.Member, OfDavisToo.Member))
            .When(new MeetingCommand.HandOver(Davis.Member, OfDavisToo.Member, Davis.Member), Clerk)
            .ThenRefused(MeetingRefusals.RecusedMeanwhile);

    [Fact]
    public void Only_the_hub_reports_an_election() =>
        InSession.When(new MeetingCommand.ReportElection("The Mayor of Ojai is elected"), Clerk).ThenRefused(MeetingRefusals.OnlyTheHub);

    private static FakeMeeting Put(FakeMeeting meeting) => meeting.Do(President, new MeetingCommand.CallItem(1)).Do(Davis, new MeetingCommand.MakeMotion(Davis.Member, MotionKind.Main, Resolved))
        .Do(Ojai, new MeetingCommand.SecondMotion(1, Ojai.Member)).Do(President, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));

    private static FakeMeeting Open(params Actor.Person[] others)
    {
        Actor.Person[] delegates = [Davis, Ojai, Arcata, .. others];
        var group = new GroupFact("General Assembly", GroupKind.GeneralAssembly)
        {
            Power = GroupPower.Decides,
            Rules = BodyRules.OfTheLeague with { Main = Threshold.Majority with { Base = VoteBase.Membership } },
            Vacancies = 2,
            Seats = delegates.Select(person => KeyValuePair.Create(person.Member.Value, new Held(Role.Delegate, Appointer.Of(person.Profile.Home!.Value), null)))
                .Append(new(OfDavisToo.Member.Value, new Held(Role.Alternate, Appointer.Of(new("davis")), Davis.Member))).Append(new(SeatedBefore.Value, new Held(Role.Delegate, null, null))).ToImmutableSortedDictionary(StringComparer.Ordinal),
        };
        var known = delegates.Concat([President, Clerk, OfDavisToo])
            .Aggregate(new FakeMeeting(new MeetingId("assembly").Stream).Knowing(GroupId.Assembly.Stream, group), (meeting, person) => meeting.Knowing(person.Member.Stream, new MemberFact(person.Profile)));
        var open = known.Do(President, new MeetingCommand.Schedule(GroupId.Assembly, "General Assembly", false, Starts, Hall))
            .Do(Clerk, new MeetingCommand.AddItem(Item(ItemKind.Action, "Roads"))).Do(Clerk, new MeetingCommand.PostAgenda()).Do(Clerk, new MeetingCommand.OpenRoll(GroupId.Assembly));
        return delegates.Aggregate(open, (meeting, person) => meeting.Do(person, new MeetingCommand.CheckIn(person.Member, person.Member, false))).Do(President, new MeetingCommand.CallToOrder());
    }

    private static Actor.Person Of(string slug, string office, string city, Role role) => new(new MemberId(slug), new Profile(office, city, Duty.None, [new Seat(GroupId.Assembly, role)]));
}
