using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Notices;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>One officer proposes what is true, another confirms it, and the record follows.</summary>
public sealed class RecordCorrectionTests
{
    private static readonly MotionWords OpposeIt = new(Position.Oppose, "", "");

    /// <summary>SB 54 is supported 3 to 2, by spoken votes. Colusa's Yes decides it.</summary>
    private static readonly FakeMeeting Narrowly = Called(Debated, "YNYNY");

    private static readonly FakeMeeting Over = Narrowly.Do(Chair, new FinishItem()).Do(Chair, new Adjourn());

    private static readonly RecordCorrection CalWasAbsent = new RecordCorrection.Absent(Cal.Member);

    [Fact]
    public void A_member_who_was_checked_in_and_voted_for_by_mistake_leaves_the_roll_and_the_result()
    {
        var corrected = Corrected(Over, CalWasAbsent);

        Assert.Equal(
        [
            "Corrected results",
            "Council Member, Colusa, was absent, not present. Vote 1, as corrected: Environmental Quality voted down “Support” on "
                + "SB 54, Solid waste. 2 Yes, 2 No. It had read: Environmental Quality recommended “Support” on SB 54, Solid waste. "
                + "3 Yes, 2 No. Reason: A slip. Entered by Committee Clerk and confirmed by Mayor, Davis, on "
                + $"{California.LongDate(California.Day(corrected.Log[^1].Time))}.",
            "Call to order and attendance",
        ], Minutes(corrected)[..3]);
        Assert.Contains(Minutes(corrected), text => text.StartsWith("Failed on a tie, 2–2", StringComparison.Ordinal));
        var position = Assert.Single(Added(Over, corrected).OfType<MeetingEvent.Resolved>()).On.Single();
        Assert.Equal((ResolutionStatus.Rejected, Step<MeetingEvent.VoteClosed>(Over).Time), (position.Standing, position.TakenOnPaper));
        Assert.Null(corrected.View().BallotOf(1, Cal.Member));
        var (was, log) = (Over.View().Record, corrected.View().Record);
        Assert.Equal(was.Select(line => line.Text), log.Take(was.Count).Select(line => line.Text));
        Assert.Contains(log, line => line is { IsSuperseded: true, Text: "Council Member, Colusa: Yes (entered by the clerk)" });
        Assert.True(log.First(line => line.Version == Line<MeetingEvent.VoteClosed>(Over)).IsSuperseded);
    }

    [Fact]
    public void The_member_and_the_whole_body_are_told_and_a_count_that_changes_no_result_stands_at_the_end()
    {
        var log = Corrected(Over, CalWasAbsent).Log[..(Over.Log.Length + 2)];
        var told = NoticeLines.ActionsFor<CorrectionNotices, MeetingEvent, MeetingView>(log).Lines().Where(line => line.StartsWith('t'));
        var quiet = Corrected(Over, new RecordCorrection.Ballot(1, ViceChair.Member, Choice.Abstain));

        Assert.Collection(told,
            clerk => Assert.Contains("Mayor, Davis, confirmed your correction", clerk, StringComparison.Ordinal),
            member => Assert.StartsWith("tell m3: The record of “June meeting” was corrected", member, StringComparison.Ordinal),
            body => Assert.Contains("What was decided in “June meeting”.", body, StringComparison.Ordinal));
        Assert.Equal("Corrections to the record", Minutes(quiet)[^2]);
        Assert.StartsWith("Vice Mayor, Ojai, voted Abstain in vote 1 (SB 54, Solid waste), where No was entered.", Minutes(quiet)[^1],
            StringComparison.Ordinal);
        Assert.Empty(Added(Over, quiet).OfType<MeetingEvent.Resolved>());
    }

    [Fact]
    public void An_undo_folds_nothing_again_that_came_before_the_last_closed_vote()
    {
        var before = Over.View();

        var undone = Over.Do(Chair, new Undo(before.LastStep!.Line));

        var after = undone.Log.Skip(Over.Log.Length).Aggregate(before, MeetingView.Fold);
        Assert.True(after.IsSitting);
        Assert.Same(Over.Now().Results[0], undone.Now().Results[0]);
        Assert.Same(before.Ballots[1], after.Ballots[1]);
    }

    [Fact]
    public void A_corrected_result_that_is_corrected_again_says_so()
    {
        var twice = Corrected(Corrected(Over, CalWasAbsent), new RecordCorrection.Ballot(1, Ana.Member, Choice.Abstain));

        Assert.EndsWith("Vote 1 was corrected again afterward: see its item.", Minutes(twice)[1], StringComparison.Ordinal);
        Assert.Equal([true, false], twice.View().Record
            .Where(line => line.Text.StartsWith("Vote 1 as corrected", StringComparison.Ordinal)).Select(line => line.IsSuperseded));
    }

    [Fact]
    public void A_departure_that_goes_to_another_member_stays_after_the_vote_that_it_followed()
    {
        var (wrong, truth) = (Narrowly.Do(Clerk, new Leave(Ben.Member)), Narrowly.Do(Clerk, new Leave(Cal.Member)));

        Assert.Equal(Minutes(truth), Minutes(Corrected(wrong, new RecordCorrection.Member(wrong.Log[^1].Version, Cal.Member)))[..^2]);
    }

    [Fact]
    public void The_date_on_which_earlier_minutes_were_approved_moves_with_the_meeting()
    {
        var (may, dayBefore) = (new MeetingId("may"), By.Start.AddDays(-1));
        var words = new MotionWords(null, "", "Approve them") { Approves = may };
        var posted = Scheduled.Knowing(may.Stream, (MeetingFact)MeetingDecider.GetFact(Over.State)! with { Held = By.Start.AddDays(-30) })
            .Do(Clerk, new AddItem(Item(ItemKind.Action, "Minutes") with { Recommends = words })).Do(Clerk, new PostAgenda());
        var held = Opened(posted.Do(Clerk, new OpenRoll(Eq))).Do(Chair, new CallItem(1))
            .WithMotion(Moves(Ana, MotionKind.Main, words)).VotedBy(Choice.Yes).After.Do(Chair, new Adjourn());
        var moved = Corrected(held, new RecordCorrection.Time(Line<MeetingEvent.CalledToOrder>(held), dayBefore));

        var earlier = moved.Log.SelectMany(step => ApproveMinutesWhenAdopted.When(step))
            .Aggregate(Over, (meeting, sent) => meeting.Do(By.Rule, sent.Command));

        Assert.Equal($"Approved on {California.Date(dayBefore)} at “June meeting”, by vote 1", ActionMinutes.StateOf(earlier.View()));
        Assert.Empty(Added(Over, earlier).OfType<MeetingEvent.ApprovalUndone>());
    }

    [Fact]
    public void It_takes_two_people_of_whom_one_presides_and_the_second_confirms_what_she_was_shown()
    {
        var proposed = Over.Do(Clerk, new ProposeCorrection(CalWasAbsent, "A slip"));
        var confirm = new ConfirmCorrection(proposed.Log[^1].Version, Results: 1);
        var otherClerk = Clerk with { Member = new("clerk2") };

        Assert.All([Ana, Staff, Outsider], other =>
        {
            Over.When(new ProposeCorrection(CalWasAbsent, "A slip"), other).ThenRefused(CorrectionRefusals.OnlyOfficersCorrect);
            proposed.When(confirm, other).ThenRefused(CorrectionRefusals.OnlyOfficersCorrect);
            proposed.When(new DropCorrection(confirm.Proposal), other).ThenRefused(CorrectionRefusals.OnlyOfficersCorrect);
        });
        Assert.All([Clerk, otherClerk], clerk => proposed.When(confirm, clerk).ThenRefused(CorrectionRefusals.NeedsSecondOfficer));
        Assert.Equal(Minutes(Over), Minutes(proposed));
        proposed.When(confirm with { Results = 0 }, Chair).ThenRefused(CorrectionRefusals.EffectChanged);
        proposed.When(new ProposeCorrection(CalWasAbsent, "Again"), Clerk).ThenNothing();
        proposed.Do(Chair, new DropCorrection(confirm.Proposal)).When(confirm, Chair).ThenRefused(CorrectionRefusals.NoSuchProposal);
        var byChair = Over.Do(Chair, new ProposeCorrection(CalWasAbsent, "A slip"));
        byChair.When(confirm, Chair).ThenRefused(CorrectionRefusals.NeedsSecondOfficer);
        Assert.False(byChair.Do(Clerk, confirm).Now().Results[0].IsAdopted);
    }

    [Fact]
    public void A_ballot_from_a_member_s_own_device_is_never_changed_or_moved_and_its_vote_can_only_be_voided()
    {
        var own = Debated.VotedBy(Choice.Yes).After.Do(Chair, new Adjourn());
        RecordCorrection[] touching =
        [
            new RecordCorrection.Ballot(1, Chair.Member, Choice.No), new RecordCorrection.Wording(Line<MeetingEvent.Moved>(own), OpposeIt),
            new RecordCorrection.NeverHappened(Line<MeetingEvent.ItemCalled>(own)),
            new RecordCorrection.NeverHappened(Line<MeetingEvent.CalledToOrder>(own)),
        ];

        Assert.All(touching, fact => Assert.Equal(CorrectionRefusals.OwnBallot("Mayor, Davis", 1), Validate(own, fact)));
        Assert.Equal(CorrectionRefusals.OwnBallot("Council Member, Colusa", 1), Validate(own, CalWasAbsent));
        var voided = Added(own, Corrected(own, new RecordCorrection.Void(1))).ToList();
        Assert.Equal(ResolutionStatus.TakenBack, voided.OfType<MeetingEvent.Resolved>().Single().On.Single().Standing);
        Assert.Contains(voided.OfType<MeetingEvent.BusinessRestated>().Single().Unfinished, item => item.Item == 4);
    }

    [Fact]
    public void A_later_vote_that_rested_on_a_wrong_result_stands_as_it_was_taken_and_the_minutes_say_so()
    {
        var amended = Called(Debated.WithMotion(Moves(Ana, MotionKind.Amend, OpposeIt)), "YNYNY");
        var corrected = Corrected(Called(amended, "YYYYY"), new RecordCorrection.Ballot(1, Cal.Member, Choice.No));

        Assert.Equal([(false, OpposeIt), (true, OpposeIt)], corrected.Now().Results.Select(done => (done.IsAdopted, done.Motion.Words)));
        Assert.Contains(Minutes(corrected), text => text.Contains("5–0 by roll call. This vote rested on", StringComparison.Ordinal));
        // Caught before the body goes on, the main motion is as it was moved.
        Assert.Equal(SupportIt, Corrected(amended, new RecordCorrection.Ballot(1, Cal.Member, Choice.No)).Now().Top!.Words);
    }

    [Fact]
    public void A_vote_names_every_correction_that_changed_it_and_no_other()
    {
        var once = Corrected(Over, new RecordCorrection.Ballot(1, Cal.Member, Choice.No));
        var retimed = Corrected(once.At(By.Start.AddHours(2)),
            new RecordCorrection.Time(Line<MeetingEvent.Adjourned>(Over), By.Start.AddHours(1)));

        Assert.Collection(Corrected(retimed, CalWasAbsent).View().CorrectionsOf(1),
            first => Assert.Contains("voted No in vote 1", first, StringComparison.Ordinal),
            second => Assert.Contains("was absent", second, StringComparison.Ordinal));
    }

    [Fact]
    public void A_check_in_that_was_taken_back_is_not_counted_at_the_call_to_order_and_can_leave_the_record()
    {
        var taken = InSession.Do(Clerk, new Leave(Cal.Member) { WasMistaken = true });

        Assert.Contains(Minutes(taken), text => text.Contains("with 4 of 5 members present", StringComparison.Ordinal));
        Assert.Equal("the change of attendance of Council Member, Colusa", taken.View().LastStep!.Name);
        Assert.DoesNotContain(Minutes(Corrected(taken, CalWasAbsent)), text => text.Contains("by mistake", StringComparison.Ordinal));
    }

    [Fact]
    public void A_vote_that_is_closed_again_after_an_undo_is_never_said_to_have_no_result()
    {
        var wrong = Debated.Do(Chair, new OpenVote(1, VoteMethod.HandCount)).Do(Clerk, new EnterHands(1, 2, 3, 0))
            .Do(Chair, new CloseVote(1));
        var again = wrong.Do(Chair, new Undo(wrong.View().LastStep!.Line)).Do(Clerk, new EnterHands(1, 3, 2, 0))
            .Do(Chair, new CloseVote(1));

        Assert.True(again.Now().Results.Single().IsAdopted);
        Assert.Contains("A result that was entered for vote 1 is withdrawn. It had read:", Minutes(again)[1], StringComparison.Ordinal);
    }

    [Fact]
    public void A_result_without_a_quorum_decides_nothing_and_its_item_waits()
    {
        var three = Corrected(Corrected(Over, CalWasAbsent), new RecordCorrection.Absent(ViceChair.Member));

        Assert.Equal(VoteOutcome.NoQuorum, three.Now().Results[0].Why!.Outcome);
        Assert.Contains(Added(Over, three).OfType<MeetingEvent.BusinessRestated>().Last().Unfinished, item => item.Item == 4);
    }

    [Fact]
    public void A_show_of_hands_is_counted_again_and_never_has_more_hands_than_members()
    {
        var hands = Debated.Do(Chair, new OpenVote(1, VoteMethod.HandCount)).Do(Clerk, new EnterHands(1, 2, 3, 0))
            .Do(Chair, new CloseVote(1));

        Assert.True(Corrected(hands, new RecordCorrection.Hands(1, 3, 2, 0)).Now().Results[0].IsAdopted);
        Assert.Equal(CorrectionRefusals.TooManyHands(1), Validate(hands, CalWasAbsent));
    }

    [Fact]
    public void A_recusal_of_someone_who_arrived_after_the_hands_were_counted_leaves_that_count()
    {
        var closed = InSession.Do(Chair, new Leave(Cal.Member)).Do(Chair, new CallItem(4))
            .Do(Ana, Moves(Ana, MotionKind.Main, SupportIt)).Do(Ben, new SecondMotion(1, Ben.Member))
            .Do(Chair, new OpenVote(1, VoteMethod.HandCount)).Do(Clerk, new EnterHands(1, 3, 1, 0))
            .Do(Chair, new CheckIn(Cal.Member, Cal.Member, false)).Do(Chair, new CloseVote(1));

        var corrected = Corrected(closed, new RecordCorrection.Recusal(Cal.Member, 4, "Owns a hauler")).Now();

        Assert.Equal(closed.Now().Results[0].Vote.Hands, corrected.Results[0].Vote.Hands);
        Assert.True(corrected.Results[0].IsAdopted);
        Assert.NotNull(corrected.Roll.RecusalOf(Cal.Member, 4));
    }

    [Fact]
    public void A_meeting_that_was_held_on_another_day_moves_there_whole()
    {
        var (later, call) = (Over.At(By.Start.AddDays(9)), Step<MeetingEvent.CalledToOrder>(Over));
        var moved = Corrected(later, new RecordCorrection.Time(call.Version, call.Time.AddDays(2)));

        Assert.Equal(call.Time.AddDays(2), ActionMinutes.Began(moved.View()));
        Assert.Equal(ActionMinutes.Ended(Over.View())!.Value.AddDays(2), ActionMinutes.Ended(moved.View()));
        Assert.Equal(call.Time.AddDays(2), Added(Over, moved).OfType<MeetingEvent.RecordCorrected>().Single().Status.Began);
        Assert.Equal(CorrectionRefusals.BadFactTime, Validate(later, new RecordCorrection.Time(call.Version, call.Time.AddDays(10))));
        Assert.Equal(CorrectionRefusals.BadFactTime,
            Validate(later, new RecordCorrection.Time(Line<MeetingEvent.Adjourned>(Over), call.Time.AddHours(-1))));
    }

    [Fact]
    public void A_member_who_left_before_a_vote_loses_the_ballot_that_was_entered_for_her()
    {
        var left = Step<MeetingEvent.Moved>(Narrowly).Time;
        var corrected = Corrected(Narrowly.At(By.Start.AddHours(1)),
            new RecordCorrection.Attended(Cal.Member, Cal.Member, IsRemote: false, null, left));

        Assert.False(corrected.Now().Results[0].IsAdopted);
        Assert.Contains($"Arrivals and departures: Council Member, Colusa, left at {California.Time(left)}", Minutes(corrected));
        Assert.Equal(CorrectionRefusals.BallotWithoutSeat("Council Member, Colusa"),
            Validate(corrected, new RecordCorrection.Ballot(1, Cal.Member, Choice.Yes)));
    }

    [Fact]
    public void A_meeting_that_was_begun_by_mistake_is_planned_again_and_takes_its_results_back()
    {
        var back = Corrected(Over, new RecordCorrection.NeverHappened(Line<MeetingEvent.CalledToOrder>(Over)));

        Assert.IsType<Meeting.Planned>(back.State);
        Assert.Equal(1, Added(Over, back).OfType<MeetingEvent.ResultRetracted>().Single().Vote);
        Assert.Equal(ResolutionStatus.TakenBack, Added(Over, back).OfType<MeetingEvent.Resolved>().Single().On.Single().Standing);
        var again = Opened(back.Do(Clerk, new OpenRoll(Eq))).Do(Chair, new CallItem(4));
        Assert.Equal(2, again.Do(Ana, Moves(Ana, MotionKind.Main)).Now().Top!.Motion);
    }

    [Fact]
    public void Each_refusal_of_a_correction_names_its_cause()
    {
        var (moved, called) = (Line<MeetingEvent.Moved>(Over), Line<MeetingEvent.ItemCalled>(Over));
        var approval = new ApproveMinutes(new("july"), 1, Eq, "July", Starts);
        var awaiting = Over.Do(By.Rule, approval with { AsCorrected = true });

        Assert.Equal(CorrectionRefusals.NotThere("Mayor, Arcata", "make a motion"),
            Validate(Over, new RecordCorrection.Absent(Ana.Member)));
        Assert.Equal(CorrectionRefusals.NotThere("Mayor, Davis", "preside"), Validate(Over, new RecordCorrection.Absent(Chair.Member)));
        Assert.Equal(CorrectionRefusals.NothingToCorrect, Validate(Over, new RecordCorrection.Wording(moved, SupportIt)));
        Assert.Equal(CorrectionRefusals.NoSuchFact, Validate(Over, new RecordCorrection.Wording(called, SupportIt)));
        Assert.Equal(CorrectionRefusals.NotAbsent, Validate(Over, new RecordCorrection.OtherMember(Cal.Member, Ben.Member)));
        Assert.All([2, 5], item =>
            Assert.Equal(CorrectionRefusals.NotThatItem, Validate(Over, new RecordCorrection.OtherItem(called, item))));
        Assert.Equal(CorrectionRefusals.VoteNotOver, Validate(VoteOpen, CalWasAbsent));
        Assert.Equal(MeetingRefusals.MinutesApproved, Validate(Over.Do(By.Rule, approval), CalWasAbsent));
        Assert.Null(Validate(awaiting, CalWasAbsent));
        Assert.Equal(CorrectionRefusals.CannotPutBack,
            Validate(awaiting, new RecordCorrection.NeverHappened(Line<MeetingEvent.Adjourned>(Over))));
        var full = Enumerable.Range(1, CorrectionRules.MaxProposed).Aggregate(Over, (meeting, number) =>
            meeting.Do(Clerk, new ProposeCorrection(new RecordCorrection.Wording(moved, new(null, "", $"Motion {number}")), "A slip")));
        Assert.Equal(CorrectionRefusals.TooManyProposals, Validate(full, CalWasAbsent));
        Over.When(new EditParagraph(moved, 0, 0, "Moved to oppose it.", ""), Clerk).ThenRefused(CorrectionRefusals.IsAFact);
    }

    [Fact]
    public void A_later_meeting_s_vote_opens_approved_minutes_for_its_amendment()
    {
        var (july, august) = (new MeetingId("july"), new MeetingId("august"));
        var approved = Over.Do(By.Rule, new ApproveMinutes(july, 1, Eq, "July", Starts));
        var amend = new ApproveMinutes(august, 2, Eq, "August", Starts) { AsCorrected = true };
        var amended = approved.When(amend, By.Rule).ThenRecorded(new MeetingEvent.MinutesAmended(august, 2, "August", Starts));
        var final = Corrected(amended, CalWasAbsent).Do(Clerk, new FinishCorrections());

        Assert.Equal((july, true), (final.Plan().Minutes.Approved!.In, final.Plan().Minutes.AreFinal));
        final.When(amend, By.Rule).ThenNothing();
        amended.Do(Clerk, new ProposeCorrection(CalWasAbsent, "A slip"))
            .When(new FinishCorrections(), Clerk).ThenRefused(MinutesRefusals.CorrectionWaits);
        var undone = final.When(new UndoApproval(august, 2), By.Rule).ThenRecorded(new MeetingEvent.AmendmentUndone(august, 2));
        Assert.Equal((0, false), (undone.Plan().Minutes.Approved!.Amendments.Count, undone.Plan().Minutes.AreFinal));
    }

    [Theory]
    [InlineData(true, "The approved minutes were amended.")]
    [InlineData(false, "The minutes were approved as corrected.")]
    public void The_later_meeting_s_minutes_say_whether_it_amended_or_approved(bool wereApproved, string said)
    {
        var may = new MeetingId("may");
        var words = new MotionWords(null, "", "Settle the minutes of May") { Approves = may, AsCorrected = true };
        var planned = Scheduled.Knowing(may.Stream, (MeetingFact)MeetingDecider.GetFact(
                (wereApproved ? Over.Do(By.Rule, new ApproveMinutes(new("july"), 1, Eq, "July", Starts)) : Over).State)!)
            .Do(Clerk, new AddItem(new(ItemKind.Action, "Minutes", null, words, []))).Do(Chair, new PostAgenda());
        var moved = Opened(planned.Do(Clerk, new OpenRoll(Eq))).Do(Chair, new CallItem(1)).WithMotion(Moves(Ana, MotionKind.Main, words));

        Assert.Contains(Minutes(Called(moved, "YYYYY")), text => text.Contains(said, StringComparison.Ordinal));
    }

    [Fact]
    public void The_operator_undoes_her_last_step_until_someone_acts_on_it()
    {
        var wrong = OnSb54.WithMotion(Moves(Ana, MotionKind.Main, OpposeIt));
        var undo = new Undo(wrong.View().LastStep!.Line);
        var undone = wrong.Do(Cal, new StepOut(Cal.Member)).Do(Clerk, undo);

        Assert.Equal(Minutes(OnSb54.Do(Cal, new StepOut(Cal.Member))), Minutes(undone));
        Assert.Equal("Committee Clerk: The motion was entered by mistake, and undone.", undone.View().Record[^1].Text);
        Assert.Equal(2, undone.WithMotion(Moves(Ana, MotionKind.Main, SupportIt)).Now().Top!.Motion);
        undone.When(undo, Clerk).ThenRefused(CorrectionRefusals.CannotUndo);
        wrong.When(undo, Chair).ThenRefused(CorrectionRefusals.CannotUndo);
        wrong.When(undo, Ana).ThenRefused(MeetingRefusals.OnlyChairOrClerk);
        wrong.Do(Cal, new AskToSpeak(Cal.Member, Side.For)).When(undo, Clerk).ThenRefused(CorrectionRefusals.CannotUndo);
    }

    [Fact]
    public void A_vote_s_opening_is_undone_only_before_the_first_ballot_and_its_number_is_never_used_again()
    {
        var undo = new Undo(VoteOpen.Log[^1].Version);
        var again = VoteOpen.Do(Chair, undo).Do(Chair, new OpenVote(1, VoteMethod.RollCall));

        again.When(Votes(Ana, Choice.Yes, vote: 1), Ana).ThenRefused(MeetingRefusals.NoSuchVote);
        VoteOpen.Do(Ana, Votes(Ana, Choice.Yes)).When(undo, Chair).ThenRefused(CorrectionRefusals.CannotUndo);
        Assert.Null(Narrowly.View().LastStep);
    }

    [Fact]
    public void An_adjournment_is_undone_for_a_quarter_of_an_hour()
    {
        var undo = new Undo(Over.View().LastStep!.Line);

        Assert.IsType<Meeting.Sitting>(Over.At(By.Start.AddMinutes(14)).Do(Chair, undo).State);
        Over.At(By.Start.AddMinutes(16)).When(undo, Chair).ThenRefused(CorrectionRefusals.CannotUndo);
    }

    [Fact]
    public void A_correction_is_read_from_the_log_as_it_was_written()
    {
        var corrected = Corrected(Over, new RecordCorrection.Wording(Line<MeetingEvent.Moved>(Over), OpposeIt));
        var read = corrected.Log.Select(one =>
            one with { Event = Kinds.OfTheHub.Read<MeetingEvent>(Kinds.OfTheHub.NameOf(one.Event), Kinds.Write(one.Event)) });

        Assert.Equal(OpposeIt, read.Aggregate(MeetingView.Blank(corrected.Stream), MeetingView.Fold).Session!.Results[0].Motion.Words);
    }

    /// <summary>The clerk enters the answers of the five seats, and the chair closes the vote.</summary>
    internal static FakeMeeting Called(FakeMeeting meeting, string answers)
    {
        var motion = meeting.Now().Top!;
        var open = meeting.Do(Chair, new OpenVote(motion.Motion, VoteMethod.RollCall));
        var vote = open.Now().Vote!.Vote;
        return Seated.Zip(answers).Aggregate(open, (now, one) => now.Do(Clerk,
                new EnterBallot(vote, one.First.Member, one.Second == 'Y' ? Choice.Yes : Choice.No, motion.Wording, Replaces: false)))
            .Do(Chair, new CloseVote(vote));
    }

    internal static FakeMeeting Corrected(FakeMeeting meeting, RecordCorrection fact)
    {
        var proposed = meeting.Do(Clerk, new ProposeCorrection(fact, "A slip"));
        var (number, waiting) = proposed.Plan().Minutes.Proposed.Single();
        var shown = CorrectionRules.Preview(proposed.View(), waiting.Proposal, Chair, By.Start.AddYears(1)).Preview!;
        return proposed.Do(Chair, new ConfirmCorrection(number, shown.Corrected.Results.Length));
    }

    private static Refusal? Validate(FakeMeeting meeting, RecordCorrection fact) =>
        meeting.RefusalOf(Clerk, new ProposeCorrection(fact, "A slip"));

    private static Recorded<MeetingEvent> Step<TEvent>(FakeMeeting meeting) => meeting.Log.Last(one => one.Event is TEvent);

    private static long Line<TEvent>(FakeMeeting meeting) => Step<TEvent>(meeting).Version;

    private static IEnumerable<MeetingEvent> Added(FakeMeeting before, FakeMeeting after) =>
        after.Log.Skip(before.Log.Length).Select(one => one.Event);

    private static string[] Minutes(FakeMeeting meeting) =>
        [.. ActionMinutes.Of(meeting.View(), new Dictionary<MemberId, Byline>()).Select(block => block.Text)];
}
