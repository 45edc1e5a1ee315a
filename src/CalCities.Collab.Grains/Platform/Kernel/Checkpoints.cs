using System.Data.Common;
using CalCities.Collab.Kernel.Log;
using Dapper;
using Npgsql;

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

    /// <summary>The same for several checkpoints that stand at one position.</summary>
    public static async Task Advance(DbConnection connection, DbTransaction transaction, string[] names, long from, long to)
    {
        // The first by itself: two runners then wait for one row, instead of locking the others in different orders.
        await Advance(connection, transaction, names[0], from, to);
        if (names is not [_, .. { Length: > 0 } others])
            return;
        var isNamed = Dialect.Among(connection is NpgsqlConnection, "name", "@others");
        var sql = $"update checkpoints set position = @to where {isNamed} and position = @from";
        if (await connection.ExecuteAsync(sql, new { others, from, to }, transaction) != others.Length)
            throw new InvalidOperationException($"A checkpoint beside {names[0]} was moved on by another runner.");
    }

    public static Task<int> Save(DbConnection connection, DbTransaction transaction, string name, int version, long position) =>
        connection.ExecuteAsync(
            """
            insert into checkpoints (name, version, position) values (@name, @version, @position)
            on conflict (name) do update set version = excluded.version, position = excluded.position
            """, new { name, version, position }, transaction);
}
