using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Ballots that come too early, too late, from the wrong person or for other words: each hears why, and the log is as before.</summary>
public sealed class BadBallotTests
{
    private static readonly FakeMeeting Closed = VoteOpen.AllVote(1, 1, [.. Seated.Select(person => (person, Choice.No))]).Do(Chair, new MeetingCommand.CloseVote(1));

    private static readonly FakeMeeting VotedNo = VoteOpen.Do(Ana, Votes(Ana, Choice.No));

    private static readonly ImmutableArray<(string Name, FakeMeeting Meeting, Actor.Person By, MeetingCommand.Cast Ballot, Refusal Why)> Cases =
    [
        ("before the vote is opened", Debated, Ana, Votes(Ana, Choice.Yes), MeetingRefusals.NoSuchVote),
        ("after it is closed", Closed, Ana, Votes(Ana, Choice.Yes), MeetingRefusals.NoSuchVote),
        ("in a vote that was voided", VoteOpen.Do(Chair, new MeetingCommand.VoidVote(1, "Read wrongly")), Ana, Votes(Ana, Choice.Yes), MeetingRefusals.NoSuchVote),
        ("for a motion that is no longer pending", Closed.Do(Ana, Moves(Ana, MotionKind.Main)).Do(Ben, new MeetingCommand.SecondMotion(2, Ben.Member)).Do(Chair, new MeetingCommand.OpenVote(2, VoteMethod.RollCall)), Ana, Votes(Ana, Choice.Yes), MeetingRefusals.NoSuchVote),
        ("under words that have changed", VoteOpen, Ana, Votes(Ana, Choice.Yes, wording: 2), MeetingRefusals.WordingChanged),
        ("late, after another choice", VotedNo, Ana, Votes(Ana, Choice.Yes) with { KnownAtPress = new(0, []) },
            MeetingRefusals.BallotStands),
        ("late, for another's seat", VotedNo, Ben, Votes(Ana, Choice.No) with { KnownAtPress = new(0, []) }, MeetingRefusals.NotYourSeat),
        ("as her own, by a clerk", VoteOpen, Clerk, Votes(Ana, Choice.No) with { IsOwn = true }, MeetingRefusals.NotYourSeat),
        ("by a member who is recused", VoteOpen.Do(Ana, new MeetingCommand.Recuse(Ana.Member, 4, "Owns a landfill")), Ana, Votes(Ana, Choice.Yes), MeetingRefusals.SeatRecused),
        ("by a member who has stepped out", VoteOpen.Do(Ana, new MeetingCommand.StepOut(Ana.Member)), Ana, Votes(Ana, Choice.Yes), MeetingRefusals.NotPresent),
        ("by a member who has left", VoteOpen.Do(Ana, new MeetingCommand.Leave(Ana.Member)), Ana, Votes(Ana, Choice.Yes), MeetingRefusals.NotPresent),
        ("by someone without a seat", VoteOpen, Outsider, Votes(Outsider, Choice.Yes), MeetingRefusals.NotYourSeat),
        ("by a member for another's seat", VoteOpen, Ana, Votes(Ben, Choice.Yes), MeetingRefusals.NotYourSeat),
        ("by the chair for a member's seat", VoteOpen, Chair, Votes(Ben, Choice.Yes), MeetingRefusals.NotYourSeat),
        ("by an alternate whose holder sits", VoteOpen, Alternate, Votes(Ana, Choice.Yes), MeetingRefusals.NotYourSeat),
        ("by staff through a circuit driven by hand", VoteOpen, Staff, Votes(Ana, Choice.Yes), MeetingRefusals.NotYourSeat),
        ("for a seat that nobody was ever in", VoteOpen, Clerk, new(1, new MemberId("nobody"), Choice.Yes, 1), MeetingRefusals.NoSuchSeat),
        ("for no seat at all", VoteOpen, Clerk, new(1, default, Choice.Yes, 1), MeetingRefusals.NoSuchSeat),
    ];

    public static TheoryData<string> Names => [.. Cases.Select(one => one.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void A_ballot_is_refused_with_a_reason_and_the_log_stays(string name)
    {
        var one = Cases.Single(one => one.Name == name);
        Assert.Equal(one.Why, one.Meeting.RefusalOf(one.By, one.Ballot));
        Assert.Equal(one.Meeting.Log, one.Meeting.When(one.Ballot, one.By).After.Log);
    }

    [Fact]
    public void The_same_vote_given_again_changes_nothing() =>
        VoteOpen.Do(Ana, Votes(Ana, Choice.Yes)).When(Votes(Ana, Choice.Yes), Ana).ThenNothing();
}
