using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;

namespace CalCities.Collab.Extracts;

/// <summary>
/// Downloads a large file into a folder: not at all when it is the one that was downloaded last from that address, and from where it broke off when it broke
/// off, even days or restarts ago. Beside what has come lies its mark (ETag, or the time of its last change), so that two files are never glued together.
/// </summary>
internal sealed class ExtractDownload(HttpClient http, TimeProvider clock)
{
    /// <summary>A line that brings nothing for so long is dead.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    /// <summary>Breaks in a row that brought nothing new.</summary>
    private const int MaxBreaks = 5;

    private const long MaxBytes = 4L * 1024 * 1024 * 1024;

    private const string TooLarge = "The file is larger than any extract.";

    /// <summary>Gives the new file, named and dated by the server's Last-Modified if it has one, or null when there is none.</summary>
    /// <exception cref="HttpRequestException">The server refused, or doesn't answer.</exception>
    /// <exception cref="IOException">The line broke again and again; what has come is kept for the next time.</exception>
    public Task<string?> Fetch(Uri address, string folder, CancellationToken cancel) => Fetch(address, folder, null, cancel);

    /// <summary>The same, but only if the server dates the file after this time.</summary>
    public async Task<string?> Fetch(Uri address, string folder, DateTimeOffset? changedAfter, CancellationToken cancel)
    {
        Directory.CreateDirectory(folder);
        var (part, partMark) = (Path.Combine(folder, "download.part"), Path.Combine(folder, "download.part.mark"));
        // One an address: each day of the week may have its own, with last week's file on it.
        var lastMark = Path.Combine(folder, $"download-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(address.ToString())))}.mark");
        for (var breaks = 0; ;)
        {
            var had = File.Exists(part) && MarkIn(partMark, address) is not null ? new FileInfo(part).Length : 0;
            using var request = new HttpRequestMessage(HttpMethod.Get, address);
            if (had > 0)
                (request.Headers.Range, request.Headers.IfRange) = (new RangeHeaderValue(had, null), RangeConditionHeaderValue.Parse(MarkIn(partMark, address)!));
            else if (MarkIn(lastMark, address) is { } last)
                request.Headers.TryAddWithoutValidation(last.StartsWith('"') ? "If-None-Match" : "If-Modified-Since", last);
            else
                request.Headers.IfModifiedSince = changedAfter;

            using var response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancel);
            if (response.StatusCode == HttpStatusCode.NotModified)
                return null;
            if (response.StatusCode == HttpStatusCode.RequestedRangeNotSatisfiable && had > 0)
            {
                if (response.Content.Headers.ContentRange?.Length == had)
                    break;
                File.Delete(part);
                continue;
            }

            response.EnsureSuccessStatusCode();
            // Not every server honors a conditional request; its headers still show that the file is the same.
            if (had == 0 && MarkOf(response) == MarkIn(lastMark, address))
                return null;
            if (response.StatusCode == HttpStatusCode.OK && response.Content.Headers.LastModified.GetValueOrDefault() <= changedAfter)
                return null;
            if (response.Content.Headers.ContentLength > MaxBytes)
                throw new HttpRequestException(TooLarge);
            var goesOn = response.StatusCode == HttpStatusCode.PartialContent && response.Content.Headers.ContentRange?.From == had;
            if (response.StatusCode == HttpStatusCode.PartialContent && !goesOn)
                throw new HttpRequestException("The server sent another part than was asked for.");
            if (!goesOn)
                await File.WriteAllTextAsync(partMark, $"{address}\n{MarkOf(response)}\n{LastModifiedOf(response)}", cancel);
            if (await Copy(response, part, goesOn, cancel))
                break;
            breaks = new FileInfo(part).Length > (goesOn ? had : 0) ? 1 : breaks + 1;
            if (breaks > MaxBreaks)
                throw new IOException("the line broke again and again");
            await Task.Delay(TimeSpan.FromSeconds(breaks), clock, cancel);
        }

        var published = LastModifiedIn(partMark) ?? clock.GetUtcNow();
        var file = Path.Combine(folder, string.Create(CultureInfo.InvariantCulture, $"download-{published:yyyyMMdd-HHmmss}.zip"));
        File.SetLastWriteTimeUtc(part, published.UtcDateTime);
        File.Move(part, file, overwrite: true);
        // Last: with the mark of a file that never got its place, the server would say that there is nothing new.
        await File.AppendAllTextAsync(partMark, $"\n{Path.GetFileName(file)}", cancel);
        File.Move(partMark, lastMark, overwrite: true);
        return file;
    }

    /// <summary>Whether this file was downloaded with a mark, so that asking the server again doesn't bring it a second time.</summary>
    public static bool HasMark(FileInfo file) => file.Directory!.EnumerateFiles("download-*.mark")
        .Any(mark => File.ReadAllLines(mark.FullName) is [_, { Length: > 0 }, .., var name] && name == file.Name);

    /// <summary>False when the line broke before the end.</summary>
    private static async Task<bool> Copy(HttpResponseMessage response, string part, bool goesOn, CancellationToken cancel)
    {
        await using var disk = new FileStream(part, goesOn ? FileMode.Append : FileMode.Create, FileAccess.Write);
        using var stalled = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var buffer = new byte[256 * 1024];
        await using var body = await response.Content.ReadAsStreamAsync(cancel);
        while (true)
        {
            int read;
            try
            {
                stalled.CancelAfter(Patience);
                read = await body.ReadAsync(buffer, stalled.Token);
            }
            catch (Exception broken) when (broken is IOException || broken is OperationCanceledException && !cancel.IsCancellationRequested)
            {
                return false;
            }

            if (read == 0)
                return response.Content.Headers.ContentRange?.Length is not { } whole || disk.Length == whole;
            if (disk.Length + read > MaxBytes)
                throw new HttpRequestException(TooLarge);
            await disk.WriteAsync(buffer.AsMemory(0, read), cancel);
        }
    }

    /// <summary>A strong ETag, else when it was changed last; nothing when the server says neither, and then it begins anew.</summary>
    private static string MarkOf(HttpResponseMessage response) =>
        response.Headers.ETag is { IsWeak: false } tag ? tag.Tag : LastModifiedOf(response);

    private static string LastModifiedOf(HttpResponseMessage response) =>
        response.Content.Headers.LastModified?.ToString("R", CultureInfo.InvariantCulture) ?? "";

    private static DateTimeOffset? LastModifiedIn(string markFile) => File.ReadAllLines(markFile) is [_, _, var text, ..]
        && DateTimeOffset.TryParseExact(text, "R", CultureInfo.InvariantCulture, DateTimeStyles.None, out var time) ? time : null;

    private static string? MarkIn(string file, Uri address) =>
        File.Exists(file) && File.ReadAllText(file).Split('\n') is [var of, { Length: > 0 } mark, ..] && of == address.ToString() ? mark : null;
}
