using System.Xml.Linq;
using CalCities.Collab.Cities;
using CalCities.Collab.Demo;
using CalCities.Collab.Groups.Maps;

namespace CalCities.Collab.Groups;

/// <summary>What a new hub begins with, and the maps that are drawn from it.</summary>
[Quick]
public sealed class LeagueTests
{
    private static readonly ImmutableArray<CityRow> Cities =
        [.. CityList.All.Select(city => new CityRow(city.City, city.Name, city.County, city.Division, city.IsMember, city.Council))];

    private static readonly ImmutableArray<GroupRow> Divisions = StateMap.NorthToSouth(
        League.Groups.Where(one => one.Kind == GroupKind.Division).Select(one => new GroupRow(one.Group, one.Name, one.Kind, "", 0)),
        Cities);

    [Fact]
    public void No_two_groups_share_a_sentence_and_none_has_one_that_an_upgrade_replaces() =>
        Assert.Distinct(League.Groups.Select(one => one.Scope).Concat(LeagueUpgrade.FormerScopes), StringComparer.Ordinal);

    [Fact]
    public void Every_group_but_the_coastal_regions_has_a_symbol_that_the_file_holds()
    {
        var file = XElement.Load(Path.Combine(Repository.Root, "src", "CalCities.Collab.Web.Membership", "wwwroot", "group-marks.svg"));
        var marked = League.Groups.Where(one => one.Kind != GroupKind.Region).Select(one => one.Group).ToHashSet();

        Assert.Equal(marked, file.Elements().Select(symbol => new GroupId((string)symbol.Attribute("id")!)).ToHashSet());
        Assert.All(marked, group => Assert.True(GroupMarks.HasSymbol(group)));
    }

    [Fact]
    public void Each_personas_office_belongs_to_the_department_that_seats_it_and_to_no_other()
    {
        var departments = League.Groups.Where(one => one.Kind == GroupKind.Department).ToList();

        Assert.All(Personas.All.Where(persona => !persona.Seats.IsEmpty).DistinctBy(persona => persona.Office), persona => Assert.Equal(
            departments.Where(one => persona.Seats.Any(seat => seat.Group == one.Group)).Select(one => one.Name),
            departments.Where(one => one.Eligibility!.IncludesOffice(persona.Office)).Select(one => one.Name)));
    }

    [Fact]
    public void The_coast_has_61_cities_and_its_map_counts_each_in_its_county()
    {
        var map = StateMap.OfCities(new("coast"), Cities.RemoveAll(city => !CoastalZone.Cities.Contains(city.City)));

        Assert.Equal(61, CoastalZone.Cities.Length);
        Assert.Equal(
            [
                "Del Norte County: 1 city", "Humboldt County: 4 cities", "Mendocino County: 2 cities", "San Mateo County: 3 cities",
                "Santa Cruz County: 3 cities", "Monterey County: 6 cities", "San Luis Obispo County: 3 cities",
                "Santa Barbara County: 4 cities", "Ventura County: 3 cities", "Los Angeles County: 12 cities", "Orange County: 10 cities",
                "San Diego County: 10 cities",
            ],
            map.Areas.Where(area => area.Hues is not [Hue.None]).Select(area => area.Title));
    }

    [Fact]
    public void The_map_of_divisions_numbers_each_and_says_which_counties_are_shared_or_have_no_city()
    {
        var map = StateMap.OfDivisions(Divisions, Cities);

        Assert.Equal(58, County.All.Length);
        Assert.All(Cities, city => Assert.NotNull(County.Named(city.County)));
        Assert.Equal(Enumerable.Range(1, 16).Select(number => $"{number}").ToHashSet(StringComparer.Ordinal),
            map.Labels.SelectMany(label => label.Text.Split(", ")).ToHashSet(StringComparer.Ordinal));
        Assert.Equal(
            [
                "Kern County (striped) is shared by South San Joaquin Valley and Desert-Mountain.",
                "San Bernardino County (striped) is shared by Desert-Mountain and Inland Empire.",
            ],
            map.Areas.Where(area => area.Hues.Length > 1).Select(area => area.Title));
        Assert.Equal(["Alpine County", "Mariposa County", "Trinity County"],
            map.Areas.Where(area => area.Hues is [Hue.None]).Select(area => area.Title));
    }

    [Fact]
    public void A_divisions_map_follows_a_city_that_staff_move_and_leaves_out_a_county_that_does_not_exist()
    {
        var bay = new GroupId("east-bay");
        ImmutableArray<CityRow> moved =
        [
            .. Cities.Select(city => city.Name == "Tracy" ? city with { Division = bay } : city),
            new(new("nowhere"), "Nowhere", "Misspelled", bay, IsMember: true, 5),
        ];

        Assert.Empty(StateMap.OfDivision(bay, Cities).Notes);
        var map = StateMap.OfDivision(bay, moved);
        Assert.Equal("San Joaquin County (striped) is shared: this division has 1 of its 8 cities.", Assert.Single(map.Notes));
        Assert.Equal("Map of California with San Joaquin, Contra Costa and Alameda counties shaded.", map.Description);
    }
}
