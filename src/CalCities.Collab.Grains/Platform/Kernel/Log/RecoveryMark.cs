using System.Data.Common;
using Dapper;

namespace CalCities.Collab.Kernel.Log;

/// <summary>A number about backups or a restore that all hosts share. Times are milliseconds since 1970.</summary>
internal sealed record RecoveryMark(string Name)
{
    /// <summary>When an admin asked for a backup that is still to be made.</summary>
    public static readonly RecoveryMark Requested = new("requested");

    /// <summary>The last position of the log in the hub's latest backup.</summary>
    public static readonly RecoveryMark BackedUp = new("backed-up");

    /// <summary>When the latest backup that reached another machine was made.</summary>
    public static readonly RecoveryMark Copied = new("copied");

    /// <summary>The time that the hub was restored to. While this is set, it may be a spare copy, and acts on nothing outside.</summary>
    public static readonly RecoveryMark Restored = new("restored");

    /// <summary>Set if the next start must end all sessions.</summary>
    public static readonly RecoveryMark EndSessions = new("end-sessions");

    /// <summary>When the state file was last found missing, once the links from before that have been ended.</summary>
    public static readonly RecoveryMark StateLost = new("state-lost");

    public Task<long?> Read(IHubDatabase database) => database.Read(connection =>
        connection.ExecuteScalarAsync<long?>("select value from recovery_marks where name = @Name", new { Name }));

    public async Task<bool> IsSet(IHubDatabase database) => await Read(database) is not null;

    public Task Set(IHubDatabase database, long value) => database.Write((connection, transaction) => Set(connection, value, transaction));

    public Task Set(DbConnection connection, long value, DbTransaction? transaction = null) => connection.ExecuteAsync(
        "insert into recovery_marks (name, value) values (@Name, @value) on conflict (name) do update set value = excluded.value",
        new { Name, value }, transaction);

    /// <summary>Removes it, unless it has another value by now.</summary>
    public Task Clear(IHubDatabase database, long value) => database.Write((connection, transaction) =>
        connection.ExecuteAsync("delete from recovery_marks where name = @Name and value = @value", new { Name, value }, transaction));
}
