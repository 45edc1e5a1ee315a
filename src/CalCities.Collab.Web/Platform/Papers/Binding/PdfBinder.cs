using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.Shell;
using UglyToad.PdfPig.Exceptions;
using static CalCities.Collab.Papers.PdfOutput;

namespace CalCities.Collab.Papers;

internal sealed record PdfBookmark(string Title, PaperPlace To, ImmutableArray<PdfBookmark> Below)
{
    /// <summary>Those below it show only when the reader opens it.</summary>
    public bool IsFolded { get; init; }

    public PdfBookmark MovedBy(int pages) =>
        this with { To = To with { Page = To.Page + pages }, Below = [.. Below.Select(bookmark => bookmark.MovedBy(pages))] };
}

/// <summary>A file that the binder took. Bookmarks count its own pages from 0. Enclosures are comments and attached files.</summary>
internal sealed record PdfCopy(
    ImmutableArray<PdfSheet> Sheets, ImmutableArray<PdfBookmark> Bookmarks, bool LacksEnclosures, PdfReadability Readability);

/// <summary>Writes a tagged PDF of the hub's own pages and those of uploads. Uploads are taken first, one at a time.</summary>
internal sealed class PdfBinder(Stream target)
{
    /// <summary>An environmental impact report.</summary>
    public const int MaxPagesOfFile = 1_000;

    /// <summary>Three times the largest upload, since a copy is packed less tightly.</summary>
    private const long MaxCopyBytes = 60 * 1024 * 1024;

    private readonly PdfOutput output = new(target);
    private readonly List<string> layers = [], layersOff = [];

    public long Length => output.Length;

    /// <summary>A file of the hub's own pages alone.</summary>
    public static byte[] Write(string title, IReadOnlyList<PdfPage> pages, ImmutableArray<PdfBookmark> bookmarks, Typesetter type)
    {
        using var bytes = new MemoryStream();
        new PdfBinder(bytes).Finish(title, pages, bookmarks, type);
        return bytes.ToArray();
    }

    /// <summary>Why this file may not be bound; null if it may. An upload is asked through <see cref="PdfCheck"/>.</summary>
    public static Refusal? Against(byte[] content)
    {
        using var bound = new MemoryStream();
        var binder = new PdfBinder(bound);
        var (copy, refusal) = binder.Take(content);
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

    /// <summary>Copies a file's pages, or else says why not. The file has passed <see cref="PdfCheck"/>.</summary>
    public (PdfCopy? Copy, Refusal? Refusal) Take(byte[] content, int maxPages = MaxPagesOfFile)
    {
        try
        {
            using var source = PdfSource.Open(content);
            var found = source.Pages().Take(maxPages + 1).ToArray();
            if (found.Length == 0 || found.Length > maxPages)
                return (null, found.Length == 0 ? FileFormatRefusals.Damaged : PdfRefusals.TooManyPages);
            var (pages, annotations) = (Array.ConvertAll(found, one => one.Page), new PdfAnnotations(source));
            if (annotations.Against(pages) is { } refusal)
                return (null, refusal);
            var navigation = new PdfNavigation(source, found.Select(one => one.Reference));
            var copier = new PdfPageCopier(source, annotations, navigation, output);
            var (sheets, start) = (ImmutableArray.CreateBuilder<PdfSheet>(), Length);
            foreach (var (number, page) in pages.Index())
            {
                sheets.Add(copier.Copy(page, number));
                if (Length - start > MaxCopyBytes)
                    return (null, PdfRefusals.TooDetailed);
            }

            var (all, off) = copier.CopyLayers();
            layers.AddRange(all);
            layersOff.AddRange(off);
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

    /// <summary>Writes the pages and ends the file. Places count these pages from 0. A file's sheets must follow each other.</summary>
    public void Finish(string title, IReadOnlyList<PdfPage> pages, ImmutableArray<PdfBookmark> bookmarks, Typesetter? type)
    {
        var (tree, outline, numbers) = (output.Reserve(), output.Reserve(), pages.Select(_ => output.Reserve()).ToArray());
        var writer = new PdfPageWriter(output, numbers, type);
        foreach (var (index, page) in pages.Index())
            writer.Write(page, index, tree);
        output.Write($"<</Type /Pages /Count {Numbers(pages.Count)} /Kids [{string.Join(' ', numbers.Select(Reference))}]>>", tree);
        output.Write($"<</Type /Outlines {WriteBookmarks(bookmarks, outline, writer)}>>", outline);
        var layered = layers.Count == 0
            ? ""
            : $" /OCProperties <</OCGs [{string.Join(' ', layers)}] /D <</OFF [{string.Join(' ', layersOff)}]>>>>";
        var catalog = output.Write($"<</Type /Catalog /Pages {Reference(tree)} /Outlines {Reference(outline)} {writer.Finish()} "
            + $"{(bookmarks.IsEmpty ? "" : "/PageMode /UseOutlines ")}"
            + $"/Lang (en-US) /ViewerPreferences <</DisplayDocTitle true>>{layered}>>");
        output.Finish(catalog, output.Write($"<</Title {Text(title)} /Producer (CalCities Collab)>>"));
    }

    /// <summary>Writes bookmarks of one level, and returns the entries by which their parent names them.</summary>
    private string WriteBookmarks(ImmutableArray<PdfBookmark> bookmarks, int parent, PdfPageWriter pages, bool isFolded = false)
    {
        if (bookmarks.IsEmpty)
            return "";
        var numbers = bookmarks.Select(_ => output.Reserve()).ToArray();
        foreach (var (index, bookmark) in bookmarks.Index())
        {
            var before = index > 0 ? $" /Prev {Reference(numbers[index - 1])}" : "";
            var after = index < numbers.Length - 1 ? $" /Next {Reference(numbers[index + 1])}" : "";
            output.Write(
                $"<</Title {Text(bookmark.Title)} /Parent {Reference(parent)}{before}{after} {pages.Destination(bookmark.To)} "
                + $"{WriteBookmarks(bookmark.Below, numbers[index], pages, bookmark.IsFolded)}>>",
                numbers[index]);
        }

        var count = isFolded ? -CountOf(bookmarks) : CountOf(bookmarks);
        return $"/First {Reference(numbers[0])} /Last {Reference(numbers[^1])} /Count {Numbers(count)}";

        static int CountOf(ImmutableArray<PdfBookmark> level) => level.Sum(bookmark => bookmark.IsFolded ? 1 : 1 + CountOf(bookmark.Below));
    }
}
