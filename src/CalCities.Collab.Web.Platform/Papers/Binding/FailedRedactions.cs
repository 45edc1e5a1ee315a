using System.Security.Cryptography;

namespace CalCities.Collab.Papers.Binding;

/// <summary>Looks for text under a box in a file that is passed on as it is, and remembers the answer by the file's hash.</summary>
public static class FailedRedactions
{
    /// <summary>The files of some years.</summary>
    private const int MaxVerdicts = 20_000;

    private static readonly BoundedCache Verdicts = new(MaxVerdicts);

    /// <summary>Null if the file is no PDF, has no failed redaction, or can't be read.</summary>
    public static async Task<Refusal?> In(FileFormat format, byte[] content, CancellationToken cancel)
    {
        if (format != FileFormat.Pdf || !PdfSource.HasEnd(content))
            return null;
        var hash = Convert.ToHexStringLower(SHA256.HashData(content));
        return (await Verdicts.GetOrMake<Verdict>(hash, Check, cancel))!.Refusal;

        async Task<Verdict?> Check()
        {
            using var check = new PdfCheck();
            return Verdicts.Set(hash, new Verdict(await check.CoversIn(content, CancellationToken.None)));
        }
    }

    private sealed record Verdict(Refusal? Refusal);
}
