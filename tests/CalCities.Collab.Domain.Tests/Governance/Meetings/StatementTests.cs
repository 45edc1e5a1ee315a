using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Notices;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>A member is told what others recorded in their name, and can dispute it.</summary>
public sealed class StatementTests
{
    /// <summary>Colusa is at home. The chair checks her in and enters her Yes, which carries the motion 3 to 2.</summary>
    private static readonly FakeMeeting Carried = new[] { Chair, ViceChair, Ana, Ben }
        .Aggregate(RollOpen, (meeting, one) => meeting.Do(one, new CheckIn(one.Member, one.Member, false)))
        .Do(Chair, new CallToOrder()).Do(Chair, new CallItem(4))
        .Do(Ana, Moves(Ana, MotionKind.Main, SupportIt)).Do(Chair, new SecondMotion(1, Chair.Member))
        .Do(Chair, new CheckIn(Cal.Member, Cal.Member, false)).Do(Chair, new OpenVote(1, VoteMethod.RollCall))
        .AllVote(1, 1, (Chair, Choice.Yes), (Ana, Choice.Yes), (ViceChair, Choice.No), (Ben, Choice.No))
        .Do(Chair, new EnterBallot(1, Cal.Member, Choice.Yes, 1, Replaces: false)).Do(Chair, new CloseVote(1));

    private static readonly FakeMeeting Over = Carried.Do(Chair, new FinishItem()).Do(Chair, new Adjourn());
    private static readonly DisputeEntry WasAbsent = new("vote-1", MemberSays.WasAbsent, null);
    private static readonly FakeMeeting Disputed = Over.Do(Cal, WasAbsent);
    private static readonly long Number = Disputed.Log[^1].Version;

    [Fact]
    public void Only_a_member_for_whom_others_acted_has_entries_and_is_told()
    {
        Assert.Equal(
            ["Checked in at 10:00 a.m. Entered by the chair.",
                "Voted Yes in vote 1: motion “Support”, on SB 54, Solid waste. Entered by the chair."],
            Entries(Carried, Cal));
        Assert.All([Chair, ViceChair, Ana, Ben], person => Assert.Empty(Entries(Over, person)));
        Assert.Equal(["tell m3: Check what others recorded in your name in “June meeting”."], Told<StatementNotices>(Over));
    }

    [Fact]
    public void Attendance_and_motions_that_the_clerk_enters_are_listed()
    {
        var meeting = OnSb54.WithMotion(Moves(Ana, MotionKind.Main, SupportIt))
            .Do(Clerk, new StepOut(Ben.Member)).Do(Ben, new Return(Ben.Member)).Do(Clerk, new Leave(Ben.Member));

        Assert.Equal(["Made the motion “Support”, on SB 54: Solid waste. Entered by the clerk."], Entries(meeting, Ana));
        Assert.Equal(["Seconded", "Stepped", "Left"], Entries(meeting, Ben).Select(text => text.Split(' ')[0]));
    }

    [Fact]
    public void An_alternates_vote_is_never_told_as_the_holders_own()
    {
        var meeting = Debated.Do(Ana, new Leave(Ana.Member)).Do(Alternate, new CheckIn(Ana.Member, Alternate.Member, false))
            .Do(Chair, new OpenVote(1, VoteMethod.RollCall)).Do(Alternate, Votes(Ana, Choice.No))
            .AllVote(1, 1, [.. Seated.Remove(Ana).Select(person => (person, Choice.Yes))]).Do(Chair, new CloseVote(1));

        Assert.Collection(Entries(meeting, Ana),
            seat => Assert.StartsWith("City Manager, Arcata, took the seat as alternate", seat, StringComparison.Ordinal),
            vote => Assert.StartsWith("City Manager, Arcata, as alternate, voted No in vote 1", vote, StringComparison.Ordinal));
        Assert.Empty(Entries(meeting, Alternate));
    }

    [Fact]
    public void A_member_is_told_when_others_replace_or_drop_the_members_own_No_on_a_consent_item()
    {
        var opposed = InSession.Do(Chair, new CallItem(2)).Do(Cal, new Except(3, Cal.Member, Choice.No));
        var replaced = opposed.Do(Clerk, new Except(3, Cal.Member, Choice.Yes));
        var dropped = opposed.Do(Clerk, new StepOut(Cal.Member)).WithMotion(Moves(Ana, MotionKind.Main))
            .Do(Chair, new OpenVote(1, VoteMethod.RollCall))
            .AllVote(1, 1, [.. Seated.Remove(Cal).Select(person => (person, Choice.Yes))]).Do(Chair, new CloseVote(1));

        Assert.Equal(["Voted Yes, on Work program. Entered by the clerk. It replaced No."], Entries(replaced, Cal));
        Assert.Equal("Was marked as away, so the No on Work program was not counted. Entered by the clerk.", Entries(dropped, Cal).Last());
        var disputed = replaced.Do(Cal, new DisputeEntry(replaced.View().StatementOf(Cal.Member)[0].Key, MemberSays.NeverHappened, null));
        var preview = CorrectionRules.Preview(disputed.View(), disputed.View().Disputes[0].Proposal, Chair, Starts).Preview!;
        Assert.Contains("on item 3 (Work program)", preview.Corrected.What, StringComparison.Ordinal);
    }

    [Fact]
    public void An_entry_that_is_taken_back_leaves_no_trace_on_the_members_own_ballot_and_a_void_vote_says_so()
    {
        var restored = VoteOpen.Do(Cal, Votes(Cal, Choice.No)).Do(Clerk, Votes(Cal, Choice.Yes))
            .Do(Clerk, new TakeOutBallot(1, Cal.Member, Choice.Yes));

        Assert.True(restored.View().BallotOf(1, Cal.Member) is { Choice: Choice.No, IsEntered: false, Before: null });
        Assert.EndsWith("This vote is void.", Entries(Carried.Do(Chair, new VoidVote(1, "A slip")), Cal).Last(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_dispute_stays_with_an_entry_that_is_corrected_to_something_else()
    {
        var changed = Over.Do(Cal, WasAbsent with { Says = MemberSays.VotedNo })
            .Do(Clerk, new ProposeCorrection(new RecordCorrection.Ballot(1, Cal.Member, Choice.Abstain), "Misheard"));
        var view = changed.Do(Chair, new ConfirmCorrection(changed.Log[^1].Version, Results: 1)).View();

        Assert.True(Assert.Single(view.Disputes).IsAbout(view.StatementOf(Cal.Member)[^1]));
    }

    [Fact]
    public void A_meeting_that_nobody_adjourns_sends_its_statements_all_the_same()
    {
        var closed = Carried.Log.Last(one => one.Event is MeetingEvent.VoteClosed);
        var deadline = Assert.Single(SendStatementsWhenLeftOpen.When(closed));

        Assert.Equal(closed.Time.AddHours(6), deadline.At);
        Assert.Single(Told<StatementNotices>(Carried.Do(By.Rule, deadline.Command!.Command)));
        Over.When(new SendStatements(), By.Rule).ThenNothing();
        Carried.When(new SendStatements(), Chair).ThenRefused(MeetingRefusals.OnlyTheHub);
    }

    [Fact]
    public void A_dispute_goes_to_an_officer_who_did_not_make_the_entry_and_stands_at_the_top_of_the_minutes()
    {
        Assert.Equal(["tell vice: Council Member, Colusa, disputes an entry in “June meeting”. Please answer."],
            Told<CorrectionNotices>(Disputed));
        Assert.Equal("Disputed entries", Minutes(Disputed)[0]);
        Assert.EndsWith("The member says: “I wasn’t at the meeting.” No officer has answered.", Minutes(Disputed)[1],
            StringComparison.Ordinal);
        Disputed.When(new ConfirmCorrection(Number, 1), Chair).ThenRefused(DisputeRefusals.MadeTheEntry);
        Disputed.When(new DropCorrection(Number) { Reason = "She was there" }, Chair).ThenRefused(DisputeRefusals.MadeTheEntry);
    }

    [Fact]
    public void The_leagues_clerk_is_asked_where_the_group_has_no_other_officer()
    {
        var alone = Over.KnowingNow(Eq.Stream, EqGroup with { Seats = EqGroup.Seats.Remove(ViceChair.Member.Value) });

        Assert.StartsWith("tell clerks except chair:", Assert.Single(Told<CorrectionNotices>(alone.Do(Cal, WasAbsent))),
            StringComparison.Ordinal);
    }

    [Fact]
    public void Confirming_it_corrects_the_result_and_settles_the_members_other_disputes()
    {
        var twice = Disputed.Do(Cal, new DisputeEntry(Over.View().StatementOf(Cal.Member)[0].Key, MemberSays.SomethingElse, "At home"));

        Assert.All([ViceChair, Clerk], officer =>
        {
            var corrected = twice.Do(officer, new ConfirmCorrection(Number, 1));
            Assert.False(corrected.Now().Results[0].IsAdopted);
            Assert.Empty(corrected.View().Disputes);
            Assert.Empty(corrected.Plan().Minutes.Proposed);
            Assert.Empty(Entries(corrected, Cal));
        });
        twice.When(new ConfirmCorrection(twice.Log[^1].Version, 0), Clerk).ThenRefused(DisputeRefusals.NeedsAnOfficer);
    }

    [Fact]
    public void A_declined_dispute_stays_in_the_minutes_with_the_reason_and_a_withdrawn_one_goes()
    {
        var declined = Disputed.Do(ViceChair, new DropCorrection(Number) { Reason = "She was on the phone" });

        Disputed.When(new DropCorrection(Number), ViceChair).ThenRefused(DisputeRefusals.SayWhyDeclined);
        Assert.Equal("Disputed entries that stand", Minutes(declined)[^2]);
        Assert.EndsWith("Vice Mayor, Ojai, declined to correct it: “She was on the phone.”", Minutes(declined)[^1],
            StringComparison.Ordinal);
        Assert.Contains("tell m3: Vice Mayor, Ojai, declined your correction to the record.", Told<CorrectionNotices>(declined));
        Assert.Equal(Minutes(Over), Minutes(Disputed.Do(Cal, new DropCorrection(Number))));
    }

    [Fact]
    public void A_member_disputes_only_an_entry_of_their_own_once_and_before_the_minutes_are_final()
    {
        Over.When(WasAbsent, Ben).ThenRefused(DisputeRefusals.NoSuchEntry);
        Over.When(WasAbsent with { Says = MemberSays.VotedYes }, Cal).ThenRefused(DisputeRefusals.NotAnAnswer);
        Over.When(WasAbsent with { Says = MemberSays.SomethingElse }, Cal).ThenRefused(DisputeRefusals.SayWhatIsWrong);
        Disputed.When(WasAbsent, Cal).ThenRefused(DisputeRefusals.DisputedAlready);
        Disputed.When(new DropCorrection(Number), Ben).ThenRefused(CorrectionRefusals.OnlyOfficersCorrect);
        Over.Do(By.Rule, new ApproveMinutes(new("july"), 1, Eq, "July", Starts.AddDays(30)))
            .When(WasAbsent, Cal).ThenRefused(DisputeRefusals.MinutesAreFinal);
    }

    [Fact]
    public void Approval_ends_a_dispute_and_nobody_can_answer_or_withdraw_it_afterward()
    {
        var approved = Disputed.Do(By.Rule, new ApproveMinutes(new("july"), 1, Eq, "July", Starts.AddDays(30)));

        approved.When(new DropCorrection(Number), Cal).ThenRefused(DisputeRefusals.ClosedByApproval);
        approved.When(new DropCorrection(Number) { Reason = "She was there" }, ViceChair).ThenRefused(DisputeRefusals.ClosedByApproval);
        Assert.EndsWith("“I wasn’t at the meeting.” The body approved the minutes with this dispute in them, so the entry stands.",
            Minutes(approved)[1], StringComparison.Ordinal);
    }

    [Fact]
    public void The_public_reads_that_an_entry_was_disputed_and_how_that_ended_but_nobodys_own_words()
    {
        var disputed = Over.Do(Cal, WasAbsent with { Words = "I was at the clinic" });
        (FakeMeeting Meeting, string Ending)[] cases =
        [
            (disputed, "No officer has answered."),
            (disputed.Do(ViceChair, new DropCorrection(Number) { Reason = "She called from the clinic" }), "so the entry stands."),
            (disputed.Do(ViceChair, new ConfirmCorrection(Number, 1)), "A member had disputed the entry."),
            (disputed.Do(By.Rule, new ApproveMinutes(new("july"), 1, Eq, "July", Starts.AddDays(30))), "so the entry stands."),
        ];

        Assert.All(cases, one =>
        {
            var members = ActionMinutes.Of(one.Meeting.View(), new Dictionary<MemberId, Byline>());
            var open = string.Join('\n', DisputeMinutes.ForThePublic(one.Meeting.View(), members).Select(block => block.Text));
            Assert.Contains(members, block => block.Text.Contains("clinic", StringComparison.Ordinal));
            Assert.DoesNotContain("clinic", open, StringComparison.Ordinal);
            Assert.Contains(one.Ending, open, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void Correcting_a_disputed_fact_and_correcting_it_back_leaves_the_dispute_open()
    {
        static FakeMeeting Corrected(FakeMeeting meeting, Choice choice)
        {
            var proposed = meeting.Do(Clerk, new ProposeCorrection(new RecordCorrection.Ballot(1, Cal.Member, choice), "Misheard"));
            return proposed.Do(Chair, new ConfirmCorrection(proposed.Log[^1].Version, Results: 1));
        }

        var settled = Corrected(Over.Do(Cal, WasAbsent with { Says = MemberSays.VotedNo }), Choice.No);
        var back = Corrected(settled, Choice.Yes);

        Assert.Empty(settled.View().Disputes);
        Assert.Equal(MemberSays.VotedNo, Assert.Single(back.View().Disputes).Dispute.Says);
        Assert.Equal("Disputed entries", Minutes(back)[0]);
    }

    private static IEnumerable<string> Entries(FakeMeeting meeting, Actor.Person person) =>
        meeting.View().StatementOf(person.Member).Select(entry => entry.Text);

    private static IEnumerable<string> Told<TRules>(FakeMeeting meeting) where TRules : INoticeRules<MeetingEvent, MeetingView> =>
        NoticeLines.ActionsFor<TRules, MeetingEvent, MeetingView>(meeting.Log).Lines().Where(line => line.StartsWith('t'));

    private static string[] Minutes(FakeMeeting meeting) =>
        [.. ActionMinutes.Of(meeting.View(), new Dictionary<MemberId, Byline>()).Select(block => block.Text)];
}
