using UglyToad.PdfPig.Core;

namespace CalCities.Collab.Papers.Binding;

/// <summary>The inside of some closed outlines on a page, cut to the area that clips it, if there is one.</summary>
internal sealed class PdfArea(PdfPoint[][] outlines, FillingRule rule, PdfArea? clip)
{
    /// <summary>Of the outlines, without the clip.</summary>
    public PdfRectangle Bounds { get; } = PdfSource.Around([.. outlines.SelectMany(points => points).DefaultIfEmpty()]) ?? default;

    public double ShorterSide => Math.Min(Bounds.Width, Bounds.Height);

    private PdfArea? Clip => clip;

    public bool Contains(PdfPoint point)
    {
        for (var area = this; area is not null; area = area.Clip)
        {
            if (!area.Surrounds(point))
                return false;
        }

        return true;
    }

    /// <summary>Counts the edges that cross a ray from the point to the right (ISO 32000-1, 8.5.3.3).</summary>
    private bool Surrounds(PdfPoint point)
    {
        if (point.X < Bounds.BottomLeft.X || point.X > Bounds.TopRight.X || point.Y < Bounds.BottomLeft.Y || point.Y > Bounds.TopRight.Y)
            return false;
        var winding = 0;
        foreach (var points in outlines)
        {
            for (var index = 0; index < points.Length; index++)
            {
                var (from, to) = (points[index], points[(index + 1) % points.Length]);
                if (from.Y > point.Y != to.Y > point.Y && from.X + (point.Y - from.Y) / (to.Y - from.Y) * (to.X - from.X) > point.X)
                    winding += to.Y > from.Y ? 1 : -1;
            }
        }

        return rule == FillingRule.EvenOdd ? winding % 2 != 0 : winding != 0;
    }
}
