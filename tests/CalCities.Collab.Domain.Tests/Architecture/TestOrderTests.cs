namespace CalCities.Collab.Architecture;

public sealed class TestOrderTests
{
    [Theory]
    [InlineData(null, "abcd")]
    [InlineData("reverse", "dcba")]
    public void Tests_run_by_name_however_they_were_found(string? order, string expected) => Assert.Equal(expected, Sort("cadb", order));

    [Fact]
    public void Each_seed_has_its_own_order_which_a_selection_of_tests_keeps()
    {
        var shuffled = Sort("abcdefghij", "1");

        Assert.Equal("abcdefghij", Sort(shuffled, null));
        Assert.NotEqual(shuffled, Sort("abcdefghij", "2"));
        Assert.Equal(string.Concat(shuffled.Intersect("jhfdb")), Sort("jhfdb", "1"));
    }

    private static string Sort(string names, string? order) => new(TestOrder.Sort(names, char.ToString, order));
}
