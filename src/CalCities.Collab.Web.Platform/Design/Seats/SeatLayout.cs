namespace CalCities.Collab.Design.Seats;

/// <summary>
/// Places seats in half circles around an empty middle. A seat always has the same size here, so more seats make a larger picture,
/// which the browser scales down. Places are whole numbers, so that two hosts draw the same.
/// </summary>
internal sealed class SeatLayout
{
    /// <summary>The radius of a seat's shape in icons.svg.</summary>
    public const int SeatRadius = 10;

    /// <summary>From the middle of one seat to that of the next, at least.</summary>
    private const int Spacing = 26;

    /// <summary>The radius of a small committee's one row. A smaller one would make its seats too large.</summary>
    private const int MinRadius = 90;

    /// <summary>No row comes closer to the middle than this share of the outer radius, which leaves room for the count.</summary>
    private const int InnermostPercent = 58;

    /// <summary>A committee of up to this many sits in one row, as it does on a dais.</summary>
    private const int MaxInOneRow = 15;

    private const int Margin = SeatRadius + 2;

    private readonly int outerRadius = MinRadius;

    public SeatLayout(int seats)
    {
        while (seats <= MaxInOneRow && Capacity(outerRadius) < seats)
            outerRadius += 2;
        while (RowRadii().Sum(Capacity) < seats)
            outerRadius += 2;

        var places = PlaceInRows(seats, FewestRows(seats));
        var fromLeft = places.OrderByDescending(place => place.Angle).ThenBy(place => place.Radius);
        Places = [.. fromLeft.Select(place => ToPoint(place.Angle, place.Radius))];
    }

    /// <summary>Each seat's middle, from left to right. A row is named by its radius.</summary>
    public ImmutableArray<(int X, int Y, int Row)> Places { get; }

    public int Width => 2 * (outerRadius + Margin);

    public int Height => outerRadius + 2 * Margin;

    /// <summary>An SVG path that runs outside the seats, from the left end to the last of so many.</summary>
    public string ArcOver(int seats)
    {
        var middle = outerRadius + Margin;
        var last = Places[Math.Min(seats, Places.Length) - 1];
        var radius = outerRadius + Spacing - SeatRadius / 2;
        var end = ToPoint(Math.Atan2(middle - last.Y, last.X - middle), radius);
        return FormattableString.Invariant($"M{middle - radius} {middle + SeatRadius}V{middle}A{radius} {radius} 0 0 1 {end.X} {end.Y}");
    }

    private static int Capacity(int radius) => (int)(Math.PI * radius / Spacing) + 1;

    /// <summary>Each row gets seats in proportion to its length, and spreads them from end to end.</summary>
    private static List<(double Angle, int Radius)> PlaceInRows(int seats, List<int> radii)
    {
        List<(double Angle, int Radius)> places = [];
        var capacityLeft = radii.Sum(Capacity);
        foreach (var radius in radii)
        {
            var seatsLeft = seats - places.Count;
            var count = (seatsLeft * Capacity(radius) + capacityLeft / 2) / capacityLeft;
            capacityLeft -= Capacity(radius);
            for (var index = 0; index < count; index++)
            {
                var shareFromLeft = count == 1 ? 0.5 : (double)index / (count - 1);
                places.Add((Math.PI * (1 - shareFromLeft), radius));
            }
        }

        return places;
    }

    /// <summary>The radii of all rows that fit, from the outermost.</summary>
    private IEnumerable<int> RowRadii()
    {
        for (var radius = outerRadius; radius * 100 >= outerRadius * InnermostPercent; radius -= Spacing)
            yield return radius;
    }

    private List<int> FewestRows(int seats)
    {
        List<int> rows = [];
        foreach (var radius in RowRadii())
        {
            if (rows.Sum(Capacity) < seats)
                rows.Add(radius);
        }

        return rows;
    }

    private (int X, int Y, int Row) ToPoint(double angle, int radius)
    {
        var middle = outerRadius + Margin;
        return (middle + (int)Math.Round(radius * Math.Cos(angle)), middle - (int)Math.Round(radius * Math.Sin(angle)), radius);
    }
}
