using System.Data.Common;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Kernel;

/// <summary>How far each index and policy has read the log.</summary>
internal static class Checkpoints
{
    public static Task<(long Version, long Position)?> Read(IHubDatabase database, string name) => database.Read(connection =>
        connection.QuerySingleOrDefaultAsync<(long, long)?>("select version, position from checkpoints where name = @name", new { name }));

    /// <summary>Moves a checkpoint from where this runner left it, so a runner that another host has replaced writes nothing.</summary>
    public static async Task Advance(DbConnection connection, DbTransaction transaction, string name, long from, long to)
    {
        const string Sql = "update checkpoints set position = @to where name = @name and position = @from";
        if (await connection.ExecuteAsync(Sql, new { name, from, to }, transaction) != 1)
            throw new InvalidOperationException($"The checkpoint {name} was moved on by another runner.");
    }

    public static Task<int> Save(DbConnection connection, DbTransaction transaction, string name, int version, long position) =>
        connection.ExecuteAsync(
            """
            insert into checkpoints (name, version, position) values (@name, @version, @position)
            on conflict (name) do update set version = excluded.version, position = excluded.position
            """, new { name, version, position }, transaction);
}
