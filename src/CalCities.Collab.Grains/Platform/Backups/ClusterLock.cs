using CalCities.Collab.Kernel.Log;
using Dapper;
using Npgsql;

namespace CalCities.Collab.Backups;

internal static class ClusterLock
{
    /// <summary>Does the work unless another host is doing work of this name. A host that dies loses the lock.</summary>
    public static async Task RunAlone(HubDatabaseSetting setting, string name, Func<Task> work, CancellationToken cancel)
    {
        if (!setting.IsPostgres)
        {
            await work();
            return;
        }

        var unpooled = new NpgsqlConnectionStringBuilder(setting.ConnectionString) { Pooling = false };
        await using var connection = new NpgsqlConnection(unpooled.ConnectionString);
        await connection.OpenAsync(cancel);
        if (await connection.ExecuteScalarAsync<bool>("select pg_try_advisory_lock(hashtextextended(@name, 0))", new { name }))
            await work();
    }
}
