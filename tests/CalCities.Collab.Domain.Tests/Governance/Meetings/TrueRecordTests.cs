using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>The minutes say no more than happened. A meeting whose roll names no form of minutes keeps its words.</summary>
public sealed class TrueRecordTests
{
    private static readonly FakeMeeting OfFirstForm =
        Opened(Posted.GivenBy(Clerk, (MeetingEvent.RollOpened)RollOpen.Log[^1].Event with { MinutesForm = MinutesForm.First }));

    [Fact]
    public void Unanimous_consent_is_no_vote_and_names_nobody()
    {
        var adopted = ByConsent(Debated);

        var why = adopted.Now().Results[0].Why!;
        Assert.Equal(
            [
                "Adopted without objection.", "The chair asked for unanimous consent, so no vote was taken.",
                "A quorum is 4, and 5 were present.",
            ],
            why.Sentences);
        Assert.Empty(why.Portions.SelectMany(portion => portion.Names));
        Assert.StartsWith("Vote 1 closed. Adopted without objection.", adopted.View().Record[^1].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Who_asked_to_be_recorded_against_one_item_of_the_calendar_is_named_and_nobody_else()
    {
        var moved = InSession.Do(Chair, new MeetingCommand.CallItem(2)).Do(Cal, new MeetingCommand.Except(3, Cal.Member, Choice.No))
            .WithMotion(Moves(Ana, MotionKind.Main));

        var apart = Assert.Single(ByConsent(moved).Now().Results[0].Apart).Why.Sentences;

        Assert.Equal(("Adopted, with 1 recorded as No.", "1 recorded as No (Council Member, Colusa)."), (apart[0], apart[2]));
    }

    [Fact]
    public void Who_was_there_for_unanimous_consent_was_not_checked_in_by_mistake() =>
        ByConsent(Debated).When(new MeetingCommand.Leave(Cal.Member) { WasMistaken = true }, Clerk).ThenRefused(MeetingRefusals.TookPart);

    [Fact]
    public void Who_voted_and_left_is_not_counted_as_present_beside_who_came_later() =>
        Assert.Contains(
            "A quorum is 4, and 4 were present at the close. Another 1 had voted before leaving.", OneLeavesOneComes(InSession));

    [Fact]
    public void A_consent_calendar_is_named_by_all_its_items()
    {
        var done = InSession.Do(Chair, new MeetingCommand.CallItem(2)).WithMotion(Moves(Ana, MotionKind.Main)).VotedBy(Choice.Yes).After;

        Assert.Equal([2, 3], done.Plan().CalendarUp(done.Now()).Select(item => item.Item));
        Assert.Equal(
            ["Consent calendar called: item 2, Minutes of May; item 3, Work program", "Consent calendar finished"],
            done.Do(Chair, new MeetingCommand.FinishItem()).View().Record.Select(line => line.Text)
                .Where(text => text.StartsWith("Consent", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("Elect Mayor, Davis", "The committee elects Mayor, Davis.")]
    [InlineData("Write to the author.", "The committee adopts the motion: “Write to the author”.")]
    public void A_result_is_worded_as_a_chair_announces_it(string words, string meaning) => Assert.StartsWith(
        meaning, OnSb54.WithMotion(Moves(Ana, MotionKind.Main, new(null, "", words))).VotedBy(Choice.Yes).After.Meaning(),
        StringComparison.Ordinal);

    [Theory]
    [InlineData(false, "Before it was voided, the count was 5 Yes, 0 No.")]
    [InlineData(true, "As corrected, the count was 5 Yes, 0 No. It decides nothing.")]
    public void The_details_of_a_void_vote_give_its_count_and_no_outcome(bool isCorrected, string count)
    {
        var session = Debated.VotedBy(Choice.Yes).After.Do(Chair, new MeetingCommand.VoidVote(1, "Wrong motion")).Now();

        var details = session.Wording().OfVoided(session.Results[0].Why!, isCorrected);

        Assert.Equal(count, details[0]);
        Assert.DoesNotContain(details, sentence => sentence.Contains("adopted", StringComparison.OrdinalIgnoreCase));
    }

    [Fact]
    public void A_meeting_that_was_sitting_at_the_upgrade_keeps_its_form_to_the_end()
    {
        var moved = OfFirstForm.Do(Chair, new MeetingCommand.CallItem(4)).WithMotion(Moves(Ana, MotionKind.Main));

        Assert.Equal("Adopted: 5 Yes, 0 No.", ByConsent(moved).Now().Results[0].Why!.Sentences[0]);
        Assert.Equal("The committee adopts “so ordered”.", ByConsent(moved).Meaning());
        Assert.Contains("A quorum is 4, and 5 were present.", OneLeavesOneComes(OfFirstForm));
        Assert.EndsWith("That is 3 of 5; 5 were Yes.", moved.VotedBy(Choice.Yes).After.View().Record[^1].Text, StringComparison.Ordinal);
        Assert.Equal("Item 2 called: Minutes of May", OfFirstForm.Do(Chair, new MeetingCommand.CallItem(2)).View().Record[^1].Text);
    }

    [Theory]
    [InlineData(TallyPolicy.Live)]
    [InlineData(TallyPolicy.AfterClose)]
    public void The_chair_closes_a_show_of_hands_only_on_the_count_that_was_shown(TallyPolicy tally)
    {
        var counted = Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { Tally = tally } }))
            .Do(Chair, new MeetingCommand.CallItem(4))
            .WithMotion(Moves(Ana, MotionKind.Main)).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.HandCount))
            .Do(Clerk, new MeetingCommand.EnterHands(1, 3, 2, 0));
        var close = SeenByTheChair(counted, new MeetingCommand.CloseVote(1));

        counted.Do(Clerk, new MeetingCommand.EnterHands(1, 2, 3, 0)).When(close, Chair)
            .ThenRefused(MeetingRefusals.MovedOn("The count of hands has changed"));
        counted.Do(Chair, close).When(close, Chair).ThenNothing();
        Assert.Equal(tally == TallyPolicy.Live, MeetingVisibility.For(Viewer(Ana), counted.View())!.Session!.Vote!.Hands is not null);
    }

    [Fact]
    public void Nobody_seconds_amends_or_puts_words_that_changed_since_they_were_shown()
    {
        var moved = OnSb54.Do(Ana, Moves(Ana, MotionKind.Main, SupportIt));
        var reworded = moved.Do(Chair, new MeetingCommand.SettleSecond(1, GoesOn: true))
            .Do(Clerk, new MeetingCommand.AmendFriendly(1, new(Position.Oppose, "", "")));
        MeetingCommand[] presses =
        [
            new MeetingCommand.SecondMotion(1, Chair.Member), Moves(Chair, MotionKind.Amend),
            new MeetingCommand.AmendFriendly(1, SupportIt), new MeetingCommand.OpenVote(1, VoteMethod.RollCall),
        ];

        Assert.All(presses, press => reworded.When(SeenByTheChair(moved, press), Chair)
            .ThenRefused(MeetingRefusals.MovedOn("The wording of the motion has changed")));
    }

    private static MeetingCommand SeenByTheChair(FakeMeeting seen, MeetingCommand command) =>
        command with { On = Scene.For(command, MeetingVisibility.For(Viewer(Chair), seen.View())!.Session) };

    private static FakeMeeting ByConsent(FakeMeeting moved) =>
        moved.Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.UnanimousConsent)).At(Starts).Do(Chair, new MeetingCommand.CloseVote(1));

    /// <summary>Five vote, and there are never more than four in the room.</summary>
    private static string[] OneLeavesOneComes(FakeMeeting inSession) =>
    [
        .. inSession.Do(Cal, new MeetingCommand.StepOut(Cal.Member)).Do(Chair, new MeetingCommand.CallItem(4))
            .WithMotion(Moves(Ana, MotionKind.Main)).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall))
            .AllVote(1, 1, (Chair, Choice.Yes), (ViceChair, Choice.Yes), (Ana, Choice.Yes), (Ben, Choice.No))
            .Do(Ben, new MeetingCommand.Leave(Ben.Member)).Do(Cal, new MeetingCommand.Return(Cal.Member)).Do(Cal, Votes(Cal, Choice.Yes))
            .Do(Chair, new MeetingCommand.CloseVote(1)).Now().Results[0].Why!.Sentences,
    ];
}
