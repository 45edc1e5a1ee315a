using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Geometry;
using UglyToad.PdfPig.Graphics;
using UglyToad.PdfPig.Graphics.Colors;
using UglyToad.PdfPig.Graphics.Core;
using UglyToad.PdfPig.Graphics.Operations;
using UglyToad.PdfPig.PdfFonts;
using UglyToad.PdfPig.Tokens;

namespace CalCities.Collab.Papers.Binding;

internal enum Paint
{
    Other = 0,
    Black = 1,

    /// <summary>An opaque rectangle of any color, added as markup.</summary>
    DrawnBox = 2,
    Picture = 3,
}

internal sealed record PaintedShape(PdfArea Area, Paint Paint);

/// <summary>A letter or digit, by a point near its foot and one near its head. ShapesBefore were painted earlier than it.</summary>
internal sealed record PaintedLetter(PdfPoint Low, PdfPoint High, bool IsBlack, int ShapesBefore);

/// <summary>Records the shapes and letters of a page in the order in which they are painted. Curves count as straight lines.</summary>
internal sealed class PdfPainting(int number, BasePageFactory<PdfPainting> file, CropBox box, UserSpaceUnit unit)
    : BaseStreamProcessor<PdfPainting>(number, file.ResourceStore, file.PdfScanner, file.PageContentParser, file.FilterProvider, box, unit,
        new PageRotationDegrees(0), TransformationMatrix.Identity, file.ParsingOptions)
{
    /// <summary>In points. Anything thinner is a rule, an underline or a strike-out.</summary>
    private const double MinSide = 3;

    /// <summary>Of red, green and blue, from 0 to 1. Black ink comes to about 0.14.</summary>
    private const double MaxBlack = 0.2;

    private readonly List<List<PdfPoint>> path = [];
    private readonly Stack<PdfArea?> savedClips = new();
    private PdfArea? clip;
    private bool isInBox, isInFaintGroup;

    public List<PaintedShape> Shapes { get; } = [];

    public List<PaintedLetter> Letters { get; } = [];

    public override PdfPainting Process(int pageNumberCurrent, IReadOnlyList<IGraphicsStateOperation> operations)
    {
        GetCurrentState().CurrentStrokingColor = GetCurrentState().CurrentNonStrokingColor = GrayColor.Black;
        ProcessOperations(operations);
        return this;
    }

    public override void PushState()
    {
        base.PushState();
        savedClips.Push(clip);
    }

    public override void PopState()
    {
        base.PopState();
        if (savedClips.TryPop(out var saved))
            clip = saved;
    }

    /// <summary>Whatever a nested drawing leaves unfinished must not shift the markup that is drawn after it.</summary>
    public override void ApplyXObject(NameToken xObjectName)
    {
        var (wasInBox, wasFaint, depth) = (isInBox, isInFaintGroup, StackSize);
        isInBox |= xObjectName.Data.StartsWith(PdfPageCopier.BoxName, StringComparison.Ordinal);
        isInFaintGroup = !IsOpaque(GetCurrentState().AlphaConstantNonStroking);
        try
        {
            base.ApplyXObject(xObjectName);
        }
        finally
        {
            while (StackSize > depth)
                PopState();
            (isInBox, isInFaintGroup) = (wasInBox, wasFaint);
        }
    }

    public override void RenderGlyph(
        IFont font, CurrentGraphicsState currentState, double fontSize, double pointSize, int code, string unicode, long currentOffset,
        in TransformationMatrix renderingMatrix, in TransformationMatrix textMatrix, in TransformationMatrix transformationMatrix,
        CharacterBoundingBox characterBoundingBox)
    {
        if (unicode is [var sign] && (char.IsWhiteSpace(sign) || char.IsPunctuation(sign)))
            return;
        var (matrix, middle) = (renderingMatrix.Multiply(textMatrix).Multiply(transformationMatrix), characterBoundingBox.Width / 2);
        var (low, high) = (matrix.Transform(new PdfPoint(middle, 0.15)), matrix.Transform(new PdfPoint(middle, 0.5)));
        var isBlack = currentState.FontState.TextRenderingMode == TextRenderingMode.Fill && IsBlack(currentState.CurrentNonStrokingColor)
            && IsOpaque(currentState.AlphaConstantNonStroking);
        if (clip?.Contains(low) != false)
            Letters.Add(new(low, high, isBlack, Shapes.Count));
    }

    public override void BeginSubpath() => path.Add([]);

    public override PdfPoint? CloseSubpath() => path is [.., [var start, ..]] ? start : null;

    public override void MoveTo(double x, double y)
    {
        BeginSubpath();
        LineTo(x, y);
    }

    public override void LineTo(double x, double y) => path.LastOrDefault()?.Add(CurrentTransformationMatrix.Transform(new PdfPoint(x, y)));

    public override void BezierCurveTo(double x2, double y2, double x3, double y3) => LineTo(x3, y3);

    public override void BezierCurveTo(double x1, double y1, double x2, double y2, double x3, double y3) => LineTo(x3, y3);

    public override void Rectangle(double x, double y, double width, double height) => path.Add([.. Corners(x, y, width, height)]);

    public override void ClosePath()
    {
    }

    public override void EndPath() => path.Clear();

    public override void FillPath(FillingRule fillingRule, bool close)
    {
        Add(AreaOfPath(fillingRule), PaintOf(GetCurrentState().CurrentNonStrokingColor, GetCurrentState().AlphaConstantNonStroking));
        EndPath();
    }

    public override void FillStrokePath(FillingRule fillingRule, bool close) => FillPath(fillingRule, close);

    /// <summary>A broad black stroke is a felt pen.</summary>
    public override void StrokePath(bool close)
    {
        var (state, matrix) = (GetCurrentState(), CurrentTransformationMatrix);
        var width = state.LineWidth * Math.Sqrt(Math.Abs(matrix.A * matrix.D - matrix.B * matrix.C));
        if (width >= MinSide && IsBlack(state.CurrentStrokingColor) && IsOpaque(state.AlphaConstantStroking))
        {
            foreach (var (from, to) in path.SelectMany(points => points.Zip(points.Skip(1))))
            {
                var (sin, cos) = Math.SinCos(Math.Atan2(to.Y - from.Y, to.X - from.X));
                var (x, y) = (-sin * width / 2, cos * width / 2);
                PdfPoint[] band = [from.Translate(x, y), to.Translate(x, y), to.Translate(-x, -y), from.Translate(-x, -y)];
                Shapes.Add(new(new([band], FillingRule.NonZeroWinding, clip), Paint.Black));
            }
        }

        EndPath();
    }

    public override void ModifyClippingIntersect(FillingRule clippingRule) => clip = AreaOfPath(clippingRule);

    public override void PaintShading(NameToken shadingName)
    {
        if (clip is not null)
            Add(clip, Paint.Other);
    }

    public override void BeginMarkedContent(NameToken name, NameToken? propertyDictionaryName, DictionaryToken? properties)
    {
    }

    public override void EndMarkedContent()
    {
    }

    /// <summary>Readers skip an instruction that they can't carry out, so it is no reason to refuse the file or to stop looking.</summary>
    protected override void ProcessOperations(IReadOnlyList<IGraphicsStateOperation> operations)
    {
        foreach (var operation in operations)
        {
            try
            {
                operation.Run(this);
            }
            catch (Exception failure) when (failure is not OutOfMemoryException)
            {
                EndPath();
            }
        }
    }

    protected override void ClipToRectangle(PdfRectangle rectangle, FillingRule clippingRule) =>
        clip = new([Corners(rectangle.Left, rectangle.Bottom, rectangle.Width, rectangle.Height)], clippingRule, clip);

    protected override void RenderXObjectImage(XObjectContentRecord xObjectContentRecord) => AddPicture();

    protected override void RenderInlineImage(InlineImage inlineImage) => AddPicture();

    private static bool IsBlack(IColor? color) =>
        color is not (null or PatternColor) && color.ToRGBValues() is ( <= MaxBlack, <= MaxBlack, <= MaxBlack);

    private bool IsOpaque(double alpha) =>
        alpha > 0.95 && !isInFaintGroup && GetCurrentState() is { SoftMask: null, BlendMode: BlendMode.Normal or BlendMode.Multiply };

    private Paint PaintOf(IColor? color, double alpha)
    {
        if (!IsOpaque(alpha))
            return Paint.Other;
        if (isInBox && GetCurrentState().BlendMode == BlendMode.Normal)
            return Paint.DrawnBox;
        return IsBlack(color) ? Paint.Black : Paint.Other;
    }

    private PdfArea AreaOfPath(FillingRule rule) => new([.. path.Select(points => points.ToArray())], rule, clip);

    private PdfPoint[] Corners(double x, double y, double width, double height) => Array.ConvertAll<PdfPoint, PdfPoint>(
        [new(x, y), new(x + width, y), new(x + width, y + height), new(x, y + height)], one => CurrentTransformationMatrix.Transform(one));

    private void AddPicture() => Add(new([Corners(0, 0, 1, 1)], FillingRule.NonZeroWinding, clip), Paint.Picture);

    private void Add(PdfArea area, Paint paint)
    {
        if (area.ShorterSide >= MinSide || paint == Paint.Picture)
            Shapes.Add(new(area, paint));
    }
}
