using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>A command is refused when what it was pressed on has moved on.</summary>
public sealed class SceneTests
{
    private static readonly FakeMeeting Listed =
        OnSb54.Do(Clerk, new MeetingCommand.AddSpeaker("A resident", "")).Do(Clerk, new MeetingCommand.AddSpeaker("A hauler", ""));

    [Fact]
    public void Each_thing_that_has_moved_on_is_named()
    {
        (FakeMeeting Seen, MeetingCommand Pressed, MeetingCommand Meanwhile, string How)[] cases =
        [
            (InSession, new MeetingCommand.CallItem(4), new MeetingCommand.CallItem(1), "The item before the body has changed"),
            (Debated, Moves(Ben, MotionKind.Amend), Moves(Cal, MotionKind.Substitute), "The motion on the floor has changed"),
            (Debated, Moves(Ben, MotionKind.Amend), new MeetingCommand.OpenVote(1, VoteMethod.RollCall), "Another vote was opened"),
            (OnSb54, new MeetingCommand.OpenStage(Stage.Questions), new MeetingCommand.OpenStage(Stage.PublicComment),
                "The item has moved to another stage"),
            (Listed, new MeetingCommand.Recognise(2, 60), new MeetingCommand.Recognise(1, 60), "The speaker has changed"),
        ];

        Assert.All(cases, one =>
        {
            Assert.Null(one.Seen.RefusalOf(Chair, On(one.Seen, one.Pressed)));
            one.Seen.Do(Chair, one.Meanwhile).When(On(one.Seen, one.Pressed), Chair).ThenRefused(MeetingRefusals.MovedOn(one.How));
        });
    }

    [Fact]
    public void What_does_not_matter_to_a_command_may_change() =>
        Assert.Null(Listed.Do(Chair, new MeetingCommand.Recognise(1, 60)).RefusalOf(Ana, On(Listed, Moves(Ana, MotionKind.Main))));

    [Fact]
    public void The_clerks_entry_does_not_replace_the_ballot_that_the_called_member_has_just_cast() =>
        VoteOpen.Do(Ana, Votes(Ana, Choice.No))
            .When(Votes(Ana, Choice.Yes) with { On = Scene.Calling(Ana.Member) }, Clerk)
            .ThenRefused(MeetingRefusals.MovedOn("Mayor, Arcata is already accounted for"));

    [Fact]
    public void A_member_does_not_learn_by_it_who_has_voted() =>
        VoteOpen.Do(Ana, Votes(Ana, Choice.No))
            .When(Votes(Ana, Choice.Yes) with { On = Scene.Calling(Ana.Member) }, Ben)
            .ThenRefused(MeetingRefusals.NotYourSeat);

    private static MeetingCommand On(FakeMeeting seen, MeetingCommand command) => command with { On = Scene.For(command, seen.Now()) };
}
