using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>What counts when the roll, the motion or the agenda changes under a vote, or between a vote and its voiding.</summary>
public sealed class UnderAnOpenVoteTests
{
    private static readonly MotionWords OpposeIt = new(Position.Oppose, "", "");

    [Fact]
    public void A_result_is_not_made_void_while_another_vote_is_open()
    {
        var second = Put(Debated.Do(Ben, Moves(Ben, MotionKind.Recess)).Do(Cal, new MeetingCommand.SecondMotion(2, Cal.Member)), 2, 1, Choice.No)
            .Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)).Do(Ana, Votes(Ana, Choice.Yes, vote: 2));
        second.When(new MeetingCommand.VoidVote(1, "Miscounted"), Chair).ThenRefused(MeetingRefusals.NoSuchVote);
        Assert.Equal("Miscounted", second.Do(Chair, new MeetingCommand.VoidVote(2, "Miscounted")).Now().Results[^1].Voided);
    }

    [Fact]
    public void The_consent_calendar_is_adopted_as_it_is()
    {
        var moved = InSession.Do(Chair, new MeetingCommand.CallItem(2)).Do(Ana, Moves(Ana, MotionKind.Main)).Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member));
        foreach (var kind in new[] { MotionKind.Amend, MotionKind.Substitute, MotionKind.Table, MotionKind.ObjectToConsideration })
            Assert.Equal("OnCalendar", moved.RefusalOf(Ben, Moves(Ben, kind, OpposeIt))?.Code);
        Assert.Equal("OnCalendar", moved.RefusalOf(Ana, new MeetingCommand.AmendFriendly(1, OpposeIt))?.Code);
        InSession.Do(Chair, new MeetingCommand.CallItem(2)).When(Moves(Ana, MotionKind.Main, SupportIt), Ana).ThenRefused(MeetingRefusals.CalendarAsItIs);
    }

    [Fact]
    public void By_Roberts_rules_a_substitute_says_that_it_rewords_and_needs_a_majority()
    {
        var rules = EqGroup.Rules with { Order = RulesOfOrder.RobertSmallBoard, Main = Threshold.TwoThirds };
        var substitute = Opened(RollOf(EqGroup with { Rules = rules })).Do(Chair, new MeetingCommand.CallItem(4)).Do(Ana, Moves(Ana, MotionKind.Main, SupportIt)).Do(Ben, Moves(Ben, MotionKind.Substitute, OpposeIt));
        Assert.Equal(("the motion will read “Oppose”.", "the motion stays “Support”."), MotionEffects.Effects(substitute.Plan(), substitute.Now(), substitute.Now().Business.Motions));
        Assert.Equal(Threshold.Majority, Parliamentarian.RuleOf(substitute.Now(), MotionKind.Substitute).Threshold);
        substitute.When(new MeetingCommand.OpenVote(2, VoteMethod.RollCall) { Needs = Threshold.TwoThirds with { Base = VoteBase.Membership } }, Chair).ThenRefused(MeetingRefusals.NeedsLess);
    }

    [Fact]
    public void The_ballot_that_broke_a_tie_counts_only_while_there_is_one()
    {
        var even = Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { ChairBreaksTies = true } })).Do(Chair, new MeetingCommand.CallItem(4)).Do(Ana, Moves(Ana, MotionKind.Main, SupportIt))
            .Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member)).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall))
            .AllVote(1, 1, (ViceChair, Choice.Yes), (Ana, Choice.No), (Ben, Choice.Abstain), (Cal, Choice.Abstain)).Do(Chair, Votes(Chair, Choice.No));
        Assert.Equal((1, 2), Counted(even.Do(Chair, new MeetingCommand.CloseVote(1))));
        Assert.Equal((2, 1), Counted(even.Do(Ben, Votes(Ben, Choice.Yes)).Do(Chair, new MeetingCommand.CloseVote(1))));
        var changed = even.Do(Ben, Votes(Ben, Choice.Yes));
        Assert.Equal((true, false), (Teller.Counting(even.Now(), even.Now().Vote!).ContainsKey("chair"), Teller.Counting(changed.Now(), changed.Now().Vote!).ContainsKey("chair")));
        Assert.Equal((false, true), (even.Do(Chair, new MeetingCommand.CloseVote(1)).View().BallotOf(1, Chair.Member)!.HadNoTie, changed.Do(Chair, new MeetingCommand.CloseVote(1)).View().BallotOf(1, Chair.Member)!.HadNoTie));
        // Cal votes No: even again, and the chair's No decides.
        Assert.Equal((2, 3), Counted(even.Do(Ben, Votes(Ben, Choice.Yes)).Do(Cal, Votes(Cal, Choice.No)).Do(Chair, new MeetingCommand.CloseVote(1))));
    }

    [Fact]
    public void Who_has_voted_counts_though_they_leave_before_the_vote_is_closed()
    {
        var voted = VoteOpen.AllVote(1, 1, (Chair, Choice.Yes), (ViceChair, Choice.Yes), (Ana, Choice.No), (Ben, Choice.No), (Cal, Choice.No));
        Assert.Equal((2, 3), Counted(voted.Do(Ana, new MeetingCommand.Leave(Ana.Member)).Do(Chair, new MeetingCommand.CloseVote(1))));
    }

    [Fact]
    public void Without_a_quorum_nothing_is_decided_by_who_voted_before_they_left()
    {
        var left = new[] { Ana, Ben }.Aggregate(VoteOpen, (now, person) => now.Do(person, Votes(person, Choice.Yes)).Do(person, new MeetingCommand.Leave(person.Member)));
        Assert.Equal("NoQuorum", left.RefusalOf(Cal, Votes(Cal, Choice.No))?.Code);
        var silent = new[] { Chair, ViceChair, Cal }.Aggregate(left, (now, person) => now.Do(Clerk, new MeetingCommand.CallAgain(1, person.Member)).Do(Clerk, new MeetingCommand.MarkSilent(1, person.Member, Silence.NotVoting)));
        silent.When(new MeetingCommand.CloseVote(1), Chair).ThenRefused(MeetingRefusals.QuorumGone);
        Assert.Equal((2, 1), Counted(silent.Do(Ana, new MeetingCommand.CheckIn(Ana.Member, Ana.Member, false)).Do(Cal, Votes(Cal, Choice.No)).Do(Chair, new MeetingCommand.CloseVote(1))));
        silent.Do(Chair, new MeetingCommand.VoidVote(1, "Two have left."));
    }

    [Fact]
    public void Who_has_voted_in_one_seat_sits_in_no_other_until_the_vote_is_closed()
    {
        var assembly = EqGroup with { Seats = EqGroup.Seats.SetItem(Alternate.Member.Value, new Held(Role.Alternate, null, null)) };
        var open = Opened(RollOf(assembly, new Actor.Person(Ben.Member, Ben.Profile with { City = "Arcata" }))).Do(Chair, new MeetingCommand.CallItem(4)).Do(Ana, Moves(Ana, MotionKind.Main, SupportIt))
            .Do(Cal, new MeetingCommand.SecondMotion(1, Cal.Member)).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        var voted = new[] { Ana, Ben }.Aggregate(open, (now, person) => now.Do(person, new MeetingCommand.StepOut(person.Member)))
            .Do(Alternate, new MeetingCommand.CheckIn(Ana.Member, Alternate.Member, false)).Do(Alternate, Votes(Ana, Choice.Yes)).Do(Alternate, new MeetingCommand.Leave(Ana.Member));
        voted.When(new MeetingCommand.CheckIn(Ben.Member, Alternate.Member, false), Alternate).ThenRefused(MeetingRefusals.VotedElsewhere);
        voted.Do(Alternate, new MeetingCommand.CheckIn(Ana.Member, Alternate.Member, false));
    }

    [Fact]
    public void Who_only_breaks_ties_has_no_part_in_unanimous_consent_and_is_not_recorded_apart()
    {
        var led = Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { ChairBreaksTies = true } }));
        VoteDone Agreed(FakeMeeting called, Actor.Person presides, MotionWords? words = null) =>
            called.Do(Ana, Moves(Ana, MotionKind.Main, words)).Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member)).Do(presides, new MeetingCommand.OpenVote(1, VoteMethod.UnanimousConsent))
                .At(By.Start.AddDays(1)).Do(presides, new MeetingCommand.CloseVote(1)).Now().Results[^1];

        var why = Agreed(led.Do(Chair, new MeetingCommand.CallItem(4)), Chair, SupportIt).Why!;
        Assert.Equal((VoteOutcome.Adopted, 4, 1), (why.Outcome, why.Count.Yes, why.Count.NotVoting));
        led.When(new MeetingCommand.Except(3, Chair.Member, Choice.No), Chair).ThenRefused(MeetingRefusals.OnlyToBreakATie);
        // Nor does what they said as a member before they took the chair.
        var taken = led.Do(ViceChair, new MeetingCommand.Except(3, ViceChair.Member, Choice.No)).Do(ViceChair, new MeetingCommand.TakeTheChair());
        var apart = Assert.Single(Agreed(taken.Do(ViceChair, new MeetingCommand.CallItem(2)), ViceChair).Apart).Why.Count;
        Assert.Equal((4, 0, 1), (apart.Yes, apart.No, apart.NotVoting));
        taken.Do(ViceChair, new MeetingCommand.Except(3, ViceChair.Member, Choice.Yes));
    }

    [Fact]
    public void A_finding_of_all_who_are_present_asks_the_one_who_presides_too()
    {
        var open = Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { ChairBreaksTies = true } })).Do(Chair, new MeetingCommand.CallItem(5))
            .Do(Ana, Moves(Ana, MotionKind.OffAgenda)).Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member)).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall))
            .AllVote(1, 1, (ViceChair, Choice.Yes), (Ana, Choice.Yes), (Ben, Choice.Yes), (Cal, Choice.Yes));
        Assert.Equal("Unaccounted", open.RefusalOf(Chair, new MeetingCommand.CloseVote(1))?.Code);
        Assert.Equal((5, 0), Counted(open.Do(Chair, Votes(Chair, Choice.Yes)).Do(Chair, new MeetingCommand.CloseVote(1))));
    }

    [Fact]
    public void Hands_are_counted_anew_when_someone_recuses_themselves_after_the_count()
    {
        var counted = Debated.Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.HandCount)).Do(Clerk, new MeetingCommand.EnterHands(1, 2, 1, 0));
        var recused = counted.Do(Ana, new MeetingCommand.Recuse(Ana.Member, 4, "Owns a landfill"));
        recused.When(new MeetingCommand.CloseVote(1), Chair).ThenRefused(MeetingRefusals.HandsMissing);
        Assert.Equal((2, 2), Counted(recused.Do(Clerk, new MeetingCommand.EnterHands(1, 2, 2, 0)).Do(Chair, new MeetingCommand.CloseVote(1))));
        // An interest in another item takes nobody's hand down.
        var elsewhere = counted.Do(Cal, new MeetingCommand.Recuse(Cal.Member, 5, "An interest"));
        elsewhere.Do(Chair, new MeetingCommand.CloseVote(1));
        elsewhere.Do(Cal, new MeetingCommand.TakeBackRecusal(Cal.Member, 5)).Do(Chair, new MeetingCommand.CloseVote(1));
    }

    [Fact]
    public void Hands_do_not_decide_a_calendar_from_which_someone_stands_apart_meanwhile()
    {
        var counted = InSession.Do(Chair, new MeetingCommand.CallItem(2)).Do(Ana, Moves(Ana, MotionKind.Main)).Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member))
            .Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.HandCount)).Do(Ana, new MeetingCommand.Recuse(Ana.Member, 3, "An interest")).Do(Clerk, new MeetingCommand.EnterHands(1, 4, 0, 0));
        counted.When(new MeetingCommand.CloseVote(1), Chair).ThenRefused(MeetingRefusals.NamesNeeded);
    }

    [Fact]
    public void A_motion_that_was_reworded_or_withdrawn_since_a_vote_is_not_brought_back_by_voiding_it()
    {
        var failed = Put(Debated.Do(Ben, Moves(Ben, MotionKind.Substitute, OpposeIt)).Do(Cal, new MeetingCommand.SecondMotion(2, Cal.Member)), 2, 1, Choice.No);
        Assert.Equal(2, failed.Do(Chair, new MeetingCommand.VoidVote(1, "Miscounted")).Now().Business.Motions.Length);
        foreach (MeetingCommand since in new MeetingCommand[] { new MeetingCommand.AmendFriendly(1, OpposeIt), new MeetingCommand.WithdrawMotion(1) })
            Assert.Equal("NothingToVoid", failed.Do(Clerk, since).RefusalOf(Chair, new MeetingCommand.VoidVote(1, "Miscounted"))?.Code);
    }

    [Fact]
    public void A_log_in_which_it_was_brought_back_all_the_same_is_read_to_its_end()
    {
        var failed = Put(Debated.Do(Ben, Moves(Ben, MotionKind.Substitute, OpposeIt)).Do(Cal, new MeetingCommand.SecondMotion(2, Cal.Member)), 2, 1, Choice.No);
        var (rule, why) = (failed.Now().Results[0].Vote.Rule, failed.Now().Results[0].Why!);
        foreach (MeetingCommand since in new MeetingCommand[] { new MeetingCommand.AmendFriendly(1, OpposeIt), new MeetingCommand.WithdrawMotion(1) })
        {
            var old = failed.Do(Clerk, since).GivenBy(Chair, new MeetingEvent.VoteVoided(1, "Miscounted", Byline.Of(Chair.Profile, Eq)));
            Assert.Equal([MotionKind.Main, MotionKind.Substitute], old.Now().Business.Motions.Select(motion => motion.Kind));
            var decided = old.GivenBy(Chair, new MeetingEvent.VoteOpened(2, 2, VoteMethod.RollCall, rule), new MeetingEvent.VoteClosed(2, why), new MeetingEvent.VoteOpened(3, 1, VoteMethod.RollCall, rule), new MeetingEvent.VoteClosed(3, why));
            Assert.Empty(decided.Now().Business.Motions);
            Assert.Equal(decided.Log.Length, decided.View().Version);
        }
    }

    [Fact]
    public void An_item_that_was_put_off_comes_back_as_it_was_when_that_vote_is_void_or_it_is_called_again()
    {
        var tabled = Put(Debated.Do(Chair, new MeetingCommand.OpenStage(Stage.PublicComment)).Do(Ben, Moves(Ben, MotionKind.Table)).Do(Cal, new MeetingCommand.SecondMotion(2, Cal.Member)), 2, 1, Choice.Yes);
        var back = tabled.Do(Chair, new MeetingCommand.VoidVote(1, "Miscounted")).Now();
        Assert.Equal((4, 2, false, true), (back.Item, back.Business.Motions.Length, back.Business.Finished.Contains(4), back.Business.Up!.IsCommentHeard));
        Assert.True(tabled.Do(Chair, new MeetingCommand.CallItem(4)).Now().Business.Up!.IsCommentHeard);
        Assert.Equal("NothingToVoid", tabled.Do(Chair, new MeetingCommand.CallItem(1)).RefusalOf(Chair, new MeetingCommand.VoidVote(1, "Miscounted"))?.Code);
    }

    [Fact]
    public void What_was_decided_earlier_is_reconsidered_on_its_own_item_once()
    {
        MeetingCommand.MakeMotion reconsider = Moves(Ana, MotionKind.Reconsider);
        var later = Put(InSession.Do(Chair, new MeetingCommand.CallItem(2)).Do(Ana, Moves(Ana, MotionKind.Main)).Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member)), 1, 1, Choice.Yes);
        var decided = Put(later.Do(Chair, new MeetingCommand.CallItem(4)).Do(Ana, Moves(Ana, MotionKind.Main, SupportIt)).Do(Ben, new MeetingCommand.SecondMotion(2, Ben.Member)), 2, 2, Choice.Yes);
        var again = Put(decided.Do(Chair, new MeetingCommand.CallItem(2)).Do(Ana, reconsider).Do(Ben, new MeetingCommand.SecondMotion(3, Ben.Member)), 3, 3, Choice.Yes);
        Assert.Equal([true, false, false], again.Now().Results.Select(done => done.IsReconsidered));
        Assert.Equal([false, false, false], again.Do(Chair, new MeetingCommand.VoidVote(3, "Miscounted")).Now().Results.Select(done => done.IsReconsidered));

        var kept = Put(decided.Do(Ana, reconsider).Do(Ben, new MeetingCommand.SecondMotion(3, Ben.Member)), 3, 3, Choice.No);
        Assert.Equal("NothingDecided", kept.RefusalOf(Ana, reconsider)?.Code);
        Assert.Null(kept.Do(Chair, new MeetingCommand.VoidVote(3, "Miscounted")).RefusalOf(Chair, new MeetingCommand.OpenVote(3, VoteMethod.RollCall)));
    }

    [Fact]
    public void By_Roberts_rules_what_is_reconsidered_is_the_main_motion_with_the_words_that_were_adopted()
    {
        var robert = Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { Order = RulesOfOrder.RobertSmallBoard } })).Do(Chair, new MeetingCommand.CallItem(4));
        var substituted = Put(robert.Do(Ana, Moves(Ana, MotionKind.Main, SupportIt)).Do(Ben, Moves(Ben, MotionKind.Substitute, OpposeIt)), 2, 1, Choice.Yes);
        Assert.Equal("NothingDecided", substituted.RefusalOf(Ana, Moves(Ana, MotionKind.Reconsider))?.Code);
        var again = Put(Put(substituted, 1, 2, Choice.Yes, wording: 2).Do(Ana, Moves(Ana, MotionKind.Reconsider)), 3, 3, Choice.Yes);
        Assert.Equal((1, OpposeIt), (again.Now().Top!.Motion, again.Now().Top!.Words));
        Assert.Equal(VoteOutcome.Adopted, Put(again, 1, 4, Choice.Yes, wording: 3).Now().Results[^1].Why!.Outcome);
    }

    [Fact]
    public void While_a_hidden_vote_is_open_nobody_is_recorded_apart_on_one_item()
    {
        var open = Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { Tally = TallyPolicy.AfterClose } })).Do(Chair, new MeetingCommand.CallItem(2))
            .Do(Ana, Moves(Ana, MotionKind.Main)).Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member));
        MeetingCommand apart = new MeetingCommand.Except(3, Ana.Member, Choice.No);
        open.Do(Ana, apart).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)).Do(Ana, apart);
        open.Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)).When(apart, Ana).ThenRefused(MeetingRefusals.HiddenVote);
    }

    /// <summary>A roll call on a motion that is pending, in which all five say the same.</summary>
    private static FakeMeeting Put(FakeMeeting meeting, int motion, int vote, Choice choice, int wording = 1) =>
        meeting.Do(Chair, new MeetingCommand.OpenVote(motion, VoteMethod.RollCall)).AllVote(vote, wording, [.. Seated.Select(person => (person, choice))]).Do(Chair, new MeetingCommand.CloseVote(vote));

    private static (int Yes, int No) Counted(FakeMeeting closed) => closed.Now().Results[^1].Why!.Count is var count ? (count.Yes, count.No) : default;
}
