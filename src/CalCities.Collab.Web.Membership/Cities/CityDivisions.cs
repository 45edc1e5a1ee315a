using CalCities.Collab.Groups;

namespace CalCities.Collab.Cities;

/// <summary>The name of each city's regional division, by the city's name.</summary>
public sealed class CityDivisions(IReadOnlyDictionary<string, string> byCity)
{
    public const string None = "No division";

    public static async Task<CityDivisions> Read(CityQueries cities, GroupQueries groups, CancellationToken cancel)
    {
        var names = (await groups.All(withEnded: true)).ToDictionary(row => row.Group, row => row.Name);
        return new((await cities.All(cancel)).DistinctBy(city => city.Name, StringComparer.Ordinal)
            .ToDictionary(city => city.Name, city => names.GetValueOrDefault(city.Division, None), StringComparer.Ordinal));
    }

    public string Of(string? city) => byCity.GetValueOrDefault(city ?? "", None);
}
