using System.IO.Compression;
using System.Text;
using CalCities.Collab.Files;

namespace CalCities.Collab.Records;

/// <summary>A ZIP that is sent while it is written, one file at a time.</summary>
internal sealed class RecordZip(ZipArchive zip, DateTimeOffset made, CancellationToken cancel)
{
    private const int MaxTitleLength = 60;

    public DateTimeOffset Made => made;

    /// <summary>If filling fails, the ZIP gets no directory, so nobody takes a part for the whole.</summary>
    public static async Task Write(Stream to, DateTimeOffset made, Func<RecordZip, Task> fill, CancellationToken cancel)
    {
        await using var held = new HeldBackStream(to);
        var zip = await ZipArchive.CreateAsync(held, ZipArchiveMode.Create, leaveOpen: true, entryNameEncoding: null, cancel);
        await fill(new(zip, made, cancel));
        await zip.DisposeAsync();
        await held.FlushAsync(cancel);
    }

    /// <summary>A title as part of a file's name: letters and digits alone, whatever it holds.</summary>
    public static string NameOf(string title)
    {
        var name = new StringBuilder();
        foreach (var c in title)
        {
            if (name.Length == MaxTitleLength)
                break;
            if (char.IsAsciiLetterOrDigit(c))
                name.Append(c);
            else if (name is { Length: > 0 } && name[^1] != ' ')
                name.Append(' ');
        }

        return name.ToString().Trim();
    }

    public async Task<Stream> Open(string name)
    {
        var entry = zip.CreateEntry(name, CompressionLevel.Fastest);
        entry.LastWriteTime = made;
        return await entry.OpenAsync(cancel);
    }

    public async Task Add(string name, byte[] content)
    {
        await using var file = await Open(name);
        await file.WriteAsync(content, cancel);
    }
}
