using CalCities.Collab.Shell;
using UglyToad.PdfPig.Exceptions;

namespace CalCities.Collab.Papers.Binding;

/// <summary>A file that the binder took. Bookmarks count its own pages from 0. Enclosures are comments and attached files.</summary>
public sealed record PdfCopy(
    ImmutableArray<PdfSheet> Sheets, ImmutableArray<PdfBookmark> Bookmarks, bool LacksEnclosures, PdfReadability Readability);

/// <summary>Writes a tagged PDF of the hub's own pages and those of uploads. Uploads are taken first, one at a time.</summary>
public sealed class PdfBinder(Stream target)
{
    /// <summary>An environmental impact report.</summary>
    public const int MaxPagesOfFile = 1_000;

    /// <summary>More than fit into the largest upload.</summary>
    private const int MaxPagesSearched = 20_000;

    /// <summary>Three times the largest upload, since a copy is packed less tightly.</summary>
    private const long MaxCopyBytes = 60 * 1024 * 1024;

    private readonly PdfFile file = new(target);

    public long Length => file.Output.Length;

    /// <summary>The copy is only searched for failed redactions, so it also takes files that a packet would show wrongly.</summary>
    private bool IsForSearch { get; init; }

    /// <summary>Why this file may not be bound; null if it may. An upload is asked through <see cref="PdfCheck"/>.</summary>
    public static Refusal? Validate(byte[] content) => Validate(content, isForSearch: false);

    /// <summary>The first failed redaction, whatever else is wrong with the file. Ask through <see cref="PdfCheck"/>.</summary>
    public static Refusal? CoversIn(byte[] content) =>
        Validate(content, isForSearch: true) is { Code: PdfRefusals.CoveredCode } covered ? covered : null;

    /// <summary>Copies a file's pages, or else says why not. The file has passed <see cref="PdfCheck"/>.</summary>
    public (PdfCopy? Copy, Refusal? Refusal) Take(byte[] content, int maxPages = MaxPagesOfFile)
    {
        try
        {
            using var source = PdfSource.Open(content, isForSearch: IsForSearch);
            var found = source.Pages().Take(maxPages + 1).ToArray();
            if (found.Length == 0 || found.Length > maxPages)
                return (null, found.Length == 0 ? FileFormatRefusals.Damaged : PdfRefusals.TooManyPages);
            var (pages, annotations) = (Array.ConvertAll(found, one => one.Page), new PdfAnnotations(source));
            if ((IsForSearch ? annotations.UnappliedRedaction(pages) : annotations.Validate(pages)) is { } refusal)
                return (null, refusal);
            var navigation = new PdfNavigation(source, found.Select(one => one.Reference));
            var copier = new PdfPageCopier(source, annotations, navigation, file.Output);
            var (sheets, start) = (ImmutableArray.CreateBuilder<PdfSheet>(), Length);

            // The hub has no validator, so another program's claim of PDF/UA counts for nothing.
            var tags = PdfOutput.HasChecksum(content) ? new PdfOwnTags(source) : null;
            foreach (var (number, page) in pages.Index())
            {
                sheets.Add(tags is null ? copier.Copy(page, number) : copier.Copy(page, number, tags));
                if (Length - start > MaxCopyBytes)
                    return (null, PdfRefusals.TooDetailed);
            }

            var (all, off) = copier.CopyLayers();
            file.AddLayers(all, off);
            var readability = PdfAccessibility.Of(source, pages);
            return (new(sheets.ToImmutable(), navigation.Bookmarks(), annotations.HasEnclosures(pages), readability), null);
        }
        catch (Exception failure) // A parser meets a damaged file with whatever exception comes first.
        {
            return (null, failure switch
            {
                PdfDocumentEncryptedException => PdfRefusals.Encrypted,
                InternalBufferOverflowException or OutOfMemoryException => PdfRefusals.TooDetailed,
                _ => FileFormatRefusals.Damaged,
            });
        }
    }

    /// <inheritdoc cref="PdfFile.Finish" />
    public void Finish(string title, IReadOnlyList<PdfPage> pages, ImmutableArray<PdfBookmark> bookmarks, Typesetter? type) =>
        file.Finish(title, pages, bookmarks, type);

    private static Refusal? Validate(byte[] content, bool isForSearch)
    {
        using var bound = new MemoryStream();
        var binder = new PdfBinder(bound) { IsForSearch = isForSearch };
        var (copy, refusal) = binder.Take(content, isForSearch ? MaxPagesSearched : MaxPagesOfFile);
        if (copy is null)
            return refusal;
        binder.Finish("", [.. copy.Sheets.Select(sheet => PdfPage.Of(new(sheet, new("Div"), KeepsSize: true)))], [], type: null);
        try
        {
            return PdfCovers.FirstPageIn(bound.ToArray()) is { } page ? PdfRefusals.Covered(page) : null;
        }
        catch (OutOfMemoryException)
        {
            return PdfRefusals.TooDetailed;
        }
    }
}
