using CalCities.Collab.Live.Html;

namespace CalCities.Collab.Design.Scores;

/// <summary>
/// Seats next to each other. They have the first one's color unless they name their own, so their HTML often stays the same
/// even where all of them change.
/// </summary>
internal sealed record Wedge(string Color, SharedHtml Seats);

/// <summary>The seats of a score, worked out once a host.</summary>
internal sealed class SharedPicture
{
    public const int Width = 620;

    private const int MostWedges = 24, FewestInAWedge = 16, Remembered = 64;

    private static readonly object Host = new();
    private static readonly Memo<Score, SharedPicture> Pictures = new(Remembered);
    private static readonly Memo<int, Seating> Seatings = new(Remembered);

    private SharedPicture(Score score)
    {
        List<Look> fromTheLeft =
        [
            .. Enumerable.Repeat(new Look("seat green", "✓"), score.Yes), .. Enumerable.Repeat(new Look("seat", null), score.Awaited ?? 0),
            .. Enumerable.Repeat(new Look("seat gray", "–"), score.Abstain), .. Enumerable.Repeat(new Look("seat red", "✕"), score.No),
        ];
        Seating = Seatings.Get(Host, score.Seats, static all => new(all));
        var inAWedge = Math.Max(FewestInAWedge, score.Seats / MostWedges);
        Wedges = [.. fromTheLeft.Chunk(inAWedge).Select((looks, number) => WedgeOf(number * inAWedge, looks))];
    }

    public Seating Seating { get; }

    public ImmutableArray<Wedge> Wedges { get; }

    public static SharedPicture Of(Score score) => Pictures.Get(Host, score, static score => new(score));

    private Wedge WedgeOf(int first, Look[] looks)
    {
        ImmutableArray<SeatMark> seats =
        [
            .. looks.Select((look, at) => new SeatMark(
                Seating.Places[first + at].X, Seating.Places[first + at].Y, Seating.Radius, look == looks[0] ? null : look.Color,
                Seating.Radius > 4 ? look.Sign : null)),
        ];
        return new(looks[0].Color, SharedHtml.Of(Hemicycle.Seats(seats)));
    }

    private sealed record Look(string Color, string? Sign);
}

/// <summary>A seat in the picture. Color: null where it is that of its wedge. Sign: null where it has none, or no room for one.</summary>
internal readonly record struct SeatMark(int X, int Y, int Radius, string? Color, string? Sign);
