using CalCities.Collab.Cities;

namespace CalCities.Collab.Groups.Maps;

/// <summary>One or more counties in one outline. With several hues it is striped.</summary>
public sealed record MapArea(string Title, string Outline, ImmutableArray<Hue> Hues);

public sealed record MapLabel(string Text, int X, int Y);

/// <summary>
/// California with counties colored by the cities in them, so it follows when staff move a city. Description is for those who can't see
/// it; Notes stand below it.
/// </summary>
public sealed record StateMap(
    string Description, ImmutableArray<MapArea> Areas, ImmutableArray<MapLabel> Labels, ImmutableArray<string> Notes)
{
    /// <summary>The order in which the map of all divisions numbers them. One without cities comes last.</summary>
    public static ImmutableArray<GroupRow> NorthToSouth(IEnumerable<GroupRow> divisions, ImmutableArray<CityRow> cities) =>
    [
        .. divisions.OrderBy(division => CountiesOf(cities.Where(city => city.Division == division.Group))
            .Average(county => (int?)county.Y) ?? double.MaxValue),
    ];

    /// <summary>All divisions, numbered from 1 in the order given.</summary>
    public static StateMap OfDivisions(ImmutableArray<GroupRow> divisions, ImmutableArray<CityRow> cities)
    {
        var present = cities.Select(city => (city.County, city.Division)).ToHashSet();
        var claims = County.All.ToDictionary(
            county => county, county => divisions.Where(division => present.Contains((county.Name, division.Group))).ToList());
        List<MapArea> areas = [.. claims.Where(claim => claim.Value.Count == 0).Select(claim => Plain(claim.Key))];
        List<MapLabel> labels = [];
        List<string> notes = [];
        foreach (var division in divisions)
        {
            var own = claims.Where(claim => claim.Value is [var only] && only == division).Select(claim => claim.Key).ToList();
            if (own.Count == 0)
                continue;
            areas.Add(new(division.Name, string.Concat(own.Select(county => county.Outline)), [GroupMarks.HueOf(division.Group)]));
            var (x, y) = (own.Average(county => county.X), own.Average(county => county.Y));
            var middle = own.MinBy(county => double.Hypot(county.X - x, county.Y - y))!;
            labels.Add(new(NumberOf(division), middle.X, middle.Y));
        }

        foreach (var (county, sharing) in claims.Where(claim => claim.Value.Count > 1))
        {
            var shared = $"{county.Name} County (striped) is shared by {Listed(sharing.ConvertAll(division => division.Name))}.";
            areas.Add(new(shared, county.Outline, [.. sharing.Select(division => GroupMarks.HueOf(division.Group))]));
            labels.Add(new(string.Join(", ", sharing.Select(NumberOf)), county.X, county.Y));
            notes.Add(shared);
        }

        if (claims.Values.Any(claim => claim.Count == 0))
            notes.Add("Gray counties have no cities.");
        return new("Map of California’s regional divisions, numbered as in the list.", [.. areas], [.. labels], [.. notes]);

        string NumberOf(GroupRow division) => $"{divisions.IndexOf(division) + 1}";
    }

    /// <summary>A division's counties; those that it shares with another are striped.</summary>
    public static StateMap OfDivision(GroupId division, ImmutableArray<CityRow> cities)
    {
        var (hue, byCounty) = (GroupMarks.HueOf(division), cities.ToLookup(city => city.County, StringComparer.Ordinal));
        var own = CountiesOf(cities.Where(city => city.Division == division));
        var shared = own.FindAll(county => byCounty[county.Name].Any(city => city.Division != division));
        return new(
            Describe(own),
            [
                .. County.All.Except(own).Select(Plain),
                .. own.Select(county => Plain(county) with { Hues = shared.Contains(county) ? [hue, Hue.None] : [hue] }),
            ],
            [],
            [
                .. from county in shared
                   let there = byCounty[county.Name].ToList()
                   let count = there.Count(city => city.Division == division)
                   select $"{county.Name} County (striped) is shared: this division has {count} of its {there.Count} cities.",
            ]);
    }

    /// <summary>The counties that a group's listed cities are in, each with their number.</summary>
    public static StateMap OfCities(GroupId group, ImmutableArray<CityRow> listed)
    {
        var counts = CountiesOf(listed).ConvertAll(county => (County: county, Cities: listed.Count(city => city.County == county.Name)));
        return new(
            Describe(counts.ConvertAll(count => count.County)),
            [
                .. County.All.Except(counts.Select(count => count.County)).Select(Plain),
                .. counts.Select(count => new MapArea(
                    $"{count.County.Name} County: {Plural.Of(count.Cities, "city", "cities")}", count.County.Outline,
                    [GroupMarks.HueOf(group)])),
            ],
            [.. counts.Select(count => new MapLabel($"{count.Cities}", count.County.X, count.County.Y))],
            ["Whole counties are shaded, each with the number of the group’s cities in it."]);
    }

    private static List<County> CountiesOf(IEnumerable<CityRow> cities) =>
        [.. cities.Select(city => County.Named(city.County)).OfType<County>().Distinct().OrderBy(county => county.Y)];

    private static MapArea Plain(County county) => new($"{county.Name} County", county.Outline, [Hue.None]);

    private static string Describe(List<County> shaded) => shaded switch
    {
        [] => "Map of California.",
        [var only] => $"Map of California with {only.Name} County shaded.",
        _ => $"Map of California with {Listed(shaded.ConvertAll(county => county.Name))} counties shaded.",
    };

    private static string Listed(List<string> names) => $"{string.Join(", ", names.SkipLast(1))} and {names[^1]}";
}
