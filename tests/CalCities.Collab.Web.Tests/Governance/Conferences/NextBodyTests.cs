using Bunit;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Conferences;

[Quick]
public sealed class NextBodyTests : BunitContext
{
    private static readonly DateTimeOffset Due = new(2026, 9, 8, 17, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(-1, true, null)]
    [InlineData(1, true, "too late")]
    [InlineData(null, true, "may be too late")]
    [InlineData(1, false, null)]
    public void A_committee_that_meets_after_its_action_is_due_gets_a_warning(int? daysAfter, bool isDue, string? warning)
    {
        var body = new NamedBody(new("eq"), "Environmental Quality");
        var meeting = daysAfter is { } days
            ? new MeetingRow(new("eq-fall"), body.Group, body.Name, "Fall", false, Due.AddDays(days), "", MeetingStage.Planned, 0, true)
            : null;

        var shown = Render<NextBody>(given => given
            .Add(next => next.Body, body).Add(next => next.Meeting, meeting).Add(next => next.DueBy, isDue ? Due : null));

        Assert.Equal(warning, shown.FindAll(".chip").SingleOrDefault()?.TextContent.Trim());
    }
}
