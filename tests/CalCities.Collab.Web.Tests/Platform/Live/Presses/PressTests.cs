using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;

namespace CalCities.Collab.Live.Presses;

[Quick]
public sealed class PressTests
{
    private static readonly MeetingCommand.Cast Ballot = new(3, new("ana"), Choice.No, 1);

    [Fact]
    public void A_buttons_command_is_read_as_it_was_written_without_what_only_the_hub_sets() =>
        Assert.Equal(Ballot, Pressing.Of(Press.For(Ballot with { IsOwn = true, KnownAtPress = new(9, []) })).ReadCommand());

    [Theory]
    [InlineData("\"No\"", "\"No, Abstain\"")]
    [InlineData("\"No\"", "2")]
    [InlineData("\"ana\"", "null")]
    [InlineData("\"vote\":3,", "")]
    [InlineData("meetings.cast", "meetings.voted.v1")]
    public void A_press_with_a_value_that_its_command_cannot_have_is_unreadable(string part, string instead) =>
        Assert.Null(Pressing.Of(Press.For(Ballot).Replace(part, instead, StringComparison.Ordinal)).ReadCommand());
}
