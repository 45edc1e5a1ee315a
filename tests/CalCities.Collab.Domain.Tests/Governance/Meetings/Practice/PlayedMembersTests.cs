using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;
using static CalCities.Collab.Meetings.Floor.PracticeCast;

namespace CalCities.Collab.Meetings;

/// <summary>What the played members of a practice meeting do, with an orderly chair and with any other.</summary>
public sealed class PlayedMembersTests
{
    private const string Moved = "Hold two workshops for new council members next year";
    private const string Amended = "Hold three workshops for new council members next year";

    [Fact]
    public void A_chair_who_takes_the_ordinary_steps_hears_three_speakers_and_takes_three_votes()
    {
        var session = PracticeRoom.Started().Finish().Session;

        Assert.Equal([Announcer, Questioner, Amender], session.Speakers.Spoken.Select(time => time.Seat!.Value));
        Assert.Equal(
            [(MotionKind.Main, "Adopt the consent calendar", 9, 0), (MotionKind.Amend, Amended, 7, 2), (MotionKind.Main, Amended, 7, 1)],
            session.Results.Select(done => (done.Motion.Kind, done.Motion.Words.Text, done.Why!.Count.Yes, done.Why.Count.No)));
        Assert.All(session.Results, done => Assert.Empty(done.Vote.Entered));
    }

    [Fact]
    public void Asked_for_a_motion_one_moves_one_raises_a_hand_and_one_seconds_and_the_amendment_waits_for_the_floor()
    {
        var room = PracticeRoom.OnItem(4).Do(new MeetingCommand.OpenStage(Stage.Motion));

        Assert.Equal(
        [
            new MeetingCommand.MakeMotion(Maker, MotionKind.Main, new(null, "", Moved)),
            new MeetingCommand.AskToSpeak(Amender, Side.Against),
            new MeetingCommand.SecondMotion(1, Seconder),
        ], room.Played());
        room.Do(new MeetingCommand.Recognise(1, 60));
        Assert.Equal("Member, Practice City 3: “Two are too few. Let’s make it three.”", PlayedWords.Heard(room.Session));
        Assert.Equal(
        [
            new MeetingCommand.MakeMotion(Amender, MotionKind.Amend, new(null, "", Amended)),
            new MeetingCommand.SecondMotion(2, Questioner),
        ], room.Played());
    }

    [Fact]
    public void They_never_move_while_the_chair_asks_about_interests_or_hears_the_public()
    {
        var room = PracticeRoom.OnItem(4);

        Assert.IsType<MeetingCommand.AskToSpeak>(Assert.Single(room.Played()));
        Assert.Empty(room.Do(new MeetingCommand.OpenStage(Stage.PublicComment)).Played());
    }

    [Fact]
    public void A_hand_that_the_chair_takes_off_the_list_stays_down() =>
        Assert.Empty(PracticeRoom.OnItem(1).Wait().Do(new MeetingCommand.TakeOffList(1)).Played());

    [Fact]
    public void They_second_and_amend_a_motion_in_the_chairs_own_words()
    {
        var room = PracticeRoom.OnItem(4).Do(new MeetingCommand.MakeMotion(Seconder, MotionKind.Main, new(null, "", "Hire a trainer.")))
            .Wait().Do(new MeetingCommand.Recognise(1, 60)).Wait();

        Assert.Equal([("Hire a trainer.", Maker), ("Hire a trainer, with a report in six months", Questioner)],
            room.Session.Business.Motions.Select(motion => (motion.Words.Text, motion.Second!.Value)));
    }

    [Theory]
    [InlineData(2, VoteMethod.UnanimousConsent, VoteMethod.UnanimousConsent, 9, 0)]
    [InlineData(4, VoteMethod.UnanimousConsent, VoteMethod.RollCall, 7, 1)]
    [InlineData(4, VoteMethod.HandCount, VoteMethod.HandCount, 6, 1)]
    public void They_consent_to_routine_business_object_to_the_rest_and_have_their_hands_counted(
        int item, VoteMethod asked, VoteMethod taken, int yes, int no)
    {
        var room = PracticeRoom.OnItem(item).Do(new MeetingCommand.OpenStage(Stage.Motion)).Wait();

        var done = room.Do(new MeetingCommand.OpenVote(1, asked)).Finish().Session.Results[0];

        Assert.Equal((taken, yes, no, true), (done.Vote.Method, done.Why!.Count.Yes, done.Why.Count.No, done.IsAdopted));
    }

    [Theory]
    [InlineData(2, "You hear only ayes.")]
    [InlineData(4, "You hear many more ayes than noes.")]
    public void In_a_voice_vote_the_chair_is_told_what_she_hears(int item, string heard)
    {
        var room = PracticeRoom.OnItem(item, EqGroup with { Rules = EqGroup.Rules with { AllowsVoiceVote = true } })
            .Do(new MeetingCommand.OpenStage(Stage.Motion)).Wait().Do(new MeetingCommand.OpenVote(1, VoteMethod.Voice));

        Assert.Empty(room.Played());
        Assert.Equal(heard, PlayedWords.Heard(room.Session));
    }

    [Fact]
    public void In_a_roll_call_the_chair_is_reminded_of_her_own_vote_until_she_has_cast_it()
    {
        var room = PracticeRoom.OnItem(2).Do(new MeetingCommand.OpenStage(Stage.Motion)).Wait()
            .Do(new MeetingCommand.OpenVote(1, VoteMethod.RollCall)).Wait();

        Assert.Equal("You vote too: press Yes, No or Abstain.", PlayedWords.Heard(room.Session));
        Assert.Null(PlayedWords.Heard(room.Do(new MeetingCommand.Cast(1, Chair.Member, Choice.Yes, 1)).Session));
    }

    [Fact]
    public void Those_whom_the_chair_marks_as_gone_come_back() => Assert.Equal(
        [new MeetingCommand.Return(Maker), new MeetingCommand.CheckIn(Seconder, Seconder, false)],
        PracticeRoom.Started().Wait().Do(new MeetingCommand.StepOut(Maker)).Do(new MeetingCommand.Leave(Seconder)).Played()
            .OrderBy(command => command is MeetingCommand.CheckIn));

    [Fact]
    public void On_an_item_that_was_not_posted_they_move_the_finding_first() => Assert.Equal(
        [MotionKind.OffAgenda, MotionKind.Main],
        PracticeRoom.Started().Do(new MeetingCommand.AddItem(Item(ItemKind.Action, "A late matter"))).Finish().Session.Results
            .Where(done => done.Motion.Item == 5).Select(done => done.Motion.Kind));

    [Fact]
    public void A_body_that_votes_on_nothing_hears_reports() =>
        Assert.Empty(PracticeRoom.Started(EqGroup with { Power = GroupPower.Shares }).Finish().Session.Results);

    [Fact]
    public void A_body_whose_quorum_is_a_large_number_gets_enough_members() => Assert.Equal(
        21, PracticeRoom.Started(EqGroup with { Rules = EqGroup.Rules with { Quorum = QuorumRule.Fixed(20) } }).Finish().Session.Attending);

    [Fact]
    public void Whatever_the_chair_does_in_whatever_order_the_ordinary_steps_still_lead_to_the_end()
    {
        foreach (var seed in Enumerable.Range(0, Effort.Of(everyday: 10, gate: 50, full: 5_000)))
        {
            var random = new Random(seed);
            var rules = EqGroup.Rules with
            {
                Order = Any<RulesOfOrder>(random),
                Tie = Any<TieRule>(random),
                Tally = Any<TallyPolicy>(random),
                AllowsVoiceVote = true,
                ChairBreaksTies = random.Next(4) == 0,
            };
            var room = PracticeRoom.Started(EqGroup with { Rules = rules });
            for (var acts = random.Next(120); acts > 0 && room.View.State is not Meeting.Adjourned; acts--)
            {
                room.Try(random.Next(3) == 0 ? room.Onward() : Anything(room, random));
                for (var cues = random.Next(5); cues > 0; cues--)
                    room.Play();
            }

            room.Finish();
            Assert.All(room.Log, recorded => Assert.Equal(recorded.Actor.Member != Chair.Member, IsPlayed(recorded.Actor.Member!.Value)));
        }
    }

    private static T Any<T>(Random random) where T : struct, Enum => random.GetItems(Enum.GetValues<T>(), 1)[0];

    private static MeetingCommand Anything(PracticeRoom room, Random random)
    {
        var session = room.View.Session;
        var (item, motion, vote) = (random.Next(1, 6), session?.Top?.Motion ?? 0, session?.Votes.LastVote ?? 0);
        var speaker = session?.Speakers.LastSpeaker ?? 0;
        var seat = random.GetItems<MemberId>([Chair.Member, Maker, Seconder, Amender, Questioner], 1)[0];
        MotionWords words = new(null, "", "So ordered");
        MeetingCommand[] commands =
        [
            new MeetingCommand.CloseRoll(), new MeetingCommand.Recess(),
            new MeetingCommand.AddItem(Item(Any<ItemKind>(random), "One more")), new MeetingCommand.RemoveItem(item),
            new MeetingCommand.CallItem(item), new MeetingCommand.OpenStage(Any<Stage>(random)), new MeetingCommand.FinishItem(),
            new MeetingCommand.PullItem(item, seat), new MeetingCommand.Except(item, seat, Choice.No),
            new MeetingCommand.CheckIn(seat, seat, IsRemote: seat == Chair.Member), new MeetingCommand.StepOut(seat),
            new MeetingCommand.Leave(seat), new MeetingCommand.Recuse(seat, item, "An interest"),
            new MeetingCommand.AskToSpeak(seat, Any<Side>(random)), new MeetingCommand.AddSpeaker("A resident", ""),
            new MeetingCommand.Recognise(speaker, 60), new MeetingCommand.TakeOffList(speaker), new MeetingCommand.CloseList(),
            new MeetingCommand.MakeMotion(seat, Any<MotionKind>(random), words),
            new MeetingCommand.MakeMotion(seat, MotionKind.Main, words),
            new MeetingCommand.SettleSecond(motion, random.Next(2) == 0), new MeetingCommand.WithdrawMotion(motion),
            new MeetingCommand.AmendFriendly(motion, words),
            new MeetingCommand.RaisePoint(seat, "Order"), new MeetingCommand.OpenVote(motion, Any<VoteMethod>(random)),
            new MeetingCommand.MarkSilent(vote, seat, Silence.NotVoting), new MeetingCommand.EnterHands(vote, 1, 1, 0),
            new MeetingCommand.Object(vote, seat), new MeetingCommand.VoidVote(vote, "A mistake"),
        ];
        return commands[random.Next(commands.Length)];
    }
}
