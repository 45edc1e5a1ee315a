using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.RecordCorrectionTests;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

public sealed class BallotMeasureTests
{
    private const int Bill = 1, Proposition = 2, Initiative = 3, QualifiedAmendment = 4;

    private static readonly BillId[] Subjects = [Sb54, new("202520260PROP999"), new("202520260INIT1"), new("202520260ACA1")];
    private static readonly GroupFact Board = EqGroup with { Power = GroupPower.Decides };

    [Theory]
    [InlineData(Bill, "YYYNN", true)]
    [InlineData(Proposition, "YYYNN", false)]
    [InlineData(Proposition, "YYYYN", true)]
    [InlineData(Initiative, "YYYNN", false)]
    [InlineData(QualifiedAmendment, "YYYNN", false)]
    public void The_Board_needs_two_thirds_of_those_present_for_a_ballot_measure(int item, string answers, bool isAdopted) =>
        Assert.Equal(isAdopted, Passed(Called(Moved(Begun(Board), item), answers)));

    [Fact]
    public void A_committee_a_motion_without_a_position_and_a_Board_that_set_a_majority_need_no_more()
    {
        var lenient = Board with { Rules = Board.Rules with { BallotMeasures = Threshold.Majority } };
        FakeMeeting[] pending =
        [
            Moved(Begun(EqGroup), Proposition), Moved(Begun(lenient), Proposition),
            Moved(Begun(Board), Proposition, new(null, "", "Ask for an analysis")),
        ];

        Assert.All(pending, meeting => Assert.True(Passed(Called(meeting, "YYYNN"))));
    }

    [Fact]
    public void On_a_consent_calendar_only_the_ballot_measures_fail()
    {
        var moved = Moved(Begun(Board, ItemKind.Consent), Bill, new(null, "", "Adopt the consent calendar"));

        var resolved = Called(moved, "YYYNN").Log.Select(one => one.Event).OfType<MeetingEvent.Resolved>().Single();

        Assert.Equal([Sb54], resolved.On.Where(one => one.Standing == ResolutionStatus.Adopted).Select(one => one.Bill));
        Assert.Equal(MeetingRefusals.NamesNeeded, moved.RefusalOf(Chair, new OpenVote(1, VoteMethod.HandCount)));
    }

    [Fact]
    public void Neither_the_chair_nor_a_joint_motion_gets_around_it()
    {
        Assert.Equal(MeetingRefusals.NeedsLess,
            Moved(Begun(Board), Proposition).RefusalOf(Chair, new OpenVote(1, VoteMethod.RollCall) { Needs = Threshold.Majority }));
        Assert.Equal(JoinedItems.NotAlike, Begun(Board).Do(Chair, new CallItem(Bill))
            .RefusalOf(Ana, Moves(Ana, MotionKind.Main, SupportIt) with { AlsoOn = [Proposition] }));
    }

    [Theory]
    [InlineData(Bill, Proposition, false)]
    [InlineData(Proposition, Bill, true)]
    public void A_vote_that_was_entered_under_the_wrong_item_is_counted_by_the_right_items_rule(int entered, int meant, bool isAdopted)
    {
        var voted = Called(Moved(Begun(Board), entered), "YYYNN");
        var call = voted.Log.Last(one => one.Event is MeetingEvent.ItemCalled).Version;

        Assert.Equal(isAdopted, Passed(Corrected(voted, new RecordCorrection.OtherItem(call, meant))));
    }

    [Theory]
    [InlineData(17, 14, 0, true)]
    [InlineData(20, 5, 6, true)]
    [InlineData(21, 10, 0, false)]
    public void An_earlier_vote_by_simple_majority_is_found_if_it_fell_short(int yes, int no, int abstain, bool fellShort)
    {
        var why = VoteResult.Of(
            VotingRule.Of(Threshold.Majority, QuorumRule.MajorityOfSeats, "Rosenberg"), Count.ByHand(yes, no, abstain, 31, 57, 57, 0));

        Assert.Equal(fellShort, BallotMeasureRule.FellShort(why, BodyRules.OfTheLeague.ForBallotMeasures()));
    }

    private static FakeMeeting Begun(GroupFact body, ItemKind kind = ItemKind.Action)
    {
        var qualified = new PositionFact("ACA 1", new(null, "", ""), null, "") { OnBallot = "Proposition 5" };
        var meeting = Around(body).Knowing(PositionId.Of(Subjects[^1]).Stream, qualified)
            .Do(Chair, new Schedule(Eq, "June meeting", false, Starts, Hall));
        foreach (var subject in Subjects)
        {
            meeting = meeting.KnowingNow(subject.Stream, new BillFact($"{subject.Number}", "Taxes"))
                .Do(Clerk, new AddItem(Item(kind, "Taxes", subject) with { Recommends = SupportIt }));
        }

        return Opened(meeting.Do(Clerk, new PostAgenda()).Do(Clerk, new OpenRoll(Eq)));
    }

    private static FakeMeeting Moved(FakeMeeting meeting, int item, MotionWords? words = null) => meeting.Do(Chair, new CallItem(item))
        .Do(Ana, Moves(Ana, MotionKind.Main, words ?? SupportIt)).Do(Ben, new SecondMotion(1, Ben.Member));

    private static bool Passed(FakeMeeting meeting) => meeting.Now().Results.Single().IsAdopted;
}
