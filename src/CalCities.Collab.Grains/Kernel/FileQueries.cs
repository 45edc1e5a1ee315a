using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Kernel;

/// <summary>Files that staff upload, kept once under the hash of their content, before a command names them.</summary>
public sealed class FileQueries
{
    /// <summary>A regulation with its reasons has some hundred pages.</summary>
    public const int MaxBytes = 20 * 1024 * 1024;

    private readonly IHubDatabase database;

    internal FileQueries(IHubDatabase database) => this.database = database;

    /// <summary>Keeps it and gives its hash.</summary>
    public async Task<string> Keep(byte[] content, CancellationToken cancel = default)
    {
        var kept = KeptText.Of(content);
        await database.Write((connection, transaction) => KeptText.Keep(connection, transaction, [kept]), cancel);
        return kept.Hash;
    }

    /// <summary>Null where there is none. Whoever asks has checked that the reader may have it: rosters are kept there too.</summary>
    public Task<byte[]?> Find(string hash, CancellationToken cancel = default) => KeptText.Find(database, hash, cancel);
}
