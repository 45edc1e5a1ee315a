using System.Data.Common;
using Dapper;

namespace CalCities.Collab.Kernel.Files;

/// <summary>Why the store hands an upload to nobody: it is erased, or someone has asked to erase it.</summary>
public sealed record Takedown(bool IsErased, DateTimeOffset At)
{
    /// <summary>What stands after "It was" or the file's name.</summary>
    public string InWords() => $"{(IsErased ? "erased" : "taken down")} on {California.Date(At)}";

    /// <summary>Only an upload's kind is looked up, since a database that is checked before its upgrade has no such table.</summary>
    internal static async Task<Takedown?> Find(DbConnection connection, FileKind kind, string hash, DbTransaction? transaction = null)
    {
        if (!UploadKey.IsErasable(kind.Name))
            return null;
        var found = await connection.QuerySingleOrDefaultAsync<(long Erased, long At)?>(
            "select erased, at from taken_down_files where kind = @Name and hash = @hash", new { kind.Name, hash }, transaction);
        return found is { } row ? new(row.Erased != 0, DateTimeOffset.FromUnixTimeMilliseconds(row.At)) : null;
    }
}
