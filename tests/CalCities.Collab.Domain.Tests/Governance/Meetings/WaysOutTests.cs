using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>A meeting opened by mistake, a quorum lost in a vote, and members who give no answer.</summary>
public sealed class WaysOutTests
{
    private static readonly Byline ByChair = Byline.Of(Chair.Profile, Eq);
    private static readonly MeetingCommand.MarkAllSilent NoAnswer = new(1, [Ana.Member, Ben.Member, Cal.Member]);

    private static readonly FakeMeeting QuorumLost =
        VoteOpen.Do(Ben, new MeetingCommand.StepOut(Ben.Member)).Do(Cal, new MeetingCommand.Leave(Cal.Member));

    [Fact]
    public void A_roll_that_is_closed_again_leaves_the_meeting_on_its_day_with_nobody_checked_in()
    {
        var closed = InSession.When(new MeetingCommand.CloseRoll(), Chair).ThenRecorded(new MeetingEvent.RollClosed(Eq, ByChair));

        Assert.IsType<Meeting.Planned>(closed.State);
        Assert.Equal(Kinds.Write(MeetingDecider.GetFact(Posted.State)!), Kinds.Write(MeetingDecider.GetFact(closed.State)!));
        Assert.Equal(0, closed.Do(Clerk, new MeetingCommand.OpenRoll(Eq)).Now().Attending);
    }

    [Fact]
    public void A_call_to_order_that_is_undone_keeps_who_checked_in_and_can_be_made_again()
    {
        var undone = InSession.Given(new MeetingEvent.CallToOrderUndone(ByChair));

        Assert.Equal((Phase.RollOpen, 5), (undone.Now().Phase, undone.Now().Attending));
        Assert.Null(undone.RefusalOf(ViceChair, new MeetingCommand.CallToOrder()));
    }

    [Theory]
    [InlineData(5, false)]
    [InlineData(6, true)]
    public void A_meeting_began_early_if_it_was_called_to_order_over_five_minutes_ahead_and_that_stands(int minutes, bool isEarly)
    {
        var at = Starts.AddMinutes(-minutes);

        var before = InSession.Given(new MeetingEvent.CallToOrderUndone(ByChair));
        var begun = MeetingDecider.Fold(before.State, before.Do(Chair, new MeetingCommand.CallToOrder()).Log[^1] with { Time = at });

        Assert.Equal(isEarly ? at : null, BeganEarly(begun));
        Assert.NotNull(BeganEarly(InSession.Do(Chair, new MeetingCommand.Adjourn()).State));
        Assert.Null(BeganEarly(before.State));

        static DateTimeOffset? BeganEarly(Meeting meeting) => ((MeetingFact)MeetingDecider.GetFact(meeting)!).BeganEarly;
    }

    [Fact]
    public void After_any_business_the_opening_stands()
    {
        FakeMeeting[] begun =
        [
            OnSb54, OnSb54.Do(Chair, new MeetingCommand.FinishItem()), InSession.Do(Ana, Moves(Ana, MotionKind.Recess)),
            InSession.Do(Ana, new MeetingCommand.PullItem(2, Ana.Member)),
            InSession.Do(Ana, new MeetingCommand.Except(2, Ana.Member, Choice.No)),
            InSession.Do(Ana, new MeetingCommand.RaisePoint(Ana.Member, "Too early")),
            InSession.Do(Clerk, new MeetingCommand.AddSpeaker("A resident", "")).Do(Chair, new MeetingCommand.Recognise(1, 60)),
        ];

        Assert.All(begun, meeting => meeting.When(new MeetingCommand.CloseRoll(), Chair).ThenRefused(MeetingRefusals.BusinessDone));
    }

    [Fact]
    public void No_member_takes_any_of_these_ways()
    {
        InSession.When(new MeetingCommand.CloseRoll(), Ana).ThenRefused(MeetingRefusals.OnlyChairOrClerk);
        QuorumLost.When(new MeetingCommand.AbandonVote(1, true), Ana).ThenRefused(MeetingRefusals.OnlyTheChairPresides);
        VoteOpen.When(NoAnswer, Ana).ThenRefused(MeetingRefusals.OnlyChairOrClerk);
        VoteOpen.When(new MeetingCommand.TakeBackSilence(1, Ana.Member), Ana).ThenRefused(MeetingRefusals.OnlyChairOrClerk);
    }

    [Fact]
    public void A_vote_that_lost_its_quorum_is_voided_together_with_the_recess_or_the_adjournment()
    {
        var voided = new MeetingEvent.VoteVoided(1, "The quorum was lost", ByChair);

        QuorumLost.When(new MeetingCommand.AbandonVote(1, false), Chair).ThenRecorded(voided, new MeetingEvent.Recessed(ByChair));
        var unfinished = QuorumLost.Plan().Items.Select(item => item with { Source = $"carried:june:{item.Item}" });
        QuorumLost.When(new MeetingCommand.AbandonVote(1, true), Chair)
            .ThenRecorded(voided, new MeetingEvent.Adjourned(ByChair) { Group = Eq, Unfinished = [.. unfinished] });
    }

    [Fact]
    public void A_vote_goes_on_when_a_member_came_back_just_before_the_chairs_press() =>
        QuorumLost.Do(Ben, new MeetingCommand.Return(Ben.Member))
            .When(new MeetingCommand.AbandonVote(1, true), Chair).ThenRefused(MeetingRefusals.QuorumIsBack);

    [Fact]
    public void All_who_gave_no_answer_are_marked_at_once_and_named_but_not_who_voted_meanwhile()
    {
        var closed = VoteOpen.AllVote(1, 1, (Chair, Choice.Yes), (ViceChair, Choice.Yes), (Ana, Choice.No))
            .When(NoAnswer, Chair).ThenRecorded(new MeetingEvent.AllMarkedSilent(1, [Ben.Member, Cal.Member]))
            .Do(Chair, new MeetingCommand.CloseVote(1));

        Assert.Equal(
            "Council Member, Biggs; Council Member, Colusa",
            string.Join("; ", closed.Now().Results[0].Why!.Portions.Single(portion => portion.Vote == SeatVote.NotVoting).Names));
    }

    [Fact]
    public void Nobody_is_marked_for_giving_no_answer_while_nobody_could_vote() =>
        Assert.Equal("NoQuorum", QuorumLost.RefusalOf(Chair, NoAnswer)?.Code);

    [Fact]
    public void An_entry_that_went_with_its_recused_member_leaves_nothing_to_undo() =>
        VoteOpen.Do(Clerk, Votes(Ana, Choice.Yes)).Do(Ana, new MeetingCommand.Recuse(Ana.Member, 4, "Land"))
            .Do(Alternate, new MeetingCommand.CheckIn(Ana.Member, Alternate.Member, false))
            .When(new MeetingCommand.TakeOutBallot(1, Ana.Member, Choice.Yes), Clerk).ThenNothing();

    [Fact]
    public void What_was_noted_of_a_silent_member_is_taken_back_step_by_step()
    {
        var back = new MeetingCommand.TakeBackSilence(1, Ana.Member);
        var once = VoteOpen.Do(Clerk, new MeetingCommand.CallAgain(1, Ana.Member))
            .Do(Clerk, new MeetingCommand.MarkSilent(1, Ana.Member, Silence.NotVoting)).Do(Clerk, back);

        Assert.Equal((0, 1), (once.Now().Vote!.Silent.Count, once.Now().Vote!.Unanswered.Length));
        Assert.Empty(once.Do(Clerk, back).Now().Vote!.Unanswered);
        once.Do(Clerk, back).When(back, Clerk).ThenNothing();
    }
}
