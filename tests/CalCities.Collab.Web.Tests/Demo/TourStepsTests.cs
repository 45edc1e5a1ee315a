using CalCities.Collab.Demo.FirstPage;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Demo;

public sealed class TourStepsTests
{
    private const string Form = "/admin/agenda?bills=202520260SB329";

    private static readonly TourTaken Taken = new(Tour.Staff, DemoDay.FirstMorning, null, null);

    private readonly TourProgress progress = new();

    [Fact]
    public void Opening_a_bill_from_the_agenda_form_keeps_the_step_and_leads_back()
    {
        Assert.Equal("Step 1 of 4", StaffAt(TourSteps.ReviewPage).Lead);
        Assert.Equal("Step 2 of 4", StaffAt(Form).Lead);
        StaffAt("/help");

        var step = StaffAt("/bills/202520260SB329");
        Assert.Equal(("Step 2 of 4", Form), (step.Lead, step.Link?.Page));
    }

    [Fact]
    public void A_tour_stays_done_when_its_position_is_taken_back_and_the_next_one_begins_anew()
    {
        Assert.Equal("Tour done", StaffAt("/bills", PositionAt(minutes: 1)).Lead);

        Assert.Equal(("Tour done", null), (StaffAt("/bills").Lead, StaffAt("/bills").Link));
        var again = Taken with { Since = Taken.Since.AddMinutes(2) };
        Assert.Equal("Step 1 of 4", progress.Advance(again, Cast.Staff, "/bills", steps => steps.OfStaff([], PositionAt(minutes: 1))).Lead);
    }

    [Fact]
    public void A_second_staff_tour_changes_the_position_that_the_first_one_took()
    {
        var steps = new TourSteps(Taken, Cast.Staff, "/bills", reached: new(4, "", ""));

        Assert.Equal("Now take a position on AB 1018.", steps.OfStaff([], PositionView.Nothing).Words);
        Assert.Equal("AB 1018 has a position. Now change it.", steps.OfStaff([], PositionAt(minutes: -1)).Words);
    }

    [Theory]
    [InlineData("Item is up", "The league supports it.", "Item is up. The league supports it.")]
    [InlineData("It needs 2 more ayes.", "", "It needs 2 more ayes.")]
    [InlineData("", null, "")]
    public void A_tile_ends_each_sentence_with_one_period(string moment, string? position, string expected) =>
        Assert.Equal(expected, DemoTiles.Sentences(moment, position));

    private static PositionView PositionAt(int minutes) => PositionView.Nothing with
    {
        Entries =
        [
            new(1, PositionEntryKind.UnderPolicy, new(Position.Support, "", ""), "", "", Taken.Since.AddMinutes(minutes), null, null,
                ResolutionStatus.Adopted),
        ],
    };

    private TourStep StaffAt(string page, PositionView? position = null) =>
        progress.Advance(Taken, Cast.Staff, page, steps => steps.OfStaff([], position));
}
