using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using Dapper;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace CalCities.Collab.Kernel;

public sealed class ConnectionShareTests(PostgresFixture database) : IClassFixture<PostgresFixture>
{
    [Fact]
    public async Task A_start_that_rebuilds_the_lists_leaves_a_third_of_the_connections_unopened()
    {
        await using (var before = await GrainHost.Start(database.ConnectionString))
        {
            for (var member = 0; member < 30; member++)
                await before.Join(FormattableString.Invariant($"mayor-{member}"), "Mayor", "Davis");
        }

        await using var connection = new NpgsqlConnection(database.ConnectionString);
        // As a backup has them: none for the lists, and each policy's where it last had work.
        await connection.ExecuteAsync(
            "delete from checkpoints where name like 'index:%'; update checkpoints set position = abs(hashtext(name) % 30)");

        await using var hub = await GrainHost.Start($"{database.ConnectionString};Maximum Pool Size=30;Application Name=restored");
        await hub.CaughtUp();

        var opened = await hub.Services.GetRequiredService<IHubDatabase>().Read(
            own => own.ExecuteScalarAsync<int>("select count(*) from pg_stat_activity where application_name = 'restored'"),
            TestContext.Current.CancellationToken);
        Assert.InRange(opened, 1, 20);
    }
}
