using System.Buffers;
using CalCities.Collab.Extracts;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Bills;

/// <summary>
/// Keeps the words of an extract's prints before any bill is told of them. What an import has read before isn't read again; an import that was cut
/// leaves texts that nobody names yet, and the next one finds them.
/// </summary>
internal sealed class PrintTexts(IHubDatabase database, FileStore store, ExtractLimits limits)
{
    /// <summary>Read, parsed by all processors, and stored together. A larger batch would survive the first garbage collections.</summary>
    private const int BatchBytes = 2 * 1024 * 1024;

    /// <summary>Two rows a text: a transaction of some milliseconds, between which people's own come through.</summary>
    private const int BatchFiles = 50;

    /// <summary>No XML text can hold this character.</summary>
    private const char Separator = '\u001f';

    private readonly Dictionary<string, PrintWords> words = new(StringComparer.Ordinal);
    private readonly List<RefusedRow> refused = [];
    private readonly ExtractMarks marks = new(database);

    /// <summary>The words by the names of their files' rows.</summary>
    public IReadOnlyDictionary<string, PrintWords> Words => words;

    public IReadOnlyList<RefusedRow> Refused => refused;

    /// <exception cref="NotAnExtractException">A file is damaged, so that the others may be too: nothing is told to any bill.</exception>
    public async Task Save(ExtractSource source, ImmutableArray<TextFile> files, Action<int, int> read, CancellationToken cancel)
    {
        var known = await ExtractMarks.OfTexts(database, cancel);
        List<Loaded> batch = [];
        var (done, bytes) = (0, 0L);
        foreach (var file in files)
        {
            var mark = source.MarkOf(file.File);
            if (mark is null)
                refused.Add(new RefusedRow(file.File, 0, $"it isn't there, though {file.Name} names it"));
            else if (known.TryGetValue(file.Name, out var before) && before.Mark == mark && !MayBeOutdated(before))
                words[file.Name] = WordsOf(file.Name, before.Text!);
            else if (source.LengthOf(file.File) is var length && length > limits.MaxTextBytes)
                refused.Add(new RefusedRow(file.File, 0, $"it has {length} bytes; a bill's text has {limits.MaxTextBytes} at most"));
            else
            {
                var content = ArrayPool<byte>.Shared.Rent((int)length);
                source.ReadText(file.File, content.AsSpan(0, (int)length));
                batch.Add(new Loaded(file, mark, content, (int)length));
                bytes += length;
            }

            if (bytes >= BatchBytes || batch.Count >= BatchFiles)
            {
                await Write(batch, cancel);
                (batch, bytes) = ([], 0);
            }

            if (++done % BatchFiles == 0 || done == files.Length)
                read(done, files.Length);
        }

        await Write(batch, cancel);
        await marks.Flush(cancel);
    }

    private async Task Write(List<Loaded> batch, CancellationToken cancel)
    {
        if (batch.Count == 0)
            return;
        var made = new (byte[]? Text, string? About, string? Wrong)[batch.Count];
        Parallel.For(0, batch.Count, new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount, CancellationToken = cancel }, i =>
        {
            var (text, wrong) = PrintReader.Read(batch[i].Content, batch[i].Length);
            made[i] = text is null ? (null, null, wrong) : (BillTextFiles.ContentOf(text), About(text), null);
            ArrayPool<byte>.Shared.Return(batch[i].Content);
        });

        var hashes = new Queue<string>(await store.SaveAll(BillTextFiles.Kind, [.. made.Select(one => one.Text).OfType<byte[]>()], cancel));
        foreach (var (loaded, (text, about, wrong)) in batch.Zip(made))
        {
            if (text is null)
            {
                refused.Add(new RefusedRow(loaded.File.File, 0, wrong!));
                continue;
            }

            var mark = new ExtractMark(loaded.File.Name, loaded.Mark, $"{hashes.Dequeue()} {about}");
            await marks.Save(mark, cancel);
            words[mark.Name] = WordsOf(mark.Name, mark.Text!);
        }
    }

    private static bool MayBeOutdated(ExtractMark mark) => WordsOf(mark.Name, mark.Text!).Outline?.MayBeOutdated() is true;

    private static string About(BillText text)
    {
        var outline = PrintOutline.Of(text);
        return $"{text.Relating}{Separator}{outline.Sections}{Separator}{outline.Keywords}";
    }

    /// <summary>A mark holds the hash and, after a blank, what the relating clause names and the outline. Older ones lack that.</summary>
    private static PrintWords WordsOf(string name, string text)
    {
        var blank = text.IndexOf(' ', StringComparison.Ordinal);
        var parts = text[(blank + 1)..].Split(Separator);
        return new(name, text[..blank], parts[0]) { Outline = parts is [_, var sections, var keywords] ? new(sections, keywords) : null };
    }

    private sealed record Loaded(TextFile File, string Mark, byte[] Content, int Length);
}
