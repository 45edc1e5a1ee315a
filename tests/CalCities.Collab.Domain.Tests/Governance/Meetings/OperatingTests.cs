using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>The clerk presses for the chair, and a chair without a clerk enters what members say.</summary>
public sealed class OperatingTests
{
    private static readonly FakeMeeting AllHere = Here(Seated.AsEnumerable());

    [Fact]
    public void The_clerk_takes_a_meeting_from_start_to_end_and_the_record_names_both()
    {
        var meeting = AllHere.Do(Clerk, new CallToOrder()).Do(Clerk, new CallItem(4)).WithMotion(Moves(Ana, MotionKind.Main, SupportIt))
            .Do(Clerk, new OpenVote(1, VoteMethod.Voice)).Do(Clerk, new DeclareVoiceVote(1, true))
            .Do(Clerk, new Recess()).Do(Clerk, new Resume()).Do(Clerk, new Adjourn());

        var (minutes, log) = (ActionMinutesTests.Read(meeting), meeting.View().Record.Select(line => line.Text).ToList());
        Assert.Contains(minutes, text => text.StartsWith("Mayor, Davis, called the meeting to order", StringComparison.Ordinal));
        Assert.Contains("Staff present: Committee Clerk.", minutes);
        Assert.Contains(log, line => line.Contains("Mayor, Davis", StringComparison.Ordinal)
            && line.EndsWith("(entered by the clerk, Committee Clerk)", StringComparison.Ordinal));
        Assert.Equal("Adjourned (entered by the clerk)", log[^1]);
        var (officer, clerk) = ActionMinutes.Signers(meeting.View());
        Assert.Equal(("Mayor, Davis", "Committee Clerk"), (officer!.DisplayName, clerk!.DisplayName));
    }

    [Fact]
    public void The_clerk_names_an_officer_who_is_there()
    {
        var withoutChair = Here(ViceChair, Ana, Ben, Cal);

        Assert.Equal(ViceChair.Member, withoutChair.Do(Clerk, new CallToOrder()).Now().Roll.Presiding);
        Assert.Equal(ViceChair.Member, AllHere.Do(Clerk, new CallToOrder { Officer = ViceChair.Member }).Now().Roll.Presiding);
        withoutChair.When(new CallToOrder { Officer = Chair.Member }, Clerk).ThenRefused(ChairRefusals.NoOfficer);
        AllHere.When(new CallToOrder { Officer = Ana.Member }, Clerk).ThenRefused(ChairRefusals.NoOfficer);
        Here(Ana, Ben, Cal).When(new CallToOrder(), Clerk).ThenRefused(ChairRefusals.NoOfficer);
    }

    [Fact]
    public void Nobody_else_acts_in_an_officers_name() => Assert.All([Ana, Staff, HubAdmin, ViceChair], person =>
        AllHere.When(new CallToOrder { Officer = Chair.Member }, person).ThenRefused(MeetingRefusals.OnlyTheChairPresides));

    [Fact]
    public void Nothing_is_done_in_the_name_of_a_chair_who_is_out_of_the_room()
    {
        var away = InSession.Do(Clerk, new StepOut(Chair.Member));

        away.When(new CallItem(4), Clerk).ThenRefused(ChairRefusals.OfficerAway);
        var recessed = away.Do(Clerk, new TakeTheChair { Officer = ViceChair.Member }).Do(Clerk, new Recess());
        Assert.Equal("Vice Mayor, Ojai", Assert.IsType<MeetingEvent.Recessed>(recessed.Log[^1].Event).By.DisplayName);
    }

    [Fact]
    public void The_clerk_declares_no_voice_vote_for_a_chair_who_is_recused() =>
        AllHere.Do(Chair, new CallToOrder()).Do(Chair, new CallItem(4)).WithMotion(Moves(Ana, MotionKind.Main, SupportIt))
            .Do(Clerk, new OpenVote(1, VoteMethod.Voice)).Do(Clerk, new Recuse(Chair.Member, 4, "An interest"))
            .When(new DeclareVoiceVote(1, true), Clerk).ThenRefused(VoiceVoteRefusals.RecusedChair);

    [Fact]
    public void Two_people_who_press_the_same_step_take_it_once()
    {
        var listed = OnSb54.Do(Clerk, new AddSpeaker("A resident", "")).Do(Clerk, new AddSpeaker("A hauler", ""));
        (FakeMeeting Seen, MeetingCommand Pressed)[] cases =
        [
            (AllHere, new CallToOrder { Officer = Chair.Member }),
            (InSession, new CallItem(4)),
            (InSession, new Recess()),
            (InSession.Do(Chair, new Recess()), new Resume()),
            (OnSb54, new OpenStage(Stage.PublicComment)),
            (OnSb54, new FinishItem { Item = 4 }),
            (listed, new Recognise(1, 60)),
            (listed.Do(Chair, new Recognise(1, 60)), new EndSpeech()),
            (Debated, new OpenVote(1, VoteMethod.RollCall)),
            (VoteOpen.AllVote(1, 1, [.. Seated.Select(person => (person, Choice.Yes))]), new CloseVote(1)),
        ];

        Assert.All(cases, one =>
        {
            var pressed = one.Pressed with { On = Scene.For(one.Pressed, one.Seen.Now()) };
            one.Seen.Do(Chair, pressed).When(pressed, Clerk).ThenNothing();
            one.Seen.Do(Clerk, pressed).When(pressed, Chair).ThenNothing();
        });
    }

    [Fact]
    public void Two_people_who_add_a_minute_add_one()
    {
        var speaking = OnSb54.Do(Clerk, new AddSpeaker("A resident", "")).Do(Chair, new Recognise(1, 60));
        var more = new ExtendTime(60) { On = Scene.For(new ExtendTime(60), speaking.Now()) };

        speaking.Do(Chair, more).When(more, Clerk).ThenRefused(MeetingRefusals.MovedOn("The time was just changed"));
    }

    [Fact]
    public void A_chair_alone_enters_who_pulled_an_item_a_recusal_and_a_spoken_vote()
    {
        var meeting = AllHere.Do(Chair, new CallToOrder()).Do(Chair, new PullItem(3, Ana.Member)).Do(Chair, new CallItem(4))
            .Do(Chair, new Recuse(Cal.Member, 4, "Owns a hauler"))
            .Do(Chair, Moves(Ana, MotionKind.Main, SupportIt) with { SecondedBy = Ben.Member })
            .Do(Chair, new OpenVote(1, VoteMethod.Voice)).Do(Chair, new MeetingCommand.Object(1, Ben.Member))
            .Do(Chair, new EnterBallot(1, Ana.Member, Choice.No, 1, Replaces: false));

        Assert.Equal(new RollCallDemand(Ben.Member), meeting.Now().Vote!.Demand);
        Assert.True(meeting.View().BallotOf(1, Ana.Member)!.IsEnteredByChair);
        Assert.Equal("Mayor, Arcata: No (entered by the chair)", meeting.View().Record[^1].Text);
    }

    [Fact]
    public void A_chair_never_replaces_a_ballot_from_a_device_and_only_the_one_who_presides_enters_any()
    {
        var spoken = new EnterBallot(1, Ana.Member, Choice.No, 1, Replaces: true);
        var voted = VoteOpen.Do(Ana, Votes(Ana, Choice.Yes));

        voted.When(spoken, Chair).ThenRefused(EntryRefusals.VotedOnDevice);
        voted.When(new TakeOutBallot(1, Ana.Member, Choice.Yes), Chair).ThenNothing();
        voted.When(Votes(Ana, Choice.No), Chair).ThenRefused(MeetingRefusals.NotYourSeat);
        VoteOpen.When(spoken, ViceChair).ThenRefused(MeetingRefusals.NotYourSeat);
    }

    [Fact]
    public void A_chair_changes_her_own_vote_in_the_grid_and_her_check_ins_are_not_the_clerks()
    {
        var own = new EnterBallot(1, Chair.Member, Choice.No, 1, Replaces: false);

        var changed = VoteOpen.Do(Chair, own).Do(Chair, own with { Choice = Choice.Yes });

        Assert.Equal(Choice.Yes, changed.View().BallotOf(1, Chair.Member)!.Choice);
        Assert.Contains("(entered by the chair)", RollOpen.Do(Chair, new CheckIn(Ana.Member, Ana.Member, false)).View().Record[^1].Text,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_member_who_could_not_be_reached_is_called_again_on_coming_back()
    {
        var gone = VoteOpen.Do(Clerk, new MarkSilent(1, Ana.Member, Silence.Unreachable)).Do(Clerk, new StepOut(Ana.Member));

        Assert.All<MeetingCommand>([new Return(Ana.Member), new CheckIn(Ana.Member, Ana.Member, IsRemote: true)],
            back => Assert.Contains(Ana.Member, gone.Do(Clerk, back).View().Awaited));
    }

    [Fact]
    public void A_recusal_that_was_entered_for_the_wrong_member_names_nobody_in_the_minutes()
    {
        var (recuse, back) = (new Recuse(Cal.Member, 4, "Owns a hauler"), new TakeBackRecusal(Cal.Member, 4));

        Assert.Equal(["Recusal. A recusal from item 4 was entered and taken back before any vote."],
            Recusals(OnSb54.Do(Clerk, recuse).Do(Clerk, back)));
        Assert.Equal(2, Recusals(OnSb54.Do(Cal, recuse).Do(Cal, back)).Count(text => text.Contains("Colusa", StringComparison.Ordinal)));

        static IEnumerable<string> Recusals(FakeMeeting meeting) =>
            ActionMinutesTests.Read(meeting).Where(text => text.StartsWith("Recusal.", StringComparison.Ordinal));
    }

    [Fact]
    public void A_body_that_takes_no_positions_is_offered_the_recommendation_in_words()
    {
        var plan = Scheduled.Do(Staff, new AddItem(new(ItemKind.Action, "Solid waste", Sb54, new(Position.Oppose, "", ""), []))).Plan();

        Assert.Equal(new MotionWords(null, "", "Agree with the staff recommendation: Oppose"),
            Assert.Single(ReadyWords.Of(plan, plan.Items[0], takesPositions: false)).Words);
    }

    [Fact]
    public void The_last_consent_item_is_not_pulled_while_another_motion_is_pending_above_the_calendar()
    {
        var moved = InSession.Do(Ana, new PullItem(2, Ana.Member)).Do(Chair, new CallItem(3)).WithMotion(Moves(Ana, MotionKind.Main));
        var pull = new PullItem(3, Ana.Member);

        moved.When(pull, Ana).ThenRecorded(new MeetingEvent.ItemPulled(3, Ana.Member), new MeetingEvent.MotionWithdrawn(1));
        moved.WithMotion(Moves(Cal, MotionKind.Recess)).When(pull, Ana).ThenRefused(MeetingRefusals.NotConsent);
    }

    private static FakeMeeting Here(params IEnumerable<Actor.Person> people) =>
        people.Aggregate(RollOf(EqGroup with { Rules = EqGroup.Rules with { AllowsVoiceVote = true } }),
            (meeting, person) => meeting.Do(Clerk, new CheckIn(person.Member, person.Member, false)));
}
