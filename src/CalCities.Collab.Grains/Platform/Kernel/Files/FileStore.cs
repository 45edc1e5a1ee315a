using System.Data.Common;
using System.Security.Cryptography;
using CalCities.Collab.Kernel.Log;
using Dapper;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Kernel.Files;

/// <summary>
/// Files beside the log, each stored once per kind under the SHA-256 of its content, in lowercase hexadecimal. Save a file first, then send
/// the command whose event names the hash. The store checks no rights: read a file only for someone who may see what refers to it.
/// </summary>
public sealed class FileStore(IHubDatabase database, TimeProvider clock, ILogger<FileStore> logger)
{
    /// <summary>How long a file waits for an event to name it. Someone may leave a draft open over a vacation.</summary>
    public static readonly TimeSpan GracePeriod = TimeSpan.FromDays(30);

    /// <summary>A preview lasts overnight. With the wait for the next cleanup, its file is gone within a day.</summary>
    public static readonly TimeSpan PreviewPeriod = TimeSpan.FromHours(18);

    /// <summary>A transaction of a few milliseconds. SQLite has one writer, and ballots get their turn between two pieces.</summary>
    internal const int PieceBytes = 256 * 1024;

    /// <summary>Starts the grace period over. A file that an event has named stays permanent.</summary>
    private const string RenewExpiry = "expires = case when files.expires is not null then @expires end";

    /// <summary>Stores what is left of a stream, piece by piece, and returns its hash. Nobody finds it before all is there.</summary>
    /// <exception cref="FileTooLargeException">It is larger than its kind allows.</exception>
    public async Task<string> Save(FileKind kind, Stream content, CancellationToken cancel = default)
    {
        using var sha256 = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var (id, buffer, length) = (NewId(), new byte[PieceBytes], 0L);
        for (var number = 0; ; number++)
        {
            var read = await content.ReadAtLeastAsync(buffer, PieceBytes, throwOnEndOfStream: false, cancel);
            length += read;
            CheckLength(kind, length);
            sha256.AppendData(buffer, 0, read);
            var piece = FilePiece.Of(buffer.AsSpan(0, read));
            if (read < PieceBytes)
            {
                var file = new NewFile(id, Convert.ToHexStringLower(sha256.GetHashAndReset()), length, number, piece);
                await database.Write((_, transaction) => Finish(transaction, kind, file), cancel);
                return file.Hash;
            }

            await database.Write((_, transaction) => AddPiece(transaction, kind, id, number, piece), cancel);
        }
    }

    /// <inheritdoc cref="Save(FileKind, Stream, CancellationToken)"/>
    public async Task<string> Save(FileKind kind, byte[] content, CancellationToken cancel = default) =>
        (await SaveAll(kind, [content], cancel))[0];

    /// <summary>Finds a file to stream. Null if this kind has none with that hash, and if it is taken down.</summary>
    /// <exception cref="InvalidDataException">The file is damaged.</exception>
    public async Task<StoredFile?> Open(FileKind kind, string hash, CancellationToken cancel = default)
    {
        if (!IsHash(hash) || await TakedownOf(kind, hash, cancel) is not null)
            return null;
        var found = await database.Read(
            connection => connection.QuerySingleOrDefaultAsync<(string Id, long Length)?>(
                "select id, length from files where kind = @Name and hash = @hash", new { kind.Name, hash }),
            cancel);
        if (found is var (id, length))
            return await StoredFile.Open(hash, length, (number, token) => FindPiece(id, number, token), cancel);
        if (!kind.HasLegacyFiles)
            return null;
        var body = await database.Read(
            connection => connection.ExecuteScalarAsync<byte[]?>("select body from texts where hash = @hash", new { hash }), cancel);
        return body is null ? null : StoredFile.Legacy(hash, body);
    }

    /// <summary>Null unless the file is erased, or a request to erase it waits.</summary>
    public async Task<Takedown?> TakedownOf(FileKind kind, string hash, CancellationToken cancel = default) =>
        UploadKey.IsErasable(kind.Name) ? await database.Read(connection => Takedown.Find(connection, kind, hash), cancel) : null;

    /// <summary>A whole file, for code that parses it. Null if there is none, and if it is damaged, which is logged.</summary>
    public async Task<byte[]?> Read(FileKind kind, string hash, CancellationToken cancel = default)
    {
        try
        {
            if (await Open(kind, hash, cancel) is not { } file)
                return null;
            var content = new byte[file.Length];
            using var target = new MemoryStream(content);
            await file.CopyTo(target, cancel);
            return content;
        }
        catch (InvalidDataException failure)
        {
            logger.LogError(failure, "The stored file {Hash} is damaged.", hash);
            return null;
        }
    }

    /// <summary>
    /// Starts a file's grace period over; false if the file is gone. Call it before a command names a file that an earlier request saved,
    /// so that the cleanup can't remove the file in between.
    /// </summary>
    public async Task<bool> Renew(FileKind kind, string hash, CancellationToken cancel = default)
    {
        if (!IsHash(hash))
            return false;
        var isThere = false;
        await database.Write(
            async (connection, transaction) => isThere = await IsLegacy(transaction, kind, hash) || await connection.ExecuteAsync(
                $"update files set {RenewExpiry} where kind = @Name and hash = @hash",
                new { kind.Name, hash, expires = GraceEnd(kind) }, transaction) > 0,
            cancel);
        return isThere;
    }

    /// <summary>Deletes a preview's file once its import has taken what it needs.</summary>
    public async Task Discard(FileKind kind, string hash)
    {
        if (!kind.IsPreview)
            throw new ArgumentException($"Files of the kind {kind.Name} may be part of the record.", nameof(kind));
        await database.Write((connection, transaction) =>
            connection.ExecuteAsync("delete from files where kind = @Name and hash = @hash", new { kind.Name, hash }, transaction));
        await FilePiece.RemoveOrphans(database, CancellationToken.None);
    }

    /// <summary>Stores a batch and returns its hashes in order. Small files are compressed in parallel and share a transaction.</summary>
    /// <exception cref="FileTooLargeException">One is larger than its kind allows; none was stored.</exception>
    internal async Task<string[]> SaveAll(FileKind kind, IReadOnlyList<byte[]> contents, CancellationToken cancel)
    {
        foreach (var content in contents)
            CheckLength(kind, content.Length);
        var small = new NewFile?[contents.Count];
        Parallel.For(0, contents.Count, new() { MaxDegreeOfParallelism = Environment.ProcessorCount, CancellationToken = cancel }, i =>
            small[i] = contents[i].Length < PieceBytes ? NewFile.InOnePiece(contents[i]) : null);
        await database.Write(
            async (_, transaction) =>
            {
                foreach (var file in small.OfType<NewFile>())
                    await Finish(transaction, kind, file);
            },
            cancel);

        var hashes = new string[contents.Count];
        for (var i = 0; i < hashes.Length; i++)
        {
            using var content = new MemoryStream(contents[i], writable: false);
            hashes[i] = small[i]?.Hash ?? await Save(kind, content, cancel);
        }

        return hashes;
    }

    private static bool IsHash(string text) => text.Length == 2 * SHA256.HashSizeInBytes && text.All(char.IsAsciiHexDigitLower);

    /// <summary>Ordered by time, so that new pieces go to the end of their index.</summary>
    private static string NewId() => Guid.CreateVersion7().ToString("N");

    private static void CheckLength(FileKind kind, long length)
    {
        if (length > kind.MaxBytes)
            throw new FileTooLargeException($"A file of the kind {kind.Name} can have up to {kind.MaxBytes} bytes.");
    }

    private static async Task<bool> IsLegacy(DbTransaction transaction, FileKind kind, string hash) =>
        kind.HasLegacyFiles && await transaction.Connection!.ExecuteScalarAsync<long>(
            "select count(*) from texts where hash = @hash", new { hash }, transaction) > 0;

    private long GraceEnd(FileKind kind) => (clock.GetUtcNow() + (kind.IsPreview ? PreviewPeriod : GracePeriod)).ToUnixTimeMilliseconds();

    private Task<FilePiece?> FindPiece(string id, int number, CancellationToken cancel) =>
        database.Read(connection => FilePiece.Find(connection, id, number), cancel);

    /// <summary>Until the file is finished, its row has no hash. If it never is, the cleanup removes it like any unnamed file.</summary>
    private async Task AddPiece(DbTransaction transaction, FileKind kind, string id, int number, FilePiece piece)
    {
        if (number == 0)
        {
            await transaction.Connection!.ExecuteAsync(
                "insert into files (id, kind, length, expires) values (@id, @Name, 0, @expires)",
                new { id, kind.Name, expires = GraceEnd(kind) }, transaction);
        }

        await piece.Insert(transaction, id, number);
    }

    /// <summary>Makes the file readable. If it is stored already or was erased, its pieces are left for the cleanup.</summary>
    private async Task Finish(DbTransaction transaction, FileKind kind, NewFile file)
    {
        var connection = transaction.Connection!;
        if (file.LastNumber > 0 && await connection.ExecuteAsync("delete from files where id = @Id", new { file.Id }, transaction) == 0)
            throw new TimeoutException("The upload took so long that its first pieces were removed.");
        if (await IsLegacy(transaction, kind, file.Hash))
            return;
        if (await Takedown.Find(connection, kind, file.Hash, transaction) is { IsErased: true })
            return;
        var stored = await connection.ExecuteScalarAsync<string>(
            $"""
            insert into files (id, kind, hash, length, expires) values (@Id, @Name, @Hash, @Length, @expires)
            on conflict (kind, hash) do update set {RenewExpiry} returning id
            """,
            new { file.Id, kind.Name, file.Hash, file.Length, expires = kind.IsPermanent ? (long?)null : GraceEnd(kind) },
            transaction);
        if (stored == file.Id)
            await file.LastPiece.Insert(transaction, file.Id, file.LastNumber);
    }

    /// <summary>A file whose pieces are all written but the last.</summary>
    private sealed record NewFile(string Id, string Hash, long Length, int LastNumber, FilePiece LastPiece)
    {
        public static NewFile InOnePiece(byte[] content) =>
            new(NewId(), Convert.ToHexStringLower(SHA256.HashData(content)), content.Length, 0, FilePiece.Of(content));
    }
}
