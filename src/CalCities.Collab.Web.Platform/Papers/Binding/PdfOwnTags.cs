using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Tokens;

namespace CalCities.Collab.Papers.Binding;

/// <summary>Reads back the tags of a file that a hub wrote. There, the order of the marked content is the order of reading.</summary>
internal sealed class PdfOwnTags(PdfSource source)
{
    /// <summary>Far deeper than packets within packets nest their tags. It ends a circle.</summary>
    private const int MaxDepth = 64;

    private readonly Dictionary<IndirectReference, PdfTag> known = [];

    /// <summary>Each key, counted from 0, is followed by a page's tags or by a link's tag.</summary>
    private readonly IReadOnlyList<IToken> parents = source.Get<ArrayToken>(
        source.Get<DictionaryToken>(source.Get<DictionaryToken>(source.Catalog, "StructTreeRoot"), "ParentTree"), "Nums")?.Data ?? [];

    public ImmutableArray<PdfTag> OfPage(DictionaryToken page) =>
        [.. ((ArrayToken)ParentOf(page, "StructParents")).Data.Select(element => TagOf(element, 0) ?? throw Damaged())];

    public PdfTag? OfLink(DictionaryToken link) => TagOf(ParentOf(link, "StructParent"), 0);

    private static InvalidDataException Damaged() => new("The PDF's tags are damaged.");

    private IToken ParentOf(DictionaryToken owner, string key) =>
        parents[2 * (source.Get<NumericToken>(owner, key) ?? throw Damaged()).Int + 1];

    /// <summary>Null for the document itself.</summary>
    private PdfTag? TagOf(IToken? token, int depth)
    {
        if (token is not IndirectReferenceToken reference || depth > MaxDepth)
            throw Damaged();
        if (known.TryGetValue(reference.Data, out var tag))
            return tag;
        var element = source.Resolve(reference) as DictionaryToken;
        if (source.Name(element, "S") is not { } role || !role.All(char.IsAsciiLetterOrDigit))
            throw Damaged();
        if (role == "Document")
            return null;
        return known[reference.Data] = new(role, TagOf(PdfSource.Raw(element, "P"), depth + 1))
        {
            Alt = source.TextOf(PdfSource.Raw(element, "Alt")),
            ActualText = source.TextOf(PdfSource.Raw(element, "ActualText")),
        };
    }
}
