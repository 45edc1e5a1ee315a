using CalCities.Collab.Live.Html;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Design.Seats;

/// <summary>
/// The SVG of a chart's seats, rendered once for all pages of a host. It is cut into wedges of neighboring seats, so that a new ballot
/// sends a page only the wedge or two that it changes.
/// </summary>
internal sealed class SharedSeats
{
    private const int MaxWedges = 32;
    private const int ChartsRemembered = 64;

    private static readonly object Host = new();
    private static readonly Memo<Block<SeatGroup>, SharedSeats> Charts = new(ChartsRemembered);
    private static readonly Memo<int, SeatLayout> Layouts = new(ChartsRemembered);
    private static readonly Memo<(SeatLayout Layout, int Seats), SharedHtml> Shades = new(ChartsRemembered);

    private SharedSeats(ImmutableArray<SeatGroup> groups)
    {
        var total = groups.Sum(group => group.Count);
        Layout = Layouts.Get(Host, total, static seats => new SeatLayout(seats));

        var seats = SeatsFromLeft(groups).Zip(Layout.Places, (seat, place) => seat with { X = place.X, Y = place.Y });
        var seatsInWedge = total / MaxWedges + 1;
        Wedges = [.. seats.Chunk(seatsInWedge).Select(wedge => SharedHtml.Of(Draw(wedge)))];
    }

    public SeatLayout Layout { get; }

    public ImmutableArray<SharedHtml> Wedges { get; }

    public static SharedSeats Of(SeatCount count) =>
        Charts.Get(Host, new Block<SeatGroup>(count.Total, count.Groups), static groups => new SharedSeats(groups.Rows));

    public static string ShapeOf(SeatKind kind) => $"icons.svg#{kind.ToString().ToLowerInvariant()}";

    /// <summary>The shade behind so many seats from the left.</summary>
    public SharedHtml Behind(int seats) =>
        Shades.Get(Host, (Layout, seats), static shade => SharedHtml.Of(DrawShade(shade.Layout, shade.Seats)));

    /// <summary>A thick line through each row's seats, as far as they are shaded. The lines overlap, so that they make one band.</summary>
    private static RenderFragment DrawShade(SeatLayout layout, int seats) => builder =>
    {
        builder.OpenElement(0, "g");
        builder.AddAttribute(1, "class", "majority");
        foreach (var row in layout.Places.Take(seats).GroupBy(place => place.Row))
        {
            var points = row.Prepend(row.First()).Select(place => FormattableString.Invariant($"{place.X},{place.Y}"));
            builder.OpenElement(2, "polyline");
            builder.AddAttribute(3, "points", string.Join(' ', points));
            builder.CloseElement();
        }

        builder.CloseElement();
    };

    /// <summary>The two sides grow toward the middle, so a group's newest seat is its innermost one.</summary>
    private static IEnumerable<Seat> SeatsFromLeft(ImmutableArray<SeatGroup> groups)
    {
        foreach (var (kind, count, _) in groups)
        {
            var growsToTheLeft = kind is SeatKind.No or SeatKind.Abstain or SeatKind.Oppose;
            var newestIndex = growsToTheLeft ? 0 : count - 1;
            for (var index = 0; index < count; index++)
                yield return new Seat(kind, IsNewest: index == newestIndex && kind != SeatKind.Empty, X: 0, Y: 0);
        }
    }

    private static RenderFragment Draw(Seat[] seats) => builder =>
    {
        foreach (var seat in seats)
        {
            builder.OpenElement(0, "use");
            builder.AddAttribute(1, "href", ShapeOf(seat.Kind));
            builder.AddAttribute(2, "x", seat.X);
            builder.AddAttribute(3, "y", seat.Y);
            builder.AddAttribute(4, "class", seat.IsNewest ? "newest" : null);
            builder.CloseElement();
        }
    };

    private readonly record struct Seat(SeatKind Kind, bool IsNewest, int X, int Y);
}
