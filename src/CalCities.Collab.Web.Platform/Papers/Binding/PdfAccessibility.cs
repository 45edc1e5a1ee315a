using UglyToad.PdfPig.Tokens;

namespace CalCities.Collab.Papers.Binding;

/// <summary>Tells a tagged PDF from an untagged one and from a scan.</summary>
public static class PdfAccessibility
{
    /// <summary>Only for a file that has passed <see cref="PdfCheck"/>, which reads the same entries.</summary>
    public static PdfReadability Of(byte[] content)
    {
        using var source = PdfSource.Open(content);
        return Of(source, [.. source.Pages().Select(one => one.Page)]);
    }

    /// <summary>A scan has a picture and no font on most of its pages. One with recognized text counts as untagged.</summary>
    public static PdfReadability Of(PdfSource source, IReadOnlyCollection<DictionaryToken> pages)
    {
        if (source.Get<DictionaryToken>(source.Catalog, "StructTreeRoot") is { } tags && PdfSource.Raw(tags, "K") is not null)
            return PdfReadability.Tagged;
        var pictures = pages.Select(page => source.Get<DictionaryToken>(page, "Resources")).Count(resources =>
            source.Get<DictionaryToken>(resources, "Font") is null or { Data.Count: 0 } && HasOnlyPictures(source, resources));
        return 2 * pictures > pages.Count ? PdfReadability.Scan : PdfReadability.Untagged;
    }

    private static bool HasOnlyPictures(PdfSource source, DictionaryToken? resources) =>
        source.Get<DictionaryToken>(resources, "XObject") is { Data.Count: > 0 } drawn
        && drawn.Data.Values.All(one => source.Name((source.Resolve(one) as StreamToken)?.StreamDictionary, "Subtype") is "Image");
}
