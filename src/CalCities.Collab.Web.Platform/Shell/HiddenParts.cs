using System.Security.Cryptography;
using CalCities.Collab.Papers.Binding;

namespace CalCities.Collab.Shell;

/// <summary>What a document carries beside what its sender may have meant to show.</summary>
[Flags]
public enum HiddenParts
{
    None = 0,
    Comments = 1,
    TrackedChanges = 2,
    HiddenText = 4,
    SpeakerNotes = 8,
    HiddenSlides = 16,
    HiddenSheets = 32,
    HiddenCells = 64,
    EmbeddedFiles = 128,

    /// <summary>Some of it is too large or too damaged to be searched.</summary>
    Unchecked = 256,

    /// <summary>A PDF's comments or attached files.</summary>
    PdfEnclosures = 512,

    /// <summary>A PDF has a password or is damaged.</summary>
    PdfUnchecked = 1024,
}

/// <summary>Finds the hidden parts of a file that is passed on as it is, and remembers the answer by the file's hash.</summary>
public static class HiddenContent
{
    /// <summary>The files of some years.</summary>
    private const int MaxFindings = 20_000;

    private static readonly BoundedCache Findings = new(MaxFindings);

    private static readonly (HiddenParts Part, string Words)[] Names =
    [
        (HiddenParts.Comments, "comments"),
        (HiddenParts.TrackedChanges, "tracked changes"),
        (HiddenParts.HiddenText, "hidden text"),
        (HiddenParts.SpeakerNotes, "speaker notes"),
        (HiddenParts.HiddenSlides, "hidden slides or objects"),
        (HiddenParts.HiddenSheets, "hidden sheets"),
        (HiddenParts.HiddenCells, "hidden rows or columns"),
        (HiddenParts.EmbeddedFiles, "embedded files"),
        (HiddenParts.Unchecked, "parts that the hub couldn’t check"),
        (HiddenParts.PdfEnclosures, "comments or attached files"),
        (HiddenParts.PdfUnchecked, "pages that the hub couldn’t check"),
    ];

    public static string HashOf(byte[] content) => Convert.ToHexStringLower(SHA256.HashData(content));

    public static Task<HiddenParts> In(FileFormat format, byte[] content, CancellationToken cancel) =>
        In(format, HashOf(content), () => Task.FromResult<byte[]?>(content), cancel);

    /// <summary>The same for a stored file, which is read only if this host hasn't searched it yet. One that is gone has none.</summary>
    public static async Task<HiddenParts> In(FileFormat format, string hash, Func<Task<byte[]?>> read, CancellationToken cancel)
    {
        if (format is not (FileFormat.Word or FileFormat.Excel or FileFormat.PowerPoint or FileFormat.Pdf))
            return HiddenParts.None;
        var finding = await Findings.GetOrMake<Finding>((hash, format), Search, cancel);
        return finding?.Parts ?? HiddenParts.None;

        async Task<Finding?> Search()
        {
            if (await read() is not { } content)
                return null;
            var parts = format == FileFormat.Pdf ? await PdfSearch.Ask(content) : OfficeSearch.In(content);
            return Findings.Set((hash, format), new Finding(parts));
        }
    }

    /// <summary>"comments, tracked changes and hidden text".</summary>
    public static string InWords(this HiddenParts parts)
    {
        string[] names = [.. Names.Where(name => parts.HasFlag(name.Part)).Select(name => name.Words)];
        return names.Length < 2 ? string.Concat(names) : $"{string.Join(", ", names[..^1])} and {names[^1]}";
    }

    /// <summary>What follows a sentence that names the file.</summary>
    public static string Warning(this HiddenParts parts)
    {
        var remedy = parts is HiddenParts.PdfEnclosures or HiddenParts.PdfUnchecked
            ? "print it to a new PDF, without comments or a password"
            : "choose File, Info, Check for Issues and Inspect Document in Word, Excel or PowerPoint";
        return $"It has {parts.InWords()}, which its readers would get too. For a clean copy, {remedy}.";
    }

    private sealed record Finding(HiddenParts Parts);
}
