using System.Collections.Immutable;

namespace CalCities.Collab.Papers;

/// <summary>A copied page, upright, as an object that a new page can draw. Sizes are in points.</summary>
public sealed record PdfSheet(int Form, double Width, double Height, ImmutableArray<SheetLink> Links);

/// <summary>An area of a sheet that leads so many pages ahead (or back) in its own file, or else to an address.</summary>
/// <param name="Border">The entries that say how it is framed or underlined.</param>
public sealed record SheetLink(
    (double Left, double Bottom, double Right, double Top) Area, int? PagesAhead, string? Address, string Border);
