using System.Buffers;
using CalCities.Collab.Kernel.Log;
using Dapper;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Kernel.Files;

/// <summary>
/// Removes files that no event has named by the end of their grace period. An event names a file if the hash stands anywhere in its body,
/// so no slice has to declare its references, or can forget one. Previews go in any case. Several hosts may run it at once.
/// </summary>
internal sealed class FileCleanup(IHubDatabase database, TimeProvider clock, ILogger<FileCleanup> logger)
    : PeriodicJob(Interval, clock, logger)
{
    /// <summary>One short read of the log.</summary>
    internal const int EventsPerRead = 500;

    private const int HashLength = 64;

    /// <summary>To be sure that no event names a file, a run reads the whole log.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromHours(6);

    public async Task Run(CancellationToken cancel)
    {
        var now = Clock.GetUtcNow().ToUnixTimeMilliseconds();
        await Execute($"delete from files where expires <= @now and kind like '{FileKind.PreviewPrefix}%'", new { now }, cancel);
        var expired = await Query<(string Id, string? Hash)>(
            $"select id, hash from files where expires <= @now and {LegalHold.IsOffInSql}", new { now }, cancel);
        var head = (await Query<long>("select position from head", null, cancel))[0];
        var unnamed = await Unnamed([.. expired.Select(file => file.Hash).OfType<string>()], head, cancel);
        foreach (var (id, hash) in expired)
        {
            if (hash is not null && !unnamed.Contains(hash))
                await Execute("update files set expires = null where id = @id", new { id }, cancel);
            else if (await Remove(id, now, head, cancel))
                logger.LogInformation("Removed the upload {File}, which no event has named.", hash ?? id);
        }

        await FilePiece.RemoveOrphans(database, cancel);
    }

    protected override Task RunOnce(CancellationToken cancel) => Run(cancel);

    /// <summary>Searches the log backward, since the event that names a file usually comes right after the upload.</summary>
    private async Task<HashSet<string>> Unnamed(string[] hashes, long head, CancellationToken cancel)
    {
        var unnamed = hashes.ToHashSet(StringComparer.Ordinal);
        var wanted = SearchValues.Create(hashes, StringComparison.Ordinal);
        for (var last = head; last > 0 && unnamed.Count > 0; last -= EventsPerRead)
        {
            var bodies = await Query<string>(
                "select body from events where position > @after and position <= @last",
                new { after = last - EventsPerRead, last }, cancel);
            foreach (var body in bodies)
            {
                for (var rest = body.AsSpan(); rest.IndexOfAny(wanted) is >= 0 and var at; rest = rest[(at + 1)..])
                    unnamed.Remove(rest.Slice(at, HashLength).ToString());
            }
        }

        return unnamed;
    }

    /// <summary>Spares a file that was saved again, renewed or named while the log was searched.</summary>
    private async Task<bool> Remove(string id, long now, long head, CancellationToken cancel) => await Execute(
        """
        delete from files where id = @id and expires <= @now
        and not exists (select 1 from events where position > @head and body like '%' || files.hash || '%')
        """,
        new { id, now, head }, cancel) > 0;

    private Task<List<T>> Query<T>(string sql, object? parameters, CancellationToken cancel) =>
        database.Read(async connection => (await connection.QueryAsync<T>(sql, parameters)).AsList(), cancel);

    private async Task<int> Execute(string sql, object parameters, CancellationToken cancel)
    {
        var rows = 0;
        await database.Write(async (connection, transaction) => rows = await connection.ExecuteAsync(sql, parameters, transaction), cancel);
        return rows;
    }
}
