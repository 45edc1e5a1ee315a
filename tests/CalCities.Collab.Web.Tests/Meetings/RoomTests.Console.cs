using Bunit;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Chairing;
using CalCities.Collab.Meetings.Floor.Panels;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>The chair's bar: what she says, her next step, and what else fits.</summary>
public sealed partial class RoomTests
{
    private const string Conflicts = "Does any member have a conflict of interest in any item today? If so, say so, and step out for it.";
    private const string OtherWays = "Show of hands, Ask for unanimous consent";

    private static MeetingCommand.MakeMotion ToWrite => new(Ana.Member, MotionKind.Main, new(null, "", "to write"));

    private static FakeMeeting Opened => Session(TallyPolicy.Live, [Chair, Ana, Ben]);

    private static FakeMeeting RollOpen => Do(Opened, Chair, new Undo(Opened.Log[^1].Version));

    [Fact]
    public void Pressing_the_main_button_leads_from_the_roll_through_an_item_to_adjournment()
    {
        var meeting = Do(RollOpen, Chair, new CloseRoll());
        List<string> steps = [];

        Press(2);
        Others(person => new CheckIn(person.Member, person.Member, false));
        Press(5);
        Note();
        meeting = Do(meeting, Ana, ToWrite);
        Note();
        meeting = Do(meeting, Ben, new SecondMotion(1, Ben.Member));
        Press(1);
        Note();
        Others(person => new Cast(1, person.Member, Choice.Yes, 1));
        meeting = Do(meeting, Chair, new Cast(1, Chair.Member, Choice.No, 1));
        Press(3);

        Assert.Equal(
        [
            " → Open the roll",
            " → I am in the room (I am joining remotely)",
            "We have a quorum, and the meeting will come to order. → Call to order",
            "We now take up item 1: Solid waste. → Next: 1. Solid waste",
            $"{Conflicts} → Continue to the report (A member has a conflict)",
            "We will hear the report, and then take questions from members. → Open public comment (Finish the item)",
            "Does any member of the public wish to comment? → Close public comment (Add a speaker)",
            "Is there a motion to approve Solid waste as presented? →  (No motion: finish the item)",
            "Is there a second to the motion? →  (No second)",
            $"Is there any discussion on the motion? If not, we will vote. → Open the roll call ({OtherWays})",
            "The question is on the motion: “to write”. Please vote yes, no or abstain. → Close the vote",
            "Does anyone wish to change their vote? → Close the vote",
            "The motion is adopted, 2 to 1. That completes this item, unless there is another motion. → Finish the item",
            "That completes our agenda. Without objection, we will adjourn. → Adjourn",
        ], steps);
        Assert.Equal("/meetings/june/record", Bar(meeting).Find("a.primary").GetAttribute("href"));

        void Note() => steps.Add(StepOf(meeting));

        void Others(Func<Actor.Person, MeetingCommand> command) => meeting = Do(Do(meeting, Ana, command(Ana)), Ben, command(Ben));

        void Press(int times)
        {
            for (var press = 0; press < times; press++)
            {
                Note();
                meeting = Do(meeting, Chair, ChairScript.For(RoomOf(meeting, Chair))!.Next!.Command!);
            }
        }
    }

    [Fact]
    public void Off_the_usual_path_the_bar_offers_what_fits()
    {
        var heard = Do(Do(Debated(TallyPolicy.Live), Chair, new OpenStage(Stage.PublicComment)), Chair, new OpenStage(Stage.Debate));
        var election = Do(Up(ItemKind.Action, "Election of a vice chair"), Chair, new OpenStage(Stage.Motion));
        var consent = Do(heard, Chair, new MeetingCommand.OpenVote(1, VoteMethod.UnanimousConsent));
        (FakeMeeting Meeting, string Step)[] cases =
        [
            (Without(RollOpen),
                "Please answer as I call your name, or check in on your phone. →  (Check in several, Call to order)"),
            (Do(Opened, Chair, new StepOut(Chair.Member)), " → I am back"),
            (Do(Opened, Chair, new Recess()), "The meeting will come back to order. → Resume"),
            (Without(heard), "We don’t have a quorum, so we can take no action. → Recess (Adjourn)"),
            (Up(ItemKind.Informational, "Welcome"),
                "This item needs no vote. Are there any questions? → Finish the item (Open public comment)"),
            (Up(ItemKind.PublicComment, "Comment"),
                "This is the time for public comment. Does anyone wish to speak? → Finish the item (Add a speaker)"),
            (Do(Up(ItemKind.Consent, "Routine"), Chair, new OpenStage(Stage.Motion)),
                "Is there a motion to adopt the consent calendar? →  (Open public comment, No motion: finish the item)"),
            (election.Given(new MeetingEvent.NominationsOpened()),
                "Nominations are open. Are there any further nominations? → Close nominations"),
            (election, "We will now hold the election. → Elect an officer (Finish the item)"),
            (Do(heard, Ana, new AskToSpeak(Ana.Member, Side.For)),
                "Mayor, Arcata, you have 3 minutes. → Next speaker: Mayor, Arcata (Open the roll call)"),
            (Do(Called, Ana, new AskToSpeak(Ana.Member, Side.For)),
                $"{Conflicts} → Continue to the report (Next speaker: Mayor, Arcata, A member has a conflict)"),
            (Do(Do(Called, Chair, new FinishItem()), Chair, new CallItem(1)),
                "We will hear the report, and then take questions from members. → Open public comment (Finish the item)"),
            (Do(heard, Ana, new RaisePoint(Ana.Member, "We can't hear")),
                "A point of order has been raised. The chair will rule on it. →  (Well taken, Not well taken)"),
            (Do(Called, Chair, new Recuse(Chair.Member, 1, "Owns a landfill")),
                "I am recused from this item, and ask the vice chair to preside. →  (Finish the item)"),
            (Do(Do(Called, Ana, new Recuse(Ana.Member, 1, "Owns a landfill")), Ben, new Recuse(Ben.Member, 1, "Hauls waste")),
                "Without the recused members we have no quorum for this item, so it is postponed. → Finish the item"),
            (Closed(Do(heard, Ana, new AskToSpeak(Ana.Member, Side.For)), Choice.Abstain, Choice.Yes, Choice.No),
                "The motion fails on a tie, 1 to 1, with 1 abstention. That completes this item, unless there is another motion. "
                + "→ Finish the item (Next speaker: Mayor, Arcata)"),
            (consent, "Is there any objection to adopting the motion? → Close the vote (A member objects)"),
            (Do(consent, Ben, new AskMoreTime(1, Ben.Member)),
                "Is there any objection to adopting the motion? → Resume the time for objections (A member objects)"),
            (Without(Do(heard, Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall))),
                "We have lost our quorum, so the vote is paused. →  (Void the vote and recess, Void the vote and adjourn)"),
        ];

        Assert.All(cases, one => Assert.Equal(one.Step, StepOf(one.Meeting)));

        static FakeMeeting Without(FakeMeeting meeting) => Do(Do(meeting, Ana, new StepOut(Ana.Member)), Ben, new StepOut(Ben.Member));
    }

    [Fact]
    public void Public_comment_is_asked_about_once_an_item_and_a_vote_is_always_one_press()
    {
        var amend = ToWrite with { Kind = MotionKind.Amend, Words = new(null, "", "to write twice"), SecondedBy = Ben.Member };
        var amended = Do(Debated(TallyPolicy.Live), Chair, amend);

        Assert.Equal(
            $"Before we vote on the amendment, we will take public comment. → Open public comment (Open the roll call, {OtherWays})",
            StepOf(amended));
        Assert.Equal(
            $"The amendment fails, 0 to 3. Is there any discussion on the motion? If not, we will vote. → Open the roll call ({OtherWays})",
            StepOf(Closed(amended, Choice.No, Choice.No, Choice.No)));
    }

    [Fact]
    public void The_chair_states_an_amendment_by_what_it_changes_and_then_the_motion_as_amended()
    {
        var moved = Do(Called, Chair, ToWrite with { Words = new(null, "", "Hold two workshops"), SecondedBy = Ben.Member });
        var amend = ToWrite with { Kind = MotionKind.Amend, Words = new(null, "", "Hold three workshops"), SecondedBy = Ben.Member };
        var amending = Do(moved, Chair, amend);

        Assert.Equal(
            "The question is on the amendment to strike “two” and insert “three”. Please vote yes, no or abstain. → Close the vote",
            StepOf(Do(amending, Chair, new MeetingCommand.OpenVote(2, VoteMethod.RollCall))));
        Assert.Equal(
            "The amendment is adopted, 3 to 0. Is there any discussion on the motion as amended? If not, we will vote. "
            + $"→ Open the roll call ({OtherWays})",
            StepOf(Closed(amending, Choice.Yes, Choice.Yes, Choice.Yes)));
    }

    [Fact]
    public void Only_whoever_runs_the_meeting_has_a_next_step() =>
        Assert.All([Ana, Ben], person => Assert.Null(ChairScript.For(RoomOf(Called, person))));

    [Fact]
    public void The_clerk_has_the_chairs_step_once_somebody_is_there_to_preside()
    {
        var roll = RollOpen;
        NextStep For(FakeMeeting meeting) => ChairScript.For(RoomOf(meeting, Clerk) with { Officers = [Chair.Member] })!;

        Assert.Equal(new CallToOrder { Officer = Chair.Member }, For(roll).Next!.Command);
        Assert.Equal(ChairScript.For(RoomOf(Called, Chair))!.Next!.Command, For(Called).Next!.Command);
        Assert.All([roll, Called], meeting =>
            Assert.Equal(new Return(Chair.Member), For(Do(meeting, Clerk, new StepOut(Chair.Member))).Next!.Command));
    }

    [Fact]
    public void The_bar_says_who_demanded_a_roll_call_and_that_a_vote_was_voided()
    {
        var asked = Do(Debated(TallyPolicy.Live), Chair, new MeetingCommand.OpenVote(1, VoteMethod.UnanimousConsent));
        var demanded = Do(asked, Ben, new MeetingCommand.Object(1, Ben.Member));

        Assert.StartsWith("Mayor, Biggs demanded a roll call.", Words(Bar(demanded).Find("#step-note")), StringComparison.Ordinal);
        Assert.StartsWith("Vote 1 was voided: Misread. The motion is pending again.",
            Words(Bar(Do(demanded, Clerk, new MeetingCommand.VoidVote(1, "Misread"))).Find("#step-note")), StringComparison.Ordinal);
    }

    [Fact]
    public void The_bar_warns_before_a_vote_is_closed_without_a_quorum_that_can_be_reached()
    {
        var unreached = new[] { Ana, Ben }.Aggregate(Do(VoteOpen(TallyPolicy.Live), Chair, new Cast(1, Chair.Member, Choice.Yes, 1)),
            (meeting, person) => Do(meeting, Chair, new MarkSilent(1, person.Member, Silence.Unreachable)));

        Assert.Equal("We can’t reach enough members for a quorum. → Close the vote", StepOf(unreached));
    }

    [Fact]
    public void A_result_is_shown_until_its_item_is_finished()
    {
        var closed = Closed(Debated(TallyPolicy.Live), Choice.Yes, Choice.Yes, Choice.Yes);
        string Card(FakeMeeting meeting) => Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(meeting, Ana))).Markup;

        Assert.Contains("3 yes, 0 no, 0 abstaining", Card(closed), StringComparison.Ordinal);
        Assert.DoesNotContain("Adopted", Card(Do(closed, Chair, new FinishItem())), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 1)]
    public async Task A_refusal_goes_when_the_meeting_moves_on_unless_it_reports_that_very_change(bool isMovedOn, int left)
    {
        answer.SetResult(new Outcome.Refused(isMovedOn ? MeetingRefusals.MovedOn("The item has changed") : MeetingRefusals.NotNow));
        var bar = Bar(Opened);
        Show(RoomOf(Opened, Chair));
        await bar.Find(".primary").ClickAsync(new());
        Show(RoomOf(Opened, Chair));
        Assert.Single(bar.FindAll("[role=alert]"));

        Show(RoomOf(Called, Chair));
        Assert.Equal(left, bar.FindAll("[role=alert]").Count);
        Show(RoomOf(Debated(TallyPolicy.Live), Chair));
        Assert.Empty(bar.FindAll("[role=alert]"));

        void Show(Room room)
        {
            actions.Follow(room);
            bar.Render(p => p.Add(c => c.Room, room));
        }
    }

    /// <summary>After a first roll call, with the choices of the chair, Ana and Ben.</summary>
    private static FakeMeeting Closed(FakeMeeting meeting, params Choice[] choices)
    {
        meeting = Do(meeting, Chair, new MeetingCommand.OpenVote(View(meeting).Session!.Top!.Motion, VoteMethod.RollCall));
        foreach (var (person, choice) in new[] { Chair, Ana, Ben }.Zip(choices))
            meeting = Do(meeting, person, new Cast(1, person.Member, choice, 1));
        return Do(meeting, Chair, new CloseVote(1));
    }

    private static FakeMeeting Up(ItemKind kind, string title) =>
        Do(Do(Do(Opened, Clerk, new AddItem(new(kind, title, null, null, []))), Clerk, new PostAgenda()), Chair, new CallItem(2));

    private IRenderedComponent<NextStepBar> Bar(FakeMeeting meeting) => Bar(RoomOf(meeting, Chair));

    private IRenderedComponent<NextStepBar> Bar(Room room) => Render<NextStepBar>(p => p.Add(c => c.Room, room));

    /// <summary>"What she says → the main button (the others)".</summary>
    private string StepOf(FakeMeeting meeting)
    {
        var step = ChairScript.For(RoomOf(meeting, Chair))!;
        var others = step.Others.Select(action => action.Name);
        return $"{step.Say} → {step.Next?.Name}{(step.Others.IsEmpty ? "" : $" ({string.Join(", ", others)})")}";
    }
}
