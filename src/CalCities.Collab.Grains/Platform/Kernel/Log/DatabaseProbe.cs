using System.Data.Common;
using System.Net.Sockets;
using Dapper;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace CalCities.Collab.Kernel.Log;

/// <summary>How many events a database holds and when the last was recorded; the time on its server, where it has one.</summary>
public sealed record DatabaseSeen(long Events, DateTimeOffset? NewestEvent, DateTimeOffset? ServerTime);

/// <summary>A look into a database that changes nothing, whether a hub runs on it, has never run, or is of another version.</summary>
public static class DatabaseProbe
{
    /// <exception cref="HubDatabaseException">It can't be reached or used; the message says why.</exception>
    public static async Task<DatabaseSeen> Look(HubDatabaseSetting database, CancellationToken cancel)
    {
        try
        {
            return await (database.File is { } file ? InFile(file, cancel) : OnServer(database.ConnectionString, cancel));
        }
        catch (Exception failure) when (failure is DbException or SocketException or TimeoutException)
        {
            throw new HubDatabaseException($"{database} (ConnectionStrings:Hub) can’t be used: {failure.Message}", failure);
        }
    }

    private static async Task<DatabaseSeen> InFile(string file, CancellationToken cancel)
    {
        if (!File.Exists(file))
            return new(0, null, null);
        await using var connection = new SqliteConnection(SqliteFile.ConnectionString(file));
        await connection.OpenAsync(cancel);
        var hasLog = await connection.ExecuteScalarAsync<bool>("select count(*) from sqlite_schema where name = 'events'");
        return hasLog ? await Newest(connection) : new(0, null, null);
    }

    private static async Task<DatabaseSeen> OnServer(string connectionString, CancellationToken cancel)
    {
        var once = new NpgsqlConnectionStringBuilder(connectionString) { Pooling = false };
        await using var connection = new NpgsqlConnection(once.ConnectionString);
        await connection.OpenAsync(cancel);
        var (hasLog, mayCreate, now) = await connection.QuerySingleAsync<(bool, bool?, DateTime)>(
            "select to_regclass('events') is not null, has_schema_privilege(current_schema(), 'create'), now()");
        if (mayCreate is not true)
            throw new HubDatabaseException($"The user {once.Username} can’t create tables in {once.Database}. Make that user its owner.");
        return (hasLog ? await Newest(connection) : new(0, null, null)) with { ServerTime = new(now, TimeSpan.Zero) };
    }

    private static async Task<DatabaseSeen> Newest(DbConnection connection)
    {
        var (position, time) =
            await connection.QuerySingleOrDefaultAsync<(long, string?)>("select position, time from events order by position desc limit 1");
        return new(position, time is null ? null : StoredText.Time(time), null);
    }
}
