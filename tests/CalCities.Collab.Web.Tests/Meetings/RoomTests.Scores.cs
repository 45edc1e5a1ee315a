using Bunit;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Chairing;
using CalCities.Collab.Meetings.Floor.Panels;
using CalCities.Collab.Meetings.Floor.RollTaking;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Meetings.Record.Minutes;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>The seat chart, and what a long meeting's page holds.</summary>
public sealed partial class RoomTests
{
    [Fact]
    public void The_seat_chart_has_the_count_and_the_votes_needed_and_stays_until_the_item_is_finished()
    {
        var first = Do(VoteOpen(TallyPolicy.Live), Ana, new Cast(1, Ana.Member, Choice.Yes, 1));
        var open = Do(first, Ben, new Cast(1, Ben.Member, Choice.No, 1));
        var closed = Do(Do(open, Chair, new Cast(1, Chair.Member, Choice.Yes, 1)), Chair, new CloseVote(1));

        Assert.Equal(["1 Yes", "1 to vote", "1 No"], CardOf(open, Ana).FindAll(".key > span").Select(Words));
        Assert.Equal("1–1 2 needed", Words(CardOf(open, Ana).Find(".middle")));
        Assert.Equal("1–1 2 needed", Words(CardOf(open, Chair).Find(".middle")));
        Assert.All([Chair, Ana], who => Assert.Equal(
            ["Adopted", "2 yes, 1 no, 0 abstaining. It needed 2."], CardOf(closed, who).FindAll(".outcome, .standing").Select(Words)));
        Assert.Equal(["Yes", "No", "Yes"], NameTaps.Tiles(RoomOf(closed, Chair)).Select(tile => tile.Status.MarkInWords));
        Assert.Equal("3 here, 0 away.", Words(CardOf(Do(closed, Chair, new FinishItem()), Ana).Find(".standing")));
    }

    [Fact]
    public void A_result_never_names_its_own_item_as_the_next_one()
    {
        var closed = Do(new[] { Chair, Ana, Ben }.Aggregate(VoteOpen(TallyPolicy.Live), CastYes), Chair, new CloseVote(1));
        var withAnother = Do(closed, Clerk, new AddItem(new(ItemKind.Informational, "Water", null, null, [])));

        Assert.Equal("What happens next The chair can adjourn the meeting", Words(CardOf(closed, Ana).Find(".up-next")));
        Assert.Equal("What happens next Water", Words(CardOf(withAnother, Ana).Find(".up-next")));

        FakeMeeting CastYes(FakeMeeting meeting, Actor.Person voter) => Do(meeting, voter, new Cast(1, voter.Member, Choice.Yes, 1));
    }

    [Fact]
    public void A_hidden_tally_shows_those_with_a_seat_only_how_many_have_answered_and_a_guest_no_number()
    {
        var open = Do(VoteOpen(TallyPolicy.AfterClose), Ana, new Cast(1, Ana.Member, Choice.Yes, 1));

        Assert.All([Chair, Ben], who => Assert.Equal("1 of 3 has answered.", Words(CardOf(open, who).Find(".standing"))));
        Assert.Empty(CardOf(open, Ben).FindAll(".seat-chart [href$=yes]"));
        Assert.Null(RoomOf(open, Guest).View.Turnout);
        Assert.Null(MeetingVisibility.For(MeetingAudience.Members, View(open)).Turnout);
    }

    [Fact]
    public void Under_a_hidden_tally_a_changed_ballot_and_a_chairs_tie_breaking_one_tell_a_member_nothing()
    {
        var called = Do(Session(TallyPolicy.AfterClose, [Chair, Ana, Ben], chairBreaksTies: true), Chair, new CallItem(1));
        var moved = Do(called, Ana, new MakeMotion(Ana.Member, MotionKind.Main, new(null, "", "to write")));
        var open = Do(Do(moved, Ben, new SecondMotion(1, Ben.Member)), Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        var one = Do(open, Ben, new Cast(1, Ben.Member, Choice.No, 1));
        var both = Do(one, Ana, new Cast(1, Ana.Member, Choice.No, 1));
        var tied = Do(both, Ana, new Cast(1, Ana.Member, Choice.Yes, 1));
        var broken = Do(tied, Chair, new Cast(1, Chair.Member, Choice.Yes, 1));

        Assert.True(SeenByBen(one).Version < SeenByBen(both).Version);
        Assert.Equal(new VoteTurnout(Answered: 2, Voters: 2), SeenByBen(both).Turnout);
        Assert.All([tied, broken], later => Assert.Equal(SeenByBen(both), SeenByBen(later)));

        (long Version, VoteTurnout? Turnout) SeenByBen(FakeMeeting meeting) => (
            MeetingVisibility.PageVersion(new Viewer(Ben.Member, Ben.Profile), View(meeting), View(meeting).Version),
            RoomOf(meeting, Ben).View.Turnout);
    }

    [Fact]
    public async Task A_members_page_is_no_larger_after_many_roll_calls_and_an_earlier_votes_names_come_when_she_asks()
    {
        var people = Delegates(42);
        var (few, many) = (AfterRollCalls(3), AfterRollCalls(20));
        int SizeOf(FakeMeeting meeting) => Render<OfThePast>(p => p.Add(c => c.Room, Sees(View(meeting), people[1]))).Markup.Length;
        var results = Render<ResultCards>(p => p.Add(c => c.Room, Sees(View(many), people[1])));

        Assert.InRange(SizeOf(many), 0, SizeOf(few) * 3 / 2);
        Assert.Single(results.FindAll("table"));
        await results.FindAll("button").First(button => button.TextContent == "Show who voted how").ClickAsync(new());
        Assert.Equal(2 * people.Length, results.FindAll("tbody tr").Count);

        FakeMeeting AfterRollCalls(int count) => Enumerable.Range(1, count).Aggregate(RollCall(TallyPolicy.Live, people), (open, vote) =>
        {
            var voted = people.Aggregate(open, (now, one) => Do(now, one, new Cast(vote, one.Member, Choice.No, 1)));
            var closed = Do(voted, people[0], new CloseVote(vote));
            var again = new MeetingCommand.OpenVote(1, VoteMethod.RollCall);
            return vote == count ? closed : Do(Do(closed, people[0], new VoidVote(vote, "Again")), people[0], again);
        });
    }

    private IRenderedComponent<LivePanel> CardOf(FakeMeeting meeting, Actor.Person who) =>
        Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(meeting, who)));

    private sealed class OfThePast() : SomeCards(typeof(LivePanel), typeof(RollCard), typeof(ResultCards), typeof(RecordCard));
}
