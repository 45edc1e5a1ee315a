using CalCities.Collab.Kernel;

namespace CalCities.Collab.Shell;

/// <summary>Files that come with a form.</summary>
internal static class Uploads
{
    /// <summary>Far more than a file may have: whoever chose too large a one is told so, and not cut off.</summary>
    public const long MaxSent = 128 * 1024 * 1024;

    /// <summary>A limit as people read it: "20 MB", "4 GB".</summary>
    public static string SizeOf(long bytes) => bytes >= 1L << 30 ? $"{bytes >> 30} GB" : $"{bytes >> 20} MB";

    /// <summary>Null where none was chosen, or it is empty or too large.</summary>
    public static async Task<byte[]?> Read(IFormFile? file, CancellationToken cancel)
    {
        if (file is not { Length: > 0 and <= FileQueries.MaxBytes })
            return null;
        var content = new byte[file.Length];
        await using var read = file.OpenReadStream();
        await read.ReadExactlyAsync(content, cancel);
        return content;
    }
}
