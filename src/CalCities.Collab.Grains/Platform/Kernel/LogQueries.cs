using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Kernel;

/// <summary>What the log says of itself, without its events.</summary>
public sealed class LogQueries(IHubDatabase database)
{
    /// <summary>The position of the last event; 0 in an empty log.</summary>
    public Task<long> Head(CancellationToken cancel) =>
        database.Read(connection => connection.ExecuteScalarAsync<long>("select coalesce(max(position), 0) from events"), cancel);

    /// <summary>When the newest event was recorded; null in an empty log.</summary>
    public async Task<DateTimeOffset?> LastTime(CancellationToken cancel)
    {
        // An event gets its time before it waits for its turn, so the last in the log isn't always the newest.
        const string Sql = "select max(time) from (select time from events order by position desc limit 1000) latest";
        var time = await database.Read(connection => connection.ExecuteScalarAsync<string>(Sql), cancel);
        return time is null ? null : DateTimeOffset.Parse(time, System.Globalization.CultureInfo.InvariantCulture);
    }

    /// <summary>The id of the command that began a stream, as the log has it; null for a stream without events.</summary>
    public Task<string?> FirstCommand(StreamId stream, CancellationToken cancel) => database.Read(
        connection => connection.ExecuteScalarAsync<string>(
            "select command from events where stream = @stream and version = 1", new { stream = stream.ToString() }),
        cancel);
}
