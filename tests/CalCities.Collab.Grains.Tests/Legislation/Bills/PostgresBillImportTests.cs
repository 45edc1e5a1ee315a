using CalCities.Collab.Testing;

namespace CalCities.Collab.Bills;

public sealed class PostgresBillImportTests : BillImportContract
{
    private readonly PostgresFixture database = new();

    protected override async Task<GrainHost> Start()
    {
        await database.InitializeAsync();
        var port = Ports.Reserve();
        return await GrainHost.Start(database.ConnectionString, DuringSession.SetClock, ("Cluster:SiloPort", $"{port}"));
    }

    protected override ValueTask End() => database.DisposeAsync();
}
