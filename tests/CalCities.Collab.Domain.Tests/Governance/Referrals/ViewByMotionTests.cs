using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Referrals.ReferralPast;
using Room = CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Referrals;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;
using FakeReferral = FakeAggregate<ReferralDecider, ReferralView, ReferralCommand, ReferralEvent>;

/// <summary>"By an adopted motion" is said only while it is true. The meetings here run on their real rules.</summary>
public sealed class ViewByMotionTests
{
    private const string Words = "The caucus supports a hearing";

    private static readonly MeetingId June = new("june");
    private static readonly ReferralCommand.SendView ByMotion = View with { Reasons = "", Motion = new(June, 1) };

    private static readonly FakeMeeting Moved = Room.Opened(Room.RollOf(Room.EqGroup with { Power = GroupPower.Discusses }))
        .Do(Room.Chair, new MeetingCommand.CallItem(4))
        .Do(Room.Ana, Room.Moves(Room.Ana, MotionKind.Main, new(null, "", Words)))
        .Do(Room.Ben, new MeetingCommand.SecondMotion(1, Room.Ben.Member));

    private static readonly FakeMeeting Adopted = Close(Moved, 1, Choice.Yes), Voided = Void(Adopted, 1);

    private static readonly FakeMeeting Reconsidered = Close(
        Adopted.Do(Room.Ana, Room.Moves(Room.Ana, MotionKind.Reconsider)).Do(Room.Ben, new MeetingCommand.SecondMotion(2, Room.Ben.Member)),
        2, Choice.Yes);

    [Fact]
    public void The_view_carries_the_motions_words_from_the_meeting() => Assert.Equal(
        [new("Latino Caucus", "Support", "By an adopted motion", $"“{Words}”")],
        With(Referred, Adopted).Do(Vice, ByMotion).State.ViewsInWords().AsEnumerable());

    [Fact]
    public void Only_a_standing_motion_of_the_groups_own_meeting_on_this_bill_counts()
    {
        var elsewhere = Fact(Adopted) with { Adopted = [new(1, new("202520260AB1"), Words)] };
        FakeReferral[] wrong =
        [
            Referred, With(Referred, Moved), With(Referred, Close(Moved, 1, Choice.No)), With(Referred, Voided),
            With(Referred, Reconsidered), Referred.Knowing(June.Stream, Fact(Adopted) with { Group = Rural }),
            Referred.Knowing(June.Stream, elsewhere),
        ];

        Assert.All(wrong, referral => referral.When(ByMotion, Vice).ThenRefused(ReferralRefusals.NotAdopted));
    }

    [Fact]
    public void A_motion_is_not_about_a_version_that_came_out_after_its_meeting() =>
        With(Referred, Adopted).KnowingNow(Bill.Stream, Known with { Prints = [Amended, Introduced] })
            .When(ByMotion with { Print = Amended.Id }, Vice).ThenRefused(ReferralRefusals.PrintAfterMotion);

    [Fact]
    public void The_view_stops_saying_so_when_the_vote_is_voided_or_reconsidered_and_says_so_again_when_that_is_undone()
    {
        var sent = With(Referred, Adopted).Do(Vice, ByMotion);
        var reconsidered = Following(sent, Reconsidered);

        Assert.Equal([new("Latino Caucus", "Support", "By its officers", "")], Following(sent, Voided).State.ViewsInWords().AsEnumerable());
        Assert.Null(reconsidered.State.Views[0].AdoptedBy);
        Assert.Equal(Words, Following(reconsidered, Void(Reconsidered, 2)).State.Views[0].AdoptedBy?.Text);
    }

    [Fact]
    public void A_vote_that_was_voided_while_the_view_was_on_its_way_is_found()
    {
        var sent = With(Referred, Adopted).Do(Vice, ByMotion);

        With(sent, Voided).When(Assert.Single(CheckMotionsWhenSent.When(sent.Log[^1])).Command, By.Rule)
            .ThenRecorded(new ReferralEvent.MotionChecked(Latino, false));
    }

    /// <summary>After what the hub's rule sends for the meeting's last event.</summary>
    private static FakeReferral Following(FakeReferral referral, FakeMeeting meeting)
    {
        var check = Assert.Single(CheckMotionsWhenVoted.When(meeting.Log[^1]));
        Assert.Equal(referral.Stream, check.To);
        return With(referral, meeting).Do(By.Rule, check.Command);
    }

    private static FakeReferral With(FakeReferral referral, FakeMeeting meeting) => referral.KnowingNow(June.Stream, Fact(meeting));

    private static MeetingFact Fact(FakeMeeting meeting) => (MeetingFact)MeetingDecider.GetFact(meeting.State)! with { Group = Latino };

    private static FakeMeeting Void(FakeMeeting meeting, int vote) => meeting.Do(Room.Chair, new MeetingCommand.VoidVote(vote, "A slip"));

    private static FakeMeeting Close(FakeMeeting moved, int number, Choice choice) => moved
        .Do(Room.Chair, new MeetingCommand.OpenVote(number, VoteMethod.RollCall))
        .AllVote(number, 1, [.. Room.Seated.Select(person => (person, choice))])
        .Do(Room.Chair, new MeetingCommand.CloseVote(number));
}
