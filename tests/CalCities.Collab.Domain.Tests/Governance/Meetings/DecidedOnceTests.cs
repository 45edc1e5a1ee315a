using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Notices;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Paper adds what the hub lacks and says so. It changes no result, and no date puts an approval before its meeting.</summary>
public sealed class DecidedOnceTests
{
    private static readonly MeetingId May = new("may");
    private static readonly MotionWords WithALetter = new(Position.Support, "", "and send a letter");

    [Theory]
    [InlineData("YYNNN")]
    [InlineData("YYYNN")]
    public void The_record_from_paper_takes_no_vote_on_an_item_that_has_a_result(string answers)
    {
        var over = RecordCorrectionTests.Called(Debated, answers).Do(Chair, new FinishItem()).Do(Chair, new Adjourn());

        var refusal = Begun(over).RefusalOf(Clerk, AllInFavor());

        Assert.Equal($"Item 4: {LateRecordRefusals.HasResult.Sentence}", refusal?.Sentence);
    }

    [Fact]
    public void What_is_entered_afterward_says_so_in_its_result_its_position_and_each_members_statement()
    {
        var entered = Begun(InSession.Do(Chair, new Adjourn())).Do(Clerk, AllInFavor());
        var seen = entered.Plan().LateRecord!.Version;

        var confirmed = entered.Do(Clerk, new SubmitLateRecord(seen)).Do(Chair, new ConfirmLateRecord(seen));

        Assert.Contains("(entered afterward from paper)", Assert.Single(MeetingNotices.DecisionsOf(confirmed.View())),
            StringComparison.Ordinal);
        Assert.True(confirmed.Log.Select(one => one.Event).OfType<MeetingEvent.Resolved>().Single().On.Single().IsFromPaper);
        Assert.All(Seated, person => Assert.Contains(confirmed.View().StatementOf(person.Member),
            entry => entry is { Vote: 1, Source: "Entered afterward from paper." }));
        var disputed = confirmed.Do(Ben, new DisputeEntry("vote-1", MemberSays.VotedNo, null));
        Assert.All([Clerk, Chair], maker =>
            disputed.When(new ConfirmCorrection(disputed.Log[^1].Version, 0), maker).ThenRefused(DisputeRefusals.MadeTheEntry));
    }

    [Theory]
    [InlineData("YYNNN", Choice.Yes, "Environmental Quality reconsidered its vote on SB 54, Solid waste. It no longer stands.")]
    [InlineData("YYYNN", Choice.No, "Environmental Quality recommended “Support” on SB 54, Solid waste.")]
    public void The_group_is_told_when_a_correction_turns_a_motion_to_reconsider(string answers, Choice truly, string sentence)
    {
        var moved = RecordCorrectionTests.Called(Debated, "YYYYY").WithMotion(Moves(Cal, MotionKind.Reconsider));

        var log = RecordCorrectionTests.Corrected(
            RecordCorrectionTests.Called(moved, answers), new RecordCorrection.Ballot(2, Ana.Member, truly)).Log;

        var last = (int)log.Last(one => one.Event is MeetingEvent.VoteCorrected).Version;
        var told = NoticeLines.ActionsFor<MeetingNotices, MeetingEvent, MeetingView>(log[..last]).OfType<NoticeAction.Notify>();
        Assert.Equal(sentence, Assert.Single(told).Notice.Sentence);
    }

    [Fact]
    public void A_meeting_cannot_be_moved_to_before_the_one_whose_minutes_it_approved()
    {
        var approves = new MotionWords(null, "", "Approve the minutes") { Approves = May };
        var may = new MeetingFact(Eq, "May", By.Start.AddDays(-3), false, true, null) { HasMinutes = true, Held = By.Start.AddDays(-3) };
        var over = Opened(Scheduled.Knowing(May.Stream, may).Do(Clerk, new AddItem(new(ItemKind.Action, "Minutes", null, approves, [])))
                .Do(Clerk, new PostAgenda()).Do(Clerk, new OpenRoll(Eq)))
            .Do(Chair, new CallItem(1)).WithMotion(Moves(Ana, MotionKind.Main, approves)).VotedBy(Choice.Yes).After
            .Do(Chair, new FinishItem()).Do(Chair, new Adjourn());

        Assert.Null(over.RefusalOf(Clerk, Redated(over, days: -2)));
        over.When(Redated(over, days: -4), Clerk).ThenRefused(CorrectionRefusals.ApprovedBeforeHeld);
    }

    [Fact]
    public void A_meeting_cannot_be_moved_to_after_the_approval_of_its_minutes()
    {
        var approved = InSession.Do(Chair, new Adjourn()).At(By.Start.AddDays(10))
            .Do(By.Rule, new ApproveMinutes(new("july"), 1, Eq, "July", By.Start.AddDays(5)) { AsCorrected = true });

        Assert.Null(approved.RefusalOf(Clerk, Redated(approved, days: 4)));
        approved.When(Redated(approved, days: 6), Clerk).ThenRefused(CorrectionRefusals.ApprovedBeforeHeld);
    }

    private static ProposeCorrection Redated(FakeMeeting meeting, int days)
    {
        var called = meeting.Log.Single(one => one.Event is MeetingEvent.CalledToOrder);
        return new(new RecordCorrection.Time(called.Version, called.Time.AddDays(days)), "Wrong day");
    }

    private static FakeMeeting Begun(FakeMeeting meeting) =>
        meeting.At(Starts.AddDays(1)).Do(Clerk, new BeginLateRecord(Starts, Starts.AddHours(2), Chair.Member));

    private static EnterLateItem AllInFavor() => new(new(4, new LateVote(
        Starts.AddHours(1), WithALetter, Ana.Member, Ben.Member, [.. Seated.Select(one => new LateBallot(one.Member, SeatVote.Yes))], "")));
}
