using System.Data.Common;
using System.Diagnostics.CodeAnalysis;
using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Kernel;

/// <summary>
/// A few of the host's connections, for the feed runner's loops. There are more loops than connections, they all start at once, and each
/// holds its connection until the runner's next turn. A rebuild makes those turns long, so the loops would leave none for anyone else.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "The semaphore has no wait handle.")]
internal sealed class ConnectionShare
{
    public const int Size = 4;

    private readonly SemaphoreSlim free = new(Size);

    public async Task<T> Use<T>(Func<Task<T>> work, CancellationToken cancel)
    {
        await free.WaitAsync(cancel);
        try
        {
            return await work();
        }
        finally
        {
            free.Release();
        }
    }

    /// <summary>The same database, with a share of its own.</summary>
    public static IHubDatabase Of(IHubDatabase database) => new Limited(database, new());

    private sealed class Limited(IHubDatabase database, ConnectionShare share) : IHubDatabase
    {
        bool IHubDatabase.IsPostgres => database.IsPostgres;

        IReadOnlyList<string> IHubDatabase.Migrated => database.Migrated;

        Task<T> IHubDatabase.Read<T>(Func<DbConnection, Task<T>> work, CancellationToken cancel) =>
            share.Use(() => database.Read(work, cancel), cancel);

        Task IHubDatabase.Write(Func<DbConnection, DbTransaction, Task> work, CancellationToken cancel) => share.Use(async () =>
        {
            await database.Write(work, cancel);
            return true;
        }, cancel);
    }
}
