using System.Collections.Frozen;
using CalCities.Collab.Records;

namespace CalCities.Collab.Cities;

/// <summary>The city that a typed name means: by its name, a name that it had, its legal name or its address in the hub.</summary>
public sealed class CityMatcher
{
    /// <summary>What an import says instead of blaming each row's spelling.</summary>
    public const string NotSetUp = "The league’s cities and groups don’t exist yet, so they can’t be matched. "
        + "Open Administration, then Set up this hub, and create them first.";

    private static readonly FrozenDictionary<string, string> Abbreviations = new Dictionary<string, string>(StringComparer.Ordinal)
    {
        ["st"] = "saint",
        ["mt"] = "mount",
        ["ft"] = "fort",
        ["s"] = "south",
        ["so"] = "south",
        ["w"] = "west",
        ["e"] = "east",
        ["hts"] = "heights",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>Cities that go by another name than the one under which they are incorporated.</summary>
    private static readonly (string Name, CityId City)[] LegalNames =
        [("San Buenaventura", new("ventura")), ("El Paso de Robles", new("paso-robles")), ("Angels", new("angels-camp"))];

    private readonly Dictionary<CityId, CityRow> byId;
    private readonly Matcher<CityRow> matcher;

    public CityMatcher(ImmutableArray<CityRow> cities, CityNames names)
    {
        byId = cities.ToDictionary(city => city.City);
        matcher = new(Words,
            cities.Select(city => (city.Name, city)),
            cities.SelectMany(city => names.NamesOf(city.City).Select(name => (name, city))),
            cities.Select(city => (city.City.Value, city)),
            LegalNames.Where(legal => byId.ContainsKey(legal.City)).Select(legal => (legal.Name, byId[legal.City])));
    }

    /// <summary>True in a hub whose league is not created yet.</summary>
    public bool IsEmpty => byId.Count == 0;

    public CityRow? Of(CityId? city) => city is { } id ? byId.GetValueOrDefault(id) : null;

    /// <summary>The Census writes "Pacifica city" and "Danville town".</summary>
    public CityRow? Sure(string typed) =>
        matcher.Sure(typed) ?? (Words(typed) is [.. var name, "city" or "town"] ? matcher.Sure(string.Join(' ', name)) : null);

    /// <summary>None for a county: Sacramento County's people are not those of Sacramento.</summary>
    public ImmutableArray<CityRow> Near(string typed) => IsCounty(typed) ? [] : matcher.Near(typed);

    /// <summary>The city that an email address names: "@cityofdavis.org", "@ci.davis.ca.us", "@davisca.gov".</summary>
    public CityRow? OfAddress(string email) => (
        from label in email[(email.LastIndexOf('@') + 1)..].ToLowerInvariant().Split('.').SkipLast(1)
        let name = label.Replace("cityof", "", StringComparison.Ordinal).Replace("townof", "", StringComparison.Ordinal)
        select Sure(name) ?? (name is [.., 'c', 'a'] ? Sure(name[..^2]) : null)).FirstOrDefault(city => city is not null);

    /// <summary>Why a name that is neither sure nor near is no city, and what would work.</summary>
    public static string WhyNot(string typed) => IsCounty(typed)
        ? $"“{typed}” is a county, and the league’s members are cities. Name the person’s city."
        : $"There is no city “{typed}”. Spell it as in the directory.";

    private static bool IsCounty(string typed) => Words(typed).Contains("county", StringComparer.Ordinal);

    private static string[] Words(string name)
    {
        var words = TypedName.Words(TypedName.Sought(name));
        return [.. words.SkipLast(words is [_, .., "ca"] ? 1 : 0).Select(word => Abbreviations.GetValueOrDefault(word, word))];
    }
}
