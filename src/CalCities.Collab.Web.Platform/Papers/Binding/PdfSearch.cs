using CalCities.Collab.Shell;

namespace CalCities.Collab.Papers.Binding;

/// <summary>Searches a PDF for comments and attached files, which are not on its pages.</summary>
internal static class PdfSearch
{
    /// <summary>Most files name nothing that could hold any, and need no checking process. One without an end opens nowhere.</summary>
    public static async Task<HiddenParts> Ask(byte[] content)
    {
        if (!PdfSource.HasEnd(content) || !MayHoldAny(content))
            return HiddenParts.None;
        using var check = new PdfCheck();
        return await check.HiddenPartsOf(content, CancellationToken.None);
    }

    /// <summary>Only the checking process calls it.</summary>
    public static HiddenParts In(byte[] content)
    {
        try
        {
            using var source = PdfSource.Open(content, isForSearch: true);
            var hasAny = new PdfAnnotations(source).HasEnclosures(source.Pages().Select(one => one.Page));
            return hasAny ? HiddenParts.PdfEnclosures : HiddenParts.None;
        }
        catch (Exception) // A password or any damage also keeps the search for failed redactions from reading it.
        {
            return HiddenParts.PdfUnchecked;
        }
    }

    private static bool MayHoldAny(ReadOnlySpan<byte> content) => content.IndexOf("/Annots"u8) >= 0
        || content.IndexOf("/EmbeddedFiles"u8) >= 0
        || content.IndexOf("/ObjStm"u8) >= 0
        || content.IndexOf("/Encrypt"u8) >= 0;
}
