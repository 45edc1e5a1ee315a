using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Notices;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>The clerk enters spoken votes. Stored corrections of them are folded.</summary>
public sealed class BallotCorrectionTests
{
    private static readonly MotionWords OpposeIt = new(Position.Oppose, "", "");

    /// <summary>SB 54 is supported 3 to 2.</summary>
    private static readonly FakeMeeting Narrowly = Called(Debated, "YYYNN");

    private static readonly FakeMeeting Clearly = Called(Debated, "YYYYN");

    [Fact]
    public void An_entry_never_replaces_a_vote_from_a_device_and_replaces_another_entry_only_if_it_says_so()
    {
        var enter = new MeetingCommand.EnterBallot(1, Ana.Member, Choice.No, 1, Replaces: false);
        var entered = VoteOpen.Do(Clerk, enter);
        entered.When(enter with { Choice = Choice.Yes }, Clerk).ThenRefused(EntryRefusals.EnteredAlready);
        var replaced = entered.Do(Clerk, enter with { Choice = Choice.Yes, Replaces = true });
        Assert.Equal(Choice.Yes, replaced.View().BallotOf(1, Ana.Member)!.Choice);
        foreach (var own in Enum.GetValues<Choice>())
        {
            VoteOpen.Do(Ana, Votes(Ana, own)).When(enter, Clerk).ThenRefused(EntryRefusals.VotedOnDevice);
            entered.Do(Ana, Votes(Ana, own)).When(enter with { Replaces = true }, Clerk).ThenRefused(EntryRefusals.VotedOnDevice);
        }

        VoteOpen.Do(Ana, Votes(Ana, Choice.Yes)).When(enter, Ben).ThenRefused(MeetingRefusals.NotYourSeat);
    }

    [Fact]
    public void A_correction_that_leaves_the_result_counts_as_if_it_had_been_entered_so_whoever_has_left_since()
    {
        var later = Clearly.Do(Chair, new MeetingCommand.CallItem(1)).Do(Ana, new MeetingCommand.Leave(Ana.Member))
            .Do(Alternate, new MeetingCommand.CheckIn(Ana.Member, Alternate.Member, false)).Do(Chair, new MeetingCommand.Recess());
        var corrected = later.GivenBy(Clerk, StoredCorrections.ToNo(Ana.Member, Called(Debated, "YYNYN").Now().Results[0]));
        var (done, ballot) = (corrected.Now().Results[0], corrected.View().BallotOf(1, Ana.Member)!);
        Assert.Equal(Kinds.Write(Called(Debated, "YYNYN").Now().Results[0].Why!), Kinds.Write(done.Why!));
        Assert.Equal((Choice.No, Choice.Yes), (ballot.Choice, ballot.CorrectedFrom));
        Assert.Equal(later.View().BallotOf(1, Ana.Member)!.Receipt, ballot.Receipt);
        Assert.True(done.Stands);
        Assert.Equal("Vote 1 now counts 3 Yes, 2 No, 0 abstaining. The vote of Mayor, Arcata was entered as Yes, "
            + "and Committee Clerk corrected it to No: Misheard", corrected.View().Record[^1].Text);
        var told = NoticeLines.ActionsFor<MeetingNotices, MeetingEvent, MeetingView>(corrected.Log).Lines();
        Assert.Equal("tell m1: Your ballot in vote 1 was corrected from Yes to No. Tell the chair if that is wrong.", told[0]);
    }

    [Fact]
    public void A_finished_item_is_reopened_and_its_motion_is_pending_when_the_chair_calls_it()
    {
        var voided = Narrowly.Do(Chair, new MeetingCommand.CallItem(1)).GivenBy(Clerk, StoredCorrections.Voiding(1, 4));
        Assert.Equal((1, null, false), (voided.Now().Item, voided.Now().Top, voided.Now().Business.IsFinished(4)));
        Assert.False(ItemResults.IsSettled(voided.Plan(), voided.Now(), voided.Plan().Find(4)!));
        voided.When(new MeetingCommand.RemoveItem(4), Clerk).ThenRefused(MeetingRefusals.ItemDone);

        var again = Called(voided.Do(Chair, new MeetingCommand.CallItem(4)), "YYNNN");
        Assert.Equal(VoteOutcome.Rejected, again.Now().Results[1].Why!.Outcome);
    }

    [Fact]
    public void The_vote_on_a_motion_that_was_wrongly_amended_is_void_with_the_amendment()
    {
        var amended = Called(Debated.WithMotion(Moves(Cal, MotionKind.Amend, OpposeIt)), "YYYNN");

        var voided = Called(amended, "YYYYY").GivenBy(Clerk, StoredCorrections.Voiding(2, 4));

        Assert.All(voided.Now().Results, done => Assert.NotNull(done.Voided));
        Assert.Equal([SupportIt, OpposeIt], voided.Now().Business.Motions.Select(motion => motion.Words));
    }

    [Fact]
    public void A_correction_that_turns_one_item_of_the_consent_calendar_puts_the_calendar_before_the_body_again()
    {
        var moved = InSession.Do(Chair, new MeetingCommand.CallItem(2)).Do(Ben, new MeetingCommand.Except(3, Ben.Member, Choice.No))
            .WithMotion(Moves(Ana, MotionKind.Main));
        var adopted = Called(moved, "YYYYN").Do(Chair, new MeetingCommand.CallItem(4));

        var voided = adopted.GivenBy(Clerk, StoredCorrections.Voiding(1, 2, 3));

        Assert.Equal([2, 3], voided.Plan().OnCalendar(voided.Now()).Select(item => item.Item));
    }

    [Fact]
    public void A_correction_does_not_show_the_hidden_ballots_of_a_later_vote_that_was_voided()
    {
        var moved = Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { Tally = TallyPolicy.AfterClose } }))
            .Do(Chair, new MeetingCommand.CallItem(4)).WithMotion(Moves(Ana, MotionKind.Main, SupportIt));
        var hidden = Called(moved.WithMotion(Moves(Cal, MotionKind.Amend, OpposeIt)), "YYYNN")
            .WithMotion(Moves(Cal, MotionKind.Amend, SupportIt)).Do(Chair, new MeetingCommand.OpenVote(3, VoteMethod.RollCall))
            .Do(Ben, Votes(Ben, Choice.No, vote: 2)).Do(Chair, new MeetingCommand.VoidVote(2, "Misread"));

        Assert.Null(hidden.Now().Vote);
        var corrected = hidden.GivenBy(Clerk, StoredCorrections.Voiding(1, 4));
        Assert.Null(MeetingVisibility.For(Viewer(Clerk), corrected.View())!.BallotOf(2, Ben.Member));
    }

    /// <summary>A roll call on the pending motion, entered by the clerk: a letter for each of <see cref="Seated"/>.</summary>
    private static FakeMeeting Called(FakeMeeting meeting, string answers)
    {
        var (motion, vote) = (meeting.Now().Top!, meeting.Now().Votes.LastVote + 1);
        var ballots = Seated.Zip(answers).Where(answer => answer.Second != '-').OrderBy(answer => answer.First == Chair)
            .Select(answer => Votes(answer.First, answer.Second == 'Y' ? Choice.Yes : Choice.No, vote, motion.Wording));
        var open = meeting.Do(Chair, new MeetingCommand.OpenVote(motion.Motion, VoteMethod.RollCall));
        return ballots.Aggregate(open, (now, ballot) => now.Do(Clerk, ballot)).Do(Chair, new MeetingCommand.CloseVote(vote));
    }
}
