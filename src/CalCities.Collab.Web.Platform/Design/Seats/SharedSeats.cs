using CalCities.Collab.Live.Html;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;

namespace CalCities.Collab.Design.Seats;

/// <summary>
/// The SVG of a chart's seats, rendered once for all pages of a host. It is cut into wedges of neighboring seats, so that a new ballot
/// sends a page only the wedge or two that it changes.
/// </summary>
internal sealed class SharedSeats
{
    private const int MaxWedges = 32;
    private const int ChartsRemembered = 64;

    /// <summary>With more seats, a ballot is a plain circle or square. That takes a quarter of the bytes, for many more readers.</summary>
    private const int MaxDetailedSeats = 150;

    private static readonly object Host = new();
    private static readonly Memo<Block<SeatGroup>, SharedSeats> Charts = new(ChartsRemembered);
    private static readonly Memo<int, SeatLayout> Layouts = new(ChartsRemembered);
    private static readonly Memo<(SeatLayout Layout, int Seats), SharedHtml> Lines = new(ChartsRemembered);

    private SharedSeats(ImmutableArray<SeatGroup> groups)
    {
        var total = groups.Sum(group => group.Count);
        Layout = Layouts.Get(Host, total, static seats => new SeatLayout(seats));

        var seats = SeatsFromLeft(groups).Zip(Layout.Places, (seat, place) => seat with { X = place.X, Y = place.Y });
        var seatsInWedge = total / MaxWedges + 1;
        var isPlain = total > MaxDetailedSeats;
        Wedges = [.. seats.Chunk(seatsInWedge).Select(wedge => SharedHtml.Of(Draw(wedge, isPlain)))];
    }

    public SeatLayout Layout { get; }

    public ImmutableArray<SharedHtml> Wedges { get; }

    public static SharedSeats Of(SeatCount count) =>
        Charts.Get(Host, new Block<SeatGroup>(count.Total, count.Groups), static groups => new SharedSeats(groups.Rows));

    public static string ShapeOf(SeatKind kind) => $"icons.svg#{kind.ToString().ToLowerInvariant()}";

    /// <summary>The line over so many seats from the left.</summary>
    public SharedHtml LineOver(int seats) =>
        Lines.Get(Host, (Layout, seats), static line => SharedHtml.Of(DrawLine(line.Layout, line.Seats)));

    private static RenderFragment DrawLine(SeatLayout layout, int seats) => builder =>
    {
        builder.OpenElement(0, "path");
        builder.AddAttribute(1, "class", "majority");
        builder.AddAttribute(2, "d", layout.ArcOver(seats));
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

    private static RenderFragment Draw(Seat[] seats, bool isPlain) => builder =>
    {
        foreach (var alike in seats.GroupBy(seat => (seat.Kind, seat.IsNewest)))
        {
            var (kind, isNewest) = alike.Key;
            var hasPlainShape = kind is SeatKind.Yes or SeatKind.No or SeatKind.Voted or SeatKind.Empty;
            if (isPlain && hasPlainShape)
                DrawDots(builder, alike, kind, isNewest);
            else
                DrawShapes(builder, alike);
        }
    };

    /// <summary>Each seat is a line of no length, whose end the stylesheet makes round or square.</summary>
    private static void DrawDots(RenderTreeBuilder builder, IEnumerable<Seat> seats, SeatKind kind, bool isNewest)
    {
        var look = $"dots {kind.ToString().ToLowerInvariant()}";
        var lines = seats.Select(seat => FormattableString.Invariant($"M{seat.X} {seat.Y}h0"));
        builder.OpenElement(0, "path");
        builder.AddAttribute(1, "class", isNewest ? $"{look} newest" : look);
        builder.AddAttribute(2, "d", string.Concat(lines));
        builder.CloseElement();
    }

    private static void DrawShapes(RenderTreeBuilder builder, IEnumerable<Seat> seats)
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
    }

    private readonly record struct Seat(SeatKind Kind, bool IsNewest, int X, int Y);
}
