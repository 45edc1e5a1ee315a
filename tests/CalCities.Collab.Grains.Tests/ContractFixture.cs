using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;

namespace CalCities.Collab;

public sealed class SqliteContractFixture() : ContractFixture("SQLite");

public sealed class PostgresContractFixture() : ContractFixture("PostgreSQL");

/// <summary>One <see cref="GrainHost"/> for all tests of a contract that runs on both databases.</summary>
public abstract class ContractFixture(string kind) : IAsyncLifetime
{
    private KeptDatabase? database;
    private GrainHost? hub;

    public string Kind => kind;

    /// <summary>The first test starts it, since only a test can be skipped where there is no PostgreSQL.</summary>
    /// <param name="fill">Runs once, on the new hub.</param>
    public async Task<GrainHost> Started(Func<GrainHost, Task>? fill = null)
    {
        if (hub is not null)
            return hub;
        database ??= await KeptDatabase.New(kind);
        hub = await GrainHost.Start(database.ConnectionString);
        if (fill is not null)
            await fill(hub);
        return hub;
    }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        if (hub is not null)
            await hub.DisposeAsync();
        if (database is not null)
            await database.DisposeAsync();
    }
}
