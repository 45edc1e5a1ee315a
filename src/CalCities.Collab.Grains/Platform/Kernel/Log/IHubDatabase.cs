using System.Data.Common;

namespace CalCities.Collab.Kernel.Log;

/// <summary>
/// The database beside the log itself: indexes, checkpoints, audit, accounts. On SQLite every write goes through the log's one writer;
/// SQL here is what both dialects understand (on conflict, returning), with Dapper.
/// The type is public so that public queries can take it. Its members are not, so pages can't use it.
/// </summary>
public interface IHubDatabase
{
    /// <summary>Runs statements in one transaction; nothing of it stays when it throws.</summary>
    internal Task Write(Func<DbConnection, DbTransaction, Task> work, CancellationToken cancel = default);

    /// <summary>Reads on a connection of its own; sees what is committed.</summary>
    internal Task<T> Read<T>(Func<DbConnection, Task<T>> work, CancellationToken cancel = default);

    /// <summary>True on PostgreSQL: full-text search and row locks are spelt differently.</summary>
    internal bool IsPostgres { get; }

    /// <summary>The migrations that opening it applied to an earlier version's tables.</summary>
    internal IReadOnlyList<string> Migrated { get; }
}
