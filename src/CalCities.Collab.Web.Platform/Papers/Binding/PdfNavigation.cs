using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Tokens;

namespace CalCities.Collab.Papers.Binding;

/// <summary>Reads where a file's links and bookmarks lead: to one of its own pages, counted from 0, or to a web or mail address.</summary>
internal sealed class PdfNavigation
{
    /// <summary>Two for each page of the longest file. Later ones are left out.</summary>
    public const int MaxBookmarks = 2 * PdfBinder.MaxPagesOfFile;

    /// <summary>Bookmarks below this level are left out.</summary>
    private const int MaxDepth = 12;

    private const int MaxTitle = 200, MaxAddress = 2_000;

    private readonly PdfSource source;
    private readonly Dictionary<IndirectReference, int> pageNumbers = [];
    private readonly Dictionary<string, IToken> named = new(StringComparer.Ordinal);

    public PdfNavigation(PdfSource source, IEnumerable<IndirectReference?> pages)
    {
        this.source = source;
        foreach (var (index, page) in pages.Index())
        {
            if (page is { } reference)
                pageNumbers.TryAdd(reference, index);
        }

        ReadNames();
    }

    /// <summary>Null unless it leads to a page of this file.</summary>
    public int? PageOf(DictionaryToken link)
    {
        var action = source.Get<DictionaryToken>(link, "A");
        var place = source.Resolve(source.Name(action, "S") is "GoTo" ? PdfSource.Raw(action, "D") : PdfSource.Raw(link, "Dest"));
        if (source.TextOf(place) is { } name)
            place = source.Resolve(named.GetValueOrDefault(name));
        if (place is DictionaryToken wrapped)
            place = source.Get<ArrayToken>(wrapped, "D");
        return place is ArrayToken { Data: [IndirectReferenceToken page, ..] } && pageNumbers.TryGetValue(page.Data, out var number)
            ? number
            : null;
    }

    /// <summary>Null for anything that could run a script or open a file on the reader's computer.</summary>
    public string? AddressOf(DictionaryToken link)
    {
        var address = source.TextOf(PdfSource.Raw(source.Get<DictionaryToken>(link, "A"), "URI"))?.Trim();
        return address is { Length: <= MaxAddress } && Uri.TryCreate(address, UriKind.Absolute, out var parsed)
            && parsed.Scheme is "http" or "https" or "mailto"
            ? address
            : null;
    }

    public ImmutableArray<PdfBookmark> Bookmarks() => BookmarksBelow(source.Get<DictionaryToken>(source.Catalog, "Outlines"), 0, []);

    /// <summary>A heading that leads nowhere takes the page of the first bookmark below it.</summary>
    private ImmutableArray<PdfBookmark> BookmarksBelow(DictionaryToken? parent, int depth, HashSet<IndirectReference> seen)
    {
        var level = ImmutableArray.CreateBuilder<PdfBookmark>();
        var next = depth < MaxDepth ? PdfSource.Raw(parent, "First") : null;
        while (next is IndirectReferenceToken reference && seen.Count < MaxBookmarks && seen.Add(reference.Data)
            && source.Resolve(reference) is DictionaryToken entry)
        {
            var below = BookmarksBelow(entry, depth + 1, seen);
            var title = PlainText.Line(source.TextOf(PdfSource.Raw(entry, "Title")));
            if ((PageOf(entry) ?? below.FirstOrDefault()?.To.Page) is { } page)
                level.Add(new(title[..Math.Min(title.Length, MaxTitle)], new(page), below) { IsFolded = true });
            next = PdfSource.Raw(entry, "Next");
        }

        return level.ToImmutable();
    }

    /// <summary>Places can have names, in a dictionary or in a tree (ISO 32000-1, 12.3.2.3).</summary>
    private void ReadNames()
    {
        foreach (var (name, place) in (source.Get<DictionaryToken>(source.Catalog, "Dests") ?? DictionaryToken.Empty).Data)
            named[name] = place;
        var seen = new HashSet<IndirectReference>();
        var waiting = new Stack<IToken?>([PdfSource.Raw(source.Get<DictionaryToken>(source.Catalog, "Names"), "Dests")]);
        while (waiting.TryPop(out var next))
        {
            var node = source.Resolve(next) as DictionaryToken;
            foreach (var pair in (source.Get<ArrayToken>(node, "Names")?.Data ?? []).Chunk(2))
                named[source.TextOf(pair[0]) ?? ""] = pair[^1];
            foreach (var kid in (source.Get<ArrayToken>(node, "Kids")?.Data ?? []).OfType<IndirectReferenceToken>())
            {
                if (seen.Add(kid.Data))
                    waiting.Push(kid);
            }
        }
    }
}
