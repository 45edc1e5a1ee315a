using CalCities.Collab.Groups;

namespace CalCities.Collab.Cities;

/// <summary>What a city calls itself on its papers.</summary>
public static class CityTitle
{
    /// <summary>"City of Davis", "Town of Danville".</summary>
    public static string Of(string city) => $"{(CityList.Towns.Contains(city) ? "Town" : "City")} of {city}";
}
