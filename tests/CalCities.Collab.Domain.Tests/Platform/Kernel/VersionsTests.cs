namespace CalCities.Collab.Kernel;

public sealed class VersionsTests
{
    [Fact]
    public void Runs_that_meet_become_one_and_a_gap_stays_a_gap()
    {
        var read = Versions.UpTo(2).With([new(6, 7), new(4, 6), new(5, 6), new(9, 9)]);

        Assert.Equal([new(0, 2), new VersionRun(4, 7)], read.Runs);
        Assert.Equal([1, 2, 5, 6, 7], Enumerable.Range(0, 10).Where(version => read.Contains(version)));
    }

    [Fact]
    public void One_run_too_many_forgets_the_shortest_but_not_the_last()
    {
        VersionRun[] full = [.. Enumerable.Range(0, Versions.MaxRuns).Select(i => new VersionRun(10 * i, 10 * i + (i == 3 ? 2 : 5)))];

        Assert.Equal(full, Versions.None.With(full).Runs);
        Assert.Equal([.. full[..3], .. full[4..], new(900, 901)], Versions.None.With([.. full, new(900, 901)]).Runs);
    }
}
