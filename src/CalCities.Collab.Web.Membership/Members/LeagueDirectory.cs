using CalCities.Collab.Cities;

namespace CalCities.Collab.Members;

/// <summary>A city with its people; without a city, those who belong to none that the hub knows.</summary>
internal sealed record DirectoryRow(CityRow? City, string Region, IEnumerable<MemberRow> People)
{
    public string NameOf(MemberRow person) => (City is null ? person : person with { City = null }).DisplayName;
}

/// <summary>Everyone by city.</summary>
internal sealed class LeagueDirectory(
    IReadOnlyList<CityRow> cities, IReadOnlyDictionary<string, string> divisions, ImmutableDictionary<MemberId, MemberRow> everyone)
{
    private static readonly Memo<ImmutableDictionary<MemberId, MemberRow>, ILookup<CityId?, (MemberRow Row, string Words)>> ByHome = new(1);

    /// <summary>Cities that match, with all their people, and other cities with the people who match; one's own city first.</summary>
    public DirectoryRow[] Find(string text, CityId? own)
    {
        var words = SearchText.Words(TypedName.Sought(text));
        var known = cities.Select(city => (CityId?)city.City).ToHashSet();
        var byHome = ByHome.Get(everyone, all => all.Values.Where(person => !person.IsSuspended)
            .ToLookup(person => person.Home, person => (Row: person, Words: SearchText.Of(person.DisplayName))));
        var isSought = SearchText.Matcher(words);
        return [.. cities.Append(null).OrderBy(city => city?.City != own).Select(RowOf).OfType<DirectoryRow>()];

        DirectoryRow? RowOf(CityRow? city)
        {
            var division = divisions.GetValueOrDefault(city?.Division.Value ?? "");
            var region = city is null ? "" : $"{city.County} County{(division is null ? "" : $" · {division}")}";
            var matches = city is not null && SearchText.Holds($"{city.Name} {city.City} {region}", words);
            var people = city is null ? byHome.Where(home => !known.Contains(home.Key)).SelectMany(home => home) : byHome[city.City];
            var found = people.Where(person => matches || isSought(person.Words)).Select(person => person.Row).ToList();

            // Only the rows that are shown get sorted.
            return matches || found.Count > 0
                ? new(city, region, found.OrderBy(person => person.DisplayName, SearchText.Alphabetical))
                : null;
        }
    }
}
