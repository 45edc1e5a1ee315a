using Dapper;

namespace CalCities.Collab.Kernel.Log;

/// <summary>While a legal hold is on, the hub deletes no records by itself. All hosts share it, and a backup carries it.</summary>
public sealed class LegalHold(IHubDatabase database)
{
    public static readonly Refusal NoErasing = new("UnderLegalHold",
        "A legal hold is on, so no file can be erased. The file stays hidden while this request waits. Confirm it once an admin has "
        + "lifted the hold.");

    /// <summary>A condition for SQL that deletes.</summary>
    internal const string IsOffInSql = "not exists (select 1 from legal_hold)";

    /// <summary>When the hold was placed; null while there is none.</summary>
    public async Task<DateTimeOffset?> Since()
    {
        var since = await database.Read(connection => connection.ExecuteScalarAsync<long?>("select since from legal_hold"));
        return since is { } time ? DateTimeOffset.FromUnixTimeMilliseconds(time) : null;
    }

    public async Task<bool> IsOn() => await Since() is not null;

    /// <summary>A restored hub may be from before a hold was placed, so it too keeps every backup until an admin has looked.</summary>
    internal async Task<bool> KeepsBackups() => await IsOn() || await RecoveryMark.Restored.IsSet(database);

    /// <summary>False if a hold was on already.</summary>
    internal Task<bool> Place(DateTimeOffset now) =>
        Change("insert into legal_hold (id, since) values (1, @since) on conflict (id) do nothing", now);

    /// <summary>False unless the hold that was placed at this time is still on.</summary>
    internal Task<bool> Lift(DateTimeOffset since) => Change("delete from legal_hold where since = @since", since);

    private async Task<bool> Change(string sql, DateTimeOffset since)
    {
        var rows = 0;
        var values = new { since = since.ToUnixTimeMilliseconds() };
        await database.Write(async (connection, transaction) => rows = await connection.ExecuteAsync(sql, values, transaction));
        return rows > 0;
    }
}
