using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

/// <summary>Who may start a practice meeting, what it begins with, and who may know of it.</summary>
public sealed class PracticeDeciderTests
{
    private static readonly MeetingCommand Start = PracticeDecider.Start(Eq);

    [Fact]
    public void One_command_posts_the_agenda_and_opens_a_roll_of_the_chair_and_played_members_under_the_real_rules()
    {
        var rules = EqGroup.Rules with { Main = Threshold.TwoThirds, Tally = TallyPolicy.AfterClose };
        var room = PracticeRoom.Started(EqGroup with { Rules = rules });

        var plan = room.View.Plan!;
        Assert.Equal(("Practice meeting", "Environmental Quality (practice)"), (plan.Title, plan.GroupName));
        Assert.Equal([ItemKind.Informational, ItemKind.Consent, ItemKind.Consent, ItemKind.Action],
            plan.Items.Select(one => one.Text.Kind));
        Assert.Equal([1, 2, 3, 4], plan.Posted.AsEnumerable());
        Assert.Equal((rules, Phase.RollOpen, 9), (room.Session.Rules, room.Session.Phase, room.Session.Roll.AllSeats));
        Assert.Equal([Chair.Member], RealSeats(room));
    }

    [Fact]
    public void A_roll_that_is_opened_again_still_has_no_real_official_but_the_chair() =>
        Assert.Equal([Chair.Member],
            RealSeats(PracticeRoom.Started().Do(new MeetingCommand.CloseRoll()).Do(new MeetingCommand.OpenRoll(Eq))));

    [Fact]
    public void Only_the_chair_and_the_vice_chair_start_one() => Assert.All(Everyone, person => Assert.Equal(
        person == Chair || person == ViceChair ? null : PracticeRefusals.OnlyChairsPractice, PracticeRoom.Blank(chair: person).Try(Start)));

    [Theory]
    [InlineData("practice~20250311-50-chair", true)]
    [InlineData("practice~20250311-51-chair", false)]
    [InlineData("practice~20250311-050-chair", false)]
    [InlineData("practice~20250312-1-chair", false)]
    public void One_person_starts_fifty_a_day(string id, bool isStarted) =>
        Assert.Equal(isStarted ? null : PracticeRefusals.TooManyPractices, new PracticeRoom(EqGroup, Chair, new(id)).Try(Start));

    [Fact]
    public void To_everyone_but_its_chair_there_is_no_such_meeting()
    {
        var room = PracticeRoom.OnItem(1);

        Assert.Same(room.View, MeetingVisibility.For(Viewer(Chair), room.View));
        Assert.All(Everyone.Remove(Chair), person =>
        {
            Assert.Null(MeetingVisibility.For(Viewer(person), room.View));
            Assert.Null(MeetingVisibility.For(Viewer(person), room.View, room.Log[0]));
            Assert.Equal(MeetingRefusals.NoSuchMeeting, room.Try(new MeetingCommand.AddItem(Item(ItemKind.Action, "Mine")), person));
            Assert.Equal(MeetingRefusals.NoSuchMeeting, PracticeRoom.Blank().Try(Start, person));
        });
        Assert.Null(MeetingVisibility.For(By.TheHub, room.View).Plan);
        Assert.Equal(MeetingRefusals.NoSuchMeeting, room.Try(new MeetingCommand.ReviseRoll(Eq), By.Rule));
        Assert.Null(PracticeDecider.GetFact(room.State));
    }

    [Fact]
    public void No_stream_of_a_real_meeting_or_of_a_member_can_have_a_practice_id()
    {
        var practice = PracticeIds.For(Chair.Member, By.Start).First();

        Assert.Equal((true, true, practice), (practice.IsPractice, practice.IsAcceptable, MeetingId.Of(practice.Stream)));
        Assert.False(StreamId.TryParse($"meeting/{practice}", out _));
        Assert.False(StreamId.TryParse(PracticeCast.Maker.Stream.ToString(), out _));
        Assert.Equal("meeting/practice-run", new MeetingId("practice-run").Stream.ToString());
    }

    [Fact]
    public void The_hub_acts_only_as_the_next_cue_says_and_never_for_the_chair()
    {
        var room = PracticeRoom.Started();
        var before = room.Log.Count;

        room.Try(new MeetingCommand.CheckIn(Chair.Member, Chair.Member, false), new Actor.Policy(PracticeDecider.Rule, Chair.Member));

        Assert.Equal(before, room.Log.Count);
    }

    [Fact]
    public void The_chair_can_neither_rename_it_nor_leave_it_without_anyone_to_preside()
    {
        Assert.Equal(PracticeRefusals.PracticeKeepsItsTitle,
            PracticeRoom.Started().Try(new MeetingCommand.Rearrange("June", Starts, Hall)));
        Assert.Equal(PracticeRefusals.NobodyElsePresides, PracticeRoom.OnItem(4).Try(new MeetingCommand.Recuse(Chair.Member, 4, "Mine")));
    }

    [Fact]
    public void The_chair_can_check_a_played_member_in() =>
        Assert.Equal("Member, Practice City 1", PracticeRoom.Started()
            .Do(new MeetingCommand.CheckIn(PracticeCast.Maker, PracticeCast.Maker, false)).Session.Roll.Find(PracticeCast.Maker)!.Called);

    [Fact]
    public void Nothing_happens_until_it_is_started_for_a_group_that_exists()
    {
        Assert.Equal(MeetingRefusals.NoSuchMeeting, PracticeRoom.Blank().Try(new MeetingCommand.CallToOrder()));
        Assert.Equal(MeetingRefusals.NoSuchGroup, PracticeRoom.Blank(chair: Outsider).Try(PracticeDecider.Start(new("cs"))));
    }

    [Fact]
    public void Its_minutes_cannot_be_published() =>
        Assert.Equal(MeetingRefusals.NoMinutesYet with { Sentence = "A practice meeting’s minutes can’t be published." },
            PracticeRoom.OnItem(1).Do(new MeetingCommand.Adjourn()).Try(new MeetingCommand.PublishMinutes(true)));

    [Fact]
    public void Only_its_chair_is_in_its_audience()
    {
        var view = PracticeRoom.Started().View;
        Assert.Equal([Chair], Everyone.Where(person => MeetingVisibility.AudienceOf(Viewer(person), view) is not null));
    }

    private static IEnumerable<MemberId> RealSeats(PracticeRoom room) =>
        room.Session.Roll.Seats.Values.Select(seat => seat.Holder).Where(seat => !PracticeCast.IsPlayed(seat));
}
