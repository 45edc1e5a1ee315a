using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Testing;

/// <summary>A real database with nothing in it, for components that read a list and need no host.</summary>
public sealed class EmptyDatabase : IDisposable
{
    private readonly string folder = Migrated.Folder();
    private readonly SqliteEventStore store;

    public EmptyDatabase() => store = new(Path.Combine(folder, "collab.db"), Path.Combine(folder, "collab.db-state"));

    public IHubDatabase Database => store;

    public void Dispose()
    {
        store.Dispose();
        Directory.Delete(folder, recursive: true);
    }
}
