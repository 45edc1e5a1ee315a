using System.Collections.Frozen;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;

namespace CalCities.Collab.Meetings;

/// <summary>How the people of a group's roster are named; shared by all who look.</summary>
internal sealed record SeatNames(FrozenDictionary<string, string> ByMember, FrozenDictionary<string, string> Divisions)
{
    /// <summary>Where each stands on the body's roster, which is the order of its roll: chair, vice chair, then by city.</summary>
    public FrozenDictionary<string, int> Order { get; private init; } = FrozenDictionary<string, int>.Empty;

    /// <summary>The chair, then the vice chairs.</summary>
    public ImmutableArray<MemberId> Officers { get; private init; } = [];

    public static FrozenDictionary<string, string> None => FrozenDictionary<string, string>.Empty;

    /// <summary>With the names that people had at a past meeting in place of today's.</summary>
    public SeatNames With(IReadOnlyDictionary<string, string> then) => this with
    {
        ByMember = then.Concat(ByMember).DistinctBy(name => name.Key, StringComparer.Ordinal).ToFrozenDictionary(StringComparer.Ordinal),
    };

    /// <summary>As <see cref="MeetingSeat.Called"/> on the roll: where cities vote, the city first.</summary>
    private static string NameOf(RosterRow row) =>
        row is { By.IsCity: true, City: { } city } ? $"{city} ({row.Name ?? row.Office})" : row.DisplayName;

    /// <summary>The body's roster, and who leads it from outside.</summary>
    public static async Task<SeatNames> Read(GroupQueries groups, GroupId body, IEnumerable<CityRow> cities)
    {
        var (roster, leaders) = (await groups.Roster(body), body == GroupId.Assembly ? (await groups.Leaders()).ToList() : []);
        var officers = roster.Concat(leaders).Where(row => row.Role is Role.Chair or Role.ViceChair).OrderBy(row => row.Role);
        var names = Of([.. roster.Concat(leaders).DistinctBy(row => row.Member)], cities, await groups.All());
        return names with { Officers = [.. officers.Select(row => row.Member)] };
    }

    /// <summary>Divisions: those of the cities that the roster's people come from.</summary>
    public static SeatNames Of(IReadOnlyCollection<RosterRow> rows, IEnumerable<CityRow> cities, IEnumerable<GroupRow> groups)
    {
        var names = groups.ToDictionary(row => row.Group, row => row.Name);
        var divisions = cities.Where(city => names.ContainsKey(city.Division))
            .ToDictionary(city => city.City, city => names[city.Division]);
        return new(rows.ToFrozenDictionary(row => row.Member.Value, NameOf, StringComparer.Ordinal),
            rows.Where(row => row.Home is { } city && divisions.ContainsKey(city))
                .ToFrozenDictionary(row => row.Member.Value, row => divisions[row.Home!.Value], StringComparer.Ordinal))
        {
            Order = rows.Index().ToFrozenDictionary(row => row.Item.Member.Value, row => row.Index, StringComparer.Ordinal),
        };
    }
}
