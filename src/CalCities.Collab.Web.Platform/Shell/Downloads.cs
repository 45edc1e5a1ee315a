using CalCities.Collab.Hosting;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Papers.Binding;

namespace CalCities.Collab.Shell;

/// <summary>Stored files as responses.</summary>
public static class Downloads
{
    /// <summary>The files of some years.</summary>
    private const int MaxFindings = 20_000;

    private static readonly BoundedCache FindingsByHash = new(MaxFindings);

    /// <summary>Streams a file as an attachment. The caller has checked that this person may see what refers to it.</summary>
    public static IResult AsDownload(this StoredFile file, HttpContext http, string contentType, string name)
    {
        http.Response.ContentLength = file.Length;
        return Results.Stream(body => file.CopyTo(body, http.RequestAborted), contentType, name);
    }

    /// <summary>
    /// The same for an upload, which may have been stored before uploads were checked. Photos lose their place here, and a PDF with a
    /// failed redaction goes only to those who can replace it.
    /// </summary>
    public static async Task<IResult> AsDownload(this StoredFile file, HttpContext http, FileFormat format, string name, bool mayReplace)
    {
        var findings = await FindingsByHash.GetOrMake((file.Hash, format), () => Examine(file, format), http.RequestAborted);
        if (findings!.Covered is { } covered && !mayReplace)
        {
            return new RefusalResult(
                $"This file can’t be downloaded. Ask whoever uploaded it for a new copy, and pass this on: {covered.Sentence}",
                StatusCodes.Status409Conflict);
        }

        if (!findings.HasPlace)
            return file.AsDownload(http, FileFormats.ContentType(format), name);
        return Results.File(Photos.WithoutPlace(format, await Read(file, http.RequestAborted)), FileFormats.ContentType(format), name);
    }

    /// <summary>The answer for a file that the reader may see, and that the store doesn't hand out.</summary>
    public static async Task<IResult> WhyMissing(this FileStore files, FileKind kind, string hash, CancellationToken cancel)
    {
        var takedown = await files.TakedownOf(kind, hash, cancel);
        return takedown?.AsRefusal() ?? Results.NotFound();
    }

    public static IResult AsRefusal(this Takedown takedown) =>
        new RefusalResult($"This file was {takedown.InWords()}.", StatusCodes.Status404NotFound);

    private static async Task<Findings?> Examine(StoredFile file, FileFormat format)
    {
        var content = await Read(file, CancellationToken.None);
        var hasPlace = !Photos.WithoutPlace(format, content).AsSpan().SequenceEqual(content);
        var covered = await FailedRedactions.In(format, content, CancellationToken.None);
        return FindingsByHash.Set((file.Hash, format), new Findings(covered, hasPlace));
    }

    private static async Task<byte[]> Read(StoredFile file, CancellationToken cancel)
    {
        using var content = new MemoryStream((int)file.Length);
        await file.CopyTo(content, cancel);
        return content.ToArray();
    }

    private sealed record Findings(Refusal? Covered, bool HasPlace);
}
