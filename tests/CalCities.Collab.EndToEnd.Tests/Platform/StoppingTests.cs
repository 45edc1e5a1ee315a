namespace CalCities.Collab;

/// <summary>The program ends by itself when it is asked to at a bad moment.</summary>
[Long]
public sealed class StoppingTests
{
    [Fact]
    public async Task A_host_whose_database_is_away_ends_without_being_killed()
    {
        await using var database = await HubDatabase.OnPostgres();
        using var line = new DatabaseLine(database);
        await using var host = await HostProcess.Start(null, line.Setting);

        line.Cut();

        Assert.Equal(0, await host.Stop());
    }

    [Fact]
    public async Task A_host_that_fills_the_demonstration_ends_without_a_stack_trace()
    {
        await using var host = HostProcess.Prepared(null);
        var start = host.Start();
        await host.Prints("Filling the demonstration");

        Assert.Equal(0, await host.Stop());

        await Assert.ThrowsAsync<InvalidOperationException>(() => start);
        Assert.False(host.Output.Contains("Exception", StringComparison.Ordinal), host.Output);
    }
}
