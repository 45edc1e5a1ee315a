using Dapper;

namespace CalCities.Collab.Kernel.Log;

/// <summary>The events that a reader of the log has yet to take, and when the first of them happened (null: there is none).</summary>
public sealed record Lag(long Events, DateTimeOffset? Since);

/// <summary>Tells how far a reader of the log is behind.</summary>
public sealed class LagQueries(IHubDatabase database)
{
    public Task<Lag> After(long position, CancellationToken cancel = default) => database.Read(
        async connection =>
        {
            var (head, time) = await connection.QuerySingleAsync<(long, string?)>(
                "select h.position, e.time from head h left join events e on e.position = @next", new { next = position + 1 });
            return new Lag(head - position, time is null ? null : StoredText.Time(time));
        },
        cancel);
}
