using CalCities.Collab.Cities;

namespace CalCities.Collab.Legislators;

public static class MemberCities
{
    /// <summary>The league's cities in a legislator's district. None for a former member, whose lines may have differed.</summary>
    public static ImmutableArray<CityRow> Of(Legislator person, Legislature legislature, ImmutableArray<CityRow> cities)
    {
        var inside = legislature.CitiesIn(person.Latest.District).ToHashSet();
        return legislature.IsSitting(person) ? cities.RemoveAll(city => !city.IsMember || !inside.Contains(city.City)) : [];
    }
}
