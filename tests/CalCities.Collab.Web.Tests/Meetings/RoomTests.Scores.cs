using Bunit;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Chairing;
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
        Assert.Equal("1 Yes 1 to vote 1 No 2 needed", Words(CardOf(open, Chair).Find(".key")));
        Assert.Contains("Still to vote: Mayor, Davis.", CardOf(open, Ana).Markup, StringComparison.Ordinal);
        Assert.All([Chair, Ana], who => Assert.Equal(
            ["Adopted", "2 yes, 1 no, 0 abstaining. It needed 2."], CardOf(closed, who).FindAll(".outcome, .standing").Select(Words)));
        Assert.Equal(["✓ Yes", "✕ No", "✓ Yes"], NameTaps.Tiles(RoomOf(closed, Chair)).Select(tile => tile.Note));
        Assert.Empty(CardOf(Do(closed, Chair, new FinishItem()), Ana).FindAll(".seat-chart"));
    }

    [Fact]
    public void A_hidden_tally_shows_the_chair_how_many_have_answered_and_a_member_no_number()
    {
        var open = Do(VoteOpen(TallyPolicy.AfterClose), Ana, new Cast(1, Ana.Member, Choice.Yes, 1));

        Assert.Equal("1 of 3 has answered.", Words(CardOf(open, Chair).Find(".standing")));
        Assert.Empty(CardOf(open, Ben).FindAll(".seat-chart"));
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

    private IRenderedComponent<VoteCard> CardOf(FakeMeeting meeting, Actor.Person who) =>
        Render<VoteCard>(p => p.Add(c => c.Room, RoomOf(meeting, who)));

    private sealed class OfThePast() : SomeCards(typeof(VoteCard), typeof(RollCard), typeof(ResultCards), typeof(RecordCard));
}
