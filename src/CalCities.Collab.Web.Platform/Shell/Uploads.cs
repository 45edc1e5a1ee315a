using System.Diagnostics.CodeAnalysis;
using CalCities.Collab.Kernel.Files;

namespace CalCities.Collab.Shell;

/// <summary>Files that come with a form.</summary>
public static class Uploads
{
    /// <summary>Far more than a file may have: whoever chose too large a one is told so, and not cut off.</summary>
    public const long MaxSent = 128 * 1024 * 1024;

    private const int StartBytes = 4096;

    /// <summary>A limit as people read it: "20 MB", "4 GB".</summary>
    public static string SizeOf(long bytes) => bytes >= 1L << 30 ? $"{bytes >> 30} GB" : $"{bytes >> 20} MB";

    /// <summary>False where none was chosen, or it is empty or too large.</summary>
    public static bool Fits([NotNullWhen(true)] IFormFile? file, FileKind kind) => file is { Length: > 0 } && file.Length <= kind.MaxBytes;

    /// <summary>Its first bytes, enough to tell its format.</summary>
    public static Task<byte[]> Start(IFormFile file, CancellationToken cancel) => Read(file, Math.Min(file.Length, StartBytes), cancel);

    /// <summary>Streams a file that <see cref="Fits"/> into the store, and returns its hash.</summary>
    public static async Task<string> Save(this FileStore files, FileKind kind, IFormFile file, CancellationToken cancel)
    {
        await using var content = file.OpenReadStream();
        return await files.Save(kind, content, cancel);
    }

    /// <summary>The store doesn't take an erased file back, so ask before a command names one.</summary>
    public static async Task<Refusal?> ValidateNotTakenDown(this FileStore files, FileKind kind, byte[] content, CancellationToken cancel)
    {
        var takedown = await files.TakedownOf(kind, HiddenContent.HashOf(content), cancel);
        return takedown is null ? null : FileFormatRefusals.TakenDown(takedown);
    }

    /// <summary>A whole file, for code that parses it. Null where none was chosen, or it is empty or too large.</summary>
    public static async Task<byte[]?> Read(IFormFile? file, CancellationToken cancel) =>
        file is { Length: > 0 and <= FileKind.DefaultMaxBytes } ? await Read(file, file.Length, cancel) : null;

    private static async Task<byte[]> Read(IFormFile file, long length, CancellationToken cancel)
    {
        var content = new byte[length];
        await using var read = file.OpenReadStream();
        await read.ReadExactlyAsync(content, cancel);
        return content;
    }
}
