using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Seats that are vacated and filled while the meeting sits. The committee has six, whoever holds them.</summary>
public sealed class RevisedRollTests
{
    private static readonly MeetingCommand Revise = new MeetingCommand.ReviseRoll(Eq);
    private static readonly GroupFact WithoutBen = EqGroup with { Seats = EqGroup.Seats.Remove(Ben.Member.Value), Vacancies = 2 };
    private static readonly MeetingCommand PartnerSits = new MeetingCommand.CheckIn(Partner.Member, Partner.Member, false);

    private static readonly FakeMeeting Even =
        VoteOpen.AllVote(1, 1, (Chair, Choice.Yes), (ViceChair, Choice.Yes), (Ana, Choice.No), (Cal, Choice.No));

    private static readonly FakeMeeting BenVoted = Even.Do(Ben, Votes(Ben, Choice.Yes));

    [Fact]
    public void Only_the_hub_revises_a_roll_and_only_one_that_differs()
    {
        InSession.When(Revise, Chair).ThenRefused(MeetingRefusals.OnlyByRoster);
        InSession.When(Revise, By.Rule).ThenNothing();
        Posted.KnowingNow(Eq.Stream, WithoutBen).When(Revise, By.Rule).ThenNothing();
    }

    [Fact]
    public void A_seat_vacated_before_its_ballot_has_no_vote()
    {
        var vacated = Following(Even, WithoutBen);

        vacated.When(Votes(Ben, Choice.Yes), Clerk).ThenRefused(MeetingRefusals.NoSuchSeat);
        Assert.Equal((VoteOutcome.Rejected, 2, 2, 6), Result(vacated));
        Assert.Equal(
            "The roster changed: Council Member, Biggs no longer sits; 4 seats filled, 2 vacant, quorum 4", vacated.View().Record[^1].Text);
        Assert.Contains(vacated.View().Attendance, seat => seat.Occupant == Ben.Member);
    }

    [Fact]
    public void An_election_that_only_changes_an_office_is_not_recorded_as_a_change_of_seats()
    {
        var seats = EqGroup.Seats.SetItem(Ben.Member.Value, EqGroup.Seats[Ben.Member.Value] with { Role = Role.ViceChair });

        Assert.Equal("The group’s officers changed", Following(InSession, EqGroup with { Seats = seats }).View().Record[^1].Text);
    }

    [Fact]
    public void A_ballot_cast_while_seated_counts_and_can_no_longer_be_changed()
    {
        var vacated = Following(BenVoted, WithoutBen);

        vacated.When(Votes(Ben, Choice.No), Ben).ThenRefused(MeetingRefusals.NotYourSeat);
        Assert.Equal((VoteOutcome.Adopted, 3, 2, 6), Result(vacated));
    }

    [Fact]
    public void Who_is_seated_during_a_vote_checks_in_and_votes() =>
        Assert.Equal(
            (VoteOutcome.Rejected, 3, 3, 6),
            Result(Following(BenVoted, With(EqGroup, Partner)).Do(Clerk, PartnerSits).Do(Clerk, Votes(Partner, Choice.No))));

    [Fact]
    public void A_seat_that_changes_hands_after_its_ballot_votes_once_and_its_new_holder_from_the_next_vote_on() =>
        Assert.All([BenVoted, Following(BenVoted, WithoutBen)], before =>
        {
            var seated = Following(before, With(WithoutBen, Partner)).Do(Clerk, PartnerSits);

            seated.When(Votes(Partner, Choice.No), Clerk).ThenRefused(MeetingRefusals.SeatHasVoted);
            Assert.Equal((VoteOutcome.Adopted, 3, 2, 6), Result(seated));
            var again = seated.Do(Chair, new MeetingCommand.VoidVote(1, "Misread")).Do(Chair, new MeetingCommand.OpenVote(1, default));
            Assert.Null(again.RefusalOf(Clerk, Votes(Partner, Choice.No, vote: 2)));
        });

    [Fact]
    public void Who_was_unseated_by_mistake_comes_back_to_their_one_ballot()
    {
        var back = Following(Following(BenVoted, WithoutBen), EqGroup).Do(Ben, new MeetingCommand.CheckIn(Ben.Member, Ben.Member, false));

        Assert.Equal((VoteOutcome.Rejected, 2, 3, 6), Result(back.Do(Ben, Votes(Ben, Choice.No))));
    }

    [Fact]
    public void An_alternate_who_is_given_a_seat_leaves_the_other_one_and_does_not_vote_in_both()
    {
        var voted = VoteOpen.Do(Ana, new MeetingCommand.Leave(Ana.Member))
            .Do(Alternate, new MeetingCommand.CheckIn(Ana.Member, Alternate.Member, false)).Do(Alternate, Votes(Ana, Choice.Yes));
        var promoted = Following(voted, With(EqGroup, Alternate));

        promoted.When(Votes(Ana, Choice.No), Alternate).ThenRefused(MeetingRefusals.NotPresent);
        promoted.When(new MeetingCommand.CheckIn(Alternate.Member, Alternate.Member, false), Alternate)
            .ThenRefused(MeetingRefusals.VotedElsewhere);
    }

    [Fact]
    public void The_roll_of_a_group_that_has_ended_does_not_open() =>
        Posted.KnowingNow(Eq.Stream, EqGroup with { HasEnded = true })
            .When(new MeetingCommand.OpenRoll(Eq), Clerk).ThenRefused(MeetingRefusals.NoSuchGroup);

    [Fact]
    public void A_chair_who_loses_the_office_stops_presiding_and_the_clerk_does_nothing_more_in_her_name()
    {
        var (demoted, former) = (Following(InSession, WithoutChair()), FormerChair());
        var call = new MeetingCommand.CallItem(4);

        demoted.When(call, former).ThenRefused(ChairRefusals.OfficeLost);
        demoted.When(call, Clerk).ThenRefused(ChairRefusals.OfficeLost);
        demoted.When(new MeetingCommand.TakeTheChair(), former).ThenRefused(MeetingRefusals.OnlyTheChairPresides);
        Assert.Null(demoted.Do(Clerk, new MeetingCommand.TakeTheChair()).RefusalOf(ViceChair, call));
        var alone = demoted.Do(ViceChair, new MeetingCommand.StepOut(ViceChair.Member));
        Assert.Null(alone.Do(Clerk, new MeetingCommand.NameProTem(Chair.Member)).RefusalOf(former, call));
    }

    [Fact]
    public void A_chair_whose_successor_is_elected_in_the_meeting_may_finish_it()
    {
        var elected = Following(InSession.Do(By.Rule, new MeetingCommand.ReportElection("Ojai is elected chair")), WithoutChair());

        Assert.Null(elected.RefusalOf(FormerChair(), new MeetingCommand.Adjourn()));
    }

    private static GroupFact WithoutChair() =>
        EqGroup with { Seats = EqGroup.Seats.SetItem(Chair.Member.Value, EqGroup.Seats[Chair.Member.Value] with { Role = Role.Member }) };

    private static Actor.Person FormerChair() => Chair with { Profile = Chair.Profile with { Seats = Ana.Profile.Seats } };

    private static GroupFact With(GroupFact group, Actor.Person member) => group with
    {
        Seats = group.Seats.SetItem(member.Member.Value, new(Role.Member, Appointer.President, null)),
        Vacancies = group.Vacancies - 1,
    };

    private static FakeMeeting Following(FakeMeeting meeting, GroupFact group) => meeting.KnowingNow(Eq.Stream, group).Do(By.Rule, Revise);

    private static (VoteOutcome, int Yes, int No, int Seats) Result(FakeMeeting meeting)
    {
        var why = meeting.Do(Chair, new MeetingCommand.CloseVote(1)).View().Session!.Results[0].Why!;
        return (why.Outcome, why.Count.Yes, why.Count.No, why.Count.Seats);
    }
}
