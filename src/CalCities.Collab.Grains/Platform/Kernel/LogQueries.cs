using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Kernel;

/// <summary>What the log says of itself, without its events.</summary>
public sealed class LogQueries(IHubDatabase database)
{
    /// <summary>The position of the last event; 0 in an empty log.</summary>
    public Task<long> Head(CancellationToken cancel) =>
        database.Read(connection => connection.ExecuteScalarAsync<long>("select coalesce(max(position), 0) from events"), cancel);

    /// <summary>The id of the command that began a stream, as the log has it; null for a stream without events.</summary>
    public Task<string?> FirstCommand(StreamId stream, CancellationToken cancel) => database.Read(
        connection => connection.ExecuteScalarAsync<string>(
            "select command from events where stream = @stream and version = 1", new { stream = stream.ToString() }),
        cancel);
}
