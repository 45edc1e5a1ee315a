using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Backups;

/// <summary>Reads every stored file and compares it with its hash.</summary>
internal static class FileCheck
{
    public static async Task Run(WholeDatabase database, Faults faults, CancellationToken cancel)
    {
        var connection = database.Log;
        var legacy = connection.QueryUnbufferedAsync<(string, byte[])>("select hash, body from texts order by hash");
        await foreach (var (hash, body) in legacy.WithCancellation(cancel))
        {
            if (!await IsIntact(() => Task.FromResult(StoredFile.Legacy(hash, body)), cancel))
                faults.Add($"The text {hash} is not the one that was kept under this hash.");
        }

        // A database that has not been upgraded yet has no such table.
        if (await database.ColumnsOf(ArchivedTable.Files) is [])
            return;
        var files = await connection.QueryAsync<(string, string, string, long)>(
            "select id, kind, hash, length from files where hash is not null order by id");
        foreach (var (id, kind, hash, length) in files)
        {
            if (!await IsIntact(() => StoredFile.Open(hash, length, (number, _) => FilePiece.Find(connection, id, number), cancel), cancel))
                faults.Add($"The file {hash} ({kind}) doesn't match its hash.");
        }
    }

    private static async Task<bool> IsIntact(Func<Task<StoredFile>> open, CancellationToken cancel)
    {
        try
        {
            await (await open()).CopyTo(Stream.Null, cancel);
            return true;
        }
        catch (InvalidDataException)
        {
            return false;
        }
    }
}
