using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>From the calling of an item to the next one: who has an interest, what is pulled, who speaks, who stands for an office.</summary>
public sealed class ItemTests
{
    private static readonly MeetingCommand.CallItem CallSb54 = new(4);

    // Recusals

    [Fact]
    public void Calling_an_item_asks_for_recusals_first_and_they_are_late_once_the_chair_has_gone_on()
    {
        MeetingCommand.Recuse recuse = new(Ana.Member, 4, "Owns a landfill");
        Assert.True(OnSb54.Now().Business.AsksRecusals);
        bool IsLate(FakeMeeting meeting) => Assert.IsType<MeetingEvent.Recused>(Assert.Single(meeting.When(recuse, Ana).Decision.Events)).IsLate;

        Assert.False(IsLate(InSession));
        Assert.False(IsLate(OnSb54));
        Assert.False(IsLate(OnSb54.Do(Ben, Moves(Ben, MotionKind.Main, SupportIt))));   // a quick member takes nobody's time to declare it
        Assert.True(IsLate(OnSb54.Do(Chair, new MeetingCommand.OpenStage(Stage.Report))));
        Assert.True(IsLate(OnSb54.Do(Clerk, new MeetingCommand.AddSpeaker("Staff", "")).Do(Chair, new MeetingCommand.Recognise(1, 60))));
        Assert.True(IsLate(VoteOpen));
        var calendar = InSession.Do(Chair, new MeetingCommand.CallItem(2));
        bool IsLateOn3(FakeMeeting meeting) => Assert.IsType<MeetingEvent.Recused>(Assert.Single(meeting.When(recuse with { Item = 3 }, Ana).Decision.Events)).IsLate;
        Assert.False(IsLateOn3(calendar));
        Assert.True(IsLateOn3(calendar.Do(Chair, new MeetingCommand.OpenStage(Stage.Report))));   // it is up with the calendar
    }

    [Fact]
    public void A_late_recusal_marks_the_ballots_already_cast_on_the_item_and_is_told_until_the_item_ends()
    {
        var amended = Debated.Do(Ben, Moves(Ben, MotionKind.Amend, new MotionWords(Position.Watch, "", ""))).Do(Cal, new MeetingCommand.SecondMotion(2, Cal.Member))
            .Do(Chair, new MeetingCommand.OpenVote(2, VoteMethod.RollCall)).AllVote(1, 1, [.. Seated.Select(person => (person, Choice.Yes))]).Do(Chair, new MeetingCommand.CloseVote(1))
            .Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)).Do(Ana, Votes(Ana, Choice.No, vote: 2, wording: 2));
        var recused = amended.Do(Ana, new MeetingCommand.Recuse(Ana.Member, 4, "Owns a landfill"));
        var view = recused.View();

        Assert.Equal([new LateRecusal(Ana.Member, "Mayor, Arcata", 4, "Owns a landfill")], recused.Now().Roll.Late);
        Assert.Equal([(1, Ana.Member), (2, Ana.Member)], view.BallotsOf(Ana.Member, 4));
        Assert.True(view.BallotOf(1, Ana.Member)!.IsRecusedSince);
        Assert.True(view.BallotOf(2, Ana.Member)!.IsRecusedSince);
        Assert.False(view.BallotOf(1, Ben.Member)!.IsRecusedSince);
        Assert.EndsWith("declared late: Owns a landfill (voted on it before, in vote 1: marked there)", view.Record[^1].Text, StringComparison.Ordinal);
        Assert.Empty(OnSb54.Do(Chair, new MeetingCommand.OpenStage(Stage.Report)).Do(Ana, new MeetingCommand.Recuse(Ana.Member, 4, "x")).Do(Chair, new MeetingCommand.FinishItem()).Now().Roll.Late);
    }

    [Fact]
    public void A_chair_who_is_recused_ends_the_item_or_the_meeting_and_does_nothing_within_it()
    {
        var recused = OnSb54.Do(Chair, new MeetingCommand.Recuse(Chair.Member, 4, "Owns a landfill"));
        Assert.Equal("Recused", recused.RefusalOf(Chair, new MeetingCommand.OpenStage(Stage.Report))?.Code);
        Assert.Equal("Recused", recused.Do(Ana, new MeetingCommand.AskToSpeak(Ana.Member, Side.For)).RefusalOf(Chair, new MeetingCommand.Recognise(1, 60))?.Code);
        // A point of order and an open vote would hold everyone up where there is no vice chair.
        recused.Do(Ben, new MeetingCommand.RaisePoint(Ben.Member, "x")).Do(Chair, new MeetingCommand.RuleOnPoint(true, "So it is"));
        VoteOpen.AllVote(1, 1, [.. Seated.Select(person => (person, Choice.Yes))]).Do(Chair, new MeetingCommand.Recuse(Chair.Member, 4, "Owns a landfill")).Do(Chair, new MeetingCommand.CloseVote(1));
        Assert.Equal("OnTheFloor", Debated.RefusalOf(Chair, new MeetingCommand.Recess())?.Code);
        Debated.Do(Chair, new MeetingCommand.Recuse(Chair.Member, 4, "Owns a landfill")).Do(Chair, new MeetingCommand.Recess());
        recused.Do(Chair, new MeetingCommand.Recess()).Do(Chair, new MeetingCommand.Resume()).Do(Chair, new MeetingCommand.CallItem(1));
        recused.Do(ViceChair, new MeetingCommand.TakeTheChair()).Do(ViceChair, new MeetingCommand.OpenStage(Stage.Report));
    }

    [Fact]
    public void A_recused_chair_ends_a_show_of_hands_that_can_t_be_closed_any_more_and_takes_no_result_back()
    {
        MeetingCommand.Recuse recuse = new(Chair.Member, 4, "Owns a landfill");
        var hands = Debated.Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.HandCount)).Do(Chair, recuse).Do(Cal, new MeetingCommand.CheckIn(Cal.Member, Cal.Member, true));
        Assert.Equal("RollCallOnly", hands.RefusalOf(Chair, new MeetingCommand.CloseVote(1))?.Code);
        Assert.Equal("VoteOpen", hands.RefusalOf(Chair, new MeetingCommand.Recess())?.Code);
        hands.Do(Chair, new MeetingCommand.VoidVote(1, "Someone has joined from elsewhere")).Do(Chair, new MeetingCommand.Recess());

        var closed = VoteOpen.AllVote(1, 1, [.. Seated.Select(person => (person, Choice.Yes))]).Do(Chair, new MeetingCommand.CloseVote(1)).Do(Chair, recuse);
        Assert.Equal("Recused", closed.RefusalOf(Chair, new MeetingCommand.VoidVote(1, "Miscounted"))?.Code);
    }

    // The next item

    [Fact]
    public void Who_asks_to_speak_between_two_items_is_heard_on_the_next_one_unless_recused_from_it()
    {
        var asked = InSession.Do(Ana, new MeetingCommand.AskToSpeak(Ana.Member, Side.For)).Do(Ben, new MeetingCommand.AskToSpeak(Ben.Member, Side.Question)).Do(Clerk, new MeetingCommand.AddSpeaker("A resident", ""));
        var called = asked.Do(Ben, new MeetingCommand.Recuse(Ben.Member, 4, "Owns a landfill")).Do(Chair, CallSb54);

        Assert.Equal(["Mayor, Arcata", "A resident"], called.Now().Speakers.Waiting.Select(speaker => speaker.Name));
        Assert.Empty(called.Do(Chair, new MeetingCommand.CallItem(1)).Now().Speakers.Waiting);
    }

    [Fact]
    public void An_item_that_is_called_again_goes_on_where_it_was_left()
    {
        var heard = InSession.Do(Chair, new MeetingCommand.CallItem(5)).Do(Chair, new MeetingCommand.OpenStage(Stage.PublicComment))
            .Do(Ana, Moves(Ana, MotionKind.OffAgenda)).Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member)).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall))
            .AllVote(1, 1, [.. Seated.Select(person => (person, Choice.Yes))]).Do(Chair, new MeetingCommand.CloseVote(1));
        var again = heard.Do(Chair, new MeetingCommand.CallItem(1)).Do(Chair, new MeetingCommand.CallItem(5));
        Assert.Equal((true, true), (again.Now().Business.Up!.IsFound, again.Now().Business.Up!.IsCommentHeard));
        again.Do(Ana, Moves(Ana, MotionKind.Main));
    }

    [Fact]
    public void What_was_pulled_comes_up_right_after_the_consent_calendar_and_then_the_agenda_goes_on()
    {
        int? Next(FakeMeeting meeting) => meeting.Plan().Next(meeting.Now())?.Item;
        var pulled = InSession.Do(Ana, new MeetingCommand.PullItem(2, Ana.Member));
        Assert.Equal(1, Next(pulled));
        Assert.Equal(3, Next(pulled.Do(Chair, new MeetingCommand.CallItem(1)).Do(Chair, new MeetingCommand.FinishItem())));   // what is left of the calendar
        var calendar = pulled.Do(Chair, new MeetingCommand.CallItem(3)).Do(Ana, Moves(Ana, MotionKind.Main)).Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member))
            .Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)).AllVote(1, 1, [.. Seated.Select(person => (person, Choice.Yes))]).Do(Chair, new MeetingCommand.CloseVote(1)).Do(Chair, new MeetingCommand.FinishItem());
        Assert.Equal(2, Next(calendar));
        var rest = Enumerable.Range(1, 5).Aggregate(calendar, (meeting, item) => meeting.Do(Chair, new MeetingCommand.CallItem(item)).Do(Chair, new MeetingCommand.FinishItem()));
        Assert.Null(Next(rest));
    }

    [Fact]
    public void An_item_is_pulled_until_the_calendar_is_put_to_the_vote_and_the_motion_covers_the_rest()
    {
        var moved = InSession.Do(Chair, new MeetingCommand.CallItem(2)).Do(Ana, Moves(Ana, MotionKind.Main));
        var one = moved.Do(Ben, new MeetingCommand.PullItem(2, Ben.Member));
        Assert.Equal([3], one.Now().Top!.Covers);
        one.When(new MeetingCommand.PullItem(3, Ben.Member), Ben).ThenRecorded(new MeetingEvent.ItemPulled(3, Ben.Member), new MeetingEvent.MotionWithdrawn(1));
        var voting = one.Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member)).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        voting.When(new MeetingCommand.PullItem(3, Cal.Member), Cal).ThenRefused(MeetingRefusals.NotConsent);
        // The calendar was called by an item that is pulled: this one is not done with it.
        var adopted = voting.AllVote(1, 1, [.. Seated.Select(person => (person, Choice.Yes))]).Do(Chair, new MeetingCommand.CloseVote(1)).Do(Chair, new MeetingCommand.FinishItem());
        Assert.Equal([3], adopted.Now().Business.Finished);
        // With nothing left on it, the item that was called is up by itself: who is recused from it is out.
        var alone = moved.Do(Ana, new MeetingCommand.Recuse(Ana.Member, 2, "An interest")).Do(Ben, new MeetingCommand.PullItem(2, Ben.Member)).Do(Ben, new MeetingCommand.PullItem(3, Ben.Member));
        Assert.Equal((ItemKind.Action, true), (alone.Now().Business.Up!.Kind, alone.Now().IsOut(Ana.Member)));
    }

    [Fact]
    public void A_consent_item_that_was_not_posted_is_not_adopted_with_the_calendar()
    {
        var late = InSession.Do(Clerk, new MeetingCommand.AddItem(Item(ItemKind.Consent, "Slipped in")));
        Assert.Equal([2, 3], late.Do(Chair, new MeetingCommand.CallItem(2)).Do(Ana, Moves(Ana, MotionKind.Main)).Now().Top!.Covers);
        Assert.Equal("NotPosted", late.Do(Chair, new MeetingCommand.CallItem(6)).RefusalOf(Ana, Moves(Ana, MotionKind.Main))?.Code);
    }

    [Fact]
    public void Once_the_calendar_is_decided_nothing_more_is_moved_on_the_item_by_which_it_was_called()
    {
        var adopted = Adopted(InSession.Do(Ana, new MeetingCommand.Recuse(Ana.Member, 2, "An interest")).Do(Chair, new MeetingCommand.CallItem(2)));
        adopted.When(Moves(Ana, MotionKind.Main), Ana).ThenRefused(MeetingRefusals.CalendarDecided);
        Assert.Empty(ReadyWords.Of(adopted.Plan(), adopted.Now()));
        adopted.Do(Chair, new MeetingCommand.CallItem(4)).Do(Ana, Moves(Ana, MotionKind.Main));
    }

    [Fact]
    public void A_calendar_that_is_taken_up_again_is_pending_again_whole_and_stands_as_before_when_that_vote_is_void()
    {
        var again = Adopted(InSession.Do(Chair, new MeetingCommand.CallItem(2))).Do(Ben, Moves(Ben, MotionKind.Reconsider)).Do(Cal, new MeetingCommand.SecondMotion(2, Cal.Member))
            .Do(Chair, new MeetingCommand.OpenVote(2, VoteMethod.RollCall)).AllVote(2, 1, [.. Seated.Select(person => (person, Choice.Yes))]).Do(Chair, new MeetingCommand.CloseVote(2));
        Assert.Equal([2, 3], again.Now().Top!.Covers);
        Assert.Equal([2, 3], again.Do(Chair, new MeetingCommand.VoidVote(2, "Miscounted")).Now().Business.Finished);
    }

    [Fact]
    public void What_is_pulled_after_a_vote_does_not_come_back_with_that_vote_made_void()
    {
        var called = InSession.Do(Chair, new MeetingCommand.CallItem(2));
        var down = Adopted(called, Choice.No);
        Assert.Equal([2, 3], down.Do(Chair, new MeetingCommand.VoidVote(1, "Miscounted")).Now().Top!.Covers);
        var pulled = down.Do(Ana, new MeetingCommand.PullItem(3, Ana.Member));
        pulled.When(new MeetingCommand.VoidVote(1, "Miscounted"), Chair).ThenRefused(MeetingRefusals.PulledSince);
        Assert.Equal([2], pulled.Do(Ana, Moves(Ana, MotionKind.Main)).Now().Top!.Covers);

        // Nor with a vote on something that stood above it, or that had taken it up again.
        var amended = Taken(called.Do(Ana, Moves(Ana, MotionKind.Main)).Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member)).Do(Ana, Moves(Ana, MotionKind.Recess)).Do(Ben, new MeetingCommand.SecondMotion(2, Ben.Member)), 2, 1, Choice.No);
        var again = Taken(Adopted(called).Do(Ana, Moves(Ana, MotionKind.Reconsider)).Do(Ben, new MeetingCommand.SecondMotion(2, Ben.Member)), 2, 2);
        foreach (var (meeting, vote) in new[] { (amended, 1), (again, 2) })
            meeting.Do(Ana, new MeetingCommand.PullItem(3, Ana.Member)).When(new MeetingCommand.VoidVote(vote, "Miscounted"), Chair).ThenRefused(MeetingRefusals.PulledSince);
    }

    [Fact]
    public void Who_pulls_something_else_does_not_keep_the_chair_from_voiding_a_vote()
    {
        var voided = Taken(Debated, 1, 1).Do(Ana, new MeetingCommand.PullItem(3, Ana.Member)).Do(Chair, new MeetingCommand.VoidVote(1, "Miscounted"));
        Assert.Equal([1, 2], Taken(voided, 1, 2).Now().Results.Select(done => done.Vote.Vote));
    }

    [Fact]
    public void A_log_in_which_such_a_vote_was_made_void_all_the_same_is_read_as_before()
    {
        var pulled = Adopted(InSession.Do(Chair, new MeetingCommand.CallItem(2)), Choice.No).Do(Ana, new MeetingCommand.PullItem(3, Ana.Member));
        var first = pulled.Now().Results[0];
        var old = pulled.GivenBy(Chair, new MeetingEvent.VoteVoided(1, "Miscounted", Byline.Of(Chair.Profile, Eq)), new MeetingEvent.VoteOpened(2, 1, VoteMethod.RollCall, first.Vote.Rule), new MeetingEvent.VoteClosed(2, first.Why!));
        Assert.Equal([1, 2], old.Now().Results.Select(done => done.Vote.Vote));
        Assert.Equal(old.Log.Length, old.View().Version);
    }

    [Fact]
    public void To_reconsider_an_item_the_chair_calls_it_again_so_that_who_is_recused_from_it_stays_out()
    {
        MeetingCommand.MakeMotion reconsider = Moves(Ana, MotionKind.Reconsider);
        FakeMeeting ByAllBut(FakeMeeting meeting, int motion, int vote) => meeting.Do(Chair, new MeetingCommand.OpenVote(motion, VoteMethod.RollCall))
            .AllVote(vote, 1, (Chair, Choice.Yes), (ViceChair, Choice.Yes), (Ana, Choice.Yes), (Cal, Choice.Yes)).Do(Chair, new MeetingCommand.CloseVote(vote));
        var robert = Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { Order = RulesOfOrder.RobertSmallBoard } })).Do(Ben, new MeetingCommand.Recuse(Ben.Member, 4, "Owns a landfill"));
        var decided = ByAllBut(robert.Do(Chair, CallSb54).Do(Ana, Moves(Ana, MotionKind.Main, SupportIt)), 1, 1);

        Assert.Equal("NothingDecided", decided.Do(Chair, new MeetingCommand.FinishItem()).RefusalOf(Ana, reconsider)?.Code);
        var elsewhere = decided.Do(Chair, new MeetingCommand.CallItem(1));
        Assert.Equal("NothingDecided", elsewhere.RefusalOf(Ana, reconsider)?.Code);
        var again = ByAllBut(elsewhere.Do(Chair, CallSb54).Do(Ana, reconsider), 2, 2);
        Assert.Equal((1, true), (again.Now().Top!.Motion, again.Now().IsOut(Ben.Member)));
    }

    [Fact]
    public void What_was_pulled_from_a_calendar_is_not_taken_up_again_with_it()
    {
        MeetingCommand.MakeMotion main = Moves(Ana, MotionKind.Main), reconsider = Moves(Ana, MotionKind.Reconsider);
        var called = Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { Order = RulesOfOrder.RobertSmallBoard } })).Do(Chair, new MeetingCommand.CallItem(2));
        var recused = new[] { Ana, Ben }.Aggregate(called, (meeting, person) => meeting.Do(person, new MeetingCommand.Recuse(person.Member, 3, "An interest")));
        var down = Taken(called.Do(Ana, main), 1, 1, Choice.No);

        // Voted down with the rest, or left undecided beside it.
        foreach (var decided in new[] { down, Taken(recused.Do(Ana, main), 1, 1) })
        {
            var moved = decided.Do(Cal, new MeetingCommand.PullItem(3, Cal.Member)).Do(Ana, reconsider);
            Assert.NotNull(moved.RefusalOf(Ben, new MeetingCommand.PullItem(2, Ben.Member)));
            var again = Taken(moved, 2, 2);
            Assert.Equal([2], again.Now().Top!.Covers);
            // An old log doesn't say what had been pulled, and is read as before.
            Assert.Equal([2, 3], moved.Do(Chair, new MeetingCommand.OpenVote(2, VoteMethod.RollCall)).GivenBy(Chair, new MeetingEvent.VoteClosed(2, again.Now().Results[^1].Why!)).Now().Top!.Covers);
            Assert.Equal([2], again.Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)).AllVote(3, 2, [.. Seated.Select(person => (person, Choice.Yes))]).Do(Chair, new MeetingCommand.CloseVote(3)).Now().Business.Finished);
        }

        Assert.Equal("NothingDecided", down.Do(Ana, new MeetingCommand.PullItem(3, Ana.Member)).Do(Ana, new MeetingCommand.PullItem(2, Ana.Member)).RefusalOf(Ana, reconsider)?.Code);
    }

    [Fact]
    public void A_later_consent_item_is_not_pulled_while_the_calendar_is_reconsidered()
    {
        var called = InSession.Do(Chair, new MeetingCommand.CallItem(2)).Do(Ben, new MeetingCommand.PullItem(2, Ben.Member));
        var moved = Adopted(called).Do(Clerk, new MeetingCommand.AddItem(Item(ItemKind.Consent, "One more")))
            .Do(Ana, Moves(Ana, MotionKind.Reconsider));

        var pull = new MeetingCommand.PullItem(moved.Plan().Items.Max(item => item.Item), Ben.Member);

        moved.When(pull, Ben).ThenRefused(MeetingRefusals.CalendarIsReconsidered);
    }

    [Fact]
    public void A_calendar_is_taken_up_again_by_any_of_its_items_but_not_by_one_that_was_pulled_from_it()
    {
        MeetingCommand.MakeMotion reconsider = Moves(Ana, MotionKind.Reconsider);
        var adopted = Adopted(InSession.Do(Ana, new MeetingCommand.Recuse(Ana.Member, 2, "An interest")).Do(Chair, new MeetingCommand.CallItem(2)).Do(Ben, new MeetingCommand.PullItem(2, Ben.Member)));
        adopted.Do(Ana, reconsider);   // it is still up

        var finished = adopted.Do(Chair, new MeetingCommand.FinishItem());
        Assert.Equal("NothingDecided", finished.Do(Chair, new MeetingCommand.CallItem(2)).RefusalOf(Ben, Moves(Ben, MotionKind.Reconsider))?.Code);
        finished.Do(Chair, new MeetingCommand.CallItem(3)).Do(Ana, reconsider);
    }

    [Fact]
    public void The_last_item_pulled_from_the_calendar_stays_up_by_itself_when_a_vote_on_something_else_is_void()
    {
        var recess = InSession.Do(Ana, new MeetingCommand.Recuse(Ana.Member, 2, "An interest")).Do(Ben, new MeetingCommand.PullItem(3, Ben.Member)).Do(Chair, new MeetingCommand.CallItem(2))
            .Do(Ben, Moves(Ben, MotionKind.Recess)).Do(Cal, new MeetingCommand.SecondMotion(1, Cal.Member));
        var voided = Taken(recess, 1, 1, Choice.No).Do(Cal, new MeetingCommand.PullItem(2, Cal.Member)).Do(Chair, new MeetingCommand.VoidVote(1, "Miscounted"));
        Assert.Equal((ItemKind.Action, true), (voided.Now().Business.Up!.Kind, voided.Now().IsOut(Ana.Member)));
    }

    [Fact]
    public void An_item_by_which_the_calendar_was_called_is_not_done_with_it_while_it_is_undecided_itself()
    {
        // Without Ana and Ben there are three for item 2, and four are a quorum.
        var recused = new[] { Ana, Ben }.Aggregate(InSession, (meeting, person) => meeting.Do(person, new MeetingCommand.Recuse(person.Member, 2, "An interest")));
        var finished = Adopted(recused.Do(Chair, new MeetingCommand.CallItem(2))).Do(Chair, new MeetingCommand.FinishItem());
        Assert.Equal([3], finished.Now().Business.Finished);
        // Taken up by itself, the chair is done with it whatever came of it.
        Assert.Equal([2, 3], finished.Do(Chair, new MeetingCommand.CallItem(2)).Do(Chair, new MeetingCommand.FinishItem()).Now().Business.Finished);
    }

    [Fact]
    public void An_adopted_item_stays_decided_when_the_undecided_one_beside_it_is_pulled()
    {
        var recused = new[] { Ana, Ben }.Aggregate(InSession, (meeting, person) => meeting.Do(person, new MeetingCommand.Recuse(person.Member, 3, "An interest")));
        var pulled = Adopted(recused.Do(Chair, new MeetingCommand.CallItem(2))).Do(Cal, new MeetingCommand.PullItem(3, Cal.Member));
        pulled.When(Moves(Ana, MotionKind.Main), Ana).ThenRefused(MeetingRefusals.CalendarDecided);
        Assert.Equal(3, pulled.Plan().Next(pulled.Do(Chair, new MeetingCommand.FinishItem()).Now())?.Item);
    }

    [Fact]
    public void A_tie_on_one_item_of_the_calendar_fails_where_a_tied_motion_is_voted_on_again()
    {
        var called = Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { Tie = TieRule.VoteAgainWithin48Hours } })).Do(Chair, new MeetingCommand.CallItem(2));
        var tied = Adopted(called.Do(Ana, new MeetingCommand.Except(3, Ana.Member, Choice.No)).Do(Ben, new MeetingCommand.Except(3, Ben.Member, Choice.No)).Do(Cal, new MeetingCommand.Except(3, Cal.Member, Choice.Abstain)));
        Assert.Equal(VoteOutcome.Rejected, Assert.Single(tied.Now().Results[0].Apart).Why.Outcome);
        Assert.Equal([2, 3], tied.Now().Business.Finished);
    }

    [Fact]
    public void The_result_of_the_calendar_names_what_was_not_adopted_with_the_rest()
    {
        var called = InSession.Do(Chair, new MeetingCommand.CallItem(2));
        FakeMeeting Validate(FakeMeeting meeting, int item) => new[] { Ana, Ben, Cal }.Aggregate(meeting, (now, person) => now.Do(person, new MeetingCommand.Except(item, person.Member, Choice.No)));
        string Meaning(FakeMeeting decided) => MotionEffects.Meaning(decided.Plan(), decided.Now(), decided.Now().Results[^1]);

        Assert.Equal("Both items on the consent calendar are adopted.", Meaning(Adopted(called.Do(Ana, new MeetingCommand.Except(3, Ana.Member, Choice.No)))));
        var one = Adopted(Validate(called, 3));
        Assert.Equal("1 of 2 items of the consent calendar is adopted. Not adopted: “Work program”.", Meaning(one));
        Assert.Contains(one.View().Record, line => line.Text.Contains("Not adopted: “Work program”.", StringComparison.Ordinal));
        Assert.Equal("Nothing on the consent calendar is adopted.", Meaning(Adopted(Validate(Validate(called, 2), 3))));
    }

    private static FakeMeeting Adopted(FakeMeeting called, Choice choice = Choice.Yes) =>
        Taken(called.Do(Ana, Moves(Ana, MotionKind.Main)).Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member)), 1, 1, choice);

    /// <summary>The last motion put to the vote, in which all vote alike.</summary>
    private static FakeMeeting Taken(FakeMeeting meeting, int motion, int vote, Choice choice = Choice.Yes) =>
        meeting.Do(Chair, new MeetingCommand.OpenVote(motion, VoteMethod.RollCall)).AllVote(vote, 1, [.. Seated.Select(person => (person, choice))]).Do(Chair, new MeetingCommand.CloseVote(vote));

    [Theory]
    [InlineData(VoteMethod.RollCall, false, 3, 1, VoteOutcome.Adopted)]    // four of five are there: two thirds of them
    [InlineData(VoteMethod.RollCall, true, 2, 1, VoteOutcome.Rejected)]    // one has gone since the vote was put: fewer than two thirds are there, and all must agree
    [InlineData(VoteMethod.RollCall, true, 3, 0, VoteOutcome.Adopted)]
    [InlineData(VoteMethod.HandCount, false, 3, 1, VoteOutcome.Adopted)]
    [InlineData(VoteMethod.HandCount, true, 2, 1, VoteOutcome.Rejected)]
    [InlineData(VoteMethod.HandCount, true, 3, 0, VoteOutcome.Adopted)]
    public void A_finding_needs_two_thirds_or_everyone_where_fewer_are_there_when_it_is_decided(VoteMethod method, bool oneGoes, int yes, int no, VoteOutcome outcome)
    {
        var few = Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { Quorum = QuorumRule.Fixed(3) } })).Do(Chair, new MeetingCommand.CallItem(5)).Do(Ana, Moves(Ana, MotionKind.OffAgenda)).Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member))
            .Do(ViceChair, new MeetingCommand.Leave(ViceChair.Member)).Do(Chair, new MeetingCommand.OpenVote(1, method));
        Actor.Person[] voters = oneGoes ? [Chair, Ana, Ben] : [Chair, Ana, Ben, Cal];
        Choice[] choices = [.. Enumerable.Repeat(Choice.Yes, yes), .. Enumerable.Repeat(Choice.No, no)];
        var there = oneGoes ? few.Do(Cal, new MeetingCommand.StepOut(Cal.Member)) : few;
        var voted = method == VoteMethod.HandCount ? there.Do(Clerk, new MeetingCommand.EnterHands(1, yes, no, 0)) : there.AllVote(1, 1, [.. voters.Zip(choices)]);
        Assert.Equal(outcome, voted.Do(Chair, new MeetingCommand.CloseVote(1)).Now().Results[^1].Why!.Outcome);
    }

    // Speakers

    [Fact]
    public void Who_doesnt_answer_is_skipped_and_waits_behind_the_others()
    {
        var asked = OnSb54.Do(Ana, new MeetingCommand.AskToSpeak(Ana.Member, Side.For)).Do(Ben, new MeetingCommand.AskToSpeak(Ben.Member, Side.Against)).Do(Cal, new MeetingCommand.AskToSpeak(Cal.Member, Side.PointOfOrder));
        int[] Order(FakeMeeting meeting) => [.. meeting.Now().Speakers.Waiting.Select(speaker => speaker.Speaker)];
        Assert.Equal([3, 1, 2], Order(asked));
        var skipped = asked.Do(Chair, new MeetingCommand.SkipSpeaker(1));
        Assert.Equal([3, 2, 1], Order(skipped));
        Assert.Equal([3, 2, 1, 4], Order(skipped.Do(Clerk, new MeetingCommand.AddSpeaker("A resident", ""))));
        skipped.When(new MeetingCommand.SkipSpeaker(1), Chair).ThenNothing();
        skipped.When(new MeetingCommand.SkipSpeaker(3), Chair).ThenNothing();   // the only point of order
        skipped.When(new MeetingCommand.SkipSpeaker(9), Chair).ThenRefused(MeetingRefusals.NoSuchSpeaker);
        skipped.When(new MeetingCommand.SkipSpeaker(2), Staff).ThenRefused(MeetingRefusals.OnlyTheChairPresides);
    }

    [Fact]
    public void The_chair_limits_speeches_and_the_clerk_gives_a_presenter_a_time_of_their_own()
    {
        OnSb54.When(new MeetingCommand.LimitSpeeches(120), Chair).ThenRecorded(new MeetingEvent.SpeechesLimited(120));
        OnSb54.When(new MeetingCommand.LimitSpeeches(180), Chair).ThenNothing();
        OnSb54.When(new MeetingCommand.LimitSpeeches(MeetingLimits.MinSpeechSeconds - 1), Chair).ThenRefused(MeetingRefusals.BadSeconds);
        OnSb54.When(new MeetingCommand.LimitSpeeches(120), Staff).ThenRefused(MeetingRefusals.OnlyTheChairPresides);
        Assert.Equal(120, OnSb54.Do(Chair, new MeetingCommand.LimitSpeeches(120)).Do(Chair, new MeetingCommand.CallItem(1)).Now().Speakers.SpeechSeconds);
        var added = OnSb54.Do(Clerk, new MeetingCommand.AddSpeaker("A presenter", "Water Board") { Seconds = 600 });
        Assert.Equal(600, Assert.Single(added.Now().Speakers.Waiting).Seconds);
        OnSb54.When(new MeetingCommand.AddSpeaker("A presenter", "") { Seconds = MeetingLimits.MaxSpeechSeconds + 1 }, Clerk).ThenRefused(MeetingRefusals.BadSeconds);
    }

    [Fact]
    public void Nobody_is_given_the_floor_in_a_vote_under_a_point_of_order_or_without_a_quorum_but_for_a_point_of_order()
    {
        string? Code(FakeMeeting meeting, int speaker) => meeting.RefusalOf(Chair, new MeetingCommand.Recognise(speaker, 60))?.Code;
        var asked = Debated.Do(Ana, new MeetingCommand.AskToSpeak(Ana.Member, Side.For)).Do(Cal, new MeetingCommand.AskToSpeak(Cal.Member, Side.PointOfOrder));
        var voting = asked.Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        var few = asked.Do(ViceChair, new MeetingCommand.Leave(ViceChair.Member)).Do(Ben, new MeetingCommand.Leave(Ben.Member));
        Assert.Equal(("VoteOpen", "PointOfOrder", "NoQuorum"), (Code(voting, 1), Code(asked.Do(Ben, new MeetingCommand.RaisePoint(Ben.Member, "x")), 1), Code(few, 1)));
        Assert.Equal((null, null, null), (Code(asked, 1), Code(voting, 2), Code(few, 2)));
        Assert.Equal("NoQuorum", few.RefusalOf(Chair, new MeetingCommand.OpenStage(Stage.Debate))?.Code);
    }

    [Fact]
    public void Giving_the_floor_to_a_point_of_order_leaves_the_last_vote_voidable_and_a_ruling_open_to_appeal()
    {
        FakeMeeting Heard(FakeMeeting meeting) => meeting.Do(Cal, new MeetingCommand.AskToSpeak(Cal.Member, Side.PointOfOrder)).Do(Chair, new MeetingCommand.Recognise(1, 60));
        Heard(Taken(Debated, 1, 1)).Do(Chair, new MeetingCommand.VoidVote(1, "Miscounted"));
        Heard(Debated.Do(Ben, new MeetingCommand.RaisePoint(Ben.Member, "Out of order")).Do(Chair, new MeetingCommand.RuleOnPoint(false, "It is in order"))).Do(Ben, Moves(Ben, MotionKind.Appeal));
    }

    [Fact]
    public void With_debate_closed_members_wait_for_that_vote_and_the_public_does_not()
    {
        var asked = Debated.Do(Ben, Moves(Ben, MotionKind.Amend, new MotionWords(Position.Watch, "", ""))).Do(Cal, new MeetingCommand.SecondMotion(2, Cal.Member))
            .Do(Ana, new MeetingCommand.AskToSpeak(Ana.Member, Side.For)).Do(Clerk, new MeetingCommand.AddSpeaker("A resident", "")).Do(Cal, new MeetingCommand.AskToSpeak(Cal.Member, Side.PointOfOrder));
        var closed = Taken(asked.Do(Ben, Moves(Ben, MotionKind.CallTheQuestion)).Do(Cal, new MeetingCommand.SecondMotion(3, Cal.Member)), 3, 1);
        closed.When(new MeetingCommand.Recognise(1, 60), Chair).ThenRefused(new("DebateClosed", "Rosenberg's Rules: debate is closed. The vote follows."));
        closed.Do(Chair, new MeetingCommand.Recognise(2, 60)).Do(Chair, new MeetingCommand.Recognise(3, 60));
        // The motion that was amended is debated as before.
        Taken(closed, 2, 2).Do(Chair, new MeetingCommand.Recognise(1, 60)).Do(Ben, new MeetingCommand.AskToSpeak(Ben.Member, Side.Against));
    }

    // Motions

    [Fact]
    public void A_spoken_motion_is_seconded_by_who_is_there_and_only_where_the_rules_ask_for_it()
    {
        var spoken = Moves(Ana, MotionKind.Main, SupportIt) with { SecondedBy = Ben.Member };
        OnSb54.Do(Ben, new MeetingCommand.StepOut(Ben.Member)).When(spoken, Clerk).ThenRefused(NotPresent(Ben));
        var robert = Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { Order = RulesOfOrder.RobertSmallBoard } })).Do(Chair, CallSb54);
        Assert.IsType<MeetingEvent.Moved>(Assert.Single(robert.When(spoken, Clerk).Decision.Events));
    }

    [Fact]
    public void An_appeal_that_carries_takes_back_what_the_chair_ruled_in_order()
    {
        var ruled = InSession.Do(Chair, new MeetingCommand.CallItem(1)).Do(Chair, new MeetingCommand.RuleInOrder(Move.Make(MotionKind.Main), "The body wants to thank its staff"));
        Assert.Null(ruled.RefusalOf(Ana, Moves(Ana, MotionKind.Main)));
        FakeMeeting Appealed(Choice choice) => ruled.Do(Ben, Moves(Ben, MotionKind.Appeal)).Do(Cal, new MeetingCommand.SecondMotion(1, Cal.Member)).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall))
            .AllVote(1, 1, [.. Seated.Select(person => (person, choice))]).Do(Chair, new MeetingCommand.CloseVote(1));
        Assert.Equal("NotForAction", Appealed(Choice.Yes).RefusalOf(Ana, Moves(Ana, MotionKind.Main))?.Code);
        Assert.Null(Appealed(Choice.No).RefusalOf(Ana, Moves(Ana, MotionKind.Main)));
        var voided = Appealed(Choice.Yes).Do(Chair, new MeetingCommand.VoidVote(1, "Miscounted"));
        Assert.Equal((true, "OnTheFloor"), (voided.Now().Business.Ruling!.IsWellTaken, voided.RefusalOf(Ana, Moves(Ana, MotionKind.Main))?.Code));
    }

    [Fact]
    public void An_appeal_is_from_the_ruling_before_it_whatever_the_chair_rules_meanwhile()
    {
        var appealed = InSession.Do(Chair, new MeetingCommand.CallItem(1)).Do(Chair, new MeetingCommand.RuleInOrder(Move.Make(MotionKind.Main), "The body wants to thank its staff")).Do(Ben, Moves(Ben, MotionKind.Appeal));
        // Nobody has seconded it, and the chair puts it all the same; or someone raises a point of order.
        foreach (var ruled in new[]
                 {
                     appealed.Do(Chair, new MeetingCommand.RuleInOrder(Move.Of(Act.OpenRollCall), "All want to decide it")),
                     appealed.Do(Cal, new MeetingCommand.SecondMotion(1, Cal.Member)).Do(Ana, new MeetingCommand.RaisePoint(Ana.Member, "Nobody can hear")).Do(Chair, new MeetingCommand.RuleOnPoint(true, "So it is")),
                 })
        {
            Assert.Equal(appealed.Now().Business.Ruling, ruled.Now().Business.Ruling);
            Assert.Equal("NotForAction", Taken(ruled, 1, 1).RefusalOf(Ana, Moves(Ana, MotionKind.Main))?.Code);
        }
    }

    [Fact]
    public void What_the_body_has_declined_to_take_up_is_called_again_only_with_the_rules_suspended()
    {
        FakeMeeting Carried(FakeMeeting meeting, MotionKind kind, int motion) => meeting.Do(Ana, Moves(Ana, kind)).Do(Ben, new MeetingCommand.SecondMotion(motion, Ben.Member)).Do(Chair, new MeetingCommand.OpenVote(motion, VoteMethod.RollCall))
            .AllVote(motion, 1, [.. Seated.Select(person => (person, Choice.Yes))]).Do(Chair, new MeetingCommand.CloseVote(motion));
        var declined = Carried(OnSb54, MotionKind.ObjectToConsideration, 1);
        declined.When(new MeetingCommand.CallItem(4), Chair).ThenRefused(MeetingRefusals.NotConsidered);
        declined.Do(Chair, new MeetingCommand.CallItem(1)).When(new MeetingCommand.CallItem(4), Chair).ThenRefused(MeetingRefusals.NotConsidered);
        Assert.Equal(4, declined.Do(Chair, new MeetingCommand.VoidVote(1, "Miscounted")).Now().Item);
        Assert.Equal(4, Carried(declined, MotionKind.SuspendRules, 2).Do(Chair, new MeetingCommand.CallItem(4)).Now().Item);
        // What was only put off is called again as it is.
        Carried(OnSb54, MotionKind.Table, 1).Do(Chair, new MeetingCommand.CallItem(4));
    }

    [Fact]
    public void The_nominations_of_a_stored_meeting_are_closed_by_the_chair_or_the_body()
    {
        var named = OnSb54.Given(new MeetingEvent.NominationsOpened(), new MeetingEvent.Nominated(Ana.Member, "The Mayor of Ojai"));
        Assert.Equal("NominationsOpen", named.RefusalOf(Ana, Moves(Ana, MotionKind.Main))?.Code);
        var byTheChair = named.Do(Chair, new MeetingCommand.CloseNominations());
        Assert.Equal(["The Mayor of Ojai"], byTheChair.Do(Ana, Moves(Ana, MotionKind.Main)).Now().Business.Nominees);
        var byTheBody = named.Do(Ben, Moves(Ben, MotionKind.CloseNominations)).Do(Cal, new MeetingCommand.SecondMotion(1, Cal.Member))
            .Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall))
            .AllVote(1, 1, [.. Seated.Select(person => (person, Choice.Yes))]).Do(Chair, new MeetingCommand.CloseVote(1));
        Assert.Equal("NoNominations", byTheBody.RefusalOf(Chair, new MeetingCommand.CloseNominations())?.Code);
    }
}
