using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

/// <summary>Votes taken on paper while the hub was away, entered afterwards.</summary>
public sealed class PaperVoteTests
{
    private static readonly DateTimeOffset Taken = By.Start;

    private static MeetingCommand.OpenVote Sheet => new(1, VoteMethod.RollCall) { TakenOnPaper = Taken };

    [Fact]
    public void Clerk_and_chair_enter_a_vote_taken_on_paper_and_nobody_else()
    {
        foreach (var person in Everyone)
        {
            var refused = Debated.RefusalOf(person, Sheet);
            Assert.Equal(person == Chair || person == ViceChair || person == Clerk ? null : MeetingRefusals.PaperByClerk, refused);
        }

        // Though someone else presides, and has stepped out since.
        Assert.Null(Debated.Do(Chair, new MeetingCommand.StepOut(Chair.Member)).RefusalOf(Clerk, Sheet));
    }

    [Fact]
    public void Its_ballots_come_from_the_sheet_and_from_no_device()
    {
        var open = Debated.Do(Clerk, Sheet);
        foreach (var person in Seated.Where(person => person != Chair && person != ViceChair))
            open.When(Votes(person, Choice.Yes), person).ThenRefused(MeetingRefusals.PaperByClerk);
        open.When(Votes(Ana, Choice.No), Staff).ThenRefused(MeetingRefusals.PaperByClerk);
        var entered = open.Do(Clerk, Votes(Ana, Choice.No)).Do(Chair, Votes(Ben, Choice.Yes)).Do(Chair, Votes(Chair, Choice.Yes)).View();
        Assert.All([Ana, Ben, Chair], person => Assert.True(entered.BallotOf(1, person.Member)!.IsOnPaper));
        Assert.Contains(entered.Record, line => line.Text == "Mayor, Arcata: No (taken on paper)");
        Assert.Contains(entered.Record, line => line.Text == "Vote 1, taken on paper, is entered: “Support”");
        Assert.False(VoteOpen.Do(Ana, Votes(Ana, Choice.No)).View().BallotOf(1, Ana.Member)!.IsOnPaper);
    }

    [Fact]
    public void It_is_decided_by_the_same_rules_and_says_when_it_was_taken()
    {
        var sheet = Enter(Debated.Do(Clerk, Sheet)).Do(Clerk, new MeetingCommand.CloseVote(1));
        var called = Enter(VoteOpen).Do(Chair, new MeetingCommand.CloseVote(1));
        Assert.Equal(Kinds.Write(called.Now().Results[^1].Why!), Kinds.Write(sheet.Now().Results[^1].Why!));
        Assert.Equal(Taken, sheet.Now().Results[^1].Vote.TakenOnPaper);
        Assert.Null(called.Now().Results[^1].Vote.TakenOnPaper);
        Assert.Equal(called.Now().Business.Motions, sheet.Now().Business.Motions);
        sheet.When(new MeetingCommand.CloseVote(1), Clerk).ThenNothing();
    }

    [Fact]
    public void Everyone_present_is_accounted_for_before_it_is_closed_and_members_close_nothing()
    {
        var open = Debated.Do(Clerk, Sheet).Do(Clerk, Votes(Ana, Choice.Yes));
        Assert.Equal("Unaccounted", open.RefusalOf(Clerk, new MeetingCommand.CloseVote(1))?.Code);
        open.When(new MeetingCommand.CloseVote(1), Ana).ThenRefused(MeetingRefusals.PaperByClerk);
        VoteOpen.When(Votes(Ana, Choice.Yes), Chair).ThenRefused(MeetingRefusals.NotYourSeat);
    }

    [Fact]
    public void Who_did_not_vote_by_the_sheet_is_called_no_more_and_the_minutes_say_where_it_stands()
    {
        var open = Debated.Do(Clerk, Sheet);
        open.When(new MeetingCommand.CallAgain(1, Ana.Member), Clerk).ThenNothing();
        MeetingCommand.MarkSilent silent = new(1, Ana.Member, Silence.NotVoting);
        Assert.Equal("Mayor, Arcata: present, not voting (taken on paper)", open.Do(Clerk, silent).View().Record[^1].Text);
        // An entry is put right, whoever made it.
        Enter(open).Do(Chair, Votes(Chair, Choice.No)).When(silent with { Seat = Chair.Member }, Chair).ThenRecorded(new MeetingEvent.BallotTakenOut(1, Chair.Member), new MeetingEvent.MarkedSilent(1, Chair.Member, Silence.NotVoting));
        var why = Enter(open).Do(Clerk, silent).Do(Clerk, new MeetingCommand.CloseVote(1)).Now().Results[^1].Why!;
        Assert.Equal((4, 0, 1), (why.Count.Yes, why.Count.No, why.Count.NotVoting));
    }

    [Fact]
    public void It_is_a_roll_call_of_the_motion_at_hand_from_about_the_meetings_day()
    {
        Debated.When(Sheet with { Method = VoteMethod.HandCount }, Clerk).ThenRefused(MeetingRefusals.PaperIsARollCall);
        Debated.When(Sheet with { Motion = 2 }, Clerk).ThenRefused(MeetingRefusals.NotLastMotion);
        var now = By.Start.AddDays(30);
        Debated.At(now).When(Sheet with { TakenOnPaper = now.AddSeconds(1) }, Clerk).ThenRefused(MeetingRefusals.BadPaperTime);
        Debated.At(now).When(Sheet with { TakenOnPaper = Starts.AddDays(-8) }, Clerk).ThenRefused(MeetingRefusals.BadPaperTime);
        Assert.Null(Debated.At(now).RefusalOf(Clerk, Sheet with { TakenOnPaper = Starts }));
    }

    [Fact]
    public void The_rules_of_order_hold_on_paper_too()
    {
        // No second yet; no quorum any more; a vote open already.
        Assert.NotNull(OnSb54.Do(Ana, Moves(Ana, MotionKind.Main, SupportIt)).RefusalOf(Clerk, Sheet));
        Assert.NotNull(Debated.Do(Clerk, new MeetingCommand.Leave(Ana.Member)).Do(Clerk, new MeetingCommand.Leave(Cal.Member)).RefusalOf(Clerk, Sheet));
        Assert.NotNull(VoteOpen.RefusalOf(Clerk, Sheet));
        Assert.NotNull(InSession.RefusalOf(Clerk, Sheet));
        var recused = Debated.Do(Ana, new MeetingCommand.Recuse(Ana.Member, 4, "An interest")).Do(Clerk, Sheet);
        recused.When(Votes(Ana, Choice.Yes), Clerk).ThenRefused(RecusedFromIt(Ana));
    }

    private static FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent> Enter(FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent> open) =>
        Seated.Aggregate(open, (now, person) => now.Do(now.Now().Vote!.TakenOnPaper is null ? person : Clerk, Votes(person, person == Ana ? Choice.No : Choice.Yes)));
}
