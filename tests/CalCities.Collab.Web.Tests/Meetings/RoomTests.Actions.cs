using Bunit;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Actions;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>The table of actions: what each person is offered, and what it sends.</summary>
public sealed partial class RoomTests
{
    private const string ChangeMember = "Change a member’s attendance or vote";

    /// <summary>A path leads through lists with ">", and answers follow its last name with "=".</summary>
    [Fact]
    public async Task Every_action_sends_its_command_and_the_rules_accept_it()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var (debated, open, calendar) = (Debated(TallyPolicy.Live), VoteOpen(TallyPolicy.Live), Calendar(TallyPolicy.Live));
        var (moved, listed) = (Do(Called, Ana, ToWrite), Do(Called, Ana, new AskToSpeak(Ana.Member, Side.For)));
        var (speaking, recused) = (Do(listed, Chair, new Recognise(1, 60)), Do(Called, Ana, new Recuse(Ana.Member, 1, "Land")));
        var consent = Do(debated, Chair, new MeetingCommand.OpenVote(1, VoteMethod.UnanimousConsent));
        var hands = Do(debated, Chair, new MeetingCommand.OpenVote(1, VoteMethod.HandCount));
        var (entered, absent) = (Do(open, Clerk, Votes(Ana, Choice.Yes)), Do(Called, Clerk, new Leave(Ana.Member) { WasMistaken = true }));
        var seat = $"{ChangeMember}>Mayor, Arcata>";
        (FakeMeeting Meeting, Actor.Person By, string Path, MeetingCommand Sent)[] cases =
        [
            (moved, Ben, "Second", new SecondMotion(1, Ben.Member)),
            (moved, Chair, "No second", new SettleSecond(1, GoesOn: false)),
            (moved, Chair, "Proceed without a second", new SettleSecond(1, GoesOn: true)),
            (debated, Ana, "Withdraw the motion", new WithdrawMotion(1)),
            (debated, Clerk, "Withdraw the motion", new WithdrawMotion(1)),
            (debated, Ben, "Motion to table", new MakeMotion(Ben.Member, MotionKind.Table, new(null, "", ""))),
            (debated, Ben, "Point of order=Too fast", new RaisePoint(Ben.Member, "Too fast")),
            (debated, Chair, "Point of order=ben=Too fast", new RaisePoint(Ben.Member, "Too fast")),
            (Do(debated, Ben, new RaisePoint(Ben.Member, "Too fast")), Chair, "Not well taken=No", new RuleOnPoint(false, "No")),
            (debated, Chair, "Adjourn=It is late", new RuleInOrder(Move.Of(Act.Adjourn), "It is late")),
            (Do(Called, Chair, new CloseList()), Chair, "Let one more member ask to speak=Once",
                new RuleInOrder(Move.Of(Act.AskToSpeak), "Once")),
            (consent, Chair, "A member objects=ana", new MeetingCommand.Object(1, Ana.Member)),
            (consent, Clerk, "A member asks for more time=ana", new AskMoreTime(1, Ana.Member)),
            (hands, Clerk, "Enter the count=2=1", new EnterHands(1, 2, 1, 0)),
            (open, Chair, "Void vote 1=Misread", new MeetingCommand.VoidVote(1, "Misread")),
            (open, Chair, seat + "No answer", new CallAgain(1, Ana.Member)),
            (open, Chair, seat + "Unreachable", new MarkSilent(1, Ana.Member, Silence.Unreachable)),
            (Do(open, Chair, new CallAgain(1, Ana.Member)), Chair, seat + "Not voting", new MarkSilent(1, Ana.Member, Silence.NotVoting)),
            (Do(open, Chair, new MarkSilent(1, Ana.Member, Silence.Unreachable)), Chair, seat + "Undo “not voting” or “unreachable”",
                new TakeBackSilence(1, Ana.Member)),
            (entered, Clerk, seat + "Remove a vote that was entered by mistake=Yes", new TakeOutBallot(1, Ana.Member, Choice.Yes)),
            (Do(open, Ana, Votes(Ana, Choice.Yes)), Clerk, seat + "Change the vote of Mayor, Arcata=No", Votes(Ana, Choice.No)),
            (Called, Chair, "Add a speaker=A farmer==120", new AddSpeaker("A farmer", "") { Seconds = 120 }),
            (Called, Chair, "Ask to speak yourself>For", new AskToSpeak(Chair.Member, Side.For)),
            (Called, Clerk, "A member asks to speak=ana=Against", new AskToSpeak(Ana.Member, Side.Against)),
            (listed, Chair, "Change the order of speakers>Recognize Mayor, Arcata", new Recognise(1, 180)),
            (listed, Chair, "Change the order of speakers>Skip Mayor, Arcata for now", new SkipSpeaker(1)),
            (listed, Clerk, "Change the order of speakers>Remove Mayor, Arcata", new TakeOffList(1)),
            (speaking, Chair, "+30 seconds", new ExtendTime(30)),
            (speaking, Chair, "Done speaking", new EndSpeech()),
            (Called, Chair, "Set the speaking time=60", new LimitSpeeches(60)),
            (Called, Chair, "Close the list of speakers", new CloseList()),
            (Do(Called, Chair, new CloseList()), Chair, "Open the list of speakers", new OpenList()),
            (calendar, Chair, "Call another item>Call item 2", new CallItem(2)),
            (Called, Chair, "Go to another stage of the item>Questions", new OpenStage(Stage.Questions)),
            (Called, Chair, "End the item without a vote>Withdrawn", new FinishItem { Item = 1, Ending = ItemEnding.Withdrawn }),
            (Called, Chair, "End the item without a vote>Direction by consensus=Wait",
                new FinishItem { Item = 1, Ending = ItemEnding.Consensus, Direction = "Wait" }),
            (Called.Given(new MeetingEvent.NominationsOpened()), Chair, "Close nominations", new CloseNominations()),
            (Called, Ana, "I have a conflict of interest=1=Land", new Recuse(Ana.Member, 1, "Land")),
            (calendar, Chair, "A member has a conflict=ana=3=Land", new Recuse(Ana.Member, 3, "Land")),
            (recused, Ana, "Undo my recusal from item 1", new TakeBackRecusal(Ana.Member, 1)),
            (recused, Clerk, seat + "Undo the recusal of Mayor, Arcata from item 1", new TakeBackRecusal(Ana.Member, 1)),
            (calendar, Ana, "Pull an item=2", new PullItem(2, Ana.Member)),
            (calendar, Chair, "Vote No or abstain on one consent item=ana=2=No", new Except(2, Ana.Member, Choice.No)),
            (Called, Ana, "Step out", new StepOut(Ana.Member)),
            (Called, Ana, "I am now remote", new CheckIn(Ana.Member, Ana.Member, true)),
            (Called, Ana, "Leave the meeting", new Leave(Ana.Member)),
            (Called, Clerk, seat + "Stepped out", new StepOut(Ana.Member)),
            (Do(Called, Ana, new StepOut(Ana.Member)), Clerk, seat + "Is back", new Return(Ana.Member)),
            (absent, Clerk, $"{ChangeMember}>ana>Check in by video or phone", new CheckIn(Ana.Member, Ana.Member, true)),
            (absent, Clerk, $"{ChangeMember}>ana>Excuse", new Excuse(Ana.Member)),
            (Do(Opened, Clerk, new Leave(Chair.Member)), Clerk, "Name a member to preside=ana", new NameProTem(Ana.Member)),
            (Called, Chair, "Recess", new Recess()),
            (Called, Chair, "Closed session=A lawsuit", new Recess { ClosedSessionOn = "A lawsuit" }),
            (Do(Called, Chair, new Recess { ClosedSessionOn = "A lawsuit" }), Chair, "End the closed session=No action",
                new Resume { Report = "No action" }),
            (Opened, Chair, "Close the roll again", new CloseRoll()),
            (Called, Chair, "Adjourn", new Adjourn()),
        ];

        foreach (var (meeting, by, path, command) in cases)
        {
            sent.Clear();
            var parts = path.Split('=');
            await Take(RoomOf(meeting, by), parts[0].Split('>'), parts[1..]);

            Assert.Equal((path, command), (path, sent.SingleOrDefault().Command));
            Assert.Equal((path, null), (path, meeting.When(command with { On = pressedOn }, by).Decision.Refusal));
        }
    }

    [Fact]
    public async Task A_form_asks_for_what_is_missing_and_acts_only_on_what_was_up_when_it_was_opened()
    {
        answer.SetResult(new Outcome.Refused(MeetingRefusals.BadReason));
        var form = await Dialog(RoomOf(Called, Chair), "A member has a conflict");
        await form.Find("form").SubmitAsync();
        Assert.Equal("Choose the member from the list.", form.Find("#answer-0-error").TextContent);

        await form.Find("#answer-0").ChangeAsync(new() { Value = "ana" });
        await form.Find("form").SubmitAsync();
        Assert.Equal(MeetingRefusals.BadReason.Sentence, form.Find("#answer-2-error").TextContent);

        form = await Dialog(RoomOf(Called, Chair), "Adjourn");
        form.Render(p => p.Add(c => c.Room, RoomOf(Debated(TallyPolicy.Live), Chair)));
        await form.Find("form").SubmitAsync();
        Assert.Equal(Scene.For(new Adjourn(), View(Called).Session), pressedOn);
    }

    [Fact]
    public async Task The_search_finds_what_is_not_in_order_too_with_its_reason()
    {
        var room = RoomOf(VoteOpen(TallyPolicy.Live), Chair);
        await actions.Start(room, ActionTable.Other);
        var list = Render<ActionDialog>(p => p.Add(c => c.Room, room).Add(c => c.Open, actions.Open!));
        Assert.Empty(list.FindAll("[aria-disabled]"));

        await list.Find("[type=search]").InputAsync(new() { Value = "break" });
        Assert.Equal("Recess Rosenberg's Rules: a vote is open. This has to wait until the chair closes it.",
            Words(list.Find("li [aria-disabled=true]")));
        await list.Find("li button").ClickAsync(new());
        Assert.Empty(sent);
    }

    [Fact]
    public void Who_may_not_move_or_speak_finds_each_action_with_the_rule_that_says_so()
    {
        var debated = Debated(TallyPolicy.Live);
        (FakeMeeting Meeting, string Why)[] cases =
        [
            (Do(debated, Ana, new Recuse(Ana.Member, 1, "Land")), "you are recused from this item, and take no part in it."),
            (Do(debated, Ana, new StepOut(Ana.Member)), "only a voting member who is present can do this."),
            (Do(Called, Chair, new Recess()), "the body is in recess. The chair resumes the meeting."),
        ];

        Assert.All(cases, one => Assert.All(
            MotionActions.Of(RoomOf(one.Meeting, Ana)).Concat(SpeakerActions.Own(RoomOf(one.Meeting, Ana))),
            action => Assert.EndsWith(one.Why, action.Against?.Sentence, StringComparison.Ordinal)));
        Assert.Equal(["Point of order"], InOrder(SpeakerActions.Own(RoomOf(Do(debated, Chair, new CloseList()), Ben))));
        Assert.Null(ActionTable.Ruling(RoomOf(Called, Ana), ActionOf(RoomOf(debated, Chair), "Adjourn")));
    }

    [Fact]
    public void Only_the_motions_that_the_moment_allows_are_in_order()
    {
        var left = Do(Do(Debated(TallyPolicy.Live), Ana, new Leave(Ana.Member)), Ben, new Leave(Ben.Member));
        var decided = RoomOf(Closed(SupportPending(), Choice.Yes, Choice.Yes, Choice.Yes), Ben);

        Assert.Equal([MotionKind.Adjourn, MotionKind.Recess, MotionKind.FixTimeToAdjourn],
            MotionActions.Of(RoomOf(left, Chair)).Select(action => action.IfInOrder?.Command).OfType<MakeMotion>().Select(one => one.Kind));
        Assert.Equal("DecidedAlready", ActionOf(decided, "Decide the position again").Against?.Code);
        Assert.All([RoomOf(Debated(TallyPolicy.Live), Ana), RoomOf(Debated(TallyPolicy.Live, RulesOfOrder.RobertSmallBoard), Clerk)],
            room => Assert.NotNull(ActionOf(room, "Friendly amendment").Against));
    }

    [Fact]
    public void A_member_is_offered_under_the_item_only_what_the_meeting_is_asking_for()
    {
        var reported = Do(Called, Chair, new OpenStage(Stage.Report));

        Assert.Equal(["I have a conflict of interest"], InOrder(MemberPrompts.Of(RoomOf(Called, Ana))));
        Assert.Empty(MemberPrompts.Of(RoomOf(reported, Ana)));
        Assert.Equal(["Second"], InOrder(MemberPrompts.Of(RoomOf(Do(reported, Ana, ToWrite), Ben))));
        Assert.Equal(["I have a conflict of interest", "Pull an item"],
            InOrder(MemberPrompts.Of(RoomOf(Do(Calendar(TallyPolicy.Live), Chair, new CallItem(2)), Ana))));
    }

    [Fact]
    public async Task A_larger_majority_is_asked_for_with_the_vote_and_holds_when_that_vote_is_taken_again()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var (debated, twoThirds) = (Debated(TallyPolicy.Live), Threshold.TwoThirds with { Base = VoteBase.Present });
        var choice = ActionField.ValueOf(Threshold.Majority.Beyond().IndexOf(twoThirds) + 1);

        await Take(RoomOf(debated, Chair), ["Vote with a different majority"], [choice]);
        var again = Do(Do(debated, Chair, sent[0].Command), Chair, new MeetingCommand.VoidVote(1, "Misheard"));
        await Take(RoomOf(again, Chair), "Open the roll call");
        await Take(RoomOf(again, Clerk), "Enter a vote that was taken on paper");
        await Take(RoomOf(again, Chair), ["Vote with a different majority"], ["0"]);

        Assert.Equal([twoThirds, twoThirds, twoThirds, null], sent.Select(one => ((MeetingCommand.OpenVote)one.Command).Needs));
        Assert.Equal(By.Start, ((MeetingCommand.OpenVote)sent[2].Command).TakenOnPaper);
    }

    [Fact]
    public async Task A_count_opens_with_its_own_votes_numbers_and_never_with_those_begun_for_another()
    {
        var first = Do(Debated(TallyPolicy.Live), Chair, new MeetingCommand.OpenVote(1, VoteMethod.HandCount));
        var voided = Do(first, Chair, new MeetingCommand.VoidVote(1, "Misheard"));
        var second = Do(voided, Chair, new MeetingCommand.OpenVote(1, VoteMethod.HandCount) { After = 1 });
        var begun = await Dialog(RoomOf(first, Clerk), "Enter the count");
        await begun.Find("#answer-0").ChangeAsync(new() { Value = "3" });

        Assert.Equal(["3", "", ""], await Numbers(first, "Enter the count"));
        Assert.Equal(["", "", ""], await Numbers(second, "Enter the count"));
        Assert.Equal(["2", "1", "0"], await Numbers(Do(second, Clerk, new EnterHands(2, 2, 1, 0)), "Change the count"));

        async Task<IEnumerable<string?>> Numbers(FakeMeeting meeting, string action) =>
            (await Dialog(RoomOf(meeting, Clerk), action)).FindAll("input").Select(field => field.GetAttribute("value"));
    }

    private static IEnumerable<string> InOrder(IEnumerable<MeetingAction> offered) =>
        offered.Where(action => action.Against is null).Select(action => action.Name);

    /// <summary>By the names that lead to it from Other actions.</summary>
    private static MeetingAction ActionOf(Room room, params string[] path) =>
        path.Aggregate(ActionTable.Other, (list, name) => Assert.Single(list.Lists!(room), action => action.Name == name));

    private Task Take(Room room, params string[] path) => Take(room, path, []);

    /// <summary>Presses an action. If it has a form, answers its first fields and sends it.</summary>
    private async Task Take(Room room, string[] path, string[] answers)
    {
        await actions.Start(room, ActionOf(room, path));
        if (actions.Open is not { } open)
            return;
        foreach (var (field, given) in open.Action.Fields.Zip(answers))
            open.Answers[field] = given;
        await actions.Submit(open);
    }

    private async Task<IRenderedComponent<ActionDialog>> Dialog(Room room, string name)
    {
        await actions.Start(room, ActionOf(room, name));
        return Render<ActionDialog>(p => p.Add(c => c.Room, room).Add(c => c.Open, actions.Open!));
    }
}
