using CalCities.Collab.Cities;

namespace CalCities.Collab.Groups;

/// <summary>The cities with land in the state's coastal zone, which make up the Coastal Cities Group (docs/domain/league.md).</summary>
internal static class CoastalZone
{
    /// <summary>Those that <see cref="CityList.Coastal"/> lacks. San Francisco is in the zone too, but is counted as a county.</summary>
    private static readonly ImmutableArray<string> Others =
    [
        "Fortuna", "Guadalupe", "Los Angeles", "Redondo Beach", "Torrance", "Palos Verdes Estates", "Costa Mesa", "Irvine", "Aliso Viejo",
        "Laguna Niguel", "National City", "Chula Vista",
    ];

    public static ImmutableArray<CityId> Cities { get; } =
        [.. CityList.Coastal.Union(Others).Order(StringComparer.Ordinal).Select(CityId.OfName)];
}
