using System.IO.Compression;
using System.Text.Json;
using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Backups;

/// <summary>An event as a backup holds it. Body is its JSON.</summary>
public sealed record ArchivedEvent(StreamId Stream, string Kind, string Body, DateTimeOffset Time);

/// <summary>A hub's database as one zip: the rows of each table, and the manifest.</summary>
internal sealed class Archive : IDisposable
{
    private const string NotOne = "is no archive of a hub, or a damaged one. Give a file that the command backup made.";

    private readonly string file;
    private readonly ZipArchive zip;
    private readonly ArchiveLimits limits;

    private Archive(string file, ZipArchive zip, ArchiveLimits limits) => (this.file, this.zip, this.limits) = (file, zip, limits);

    public required Manifest Manifest { get; init; }

    /// <summary>Writes a database to a new file that its owner alone can read. It has its name only when all of it is on the disk.</summary>
    /// <exception cref="ArchiveException">There is such a file already, or it holds more than an archive may.</exception>
    public static async Task<Manifest> Write(WholeDatabase database, string file, long head, DateTimeOffset now, ArchiveLimits limits, CancellationToken cancel)
    {
        if (Path.Exists(file))
            throw new ArchiveException($"There is a file {file} already, and it stays as it is: give another name.");
        var unfinished = $"{file}.{Guid.NewGuid():N}.part";
        try
        {
            var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.ReadWrite, Share = FileShare.None };
            if (!OperatingSystem.IsWindows())
                options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
            Manifest manifest;
            await using (var stream = new FileStream(unfinished, options))
            {
                manifest = await Write(database, stream, new BackupRoom(file, limits.KeptFree), head, now, limits, cancel);
                stream.Flush(flushToDisk: true);
            }

            File.Move(unfinished, file, overwrite: false);
            return manifest;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            var why = failure.Message.Replace(Path.GetFileName(unfinished), Path.GetFileName(file), StringComparison.Ordinal);
            throw new ArchiveException($"The user {Environment.UserName} can't write {file}: {why}", failure);
        }
        finally
        {
            if (File.Exists(unfinished))
                File.Delete(unfinished);
        }
    }

    /// <summary>Opens an archive and checks all of it: its names, its format, every byte of its parts.</summary>
    /// <exception cref="ArchiveException">It isn't whole, or isn't one that this program can restore.</exception>
    public static async Task<Archive> Open(string file, ArchiveLimits limits, CancellationToken cancel)
    {
        ZipArchive? zip = null;
        try
        {
            zip = await ZipFile.OpenReadAsync(file, cancel);
            var archive = new Archive(file, zip, limits) { Manifest = await ReadManifest(file, zip, cancel) };
            archive.CheckParts();
            foreach (var table in archive.Tables())
                await archive.Pass(table, part => part.CopyToAsync(Stream.Null, cancel), cancel);
            return archive;
        }
        catch (Exception failure)
        {
            zip?.Dispose();
            throw failure is InvalidDataException or JsonException ? new ArchiveException($"{file} {NotOne}", failure) : failure;
        }
    }

    /// <summary>
    /// Fills a database with every part, checked once more on its way. A later table stays empty; a later column gets its default.
    /// </summary>
    /// <param name="progress">Gets the bytes that are done, and those of all parts.</param>
    public async Task CopyTo(WholeDatabase database, Action<long, long> progress, CancellationToken cancel)
    {
        var (done, all) = (0L, Manifest.Parts.Sum(part => part.Bytes));
        foreach (var table in Tables())
            await Pass(table, part => database.CopyIn(table, part, cancel), cancel, bytes => progress(done += bytes, all));
    }

    /// <summary>Its events of these kinds, in order.</summary>
    public async Task<List<ArchivedEvent>> Events(IReadOnlySet<string> kinds, CancellationToken cancel)
    {
        List<ArchivedEvent> found = [];
        var table = Tables().Single(table => table.Name == ArchivedTable.Events.Name);
        await Pass(table, async part =>
        {
            using var rows = new StreamReader(part, leaveOpen: true);
            while ((await rows.ReadLineAsync(cancel))?.Split(CopyText.Between) is { } row)
            {
                if (kinds.Contains(Field(row, "kind")))
                {
                    var (stream, time) = (StreamId.Parse(Field(row, "stream")), StoredText.Time(Field(row, "time")));
                    found.Add(new(stream, Field(row, "kind"), Field(row, "body"), time));
                }
            }
        }, cancel);
        return found;

        string Field(string[] row, string column) =>
            (string)CopyText.Read(row[table.Columns.IndexOf(column, StringComparer.Ordinal)], isBlob: false);
    }

    public void Dispose() => zip.Dispose();

    private static async Task<Manifest> Write(
        WholeDatabase database, Stream stream, BackupRoom room, long head, DateTimeOffset now, ArchiveLimits limits,
        CancellationToken cancel)
    {
        room.Take(0);
        await using var zip = new ZipArchive(stream, ZipArchiveMode.Create, leaveOpen: true);
        var parts = ImmutableArray.CreateBuilder<ManifestPart>();
        foreach (var table in await database.Tables())
        {
            await using var part = new MeasuredStream(
                await zip.CreateEntry(table.Part, CompressionLevel.Fastest).OpenAsync(cancel), table.Part, limits.MaxBytes - parts.Sum(before => before.Bytes), limits.MaxLineBytes);
            part.Passed = room.Take;
            await database.CopyOut(table, part, cancel);
            parts.Add(new ManifestPart(table.Part, part.Lines, part.Bytes, part.Hash(), table.ColumnList));
        }

        var manifest = new Manifest(Manifest.CurrentFormat, database.IsPostgres ? "PostgreSQL" : "SQLite", head, now, parts.ToImmutable());
        await using var last = await zip.CreateEntry(Manifest.Name).OpenAsync(cancel);
        await JsonSerializer.SerializeAsync(last, manifest, Kinds.Json, cancel);
        return manifest;
    }

    private static async Task<Manifest> ReadManifest(string file, ZipArchive zip, CancellationToken cancel)
    {
        if (zip.GetEntry(Manifest.Name) is not { Length: <= Manifest.MaxBytes } entry)
            throw new ArchiveException($"{file} {NotOne}");
        await using var content = new MeasuredStream(await entry.OpenAsync(cancel), Manifest.Name, Manifest.MaxBytes, Manifest.MaxBytes);
        var told = await JsonSerializer.DeserializeAsync<JsonElement>(content, Kinds.Json, cancel);
        // Of another format, nothing else need be as it is here.
        if (told.ValueKind == JsonValueKind.Object && told.TryGetProperty("format", out var format) && format.TryGetInt32(out var number)
            && number is < Manifest.OldestFormat or > Manifest.CurrentFormat)
        {
            throw new ArchiveException(
                $"{file} has format {number}, and this version of the program restores formats {Manifest.OldestFormat} to " +
                $"{Manifest.CurrentFormat}: use the version that made it.");
        }

        return told.Deserialize<Manifest>(Kinds.Json)!;
    }

    /// <summary>The tables that it holds, each with the columns that it had then, in the order in which they are filled.</summary>
    private IEnumerable<ArchivedTable> Tables() =>
        ArchivedTable.All.Join(Manifest.Parts, table => table.Part, part => part.Name,
            (table, part) => table with { Columns = part.ColumnNames() }, StringComparer.Ordinal);

    /// <summary>An archive may lack tables and columns that were added since, but has none that this program would have to drop.</summary>
    private void CheckParts()
    {
        if (Manifest.Parts.IsDefault)
            throw new ArchiveException($"{file} {NotOne}");
        var names = Manifest.Parts.Select(part => part.Name).Append(Manifest.Name).Order(StringComparer.Ordinal).ToList();
        if (!zip.Entries.Select(entry => entry.FullName).Order(StringComparer.Ordinal).SequenceEqual(names, StringComparer.Ordinal)
            || names.Distinct(StringComparer.Ordinal).Count() < names.Count
            || Manifest.OldestParts.Keys.Except(names, StringComparer.Ordinal).Any()
            || Manifest.Parts.Any(part => part.ColumnNames().IsEmpty))
            throw new ArchiveException($"{file} {NotOne}");
        foreach (var part in Manifest.Parts)
        {
            var known = ArchivedTable.All.FirstOrDefault(table => table.Part == part.Name)?.Columns ?? [];
            if (part.ColumnNames().Except(known, StringComparer.Ordinal).Any())
                throw new ArchiveException($"{file} was made by a later version of the program ({part.Name} differs): use that version.");
        }

        if (Manifest.Parts.Any(part => part.Bytes < 0 || part.Bytes > limits.MaxBytes) || Manifest.Parts.Sum(part => part.Bytes) > limits.MaxBytes)
            throw new ArchiveException($"{file} holds more than any archive of a hub may ({limits.MaxBytes} bytes).");
    }

    /// <summary>Reads a part, no more than the manifest says there is, and compares what came with what it says.</summary>
    private async Task Pass(ArchivedTable table, Func<Stream, Task> take, CancellationToken cancel, Action<int>? passed = null)
    {
        var told = Manifest.Parts.Single(part => part.Name == table.Part);
        await using var part = new MeasuredStream(await zip.GetEntry(table.Part)!.OpenAsync(cancel), table.Part, told.Bytes, limits.MaxLineBytes);
        part.Passed = passed;
        await take(part);
        if ((part.Bytes, part.Lines, part.Hash()) != (told.Bytes, told.Rows, told.Sha256))
            throw new ArchiveException($"{table.Part} in {file} is not what was written there. The archive is damaged or was changed: use another.");
    }
}
