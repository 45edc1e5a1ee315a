using CalCities.Collab.Voting;

namespace CalCities.Collab.Elections;

[Quick]
public sealed class RecountTests
{
    private const string Tied = "2 1\n1 1 0\n1 2 0\n0\nAsh\nBay\nTrees";

    [Theory]
    [InlineData("3 2\n7 3 1 0\n3 2 0\n2 1 0\n0\nAsh\nBay\nElm\nTrees", new int[0], 0, """{"elected":[3,1],"quota":5}""")]
    [InlineData("3 2\n7 3 1 0\nthree 2 0", new int[0], 1, ": Line 3: expected the number of ballots")]
    [InlineData(Tied, new int[0], 1, "Ash (1) and Bay (2) are tied.")]
    [InlineData(Tied, new[] { 1 }, 0, """{"elected":[2],"quota":2}""")]
    [InlineData("3 1\n4 1 0\n2 2 1 0\n2 3 1 0\n0\nAsh\nBay\nElm\nTrees", new int[0], 0, """{"elected":[1],"quota":5}""")]
    public async Task A_recount_ends_with_its_result_or_with_what_stopped_it(string text, int[] lots, int exit, string lastLine)
    {
        var path = Path.GetTempFileName();
        await File.WriteAllTextAsync(path, text, TestContext.Current.CancellationToken);
        await using var said = new StringWriter();

        var code = await Recount.Run(path, lots, said, said);
        File.Delete(path);

        Assert.Equal(exit, code);
        Assert.Contains(lastLine, said.ToString().TrimEnd().Split('\n')[^1], StringComparison.Ordinal);
    }

    [Fact]
    public void Piles_of_paper_are_typed_by_their_places_on_the_ballot()
    {
        var race = new Race(0, 1, ElectionMethod.InstantRunoff, [4, 7]);

        Assert.Equal(["12 of 7 4", "3 of ", "1 spoiled"], PaperCounts.Read("12: 2, 1\n\n3: blank\n1: Spoiled", race, 16).Piles
            .Select(pile => pile.IsSpoiled ? $"{pile.Count} spoiled" : $"{pile.Count} of {string.Join(' ', pile.Marks)}"));
        Assert.StartsWith("Line 2", PaperCounts.Read("12: 2\n3: 7", race, 16).Wrong, StringComparison.Ordinal);
        Assert.StartsWith("That is 17 ballots", PaperCounts.Read("17: 2", race, 16).Wrong, StringComparison.Ordinal);
    }
}
