using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Windows, reminders, and what two presses or an old page may not do; how long each has spoken.</summary>
public sealed class MeetingTimeTests
{
    private static readonly FakeMeeting Asked = Debated.Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.UnanimousConsent));

    private static readonly MeetingCommand.AskMoreTime MoreTime = new(1, Ben.Member);

    [Fact]
    public void The_window_for_objections_waits_for_a_member_and_runs_on_for_what_was_left_of_it()
    {
        var opened = Asked.Now().Vote!.Opened;
        var waiting = Asked.Do(Ben, MoreTime);   // a second after it was opened: four are left
        waiting.At(opened.AddHours(1)).When(new MeetingCommand.CloseVote(1), Chair).ThenRefused(MeetingRefusals.WindowWaits);
        var longer = waiting.Do(Cal, new MeetingCommand.AskMoreTime(1, Cal.Member));
        Assert.Equal(opened.AddSeconds(1), longer.Now().Vote!.WaitsSince);

        longer.When(new MeetingCommand.LetWindowRun(1), Ben).ThenRefused(MeetingRefusals.OnlyTheChairPresides);
        var running = longer.When(new MeetingCommand.LetWindowRun(1), Chair).ThenRecorded(new MeetingEvent.WindowRanOn(1));   // three seconds after it was opened
        running.When(new MeetingCommand.LetWindowRun(1), Chair).ThenNothing();
        running.At(opened.AddSeconds(6)).When(new MeetingCommand.CloseVote(1), Chair).ThenRefused(MeetingRefusals.ConsentStillOpen(1));
        running.At(opened.AddSeconds(7)).Do(Chair, new MeetingCommand.CloseVote(1));
        running.When(MoreTime, Ben).ThenRefused(MeetingRefusals.AskedForTimeAlready);
        waiting.Do(Clerk, new MeetingCommand.AskMoreTime(1, Ana.Member));
    }

    [Fact]
    public void More_time_is_asked_by_who_could_object_and_an_objection_ends_the_waiting()
    {
        Asked.When(MoreTime, Ana).ThenRefused(MeetingRefusals.NotYourSeat);
        Asked.When(MoreTime with { Vote = 2 }, Ben).ThenRefused(MeetingRefusals.NoSuchVote);
        Assert.Equal("NoConsentAsked", VoteOpen.RefusalOf(Ben, MoreTime)?.Code);
        VoteOpen.When(new MeetingCommand.LetWindowRun(1), Chair).ThenRefused(MeetingRefusals.NoSuchVote);
        var roll = Asked.Do(Ben, MoreTime).Do(Cal, new MeetingCommand.Object(1, Cal.Member));
        Assert.Equal((VoteMethod.RollCall, null), (roll.Now().Vote!.Method, roll.Now().Vote!.WaitsSince));
        Assert.Contains(Asked.Do(Ben, MoreTime).View().Record, line => line.Text.Contains("asked for more time before unanimous consent", StringComparison.Ordinal));
    }

    [Fact]
    public void After_a_point_of_order_the_window_for_objections_begins_anew()
    {
        FakeMeeting Ruled(FakeMeeting meeting) => meeting.Do(Ben, new MeetingCommand.RaisePoint(Ben.Member, "Nobody can hear")).Do(Chair, new MeetingCommand.RuleOnPoint(true, "So it is"));
        var opened = Asked.Now().Vote!.Opened;
        var ruled = Ruled(Asked);   // two seconds after it was opened
        ruled.At(opened.AddSeconds(6)).When(new MeetingCommand.CloseVote(1), Chair).ThenRefused(MeetingRefusals.ConsentStillOpen(1));
        ruled.At(opened.AddSeconds(7)).Do(Chair, new MeetingCommand.CloseVote(1));

        var waiting = Ruled(Asked.Do(Ben, MoreTime));
        waiting.When(new MeetingCommand.CloseVote(1), Chair).ThenRefused(MeetingRefusals.WindowWaits);
        var running = waiting.Do(Chair, new MeetingCommand.LetWindowRun(1));   // four seconds after it was opened
        running.At(opened.AddSeconds(8)).When(new MeetingCommand.CloseVote(1), Chair).ThenRefused(MeetingRefusals.ConsentStillOpen(1));
        running.At(opened.AddSeconds(9)).Do(Chair, new MeetingCommand.CloseVote(1));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(20)]
    [InlineData(BodyRules.MaxObjectionSeconds)]
    public void The_window_is_as_long_as_the_body_s_rule_has_it(int seconds)
    {
        var asked = Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { ObjectionSeconds = seconds } })).Do(Chair, new MeetingCommand.CallItem(4)).Do(Ana, Moves(Ana, MotionKind.Main, SupportIt))
            .Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member)).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.UnanimousConsent));
        var opened = asked.Now().Vote!.Opened;
        if (seconds > 0)
            asked.At(opened.AddSeconds(seconds - 1)).When(new MeetingCommand.CloseVote(1), Chair).ThenRefused(MeetingRefusals.ConsentStillOpen(1));
        asked.At(opened.AddSeconds(seconds)).Do(Chair, new MeetingCommand.CloseVote(1));
    }

    [Fact]
    public void A_roll_call_s_clock_reminds_is_extended_and_closes_nothing()
    {
        var now = By.Start.AddHours(1);
        var set = VoteOpen.At(now).When(new MeetingCommand.RemindIn(1, 60), Chair).ThenRecorded(new MeetingEvent.ReminderSet(1, now.AddSeconds(60)));
        set.At(now.AddSeconds(20)).When(new MeetingCommand.RemindIn(1, 30), Chair).ThenRecorded(new MeetingEvent.ReminderSet(1, now.AddSeconds(90)));
        set.At(now.AddSeconds(61)).When(new MeetingCommand.RemindIn(1, 30), Chair).ThenRecorded(new MeetingEvent.ReminderSet(1, now.AddSeconds(91)));
        set.At(now.AddHours(2)).Do(Ana, Votes(Ana, Choice.Yes));
        Assert.StartsWith("Not yet accounted for", set.At(now.AddHours(2)).RefusalOf(Chair, new MeetingCommand.CloseVote(1))!.Sentence, StringComparison.Ordinal);
        VoteOpen.When(new MeetingCommand.RemindIn(1, 9), Chair).ThenRefused(MeetingRefusals.BadReminder);
        VoteOpen.When(new MeetingCommand.RemindIn(1, MeetingLimits.MaxSpeechSeconds + 1), Chair).ThenRefused(MeetingRefusals.BadReminder);
        VoteOpen.Do(Chair, new MeetingCommand.RemindIn(1, MeetingLimits.MaxSpeechSeconds));
        set.At(now).When(new MeetingCommand.RemindIn(1, MeetingLimits.MaxSpeechSeconds), Chair).ThenRefused(MeetingRefusals.BadReminder);
        VoteOpen.When(new MeetingCommand.RemindIn(2, 60), Chair).ThenRefused(MeetingRefusals.NoSuchVote);
        Asked.When(new MeetingCommand.RemindIn(1, 60), Chair).ThenRefused(MeetingRefusals.NoSuchVote);
        VoteOpen.When(new MeetingCommand.RemindIn(1, 60), Staff).ThenRefused(MeetingRefusals.OnlyTheChairPresides);
    }

    [Fact]
    public void A_vote_is_opened_only_by_who_has_seen_the_result_of_the_last_one()
    {
        var amended = Debated.Do(Cal, Moves(Cal, MotionKind.Amend)).Do(Ben, new MeetingCommand.SecondMotion(2, Ben.Member));
        var closed = amended.Do(Chair, new MeetingCommand.OpenVote(2, VoteMethod.RollCall) { After = 0 })
            .AllVote(1, 1, [.. Seated.Select(person => (person, Choice.No))]).Do(Chair, new MeetingCommand.CloseVote(1));

        closed.When(new MeetingCommand.OpenVote(1, VoteMethod.RollCall) { After = 0 }, Chair).ThenRefused(MeetingRefusals.VotedSince);
        closed.When(new MeetingCommand.OpenVote(2, VoteMethod.RollCall) { After = 1 }, Chair).ThenRefused(MeetingRefusals.NotLastMotion);
        closed.When(new MeetingCommand.CloseVote(1), Chair).ThenNothing();
        Assert.Equal(2, closed.Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall) { After = 1 }).Now().Vote!.Vote);
        closed.Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
    }

    [Fact]
    public void The_item_that_is_finished_is_the_one_that_was_named()
    {
        OnSb54.When(new MeetingCommand.FinishItem { Item = 1 }, Chair).ThenRefused(MeetingRefusals.AnotherItemIsUp);
        OnSb54.When(new MeetingCommand.FinishItem { Item = 4 }, Chair).ThenRecorded(new MeetingEvent.ItemFinished(4));
    }

    [Fact]
    public void Wording_changes_by_consent_only_while_no_vote_is_open_on_it_and_an_old_ballot_is_held()
    {
        var other = new MeetingCommand.AmendFriendly(1, new MotionWords(Position.Oppose, "", ""));
        Assert.Equal("VoteOpen", VoteOpen.RefusalOf(Ana, other)?.Code);
        Assert.Equal("VoteOpen", VoteOpen.Do(Ana, Votes(Ana, Choice.Yes)).RefusalOf(Chair, other)?.Code);
        Assert.Equal("VoteOpen", Asked.RefusalOf(Ana, other)?.Code);
        var again = VoteOpen.Do(Chair, new MeetingCommand.VoidVote(1, "Read wrongly")).Do(Clerk, other).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        again.When(Votes(Ben, Choice.Yes, vote: 2, wording: 1), Ben).ThenRefused(MeetingRefusals.WordingChanged);
        again.Do(Ben, Votes(Ben, Choice.Yes, vote: 2, wording: 2));
    }

    [Fact]
    public void Each_speaker_s_time_is_added_up_however_the_speech_ended()
    {
        var listed = OnSb54.Do(Clerk, new MeetingCommand.AddSpeaker("A resident", "the public")).Do(Ana, new MeetingCommand.AskToSpeak(Ana.Member, Side.For)).Do(Chair, new MeetingCommand.Recognise(1, 60));
        var ended = listed.At(listed.Now().Speakers.Speech!.Since.AddSeconds(40)).Do(Chair, new MeetingCommand.EndSpeech());
        Assert.Equal([new SpeakingTime(null, "A resident", "the public", 1, 40)], ended.Now().Speakers.Spoken);

        var member = ended.Do(Chair, new MeetingCommand.Recognise(2, 60)).Do(Chair, new MeetingCommand.Recess());   // a second later
        Assert.Equal([1, 1], member.Now().Speakers.Spoken.Select(spoken => spoken.Speeches));
        Assert.Equal((Ana.Member, 1), (member.Now().Speakers.Spoken[1].Seat!.Value, member.Now().Speakers.Spoken[1].Seconds));

        var again = member.Do(Chair, new MeetingCommand.Resume()).Do(Ana, new MeetingCommand.AskToSpeak(Ana.Member, Side.For)).Do(Chair, new MeetingCommand.Recognise(3, 60)).Do(Chair, new MeetingCommand.FinishItem());
        Assert.Equal((2, 2), (again.Now().Speakers.Spoken[1].Speeches, again.Now().Speakers.Spoken[1].Seconds));
        Assert.Null(again.Now().Speakers.Speech);
    }

    [Fact]
    public void A_speech_ends_when_a_vote_is_opened_or_its_speaker_is_recused()
    {
        var speaks = Debated.Do(Ana, new MeetingCommand.AskToSpeak(Ana.Member, Side.For)).Do(Chair, new MeetingCommand.Recognise(1, 60));
        foreach (var after in new[]
                 {
                     speaks.Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)),
                     speaks.Do(Clerk, new MeetingCommand.OpenVote(1, VoteMethod.RollCall) { TakenOnPaper = By.Start }),
                     speaks.Do(Ana, new MeetingCommand.Recuse(Ana.Member, 4, "Owns a landfill")),
                 })
        {
            Assert.Null(after.Now().Speakers.Speech);
            Assert.Equal([new SpeakingTime(Ana.Member, "Mayor, Arcata", "", 1, 1)], after.Now().Speakers.Spoken);
        }

        Assert.NotNull(speaks.Do(Ben, new MeetingCommand.Recuse(Ben.Member, 4, "Owns a landfill")).Now().Speakers.Speech);
        Assert.NotNull(speaks.Do(Ana, new MeetingCommand.Recuse(Ana.Member, 3, "Drives the bus")).Now().Speakers.Speech);
    }

    [Fact]
    public void More_time_for_who_has_spoken_too_long_already_counts_from_now()
    {
        var speaks = OnSb54.Do(Clerk, new MeetingCommand.AddSpeaker("A resident", "")).Do(Chair, new MeetingCommand.Recognise(1, 60));
        FakeMeeting After(int seconds) => speaks.At(speaks.Now().Speakers.Speech!.Since.AddSeconds(seconds));

        After(20).When(new MeetingCommand.ExtendTime(30), Chair).ThenRecorded(new MeetingEvent.TimeExtended(1, 30));
        After(105).When(new MeetingCommand.ExtendTime(30), Chair).ThenRecorded(new MeetingEvent.TimeExtended(1, 75));
    }

    [Theory]
    [InlineData("the state names the measure by which a burden is found", "and asks for hearings", "Support if amended: the state names the measure by which a burden is found, and asks for hearings")]
    [InlineData("a deadline of 60 days.", "and asks for hearings", "Support if amended: a deadline of 60 days, and asks for hearings")]
    [InlineData("a deadline of 60 days", "Staff writes to the author.", "Support if amended: a deadline of 60 days. Staff writes to the author.")]
    [InlineData("a deadline of 60 days.", "Staff writes to the author.", "Support if amended: a deadline of 60 days. Staff writes to the author.")]
    [InlineData("a deadline of 60 days", "", "Support if amended: a deadline of 60 days")]
    public void Condition_and_words_read_as_one_text(string condition, string words, string text) =>
        Assert.Equal(text, MotionText.Of(new MotionWords(Position.SupportIfAmended, condition, words)));
}
