using System.Text.RegularExpressions;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Rosters;

/// <summary>
/// Deletes the spreadsheets that earlier releases kept whole, with their unused columns. Nothing reads them: an import is resumed and
/// undone from its plan. It runs at every start, because restoring an older backup brings them back.
/// </summary>
public sealed partial class OldUploads(IHubDatabase database)
{
    private const string Kinds = "'roster', 'partner-list', 'position-list', 'districts', 'open-states', 'list-answers'";

    /// <summary>Returns how many files it deleted. Several hosts may run it at once.</summary>
    public async Task<int> Delete(CancellationToken cancel)
    {
        if (await new LegalHold(database).IsOn())
            return 0;
        var count = await Execute($"delete from files where kind in ({Kinds})", null, cancel);
        if (count > 0)
            await FilePiece.RemoveOrphans(database, cancel);

        foreach (var hash in await UnusedTexts(cancel))
        {
            if (await Query<byte[]>("select body from texts where hash = @hash", new { hash }, cancel) is [var body] && IsList(hash, body))
                count += await Execute("delete from texts where hash = @hash", new { hash }, cancel);
        }
        return count;
    }

    /// <summary>
    /// The table <c>texts</c> records no kind. Other unused rows stay: an interrupted import may still name a bill's text (JSON), and
    /// a draft may name a picture or a PDF.
    /// </summary>
    private static bool IsList(string hash, byte[] body)
    {
        try
        {
            var content = FilePiece.LegacyContent(hash, body).AsSpan();
            return !content.StartsWith("{"u8) && !content.StartsWith("RIFF"u8) && !content.StartsWith("%PDF"u8);
        }
        catch (InvalidDataException)
        {
            return false;   // "verify" reports it
        }
    }

    /// <summary>The rows of <c>texts</c> that no event names, except as the file that a roster was imported from.</summary>
    private async Task<HashSet<string>> UnusedTexts(CancellationToken cancel)
    {
        var unused = (await Query<string>("select hash from texts", null, cancel)).ToHashSet(StringComparer.Ordinal);
        var head = (await Query<long>("select position from head", null, cancel))[0];
        for (var after = 0L; after < head && unused.Count > 0; after += FileCleanup.EventsPerRead)
        {
            var events = await Query<(string Kind, string Body)>(
                "select kind, body from events where position > @after and position <= @last",
                new { after, last = after + FileCleanup.EventsPerRead }, cancel);
            foreach (var (kind, body) in events)
            {
                var named = kind == "rosters.begun.v1" ? UploadField().Replace(body, "") : body;
                unused.ExceptWith(Hash().Matches(named).Select(hash => hash.Value));
            }
        }
        return unused;
    }

    private Task<List<T>> Query<T>(string sql, object? parameters, CancellationToken cancel) =>
        database.Read(async connection => (await connection.QueryAsync<T>(sql, parameters)).AsList(), cancel);

    private async Task<int> Execute(string sql, object? parameters, CancellationToken cancel)
    {
        var rows = 0;
        await database.Write(async (connection, transaction) => rows = await connection.ExecuteAsync(sql, parameters, transaction), cancel);
        return rows;
    }

    [GeneratedRegex("\"file\": ?\"[0-9a-f]{64}\"", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex UploadField();

    [GeneratedRegex("[0-9a-f]{64}(?![0-9a-f])", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Hash();
}
