namespace CalCities.Collab.Design.Scores;

/// <summary>Where so many seats stand in the picture of a vote: half circles, in whole pixels, so that two hosts draw the same.</summary>
internal sealed class Seating
{
    /// <summary>Wider than high.</summary>
    private const double Stretch = 1.18;

    private readonly int seats;

    public Seating(int seats)
    {
        this.seats = seats;
        var places = new List<(double Angle, int X, int Y)>();
        for (var row = 0; row < Rows; row++)
        {
            var radius = Outer - row * Apart;
            var whole = Enumerable.Range(row, Rows - row).Sum(other => Outer - other * Apart);
            var left = seats - places.Count;
            var count = row == Rows - 1 ? left : (left * radius + whole / 2) / whole;
            for (var i = 0; i < count; i++)
            {
                var angle = Math.PI * (1 - (i + .5) / count);
                places.Add((angle, 310 + (int)(radius * Stretch * Math.Cos(angle)), Outer + Radius + 2 - (int)(radius * Math.Sin(angle))));
            }
        }

        Places = [.. places.OrderByDescending(place => place.Angle).Select(place => (place.X, place.Y))];
    }

    /// <summary>From the left to the right, row by row from the outside.</summary>
    public ImmutableArray<(int X, int Y)> Places { get; }

    public int Radius => seats switch { <= 60 => 13, <= 150 => 9, <= 600 => 4, _ => 2 };

    public int Height => Outer + 2 * Radius + 6;

    /// <summary>From the middle of one seat to that of the next.</summary>
    private int Apart => Radius * 2 + (Radius > 4 ? 8 : Radius);

    private int Rows => seats switch { <= 6 => 1, <= 18 => 2, <= 42 => 3, <= 90 => 4, <= 150 => 5, <= 600 => 10, _ => 22 };

    /// <summary>As wide as its seats need, so that few stand together and many fit.</summary>
    private int Outer => Math.Clamp(((int)(seats * Apart / (Math.PI * Stretch)) + Rows * (Rows - 1) / 2 * Apart) / Rows + 4, 60, 235);
}
