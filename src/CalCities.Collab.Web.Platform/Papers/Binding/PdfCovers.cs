using UglyToad.PdfPig;
using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Filters;
using UglyToad.PdfPig.Geometry;
using UglyToad.PdfPig.Graphics.Operations;
using UglyToad.PdfPig.Outline.Destinations;
using UglyToad.PdfPig.Parser;
using UglyToad.PdfPig.Tokenization.Scanner;
using UglyToad.PdfPig.Tokens;

namespace CalCities.Collab.Papers.Binding;

/// <summary>
/// Finds the common failed redactions: text under a black shape or a drawn box, black text on a black bar, and a box drawn on a scan.
/// It runs a file's fonts and nested drawings, so only the process of <see cref="PdfCheck"/> may call it with an upload.
/// </summary>
internal static class PdfCovers
{
    /// <summary>A symbol on a map can hide a letter or two of a label.</summary>
    private const int MinLetters = 3;

    /// <summary>In points. A larger dark area is a background, on which dark letters are a shadow or an ornament.</summary>
    private const double MaxBarHeight = 72;

    /// <summary>The first such page, from 1; null if there is none.</summary>
    /// <param name="bound">A binder's copy, in which markup is part of the page.</param>
    public static int? FirstPageIn(byte[] bound)
    {
        using var document = PdfDocument.Open(bound, new ParsingOptions { SkipMissingFonts = true });
        document.AddPageFactory<PdfPainting, Painter>();
        foreach (var number in Enumerable.Range(1, document.NumberOfPages))
        {
            var painting = document.GetPage<PdfPainting>(number);
            if (HidesText(painting.Shapes, painting.Letters) || HidesPicture(painting.Shapes))
                return number;
        }

        return null;
    }

    private static bool HidesText(List<PaintedShape> shapes, List<PaintedLetter> letters)
    {
        var covers = shapes.Index().Where(one => one.Item.Paint is Paint.Black or Paint.DrawnBox).ToArray();
        var run = 0;
        foreach (var letter in letters)
        {
            run = IsHidden(letter, letter.Low) && IsHidden(letter, letter.High) ? run + 1 : 0;
            if (run == MinLetters)
                return true;
        }

        return false;

        bool IsHidden(PaintedLetter letter, PdfPoint point)
        {
            var (index, cover) = Array.FindLast(covers, one => one.Item.Area.Contains(point));
            if (cover is null)
                return false;
            if (index >= letter.ShapesBefore)
                return true;
            return letter.IsBlack && cover is { Paint: Paint.Black, Area.ShorterSide: <= MaxBarHeight }
                && !shapes.Take((index + 1)..letter.ShapesBefore).Any(between => between.Area.Contains(point));
        }
    }

    /// <summary>A real redaction also leaves a black shape on a scan, so only a drawn box counts here.</summary>
    private static bool HidesPicture(List<PaintedShape> shapes) => shapes.Index().Any(box => box.Item.Paint == Paint.DrawnBox
        && shapes.Take(box.Index).Any(below => below.Paint == Paint.Picture && below.Area.Contains(box.Item.Area.Bounds.Centroid)));

    /// <summary>PdfPig makes it by reflection.</summary>
    private sealed class Painter(
        IPdfTokenScanner scanner, IResourceStore store, ILookupFilterProvider filters, IPageContentParser parser, ParsingOptions options)
        : BasePageFactory<PdfPainting>(scanner, store, filters, parser, options)
    {
        protected override PdfPainting ProcessPage(
            int pageNumber, DictionaryToken dictionary, NamedDestinations namedDestinations, MediaBox mediaBox, CropBox cropBox,
            UserSpaceUnit userSpaceUnit, PageRotationDegrees rotation, TransformationMatrix initialMatrix,
            IReadOnlyList<IGraphicsStateOperation> operations) =>
            new PdfPainting(pageNumber, this, cropBox, userSpaceUnit).Process(pageNumber, operations);
    }
}
