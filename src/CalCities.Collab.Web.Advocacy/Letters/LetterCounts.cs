using CalCities.Collab.Cities;

namespace CalCities.Collab.Letters;

/// <summary>How many of a place's member cities have sent a letter.</summary>
public sealed record LetterCount(string Place, int Sent, int Members)
{
    /// <summary>In parts of a hundred, never 100 before the last city nor 0 after the first.</summary>
    public int Share => Sent == 0 ? 0 : Sent == Members ? 100 : Math.Clamp(100 * Sent / Members, 1, 99);
}

/// <summary>Cities that sent letters on a bill, however many each: of all member cities, by division and by county.</summary>
internal sealed record LetterCounts(LetterCount All, ImmutableArray<LetterCount> ByDivision, ImmutableArray<LetterCount> ByCounty)
{
    /// <summary>Cities: all that the hub knows; only members are counted.</summary>
    public static LetterCounts Of(IReadOnlySet<CityId> wrote, IEnumerable<CityRow> cities)
    {
        var members = cities.Where(city => city.IsMember).ToArray();
        return new(Count("", members), By(city => city.Division.Value), By(city => city.County));

        ImmutableArray<LetterCount> By(Func<CityRow, string> place) =>
            [.. members.GroupBy(place, StringComparer.Ordinal).OrderBy(those => those.Key, StringComparer.Ordinal).Select(those => Count(those.Key, those))];

        LetterCount Count(string place, IEnumerable<CityRow> those) => new(place, those.Count(city => wrote.Contains(city.City)), those.Count());
    }
}

/// <summary>
/// California as tiles, a county each where it roughly lies: the project's own drawing, which shows small counties as well as large ones. Row and column from the
/// north-west.
/// </summary>
internal static class CountyTiles
{
    private static readonly string[] Rows =
    [
        "Del Norte, Siskiyou, Modoc",
        "Humboldt, Trinity, Shasta, Lassen",
        "Mendocino, Glenn, Tehama, Butte, Plumas",
        "Lake, Colusa, Sutter, Yuba, Sierra, Nevada",
        "Sonoma, Napa, Yolo, Sacramento, Placer, El Dorado",
        "Marin, Solano, Contra Costa, San Joaquin, Amador, Alpine",
        "San Francisco, Alameda, Stanislaus, Calaveras, Tuolumne, Mono",
        "-, San Mateo, Santa Clara, Merced, Mariposa, Madera",
        "-, Santa Cruz, San Benito, Fresno, Tulare, Inyo",
        "-, -, Monterey, Kings, Kern, San Bernardino",
        "-, -, San Luis Obispo, Santa Barbara, Ventura, Los Angeles, Riverside",
        "-, -, -, -, -, Orange, San Diego, Imperial",
    ];

    public static int Height => Rows.Length;

    public static int Width { get; } = Rows.Max(row => row.Split(", ").Length);

    public static ImmutableArray<(string County, int Row, int Column)> All { get; } =
        [.. from row in Rows.Index() from tile in row.Item.Split(", ").Index() where tile.Item != "-" select (tile.Item, row.Index, tile.Index)];
}
