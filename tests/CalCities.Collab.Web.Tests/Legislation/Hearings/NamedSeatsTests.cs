using CalCities.Collab.Bills;
using CalCities.Collab.Design.Seats;
using CalCities.Collab.Hearings.Watching;

namespace CalCities.Collab.Hearings;

public sealed class NamedSeatsTests
{
    [Fact]
    public void Each_name_stands_at_a_seat_that_shows_its_own_vote()
    {
        var chart = ShownRoll.ChartOf(new Score(2, 1) { Awaited = 1 }, Seats(Ballot.No, Ballot.Aye, Ballot.NotVoting, Ballot.Aye));

        var kinds = chart.Groups.SelectMany(group => Enumerable.Repeat(group.Kind, group.Count));
        Assert.Equal(["B Yes", "D Yes", "C Empty", "A No"], chart.Names.Zip(kinds, (seat, kind) => $"{seat.Name} {kind}"));
    }

    [Fact]
    public void A_count_without_names_is_not_laid_at_anyones_seat() =>
        Assert.Empty(ShownRoll.ChartOf(new Score(2, 1), Seats(null, null, null)).Names);

    [Theory]
    [InlineData(7, 7, 7)]
    [InlineData(8, 8, 0)]
    [InlineData(15, 15, 0)]
    [InlineData(16, 0, 0)]
    public void A_larger_committee_loses_first_its_names_and_then_the_ring_on_her_own_legislator(int members, int known, int named)
    {
        var chart = ShownRoll.ChartOf(new Score(members, 0), Seats([.. Enumerable.Repeat<Ballot?>(Ballot.Aye, members)]));

        Assert.Equal((known, named), (chart.Names.Length, chart.Names.Count(seat => seat.Name is not null)));
    }

    private static ImmutableArray<CommitteeSeat> Seats(params Ballot?[] ballots) =>
        [.. ballots.Select((ballot, place) => new CommitteeSeat(Legislator: null, $"{(char)('A' + place)}", ballot, Words: ""))];
}
