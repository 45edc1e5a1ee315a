using CalCities.Collab.Meetings.Floor.Motions;

namespace CalCities.Collab.Meetings;

public sealed class MotionClausesTests
{
    [Theory]
    [InlineData(": it is funded; it ends in 2030", "it is funded|it ends in 2030")]
    [InlineData(": a; b; c; d. Staff will report back.", "a|b|c|d. Staff will report back.")]
    [InlineData(": a; b; c; d; e", "")]
    [InlineData(": it is funded, and it ends in 2030", "")]
    [InlineData(". Staff will write; the Board is told.", "")]
    [InlineData("", "")]
    public void Two_to_four_conditions_get_a_line_each_and_keep_every_word_and_mark(string afterPosition, string lines)
    {
        var clauses = MotionClauses.Split(afterPosition);

        Assert.Equal(lines, string.Join('|', clauses.Select(clause => clause.Words)));
        Assert.Equal(lines == "" ? "" : afterPosition, string.Concat(clauses.Select(clause => clause.MarkBefore + clause.Words)));
    }
}
