using System.Collections.Immutable;
using System.Text;
using CalCities.Collab.Kernel;
using CalCities.Collab.Shell;
using UglyToad.PdfPig.Exceptions;
using static CalCities.Collab.Papers.PdfOutput;

namespace CalCities.Collab.Papers;

/// <summary>A page of a bound PDF. One of our own keeps its size; any other is fitted onto US letter, above the foot.</summary>
internal sealed record BoundPage(PdfSheet Sheet, string Foot, bool IsOwn);

/// <summary>Lines that lead to a place in the PDF, or else to an address.</summary>
internal sealed record PdfLink(PaperPlace From, PaperPlace? To, string? Address);

internal sealed record PdfBookmark(string Title, PaperPlace To, ImmutableArray<PdfBookmark> Below);

/// <summary>Binds the pages of many PDFs into one, with page numbers and bookmarks. Files are taken first, one at a time.</summary>
internal sealed class PdfBinder(Stream target)
{
    /// <summary>An environmental impact report.</summary>
    public const int MaxPagesOfFile = 1_000;

    /// <summary>Three times the largest upload, since a copy is packed less tightly.</summary>
    private const long MaxCopyBytes = 60 * 1024 * 1024;

    private const double Short = 612, Long = 792, Margin = 64, FootHeight = 36, FootLine = 22, FootSize = 8.5;

    /// <summary>Feet are in Helvetica, which every reader has, and so in its alphabet.</summary>
    private static readonly Encoding FootLetters = CodePagesEncodingProvider.Instance.GetEncoding(1252)!;

    private readonly PdfOutput output = new(target);
    private readonly List<string> layers = [], layersOff = [];

    public long Length => output.Length;

    /// <summary>Why this file could not be bound; null if it can. An upload is asked through <see cref="PdfCheck"/>.</summary>
    public static Refusal? Against(byte[] content) => new PdfBinder(Stream.Null).Take(content).Refusal;

    /// <summary>Copies a file's pages, or else says why not. The file is our own, or has passed <see cref="PdfCheck"/>.</summary>
    public (ImmutableArray<PdfSheet> Sheets, Refusal? Refusal) Take(byte[] content, int maxPages = MaxPagesOfFile)
    {
        try
        {
            using var source = PdfSource.Open(content);
            var pages = source.Pages().Take(maxPages + 1).ToArray();
            if (pages.Length == 0 || pages.Length > maxPages)
                return ([], pages.Length == 0 ? FileFormatRefusals.Damaged : PdfRefusals.TooManyPages);
            var (copier, sheets, start) = (new PdfPageCopier(source, output), ImmutableArray.CreateBuilder<PdfSheet>(), Length);
            foreach (var page in pages)
            {
                sheets.Add(copier.Copy(page));
                if (Length - start > MaxCopyBytes)
                    return ([], PdfRefusals.TooDetailed);
            }

            var (all, off) = copier.CopyLayers();
            layers.AddRange(all);
            layersOff.AddRange(off);
            return (sheets.ToImmutable(), null);
        }
        catch (Exception failure) // A parser meets a damaged file with whatever exception comes first.
        {
            return ([], failure switch
            {
                PdfDocumentEncryptedException => PdfRefusals.Encrypted,
                InternalBufferOverflowException or OutOfMemoryException => PdfRefusals.TooDetailed,
                _ => FileFormatRefusals.Damaged,
            });
        }
    }

    /// <summary>Writes the pages and ends the file. Places count these pages from 0.</summary>
    public void Finish(string title, IReadOnlyList<BoundPage> pages, IEnumerable<PdfLink> links, ImmutableArray<PdfBookmark> bookmarks)
    {
        var (tree, outline, numbers) = (output.Reserve(), output.Reserve(), pages.Select(_ => output.Reserve()).ToArray());
        var font = output.Write("<</Type /Font /Subtype /Type1 /BaseFont /Helvetica /Encoding /WinAnsiEncoding>>");
        var linksByPage = links.ToLookup(link => link.From.Page);
        foreach (var (index, page) in pages.Index())
        {
            var (width, height) = page.Sheet.Width > page.Sheet.Height ? (Long, Short) : (Short, Long);
            var drawing = $"q {Fitted(page, width, height)} cm /Sheet Do Q\n{Foot(page.Foot, index + 1, pages.Count, width)}";
            output.Write(
                $"<</Type /Page /Parent {Reference(tree)} /MediaBox [{Numbers(0, 0, width, height)}] "
                + $"/Resources <</XObject <</Sheet {Reference(page.Sheet.Form)}>> /Font <</Foot {Reference(font)}>>>> "
                + $"/Contents {Reference(output.WriteStream("", Encoding.ASCII.GetBytes(drawing)))} "
                + $"/Annots [{string.Join(' ', linksByPage[index].Select(link => Reference(WriteLink(link, numbers))))}]>>",
                numbers[index]);
        }

        output.Write($"<</Type /Pages /Count {Numbers(pages.Count)} /Kids [{string.Join(' ', numbers.Select(Reference))}]>>", tree);
        output.Write($"<</Type /Outlines {WriteBookmarks(bookmarks, outline, numbers)}>>", outline);
        var layered = layers.Count == 0
            ? ""
            : $" /OCProperties <</OCGs [{string.Join(' ', layers)}] /D <</OFF [{string.Join(' ', layersOff)}]>>>>";
        var catalog = output.Write($"<</Type /Catalog /Pages {Reference(tree)} /Outlines {Reference(outline)} /PageMode /UseOutlines "
            + $"/Lang (en-US) /ViewerPreferences <</DisplayDocTitle true>>{layered}>>");
        output.Finish(catalog, output.Write($"<</Title {Text(title)} /Producer (CalCities Collab)>>"));
    }

    /// <summary>Centered, and never enlarged.</summary>
    private static string Fitted(BoundPage page, double width, double height)
    {
        if (page.IsOwn)
            return Numbers(1, 0, 0, 1, 0, 0);
        var (sheet, room) = (page.Sheet, height - FootHeight);
        var scale = Math.Min(1, Math.Min(width / sheet.Width, room / sheet.Height));
        return Numbers(scale, 0, 0, scale, (width - sheet.Width * scale) / 2, FootHeight + (room - sheet.Height * scale) / 2);
    }

    private static string Foot(string words, int number, int count, double width)
    {
        // Helvetica's letters and digits are about half as wide as they are high.
        var place = FormattableString.Invariant($"Page {number} of {count}");
        return Line(words, Margin) + Line(place, width - Margin - place.Length * FootSize / 2);

        static string Line(string text, double left) =>
            $"BT /Foot {Numbers(FootSize)} Tf {Numbers(left, FootLine)} Td {Bytes(FootLetters.GetBytes(text))} Tj ET\n";
    }

    private static string Destination(PaperPlace place, int[] pages) =>
        $"/Dest [{Reference(pages[place.Page])} /XYZ null {(place.Top > Margin ? Numbers(Long - place.Top) : Numbers(Long))} null]";

    private int WriteLink(PdfLink link, int[] pages)
    {
        var leads = link.To is { } to ? Destination(to, pages) : $"/A <</S /URI /URI {Bytes(Encoding.UTF8.GetBytes(link.Address!))}>>";
        var area = Numbers(Margin, Long - link.From.Bottom, Short - Margin, Long - link.From.Top);
        return output.Write($"<</Type /Annot /Subtype /Link /Rect [{area}] /Border [0 0 0] {leads}>>");
    }

    /// <summary>Writes bookmarks of one level, all unfolded, and returns the entries by which their parent names them.</summary>
    private string WriteBookmarks(ImmutableArray<PdfBookmark> bookmarks, int parent, int[] pages)
    {
        if (bookmarks.IsEmpty)
            return "";
        var numbers = bookmarks.Select(_ => output.Reserve()).ToArray();
        foreach (var (index, bookmark) in bookmarks.Index())
        {
            var before = index > 0 ? $" /Prev {Reference(numbers[index - 1])}" : "";
            var after = index < numbers.Length - 1 ? $" /Next {Reference(numbers[index + 1])}" : "";
            output.Write(
                $"<</Title {Text(bookmark.Title)} /Parent {Reference(parent)}{before}{after} {Destination(bookmark.To, pages)} "
                + $"{WriteBookmarks(bookmark.Below, numbers[index], pages)}>>",
                numbers[index]);
        }

        return $"/First {Reference(numbers[0])} /Last {Reference(numbers[^1])} /Count {Numbers(CountOf(bookmarks))}";

        static int CountOf(ImmutableArray<PdfBookmark> level) => level.Sum(bookmark => 1 + CountOf(bookmark.Below));
    }
}
