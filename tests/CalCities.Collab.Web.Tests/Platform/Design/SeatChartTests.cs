using Bunit;
using CalCities.Collab.Design.Seats;

namespace CalCities.Collab.Design;

public sealed class SeatChartTests : BunitContext
{
    [Fact]
    public void Every_seat_stands_apart_within_the_frame_and_leaves_the_middle_to_the_count()
    {
        const int Radius = SeatLayout.SeatRadius;
        foreach (var count in Enumerable.Range(0, 100).Concat([120, 237, 476, SeatChart.MaxSeats]))
        {
            var layout = new SeatLayout(count);
            var middle = (X: layout.Width / 2, Y: layout.Width / 2);

            var places = layout.Places.Select(seat => (seat.X, seat.Y)).ToList();
            Assert.Equal(count, places.Count);
            Assert.All(places, seat => Assert.InRange(seat.X, Radius, layout.Width - Radius));
            Assert.All(places, seat => Assert.InRange(seat.Y, Radius, layout.Height - Radius));
            Assert.All(places, seat => Assert.True(Distance(seat, middle) > layout.Width / 4, $"{seat} of {count} is too far in."));
            Assert.All(places, seat => Assert.Single(places, other => Distance(seat, other) < 2 * Radius));
        }
    }

    [Fact]
    public void A_vote_has_yes_at_the_left_and_no_at_the_right_with_the_count_and_the_votes_needed_inside()
    {
        var chart = Chart(new Score(2, 1, Abstain: 1) { Awaited = 1, Needed = 3 }.ToSeats());

        Assert.Equal(["yes", "yes", "empty", "abstain", "no"], Shapes(chart));
        Assert.Equal(["2–1", "3 needed"], chart.FindAll(".middle > *").Select(part => part.TextContent));
        Assert.Equal("2 yes, 1 no, 1 abstaining, 1 to vote. 3 yes needed if all vote.", chart.Find(".standing").TextContent);
    }

    [Fact]
    public void Turnout_shows_who_has_answered_and_no_side()
    {
        var chart = Chart(SeatCount.OfTurnout(answered: 2, all: 3));

        Assert.Equal(["voted", "voted", "empty"], Shapes(chart));
        Assert.Equal("2 of 3 have answered.", chart.Find(".standing").TextContent);
    }

    [Fact]
    public void A_ballot_in_a_large_body_changes_at_most_two_wedges()
    {
        var before = SharedSeats.Of(new Score(200, 100) { Awaited = 176 }.ToSeats());
        var after = SharedSeats.Of(new Score(201, 100) { Awaited = 175 }.ToSeats());

        var changed = before.Wedges.Zip(after.Wedges).Count(pair => pair.First.Markup.Value != pair.Second.Markup.Value);

        Assert.InRange(changed, 1, 2);
    }

    [Theory]
    [InlineData(SeatChart.MaxSeats, SeatChart.MaxSeats)]
    [InlineData(SeatChart.MaxSeats + 1, 0)]
    public void More_seats_than_can_be_made_out_are_shown_as_one_line(int seats, int drawn) =>
        Assert.Equal(drawn, Dots(Chart(new Score(seats, 0).ToSeats()), "yes"));

    [Fact]
    public void A_large_body_has_a_plain_dot_for_each_ballot_and_an_abstention_keeps_its_shape()
    {
        var chart = Chart(new Score(200, 100, Abstain: 2) { Awaited = 174 }.ToSeats());

        Assert.Equal((200, 174, 100), (Dots(chart, "yes"), Dots(chart, "empty"), Dots(chart, "no")));
        Assert.Equal(["abstain", "abstain"], Shapes(chart));
    }

    private static double Distance((int X, int Y) one, (int X, int Y) other) => double.Hypot(one.X - other.X, one.Y - other.Y);

    private static IEnumerable<string> Shapes(IRenderedComponent<SeatChart> chart) =>
        chart.FindAll(".arc use").Select(seat => seat.GetAttribute("href")!.Split('#')[1]);

    private static int Dots(IRenderedComponent<SeatChart> chart, string kind) =>
        chart.FindAll($".arc .dots.{kind}").Sum(dots => dots.GetAttribute("d")!.Count('M'));

    private IRenderedComponent<SeatChart> Chart(SeatCount count) => Render<SeatChart>(chart => chart.Add(one => one.Of, count));
}
